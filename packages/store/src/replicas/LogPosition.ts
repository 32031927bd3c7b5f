/** Positions in the write-ahead log of the primary. A standby that has replayed one sees every commit before it. */
import { hardTimeout } from "@rookery/observe/HardTimeout"
import * as Jobs from "@rookery/observe/Jobs"
import { Deferred, Effect, Latch, type Scope } from "effect"
import type { SqlClient, SqlError } from "effect/sql"

/** Says which data a session reads. A physical standby has the same values as its primary. */
export interface Identity {
  readonly cluster: bigint
  readonly database: string
  readonly schema: string | null
}

export const identityColumns = `(SELECT system_identifier FROM pg_control_system()) AS cluster,
  current_database()::text AS database, current_schema()::text AS schema`

export interface LogPosition extends Identity {
  /** Bytes since the start of the WAL. They can be compared only within one timeline. */
  readonly bytes: bigint
  /** Postgres starts a new timeline at each promotion. */
  readonly timeline: number
  /** Unix time in seconds, by the primary's clock. */
  readonly time: number
}

/** Time limit in milliseconds for reading a position, including the wait for a connection. */
const readMillisMax = 2_000

/**
 * Reads a position after all commits that are visible now. Fails on a server that is not a primary.
 *
 * A commit is normally flushed before it is visible, and standbys get all that is flushed. With
 * `synchronous_commit = off` it is not, and an idle primary may not send the end of its WAL for many seconds. An empty
 * message then flushes the WAL and marks its end.
 */
export const read = (primary: SqlClient.SqlClient): Effect.Effect<LogPosition, SqlError.SqlError> =>
  Effect.gen(function*() {
    const [row] = yield* primary<LogPosition & { readonly mustFlush: boolean }>`
      SELECT ${primary.literal(identityColumns)}, (flushed - '0/0')::int8 AS bytes,
        ('x' || left(pg_walfile_name(flushed), 8))::bit(32)::int4 AS timeline, date_part('epoch', now()) AS time,
        current_setting('synchronous_commit') = 'off' AND pg_current_wal_insert_lsn() > flushed AS "mustFlush"
      FROM pg_current_wal_flush_lsn() AS flushed`
    if (!row!.mustFlush) return row!
    const [end] = yield* primary<{ readonly bytes: bigint }>`
      SELECT (pg_logical_emit_message(false, 'rookery', '', flush => true) - '0/0')::int8 AS bytes`
    return { ...row!, bytes: end!.bytes }
  })

/**
 * Returns an effect that gives a position which was read after the effect began. One query runs at a time, and all who
 * arrive meanwhile share the next one.
 */
export const shared = (
  primary: SqlClient.SqlClient
): Effect.Effect<Effect.Effect<LogPosition, Error>, never, Scope.Scope> => {
  const due = Latch.makeUnsafe()
  let next = Deferred.makeUnsafe<LogPosition, Error>()
  const answer = Effect.suspend(() => {
    const waiting = next
    next = Deferred.makeUnsafe()
    return Deferred.into(hardTimeout(read(primary), readMillisMax), waiting)
  })
  const position = Effect.suspend(() => {
    const mine = next
    return Effect.andThen(due.open, Deferred.await(mine))
  })
  return Effect.as(
    Jobs.start({ name: "postgres-position", everyMillis: Infinity, isDelayed: true, due }, answer),
    position
  )
}
