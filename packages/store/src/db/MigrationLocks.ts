/**
 * Takes the locks of an upgrade before its first migration. Requests lock tables in many orders. So migrations that
 * lock them as they go deadlock with requests, and lose their work each time.
 */
import { Cause, Effect, Predicate, Schedule } from "effect"
import { Migrator, type SqlClient, type SqlError } from "effect/sql"
import { allTables } from "../backup/Layout.ts"
import { holdersOf, isAdvisory, patientMillis } from "./Blockers.ts"
import { schemaLock } from "./Partitions.ts"

/** Requests queue behind these two waits. Both end long before Postgres would look for a deadlock. */
const firstTableMillis = 400
const furtherTableMillis = 5
/** An attempt takes a few milliseconds. Requests run in the pauses. */
const attempts = { max: 100, pause: "20 millis" } as const
const rounds = { schedule: Schedule.spaced("2 seconds"), times: 100 }

/** Other sessions keep a migration from its locks. */
class TableBusy extends Error {}

/** Takes `schemaLock` for the transaction. No request waits for that, and a backup may hold it for hours. */
export const lockSchema = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  if ((yield* sql`SELECT WHERE pg_try_advisory_xact_lock(${schemaLock})`).length === 0) {
    const holders = yield* holdersOf(sql, isAdvisory(schemaLock))
    yield* Effect.logInfo(`the migration waits for ${holders}`)
    yield* sql`SELECT pg_advisory_xact_lock(${schemaLock})`
  }
  yield* sql.unsafe(`SET LOCAL lock_timeout = ${patientMillis}`)
})

interface Table {
  readonly oid: string
  readonly name: string
}

interface Locks {
  readonly mode: "SHARE UPDATE EXCLUSIVE" | "SHARE ROW EXCLUSIVE" | "ACCESS EXCLUSIVE"
  /** Locks only these tables, without their partitions. */
  readonly only?: ReadonlyArray<string>
}

/** Runners must go on renewing their shards. Tables of other owners are an operator's own. */
const ourTables = `
  SELECT oid::text, relname::text AS name FROM (${allTables} AND pg_has_role(relowner, 'USAGE')) t
  WHERE relname !~ '^cluster_(runners|locks|runner_migrations)$' ORDER BY t.oid`

/** Locks all tables or none, without a round trip between two. Returns the one that was busy. */
const tryAll = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  tables: ReadonlyArray<Table>,
  { mode, only }: Locks,
  [firstMillis, furtherMillis]: readonly [number, number]
) {
  yield* sql.unsafe(`
    DO $$ DECLARE one regclass; BEGIN
      SET LOCAL rookery.busy_table = '';
      SET LOCAL lock_timeout = ${firstMillis};
      FOREACH one IN ARRAY '{${tables.map(({ oid }) => oid).join()}}'::oid[] LOOP
        EXECUTE format('LOCK TABLE ${only === undefined ? "" : "ONLY"} %s IN ${mode} MODE', one);
        SET LOCAL lock_timeout = ${furtherMillis};
      END LOOP;
      SET LOCAL lock_timeout = ${patientMillis};
    EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
      PERFORM set_config('rookery.busy_table', one::oid::text, true);
    END $$`).unprepared
  const [busy] = yield* sql<{ oid: string }>`SELECT current_setting('rookery.busy_table') AS oid`
  return tables.find(({ oid }) => oid === busy!.oid)
})

/**
 * A table that was busy goes to the front, where waiting is safe since nothing else is held yet. So the tables that
 * requests lock first soon come first, and new requests wait there without holding others.
 */
const lockAgainstRequests = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  tables: ReadonlyArray<Table>,
  locks: Locks
) {
  for (let order = tables, attempt = 1;; attempt++) {
    const busy: Table | undefined = yield* tryAll(sql, order, locks, [firstTableMillis, furtherTableMillis])
    if (busy === undefined || busy === order[0] || attempt === attempts.max) return busy
    order = [busy, ...order.filter((table) => table !== busy)]
    yield* Effect.sleep(attempts.pause)
  }
})

/** Locks the tables for the transaction. It first stops their maintenance, by a lock that requests do not notice. */
export const lockTables = (
  sql: SqlClient.SqlClient,
  locks: Locks = { mode: "ACCESS EXCLUSIVE" }
): Effect.Effect<void, SqlError.SqlError | Migrator.MigrationError> =>
  Effect.gen(function*() {
    const tables = (yield* sql.unsafe<Table>(ourTables)).filter(({ name }) => locks.only?.includes(name) ?? true)
    const againstMaintenance: Locks = { ...locks, mode: "SHARE UPDATE EXCLUSIVE" }
    const busy = (yield* tryAll(sql, tables, againstMaintenance, [patientMillis, patientMillis])) ??
      (yield* lockAgainstRequests(sql, tables, locks))
    if (busy === undefined) return
    const lock = `${busy.oid} IN (relation, (SELECT inhparent FROM pg_inherits WHERE inhrelid = relation LIMIT 1))`
    // Readers, such as `pg_dump`, are in the way of only the strongest mode.
    const conflicts = locks.mode === "ACCESS EXCLUSIVE" ? "true" : "mode NOT IN ('AccessShareLock', 'RowShareLock')"
    const holders = yield* holdersOf(sql, `${lock} AND ${conflicts}`)
    const cause = new TableBusy(`the table ${busy.name} is used by ${holders}`)
    return yield* new Migrator.MigrationError({ kind: "Locked", message: "it did not get its locks", cause })
  })

/** Describes an error that is, or was caused by, a conflict about locks. */
const conflictIn = (error: unknown): string | undefined => {
  if (error instanceof TableBusy) return `the migration waits: ${error.message}`
  if (!Predicate.isObject(error)) return undefined
  if (error["code"] === "55P03") return "the migration waits for a long transaction that changes the schema"
  if (error["code"] === "40P01") return `the migration met a deadlock: ${String(error["detail"])}`
  return conflictIn(error["cause"])
}

/** Repeats a transaction for some minutes while it does not get its locks, and logs why. */
export const retried = <A, E, R>(transaction: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.exit(transaction).pipe(
    Effect.repeat({
      ...rounds,
      while: (exit) => {
        const conflict = exit._tag === "Failure" ? conflictIn(Cause.squash(exit.cause)) : undefined
        return conflict === undefined ? Effect.succeed(false) : Effect.as(Effect.logWarning(conflict), true)
      }
    }),
    Effect.flatten
  )
