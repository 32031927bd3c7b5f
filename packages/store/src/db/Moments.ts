/**
 * Times of events that make older copies of data invalid. They are in `cluster_settings`, as
 * milliseconds since 1970.
 */
import type { SqlClient } from "effect/sql"

/**
 * `restoredAt` and `movedAt` end older cursors of streams. `timelinesRebuiltAt` makes runners drop their timelines, and
 * `invalidationsLostAt` makes all processes drop their caches. `changesLostAt` makes repair compare all records.
 */
type Moment =
  | "changesLostAt"
  | "invalidationsLostAt"
  | "movedAt"
  | "restoredAt"
  | "timelinesRebuiltAt"

/** SQL for the clock of the database. */
export const nowMillis = "(extract(epoch FROM clock_timestamp()) * 1000)::bigint"

/** SQL for the latest time at which it happened; 0 if it never did. */
export const millisOf = (moment: Moment): string =>
  `coalesce((SELECT value::bigint FROM cluster_settings WHERE name = '${moment}'), 0)`

/** Records that it happens now. */
export const record = (sql: SqlClient.SqlClient, moment: Moment) => sql`
    INSERT INTO cluster_settings (name, value) VALUES (${moment}, ${sql.literal(nowMillis)}::text)
    ON CONFLICT (name) DO UPDATE SET value = excluded.value`
