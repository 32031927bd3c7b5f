/**
 * Makes sure that a database serves either a single process or a cluster, never both. Otherwise each would act as the
 * owner of every timeline. A single process holds an exclusive lock. Members of a cluster share it.
 */
import * as Jobs from "@rookery/observe/Jobs"
import * as SplitFence from "@rookery/store/cluster/SplitFence"
import { sessionOf } from "@rookery/store/db/connections/PooledClient"
import { schemaOf, shardCountSetting } from "@rookery/store/db/Migrate"
import { sharedHolder } from "@rookery/store/ids/MachineRanges"
import * as Secrets from "@rookery/store/secrets/Secrets"
import { Data, Deferred, Effect, Layer, Schedule } from "effect"
import { SqlClient } from "effect/sql"

/** The database is in use: by a cluster if this is a single process, or the other way round. */
export class DatabaseInUse extends Data.TaggedError("DatabaseInUse")<{
  readonly message: string
  /** A split has copied the database, or is about to. A write of this process may reach the wrong half. */
  readonly isSplit?: boolean
}> {}

/** The `onLost` of a server. After a split it must not drain, since it would acknowledge further writes. */
export const endProcess = ({ isSplit, message }: DatabaseInUse): Effect.Effect<void> =>
  Effect.andThen(
    Effect.logFatal(message),
    Effect.sync(() => void process.kill(process.pid, isSplit ? "SIGKILL" : "SIGTERM"))
  )

/** Any number that no other advisory lock uses. */
export const LOCK = 7_215_030_002n
/** The session also holds a shared lock with this number and the id of its process's encryption key, if it has one. */
const KEY_LOCKS = 72_150_300
/** A closed connection is noticed at once. */
const LOOK_INTERVAL = "5 seconds"
/** The pool closes the connections to a lost primary much sooner. This is for one that alone falls silent. */
const ANSWER_LIMIT = "10 seconds"
/** After a failover, running servers have their lock again within this time. */
const RETURN_LIMIT = "5 seconds"

const exclusive = { take: `SELECT pg_try_advisory_lock(${LOCK})`, giveBack: `SELECT pg_advisory_unlock(${LOCK})` }

const kinds = {
  alone: {
    ...exclusive,
    refusal: "another Rookery serves this database, and a single process cannot share it: stop the other one first"
  },
  /** The only kind that may use a sealed database. */
  split: { ...exclusive, refusal: "a server or another command uses this database" },
  member: {
    take: `SELECT pg_try_advisory_lock_shared(${LOCK})`,
    giveBack: `SELECT pg_advisory_unlock_shared(${LOCK})`,
    refusal: "a one-process Rookery serves this database: stop it before you start a cluster on it"
  }
}

const sessionId = "concat(pid, ' ', extract(epoch FROM backend_start))"

/** Changes when a command has run that needs all servers to be stopped. */
const readGeneration = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  if ((yield* schemaOf) === undefined) return ""
  const rows = yield* sql<{ value: string }>`
    SELECT value FROM cluster_settings WHERE name IN (${shardCountSetting}, 'restoredAt') ORDER BY name`
  return rows.map(({ value }) => value).join()
})

const changedMeanwhile = "the database was restored or got other shards while this process could not reach it"

/**
 * Fails if the database is in use. After a lost connection it takes the lock again. Calls `onLost` if another process
 * took it meanwhile, or a command that needed it. From a split on, the whole pool refuses to connect (`SplitFence.ts`).
 */
