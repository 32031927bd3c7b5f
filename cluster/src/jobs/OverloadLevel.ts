/**
 * The level of overload that an operator sets for all processes. It is a row in Postgres, so processes that start later
 * know it too.
 */
import { isLevel, type Level } from "@rookery/front/admission/Levels"
import * as Jobs from "@rookery/observe/Jobs"
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect, Queue, Stream } from "effect"
import { SqlClient, type SqlError } from "effect/sql"

const name = "overloadLevel"
const lookMillis = 2_000

/** `normal` leaves the decision to each front. */
export const read: Effect.Effect<Level, SqlError.SqlError, SqlClient.SqlClient> = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [row] = yield* sql<{ value: string }>`SELECT value FROM cluster_settings WHERE name = ${name}`
  return row !== undefined && isLevel(row.value) ? row.value : "normal"
})

export const write = (level: Level) =>
  Effect.flatMap(
    SqlClient.SqlClient,
    (sql) =>
      sql`INSERT INTO cluster_settings (name, value) VALUES (${name}, ${level}) ON CONFLICT (name) DO UPDATE SET value = excluded.value`
  )

/**
 * Emits the level within two seconds of a change. Emits nothing while Postgres is unavailable, so that fronts keep the
 * last one.
 */
export const stream: Stream.Stream<Level, never, SqlClient.SqlClient> = Stream.callback((levels) =>
  Jobs.run(
    { name: "overload-level", everyMillis: lookMillis, when: PendingWork.clusterSetting(name), isQuiet: true },
    Effect.flatMap(read, (level) => Queue.offer(levels, level))
  ), { bufferSize: 1, strategy: "sliding" })

/** Share of its time that the event loop of an overloaded runner works at least. */
const busyMin = 0.9

/**
 * Returns a check whether a runner must shed load: it has hardly rested since the last check, or an operator has set a
 * level.
 */
export const forRunner = (): Effect.Effect<boolean, never, SqlClient.SqlClient> => {
  let last = performance.eventLoopUtilization()
  return Effect.suspend(() => {
    const now = performance.eventLoopUtilization()
    const isBusy = performance.eventLoopUtilization(now, last).utilization >= busyMin
    last = now
    // Without Postgres a dropped timeline could not be loaded again.
    return Effect.match(read, { onFailure: () => false, onSuccess: (level) => isBusy || level !== "normal" })
  })
}
