/** Pools with replicas, and ways to find out where reads ran. */
import * as Metrics from "@rookery/observe/Metrics"
import * as Client from "@rookery/store/db/Client"
import * as Replicas from "@rookery/store/replicas/Replicas"
import { heavyRead } from "@rookery/store/replicas/Routing"
import { Effect, Layer, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { type Server, until } from "../postgres/PostgresGroup.ts"

export const applicationName = "replica test"

export const replicasAt = (urls: ReadonlyArray<string>, maxConnections = 4) =>
  Replicas.layer({ urls: urls.map((url) => Redacted.make(url)), maxConnections, applicationName })

export const pools = (primaryUrl: string, urls: ReadonlyArray<string>, maxConnections = 4) =>
  Layer.provideMerge(
    replicasAt(urls, maxConnections),
    Client.layer({ url: Redacted.make(primaryUrl), maxConnections: 4, applicationName })
  )

/** Counts the heavy reads of this process so far. */
export const readCounts = () => {
  const replica = Metrics.heavyReads.at("replica", "ready").value
  return { replica, primary: Metrics.heavyReads.all().reduce((sum, { value }) => sum + value, 0) - replica }
}

/** Runs a heavy read, and returns the port of the server that answered. */
export const answeringPort = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.map(
    heavyRead(sql, "test", sql<{ port: number }>`SELECT current_setting('port')::int4 AS port`),
    ([row]) => row!.port
  ))

export const untilUsed = (replica: Server) => until(Effect.map(answeringPort, (port) => port === replica.port))

/**
 * Repeats `read` until no part of it runs on the primary and some part on a replica. On a busy machine a single attempt
 * may find the replica too slow.
 */
export const onReplica = <A, E, R>(read: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.gen(function*() {
    while (true) {
      const before = readCounts()
      const result = yield* read
      const after = readCounts()
      if (after.primary > before.primary) yield* Effect.sleep(50)
      else return after.replica > before.replica ? result : yield* Effect.die(new Error("it is not a heavy read"))
    }
  })

/**
 * Causes a conflict with recovery for the transactions that have read `table` on the replica, and waits until they are
 * cancelled. The replica needs `max_standby_streaming_delay = 0`.
 */
export const conflict = (primary: Server, replica: Server, table: string) =>
  Effect.gen(function*() {
    const cancelled = "(SELECT sum(confl_lock)::int4 FROM pg_stat_database_conflicts)"
    const [before] = yield* replica.query<{ count: number }>(`SELECT ${cancelled} AS count`)
    yield* primary.query(`DO $$ BEGIN LOCK TABLE ${table}; PERFORM pg_logical_emit_message(true, '', ''); END $$`)
    yield* until(replica.holds(`${cancelled} > ${before!.count}`))
  }).pipe(Effect.orDie)

/** The processes of a server that serve the pools of these tests. */
export const sessionsOn = (server: Server) =>
  Effect.map(
    server.query<{ pid: number }>(`SELECT pid FROM pg_stat_activity WHERE application_name = '${applicationName}'`),
    (rows) => rows.map(({ pid }) => pid)
  )