export const layer = (
  kind: keyof typeof kinds,
  onLost: (error: DatabaseInUse) => Effect.Effect<void>
): Layer.Layer<never, DatabaseInUse, SqlClient.SqlClient> =>
  Layer.effectDiscard(Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const first = yield* Deferred.make<void, DatabaseInUse>()
    const { giveBack, refusal, take } = kinds[kind]
    const key = Secrets.keyringOf(sql).current
    const keyLock = key && `${KEY_LOCKS}, x'${key.id}'::int`
    let earlier: { readonly session: unknown; readonly generation: string } | undefined
    // A process that has not begun to serve ends by the failure of this layer.
    const lose = (error: DatabaseInUse) =>
      Effect.flatMap(
        Deferred.fail(first, error),
        () => earlier === undefined && error.isSplit === true ? Effect.void : onLost(error)
      )
    const bySplit = (message: string) => new DatabaseInUse({ message, isSplit: true })
    const readFence = kind === "split" ? Effect.undefined : yield* SplitFence.start((reason) => lose(bySplit(reason)))
    /** Holds the lock until the connection is lost. */
    const hold = Effect.scoped(Effect.gen(function*() {
      const connection = yield* sql.reserve
      const run = (text: string, ...values: ReadonlyArray<unknown>) =>
        Effect.map(Effect.timeout(connection.executeValues(text, values), ANSWER_LIMIT), ([row]) => row?.[0])
      yield* Effect.addFinalizer(() => Effect.ignore(run(giveBack)))
      // If only the network failed, the server may still keep our earlier session and its lock.
      if (earlier !== undefined) {
        yield* run(`SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE ${sessionId} = $1`, earlier.session)
      }
      if (keyLock !== undefined) {
        yield* Effect.addFinalizer(() => Effect.ignore(run(`SELECT pg_advisory_unlock_shared(${keyLock})`)))
        yield* run(`SELECT 1 FROM pg_advisory_lock_shared(${keyLock})`)
      }
      const isTaken = (yield* run(take)) === true
      const [fenced, generation] = yield* Effect.all([readFence, readGeneration]).pipe(
        Effect.provideService(sql.transactionService, [connection, 0]),
        Effect.timeout(ANSWER_LIMIT)
      )
      if (fenced !== undefined) return yield* bySplit(fenced)
      if (!isTaken) return yield* new DatabaseInUse({ message: refusal })
      if (generation !== (earlier?.generation ?? generation)) {
        return yield* new DatabaseInUse({ message: changedMeanwhile })
      }
      const session = yield* run(`SELECT ${sessionId} FROM pg_stat_activity WHERE pid = pg_backend_pid()`)
      earlier = { session, generation }
      yield* Deferred.succeed(first, undefined)
      const look = Effect.tap(run("SELECT 1"), Jobs.progress)
      const ended = sessionOf(connection)?.ended ?? Effect.never
      yield* Effect.raceFirst(Effect.repeat(look, Schedule.spaced(LOOK_INTERVAL)), Effect.andThen(ended, look))
    }))
    const keep = hold.pipe(
      // Postgres may notice only after a moment that a killed predecessor is gone. Until then its lock remains.
      Effect.retry({
        while: (error) => error._tag === "DatabaseInUse" && error.isSplit !== true,
        schedule: Schedule.spaced("250 millis"),
        times: 12
      }),
      Effect.catchTag("DatabaseInUse", (error) => Effect.as(lose(error), Jobs.after(Infinity)))
    )
    yield* Jobs.start({ name: "database-lock", everyMillis: 250, isQuiet: true }, keep)
    yield* Deferred.await(first)
  }))

/** Sessions that hold the lock in one Postgres lock mode: the session's name (`ProcessName.ts`) and a unique id. */
const holders = (mode: "ExclusiveLock" | "ShareLock") =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql<{ name: string; session: string; pid: number }>`
      SELECT pid, a.application_name AS name, concat(a.pid, ' ', a.backend_start) AS session FROM pg_locks l JOIN pg_stat_activity a USING (pid)
      WHERE l.locktype = 'advisory' AND l.granted AND l.mode = ${mode}
        AND l.database = (SELECT oid FROM pg_database WHERE datname = current_database())
        AND l.classid = ${Number(LOCK >> 32n)}::oid AND l.objid = ${
          String(LOCK & 0xffff_ffffn)
        }::text::oid AND l.objsubid = 1`)

/** Session name of the single process that serves the database. Undefined if there is none. */
export const singleProcessSession = Effect.map(holders("ExclusiveLock"), ([row]) => row?.name)

/** The running servers, each with the id of its current encryption key. It is empty if it has none. */
export const keysOfHolders = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const all = [...yield* holders("ExclusiveLock"), ...yield* holders("ShareLock")]
  const keys = yield* sql<{ pid: number; key: string }>`
    SELECT pid, lpad(to_hex(objid::bigint), 8, '0') AS key FROM pg_locks
    WHERE locktype = 'advisory' AND classid = ${KEY_LOCKS}::int::oid AND objsubid = 2`
  return all.map(({ name, pid }) => ({ name, key: keys.find((one) => one.pid === pid)?.key ?? "" }))
})

/** Session ids of the cluster's members. A session ends with its process or its connection. */
export const memberSessions = Effect.map(holders("ShareLock"), (rows) => new Set(rows.map(({ session }) => session)))

/**
 * For commands that need all servers to be stopped, before they take the lock. Locks do not survive a failover or a
 * restart of Postgres, but leases of machine numbers do, and a server that stops returns its lease. So if one is left,
 * this gives its holder time to take the lock again.
 */
export const awaitReturningServers = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  if ((yield* schemaOf) === undefined) return
  const leases = yield* sql`
    SELECT FROM machine_leases WHERE holder NOT LIKE 'rookery cli/%' AND holder <> ${sharedHolder} LIMIT 1`
  if (leases.length === 0) return
  yield* Effect.zipWith(holders("ExclusiveLock"), holders("ShareLock"), (one, many) => one.length + many.length).pipe(
    Effect.repeat({ until: (count) => count > 0, schedule: Schedule.spaced("100 millis") }),
    Effect.timeoutOption(RETURN_LIMIT)
  )
})
