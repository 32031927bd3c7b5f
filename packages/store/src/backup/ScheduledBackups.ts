/**
 * What a server knows of its scheduled backups. Their names are part of each backup, so a restored server knows
 * those of the server that it comes from, up to that one.
 */
import { Effect, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { texts } from "../db/Statement.ts"
import { runAll, sessionSettings } from "./Layout.ts"

const lock = 7_215_030_126n

/** Waits until no other backup of this kind runs, and keeps others waiting until the scope closes. */
export const takeLock = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const inSession = Effect.provideService(sql.transactionService, [yield* sql.reserve, 0])
  // If this fails, the connection is lost, and the lock with it.
  yield* Effect.addFinalizer(() => Effect.ignore(inSession(runAll(["RESET ALL", "SELECT pg_advisory_unlock_all()"]))))
  yield* inSession(runAll(sessionSettings.map((setting) => `SET ${setting}`)))
  // A statement that waited for hours would keep Postgres from removing dead rows.
  yield* Effect.repeat(inSession(sql`SELECT WHERE pg_try_advisory_lock(${lock})`), {
    until: (rows) => rows.length > 0,
    schedule: Schedule.spaced("1 second")
  })
})

export interface Own {
  readonly name: string
  /** False from its beginning until it is checked. */
  readonly isStored: boolean
  /** Made besides the nightly backups: by hand, after a restore, or after a change of settings. */
  readonly isExtra: boolean
}

export const own = Effect.flatMap(
  SqlClient.SqlClient,
  // A restore also reads the database that it replaces, whose schema may lack `is_extra`.
  (sql) => sql<Own>`
    SELECT name, is_stored AS "isStored", to_jsonb(b) @> '{"is_extra": true}' AS "isExtra" FROM scheduled_backups b`
)

/** Comes before the first byte is written, so that whatever a crash leaves behind is known. */
export const begin = ({ isExtra, name }: Omit<Own, "isStored">) =>
  Effect.flatMap(
    SqlClient.SqlClient,
    (sql) => sql`INSERT INTO scheduled_backups (name, is_extra) VALUES (${name}, ${isExtra})`
  )

export const forget = (name: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`DELETE FROM scheduled_backups WHERE name = ${name}`)

export interface Last {
  /** Milliseconds since 1970. */
  readonly beganAt: number
  /** A hash of the settings that it was made with. */
  readonly setup: string
}

export const noteStored = (name: string, { beganAt, setup }: Last) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
    WITH stored AS (UPDATE scheduled_backups SET is_stored = true WHERE name = ${name})
    INSERT INTO backup_schedule (began_at, setup) VALUES (${new Date(beganAt)}, ${setup})
    ON CONFLICT (single) DO UPDATE SET began_at = excluded.began_at, setup = excluded.setup, failure = NULL, failed_at = NULL`)

/** Characters of a failure that are kept. */
export const FAILURE_LENGTH_MAX = 500

export const noteFailure = (failure: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
    INSERT INTO backup_schedule (failure, failed_at) VALUES (left(${failure}, ${FAILURE_LENGTH_MAX}::int), now())
    ON CONFLICT (single) DO UPDATE SET failure = excluded.failure, failed_at = now()`)

/** The last backup that was stored. Undefined before the first, and after a restore. */
export const last = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.map(
    sql<Last>`
      SELECT (extract(epoch FROM began_at) * 1000)::float8 AS "beganAt", setup FROM backup_schedule WHERE setup IS NOT NULL`,
    ([row]) => row
  ))

/** Records the fingerprints of this machine. Returns true if the last backup was begun on a machine with none of them. */
export const noteMachine = (fingerprints: ReadonlyArray<string>) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    Effect.map(
      sql`
        WITH noted AS (
          INSERT INTO backup_schedule (machine) VALUES (${texts(fingerprints)})
          ON CONFLICT (single) DO UPDATE SET machine = excluded.machine
        )
        SELECT FROM backup_schedule WHERE NOT machine && ${texts(fingerprints)}`,
      (rows) => rows.length > 0
    ))
