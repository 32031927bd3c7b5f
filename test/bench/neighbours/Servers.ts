/**
 * Provides a healthy server for each measurement. After abuse a server may have crashed, be busy, or use too much
 * memory.
 */
import { Effect, Exit, Schedule, Scope } from "effect"
import type { BenchOptions } from "../harness/Bench.ts"
import { processCpu } from "../harness/ProcessCpu.ts"
import { read } from "./Reader.ts"
import * as Server from "./Server.ts"
import type { TestData } from "./TestData.ts"

/** An idle server and its Postgres together use fewer cores than this. */
const quietCores = 0.2
const lookSeconds = 0.5
/** How long to wait for a server to become idle before it is replaced. */
const patience = "8 seconds"
/** Maximum number of attempts to start a server. On a busy machine a start may take too long. */
const startsMax = 3

const isQuiet = (testData: TestData, { pid, port }: Server.Server) =>
  Effect.gen(function*() {
    const watched = [{ name: "server", pid }, { name: "postgres", pid: testData.postgres.pid }]
    const before = yield* processCpu(watched)
    const { errors } = yield* read({ port, token: testData.people[0]!.token, seconds: lookSeconds })
    const after = yield* processCpu(watched)
    const used = watched.reduce((sum, { name }) => sum + after[name]! - before[name]!, 0)
    return Object.keys(errors).length === 0 && used / lookSeconds < quietCores
  })

const becomesQuiet = (testData: TestData, server: Server.Server): Effect.Effect<boolean> =>
  isQuiet(testData, server).pipe(
    Effect.repeat({ until: (quiet) => quiet, schedule: Schedule.forever }),
    Effect.timeoutOption(patience),
    Effect.map((found) => found._tag === "Some" && server.isRunning())
  )

/** Manages one server at a time. The last one ends when the scope closes. */
export const make = Effect.fnUntraced(function*(testData: TestData, options: BenchOptions) {
  const outer = yield* Effect.scope
  let current: { readonly server: Server.Server; readonly scope: Scope.Closeable } | undefined

  const replace = Effect.gen(function*() {
    if (current !== undefined) yield* Scope.close(current.scope, Exit.void)
    current = undefined
    const scope = yield* Scope.fork(outer, "sequential")
    const server = yield* Effect.onError(
      Scope.provide(Server.start(testData, options), scope),
      (cause) => Scope.close(scope, Exit.failCause(cause))
    )
    current = { server, scope }
    return server
  }).pipe(Effect.retry({ times: startsMax - 1 }))

  /** Returns an idle server: the current one if it is still healthy. */
  const quiet = Effect.suspend(() => {
    if (current === undefined || !current.server.isRunning()) return replace
    const { server } = current
    return Effect.flatMap(becomesQuiet(testData, server), (is) => is ? Effect.succeed(server) : replace)
  })

  // As before the baseline, the server first ends its own work, and the reader makes some requests.
  return { quiet, fresh: Effect.tap(replace, (server) => becomesQuiet(testData, server)) }
})
