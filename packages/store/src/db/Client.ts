/** The connection pool for Postgres, with limits that the server enforces for every session. */
import { PgClient } from "@effect/sql-pg"
import * as Limits from "@rookery/domain/Limits"
import { Cause, Effect, type Redacted } from "effect"
import { SqlError } from "effect/sql"

export interface Settings {
  /** `postgres://user:password@host:port/database`. */
  readonly url: Redacted.Redacted
  /** Maximum number of connections. Further callers wait for a free one until their operation times out. */
  readonly maxConnections: number
  /** Name of the process in `pg_stat_activity`. */
  readonly applicationName: string
}

/**
 * Maximum time in milliseconds that an open transaction may be idle, so that a stopped process does not keep its locks.
 */
const idleInTransactionMillis = 5_000

/**
 * TCP keepalive: idle seconds before the first probe, seconds between probes, and number of probes. A lost machine
 * keeps its locks for 30 s at most.
 */
const keepAlive = { idle: 15, interval: 5, count: 3 }

/**
 * The settings of every session. `transaction_timeout` needs PostgreSQL 17; an older server refuses the connection
 * and names the parameter.
 */
const startupParameters: Readonly<Record<string, string>> = {
  transaction_timeout: String(Limits.transactionMillisMax),
  statement_timeout: String(Limits.transactionMillisMax),
  idle_in_transaction_session_timeout: String(idleInTransactionMillis),
  tcp_keepalives_idle: String(keepAlive.idle),
  tcp_keepalives_interval: String(keepAlive.interval),
  tcp_keepalives_count: String(keepAlive.count),
  // Makes one plan for each statement, for any parameters: planning over many partitions costs more than running these
  // statements.
  // The plan may be made while the tables are empty, so it must not depend on their size. That is why every join must
  // use an index.
  plan_cache_mode: "force_generic_plan",
  enable_hashjoin: "off",
  enable_mergejoin: "off",
  enable_seqscan: "off",
  jit: "off"
}

/** Returns the database error that a transaction died of, if any. */
const lostWith = (cause: Cause.Cause<unknown>): SqlError.SqlError | undefined => {
  for (const reason of cause.reasons) {
    if (Cause.isDieReason(reason) && SqlError.isSqlError(reason.defect)) return reason.defect
  }
  return undefined
}

/**
 * Turns a lost connection in a transaction into an ordinary failure. The rollback fails too in that case, and Effect
 * would die with a defect. The server has already rolled back by itself.
 */
const failLostTransactions = (client: PgClient.PgClient): PgClient.PgClient => {
  const { withTransaction } = client
  return Object.assign(client, {
    withTransaction: <A, E, R>(effect: Effect.Effect<A, E, R>) =>
      Effect.catchCause(withTransaction(effect), (cause) => {
        const lost = lostWith(cause)
        return lost === undefined ? Effect.failCause(cause) : Effect.fail(lost)
      })
  })
}

const makePool = (config: Parameters<typeof PgClient.make>[0]) =>
  PgClient.layerFrom(Effect.map(PgClient.make(config), failLostTransactions))

/**
 * Provides one pool as `PgClient` and `SqlClient`. Connections open on first use, so the server may be down at the
 * start.
 */
export const layer = (settings: Settings) =>
  makePool({
    url: settings.url,
    maxConnections: settings.maxConnections,
    applicationName: settings.applicationName,
    connectTimeout: "5 seconds",
    startupParameters
  })

/** A small pool without time limits, for migrations and imports that an operator watches. */
export const operatorLayer = (settings: Pick<Settings, "url" | "applicationName">) =>
  makePool({ ...settings, maxConnections: 2, connectTimeout: "5 seconds" })
