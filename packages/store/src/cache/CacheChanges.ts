/** Reads and writes the change log, in which triggers record the keys of cached data that has changed. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { int8s, type Sql } from "../db/Statement.ts"

export type Kind =
  /** An account's profile, role, sanctions or tokens. */
  | "account"
  /** An account's numbers of posts, followers or follows. */
  | "counters"
  /** An account's follows, blocks, mutes, filters, lists or followed hashtags. */
  | "viewer"
  | "post"
  /** "ACCOUNT TIMELINE VERSION" for a marker that was saved, and only the account after any other change of a marker. */
  | "marker"
  /** Accounts, separated by spaces, that have a new notification. */
  | "notified"
  /** The same for any other change of what their notifications show, or of how far they have read them. */
  | "notifications"
  /** Without a key: the notifications of more people have changed than the log should name. */
  | "allNotifications"
  /** The hash of a token that has no account. */
  | "token"
  /** The hash bucket of a username that has appeared or disappeared. */
  | "usernames"
  /** Without a key: an import has written a batch, whose rows are not logged. */
  | "imported"
  /** Without a key: anything may have changed. */
  | "all"

/** How far a reader has come. */
export interface Position {
  /** Changes when the log may have lost rows: after a restart, a failover or a restore of Postgres. */
  readonly epoch: string | null
  readonly snapshot: string
  /** By the clock of Postgres. */
  readonly time: string
}

export interface Changes {
  readonly position: Position
  /** A later release may log further kinds. */
  readonly keys: Readonly<Partial<Record<Kind, ReadonlyArray<string>>>>
}

/** The table is unlogged, so a crash or a failover empties it. The missing row then shows the loss. */
const beginEpoch = (sql: SqlClient.SqlClient): Sql<unknown> =>
  sql`INSERT INTO cache_changes (id, kind, key) VALUES (0, 'epoch', gen_random_uuid()) ON CONFLICT DO NOTHING`

/** Returns what has committed since `position`, in one statement. Without a position, that is "all". */
export const since = (sql: SqlClient.SqlClient, position: Position | undefined): Sql<Changes> => {
  const read = Effect.map(
    sql<Position & Pick<Changes, "keys">>`
      SELECT pg_current_snapshot()::text AS snapshot, to_json(now()) AS time,
        (SELECT concat_ws(' ', key, tableoid, millis_of(pg_postmaster_start_time())) FROM cache_changes WHERE id = 0) AS epoch,
        (SELECT coalesce(json_object_agg(kind, keys), '{}') FROM (
          SELECT kind, array_agg(key) AS keys
          FROM cache_changes_since(${position?.snapshot ?? null}::text::pg_snapshot, ${
            position?.time ?? null
          }::text::timestamptz)
          GROUP BY kind
        ) k) AS keys`,
    ([row]): Changes => {
      const { keys, ...next } = row!
      const isComplete = next.epoch !== null && next.epoch === position?.epoch
      return { position: next, keys: isComplete ? keys : { all: [] } }
    }
  )
  return Effect.flatMap(
    read,
    (changes) => changes.position.epoch === null ? Effect.andThen(beginEpoch(sql), read) : Effect.succeed(changes)
  )
}

/** Logs corrections of counters, for which likes and new posts could not afford a trigger. */
export const log = (sql: SqlClient.SqlClient, kind: "counters" | "post", ids: ReadonlyArray<bigint>): Sql<unknown> =>
  sql`SELECT FROM unnest(${int8s(ids)}) id, log_cache_change(${kind}, id::text)`

export const logImport = (sql: SqlClient.SqlClient): Sql<unknown> => sql`SELECT FROM log_cache_change('imported', '')`

/** Logs the names of imported accounts, which the trigger skips. They fall into at most 4,096 buckets. */
export const logUsernames = (sql: SqlClient.SqlClient, accounts: ReadonlyArray<bigint>): Sql<unknown> => sql`
  SELECT FROM (
    SELECT DISTINCT left(encode(sha256(convert_to(username_key, 'UTF8')), 'hex'), 3) AS bucket
    FROM accounts WHERE id = ANY(${int8s(accounts)})
  ) names, log_cache_change('usernames', bucket)`
