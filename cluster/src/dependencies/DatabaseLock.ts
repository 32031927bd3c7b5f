/**
 * Makes sure that a database serves either a single process or a cluster, never both. Otherwise each would act as the
 * owner of every timeline. A single process holds an exclusive lock. Members of a cluster share it.
 */
import { Data, Deferred, Effect, Layer, Schedule } from "effect"
import { SqlClient } from "effect/sql"

/** The database is in use: by a cluster if this is a single process, or the other way round. */
export class DatabaseInUse extends Data.TaggedError("DatabaseInUse")<{ readonly message: string }> {}

/** Any number that no other advisory lock uses. */
export const LOCK = 7_215_030_002n
const LOOK_INTERVAL = "2 seconds"

const kinds = {
  alone: {
    take: `SELECT pg_try_advisory_lock(${LOCK})`,
    giveBack: `SELECT pg_advisory_unlock(${LOCK})`,
    refusal: "another Rookery serves this database, and a single process cannot share it: stop the other one first"
  },
  member: {
    take: `SELECT pg_try_advisory_lock_shared(${LOCK})`,
    giveBack: `SELECT pg_advisory_unlock_shared(${LOCK})`,
    refusal: "a one-process Rookery serves this database: stop it before you start a cluster on it"
  }
}

/**
 * Fails if the database is in use. After a lost connection it takes the lock again. Calls `onLost` if another process
 * took it meanwhile.
 */
export const layer = (
  kind: keyof typeof kinds,
  onLost: (error: DatabaseInUse) => Effect.Effect<void>
): Layer.Layer<never, DatabaseInUse, SqlClient.SqlClient> =>
  Layer.effectDiscard(Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const first = yield* Deferred.make<void, DatabaseInUse>()
    const { giveBack, refusal, take } = kinds[kind]
    /** Holds the lock until the connection is lost. */
    const hold = Effect.scoped(Effect.gen(function*() {
      const connection = yield* sql.reserve
      yield* Effect.addFinalizer(() => Effect.ignore(connection.executeRaw(giveBack, [])))
      const [row] = yield* connection.executeValues(take, [])
      if (row?.[0] !== true) return yield* new DatabaseInUse({ message: refusal })
      yield* Deferred.succeed(first, undefined)
      yield* Effect.repeat(connection.executeRaw("SELECT 1", []), Schedule.spaced(LOOK_INTERVAL))
    }))
    const keep = hold.pipe(
      // Postgres may notice only after a moment that a killed predecessor is gone. Until then its lock remains.
      Effect.retry({
        while: (error) => error._tag === "DatabaseInUse",
        schedule: Schedule.spaced("250 millis"),
        times: 12
      }),
      Effect.retry({ while: (error) => error._tag !== "DatabaseInUse", schedule: Schedule.spaced("500 millis") }),
      Effect.catchTag("DatabaseInUse", (error) => Effect.andThen(Deferred.fail(first, error), onLost(error)))
    )
    yield* Effect.forkScoped(keep)
    yield* Deferred.await(first)
  }))

/** Sessions that hold the lock in one Postgres lock mode: the session's name (`ProcessName.ts`) and a unique id. */
const holders = (mode: "ExclusiveLock" | "ShareLock") =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql<{ name: string; session: string }>`
      SELECT a.application_name AS name, concat(a.pid, ' ', a.backend_start) AS session FROM pg_locks l JOIN pg_stat_activity a USING (pid)
      WHERE l.locktype = 'advisory' AND l.granted AND l.mode = ${mode}
        AND l.database = (SELECT oid FROM pg_database WHERE datname = current_database())
        AND l.classid = ${Number(LOCK >> 32n)}::oid AND l.objid = ${
          String(LOCK & 0xffff_ffffn)
        }::text::oid AND l.objsubid = 1`)

/** Session name of the single process that serves the database. Undefined if there is none. */
export const singleProcessSession = Effect.map(holders("ExclusiveLock"), ([row]) => row?.name)

/** Session ids of the cluster's members. A session ends with its process or its connection. */
export const memberSessions = Effect.map(holders("ShareLock"), (rows) => new Set(rows.map(({ session }) => session)))
