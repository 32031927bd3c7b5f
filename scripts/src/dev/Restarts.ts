/** Runs a program, and starts it again whenever a file in some folders changes. */
import * as MemberProcess from "@rookery/cluster/local/MemberProcess"
import { Effect, Latch } from "effect"
import { watch } from "node:fs"

/** An editor or git writes several files at once. They get this many milliseconds before the program starts again. */
const SETTLE_MS = 100

/** If the program fails, it stays stopped until the next change. */
export const run = (folders: ReadonlyArray<string>, command: MemberProcess.Command): Effect.Effect<never> =>
  Effect.scoped(Effect.gen(function*() {
    const changed = Latch.makeUnsafe(false)
    const onChange = (_: string, file: string | null): void => {
      // Editors write their own files beside the sources.
      if (file?.endsWith(".ts") !== false) changed.openUnsafe()
    }
    for (const folder of folders) {
      yield* Effect.acquireRelease(
        Effect.sync(() => watch(folder, { recursive: true }, onChange)),
        (watcher) => Effect.sync(() => watcher.close())
      )
    }
    const say = (line: string) => Effect.sync(() => command.onLine(line))
    const runOnce = MemberProcess.start(command).pipe(
      Effect.flatMap(({ exited }) => Effect.map(exited, (how) => `ended (${how})`)),
      Effect.catch(({ reason }) => Effect.succeed(reason)),
      Effect.scoped,
      Effect.flatMap((reason) => say(`${command.name} ${reason}. It starts again after the next change.`)),
      Effect.andThen(Effect.never)
    )
    return yield* Effect.raceFirst(runOnce, changed.await).pipe(
      Effect.andThen(say(`The code has changed: ${command.name} starts again.`)),
      Effect.andThen(Effect.sleep(SETTLE_MS)),
      Effect.andThen(changed.close),
      Effect.forever
    )
  }))
