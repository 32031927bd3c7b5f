import { Effect, Schedule } from "effect"
import * as Program from "../../cluster/Program.ts"
import { say } from "../cluster/BenchCluster.ts"
import { peakMegabytes } from "./PeakMemory.ts"

/** Runs a command of `rookery` in a new process. Returns its time, its peak memory and what it printed. */
export const measure = Effect.fnUntraced(
  function*(env: Readonly<Record<string, string>>, command: string, ...args: ReadonlyArray<string>) {
    yield* say(`rookery ${command}`)
    const begun = performance.now()
    const program = yield* Program.startCommand(
      process.execPath,
      ["scripts/bootstrap.mjs", "rookery", command, ...args],
      env
    )
    let megabytes = 0
    const look = Effect.sync(() => void (megabytes = peakMegabytes(program.pid) ?? megabytes))
    yield* Effect.forkScoped(Effect.repeat(look, Schedule.spaced("50 millis")))
    const { code, output, stdout } = yield* program.ended
    if (code !== 0) return yield* Effect.fail(new Error(`rookery ${command} failed:\n${output}`))
    const seconds = (performance.now() - begun) / 1_000
    yield* say(stdout.trim())
    return { command, seconds, megabytes, stdout }
  },
  Effect.scoped
)
