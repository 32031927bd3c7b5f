/** What the local cluster and the local datacenters share: operator commands, and keeping `cluster.json` up to date. */
import { Deferred, Effect, Schedule, Semaphore } from "effect"
import { createInterface } from "node:readline"
import * as ClusterFile from "./ClusterFile.ts"
import * as ControlServer from "./ControlServer.ts"
import type * as LocalCluster from "./LocalCluster.ts"
import type * as Operator from "./Operator.ts"

export const say = (text: string): void => console.log(text)

/** Describes the running cluster or datacenters. */
export interface ConsoleOptions {
  /** Folder of `cluster.json`. */
  readonly folder: string
  /** Executes one command. */
  readonly execute: (line: string) => Effect.Effect<Operator.Answer>
  /** All running members, each with a unique name. */
  readonly members: () => ReadonlyArray<{ readonly name: string; readonly member: LocalCluster.Member }>
  readonly entry: (control: ControlServer.Control) => ClusterFile.ClusterEntry
}

/** Executes commands one at a time, from the terminal and the control port, until one of them is `quit`. */
export const startConsole = Effect.fnUntraced(function*({ entry, execute, folder, members }: ConsoleOptions) {
  const quit = yield* Deferred.make<void>()
  const one = Semaphore.makeUnsafe(1)
  const writing = Semaphore.makeUnsafe(1)
  const watched = new Set<LocalCluster.Member>()
  let written = ""
  const write = async () => {
    const now = entry(control)
    const text = JSON.stringify(now)
    if (text !== written) await ClusterFile.write(folder, now)
    written = text
  }
  const scope = yield* Effect.scope
  const line = (text: string): Effect.Effect<Operator.Answer> =>
    execute(text).pipe(
      Effect.tap(() => announce),
      Effect.tap((answer) => answer.quit === true ? Deferred.succeed(quit, undefined) : Effect.void),
      one.withPermits(1)
    )
  const control = yield* ControlServer.start((text) => Effect.runPromise(line(text)))
  /** Updates `cluster.json`, also when a member ends by itself. */
  const announce: Effect.Effect<void> = Effect.suspend(() => {
    const fresh = members().filter(({ member }) => !watched.has(member))
    for (const { member } of fresh) watched.add(member)
    const watch = ({ member, name }: { readonly name: string; readonly member: LocalCluster.Member }) =>
      member.exited.pipe(
        Effect.tap((how) => Effect.sync(() => say(`${name} has ended (${how})`))),
        Effect.tap(() => Effect.sync(() => watched.delete(member))),
        Effect.andThen(Effect.suspend(() => announce)),
        Effect.forkIn(scope)
      )
    return Effect.andThen(
      writing.withPermits(1)(Effect.promise(write)),
      Effect.forEach(fresh, watch, { discard: true })
    )
  })
  yield* Effect.addFinalizer(() => Effect.promise(() => ClusterFile.remove(folder)))
  // Nothing reports a member that was restarted after a crash, so update the file every second.
  const keepCurrent = Effect.repeat(announce, Schedule.spaced("1 second"))
  return {
    announce,
    untilQuit: Effect.andThen(
      Effect.all([Effect.forkScoped(readTerminal(line)), Effect.forkScoped(keepCurrent)]),
      Deferred.await(quit)
    )
  }
})

export const memberEntry = (member: LocalCluster.Member): ClusterFile.ClusterEntry["members"][number] => ({
  kind: member.kind,
  number: member.number,
  pid: member.pid,
  address: `127.0.0.1:${member.clusterPort}`,
  url: member.url,
  opsUrl: member.opsUrl
})

/** The end of the terminal's input, such as a script's closed stdin, does not stop the cluster. */
const readTerminal = (execute: (line: string) => Effect.Effect<Operator.Answer>): Effect.Effect<void> =>
  Effect.callback<never>(() => {
    const lines = createInterface({ input: process.stdin })
    lines.on("line", (line) => void Effect.runPromise(execute(line)).then((answer) => say(answer.text)))
    return Effect.sync(() => lines.close())
  })
