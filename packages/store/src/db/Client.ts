/** The connection pools for Postgres, with limits that the server enforces for every session. */
import { PgClient } from "@effect/sql-pg"
import * as Limits from "@rookery/domain/Limits"
import * as PostgresUrl from "@rookery/domain/servers/PostgresUrl"
import { Cause, Effect, type Layer, Redacted, type Scope } from "effect"
import { type SqlClient, SqlError } from "effect/sql"
import * as ConnectionQueue from "../admission/ConnectionQueue.ts"
import * as Durability from "./connections/Durability.ts"
import * as Hosts from "./connections/Hosts.ts"
import * as PooledClient from "./connections/PooledClient.ts"
import * as Primary from "./connections/Primary.ts"
import * as PrimaryWatch from "./connections/PrimaryWatch.ts"
import * as Session from "./connections/Session.ts"

export interface Settings {
  /** As for `psql`, such as `postgres://user:password@host:port/database`. */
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
const sessionSettings: Readonly<Record<string, string>> = {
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
  // Otherwise an index with only the first column of an order may be chosen, and all rows of a hot key are sorted.
  enable_incremental_sort: "off",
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
const failLostTransactions = (client: PooledClient.PooledClient): PooledClient.PooledClient => {
  const { withTransaction } = client
  return Object.assign(client, {
    withTransaction: <A, E, R>(effect: Effect.Effect<A, E, R>) =>
      Effect.catchCause(withTransaction(effect), (cause) => {
        const lost = lostWith(cause)
        return lost === undefined ? Effect.failCause(cause) : Effect.fail(lost)
      })
  })
}

type Outcome<A> = Effect.Effect<A, SqlError.SqlError, Scope.Scope>
type PoolLayer = Layer.Layer<PgClient.PgClient | SqlClient.SqlClient, SqlError.SqlError>

const optionsOf = ({ applicationName, url }: Omit<Settings, "maxConnections">, hasLimits: boolean) =>
  Effect.fromResult(PostgresUrl.parse(Redacted.value(url))).pipe(
    Effect.mapError((reason) => Session.connectionError(`the URL cannot be used: ${reason}`)),
    Effect.map((parsed): Session.Options => ({
      url: parsed,
      applicationName,
      settings: hasLimits ? sessionSettings : {}
    }))
  )

const makePool = (options: PooledClient.Options) => Effect.map(PooledClient.make(options), failLostTransactions)

const poolOn = (primary: Primary.Primary, maxConnections: number) =>
  makePool({
    open: primary.openInTurn,
    maxConnections,
    isSynchronous: () => primary.isSynchronous,
    commitMillisMax: Limits.transactionMillisMax,
    gate: primary.gate,
    queue: ConnectionQueue.make(maxConnections)
  })

/**
 * Provides one pool as `PgClient` and `SqlClient`, on the server that takes writes. Connections open on first use, so
 * the server may be down at the start.
 */
export const layer = (settings: Settings): PoolLayer =>
  PgClient.layerFrom(
    Effect.flatMap(optionsOf(settings, true), (options) => poolOn(Primary.make(options), settings.maxConnections))
  )

/** A statement that waits this long at the closed gate has the reason. It is below the limit of a health check. */
const heldMillisMax = 1_500
/** A probe that has waited this long for the pool also tries a session of its own. */
const overdueMillis = 750

export interface WatchedPool {
  readonly sql: PooledClient.PooledClient
  /** Succeeds if the pool has a server that takes writes. */
  readonly probe: Effect.Effect<unknown, SqlError.SqlError>
}

/** The pool of a server process: like `layer`, and one more connection follows the primary through failovers. */
export const makeWatched = (settings: Settings): Outcome<WatchedPool> =>
  Effect.gen(function*() {
    const primary = Primary.make(yield* optionsOf(settings, true))
    const sql = yield* poolOn(primary, settings.maxConnections)
    yield* PrimaryWatch.start(primary)
    const held = Effect.suspend(() =>
      primary.gate.isOpen()
        ? Effect.void
        : Effect.fail(Session.connectionError(`${Durability.unconfirmed}, or the primary does not answer`))
    )
    // All connections may wait for a lock, as during a migration. That is no outage, and a new session shows it.
    const opens = Effect.catch(Effect.scoped(primary.open), () => Effect.never)
    const beside = Effect.all([Effect.delay(held, heldMillisMax), Effect.delay(opens, overdueMillis)], {
      concurrency: 2
    })
    return { sql, probe: Effect.raceFirst(sql`SELECT 1`, beside) }
  })

/** A pool for reads, on any server that the URL allows. With `hasLimits: false`, statements may take any time. */
export const makeStandby = (
  settings: Settings & { readonly hasLimits?: boolean }
): Outcome<PooledClient.PooledClient> =>
  Effect.flatMap(optionsOf(settings, settings.hasLimits ?? true), (options) =>
    makePool({
      open: Hosts.open(options, options.url.target ?? "any"),
      maxConnections: settings.maxConnections,
      isSynchronous: () => false,
      keepsReserved: true
    }))

/** Backups also work on a standby. So if the URL does not say what it wants, any server is the second choice. */
const openForOperator = (options: Session.Options): Outcome<Session.Session> => {
  const { hosts, target = "any" } = options.url
  if (target !== "any") return Hosts.open(options, target)
  const any = Hosts.open(options, "any")
  const writable = Effect.catch(Hosts.open(options, "read-write"), () => any)
  if (hosts.length > 1) return writable
  // One name may have several addresses. But if the first server that answers takes writes, one attempt is enough.
  const first = Effect.tap(any, ({ server }) => server.isReadOnly ? Effect.fail(undefined) : Effect.void)
  return Effect.catch(Hosts.closedOnFailure(first), (error) => error === undefined ? writable : Effect.fail(error))
}

/** A small pool without time limits, for migrations and imports that an operator watches. */
export const operatorLayer = (settings: Pick<Settings, "url" | "applicationName">): PoolLayer =>
  PgClient.layerFrom(Effect.flatMap(optionsOf(settings, false), (options) =>
    makePool({
      open: openForOperator(options),
      // They open on first use. An import reads, writes and indexes at once.
      maxConnections: 3,
      isSynchronous: ({ server }) => server.isSynchronous
    })))
