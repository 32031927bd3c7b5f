/** Migrates the database and makes the online changes, while the server of an earlier checkout answers visits. */
import { migrate } from "@rookery/store/db/Migrate"
import * as OnlineChanges from "@rookery/store/db/online/OnlineChanges"
import { Duration, Effect, Fiber } from "effect"
import { SqlClient } from "effect/sql"
import { connect } from "../clients/Query.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import type { Table } from "../harness/Table.ts"
import type { Data } from "./Data.ts"
import type { RunPlan } from "./Run.ts"
import * as Server from "./Server.ts"
import * as Visits from "./Visits.ts"

const sliceSeconds = 10

const online = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  for (;;) {
    const [change] = yield* OnlineChanges.pending(sql)
    if (change === undefined) return
    yield* Effect.delay(change.step(sql), OnlineChanges.pauseMillis)
  }
})

export const measure = Effect.fnUntraced(
  function*(data: Data, { checkout, rates, warmSeconds }: RunPlan, options: BenchOptions) {
    const { folder } = yield* data.copyFor(undefined, "unmigrated")
    const { port, postgresUrl } = yield* Server.start(folder, checkout, options)
    const sql = yield* connect(postgresUrl)
    let { seed } = options
    const visits = (seconds: number) =>
      Visits.run({ port, people: data.people, rate: rates[0]!, seconds, seed: seed += 2 })
    const deadlocks = Effect.map(
      sql<{ count: number }>`SELECT deadlocks::int AS count FROM pg_stat_database WHERE datname = current_database()`,
      ([row]) => row!.count
    )
    const during = Effect.fnUntraced(function*(name: string, work: Effect.Effect<unknown, unknown>) {
      const before = yield* deadlocks
      const working = yield* Effect.forkChild(Effect.delay(Effect.timed(work), "2 seconds"))
      const slices: Array<Visits.Visits> = []
      while (working.pollUnsafe() === undefined) slices.push(yield* visits(sliceSeconds))
      const [time] = yield* Fiber.join(working)
      return [
        name,
        Duration.toSeconds(time),
        slices.reduce((sum, { latency }) => sum + latency.count, 0),
        Math.max(...slices.map(({ latency }) => latency.max)),
        slices.flatMap(({ failures }) => Object.values(failures)).reduce((a, b) => a + b, 0),
        (yield* deadlocks) - before
      ]
    })
    yield* visits(warmSeconds)
    return {
      title: `The upgrade, at ${rates[0]} requests a second`,
      columns: ["", "s", "requests", "the slowest, ms", "failed", "deadlocks"],
      rows: [
        yield* during("before", Effect.sleep("5 seconds")),
        yield* during("migrations", Effect.provideService(migrate, SqlClient.SqlClient, sql)),
        yield* during("online changes", online(sql))
      ]
    } satisfies Table
  },
  Effect.scoped
)
