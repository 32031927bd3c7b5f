/** The statements that fill a runner's index of recent post ids, and keep it current (docs/decisions/0003). */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { int8s, type Sql } from "../db/Statement.ts"
import * as PendingWork from "../PendingWork.ts"
import { changeKinds } from "../posts/PostChanges.ts"
import { entryColumns, packedEntries } from "./NewestPosts.ts"
import type { WindowRows } from "./TimelineTypes.ts"
import { readerColumns, readerJoins } from "./WindowLoad.ts"
import { type PackedWindow, windowOf } from "./WindowRows.ts"

/** The state of the database that a statement has seen. */
export interface Position {
  /** Its clock, in milliseconds since 1970. */
  readonly millis: number
  /** All transactions below this id have ended. */
  readonly xmin: bigint
  /** No transaction has this id or a higher one yet. */
  readonly xnext: bigint
  /**
   * Changes when old posts are added without a row in `post_changes`, as by an import. Null in a sparse datacenter,
   * whose backfills do that all the time.
   */
  readonly generation: bigint | null
}

/** A snapshot's `xmax` follows the last transaction that ended, so open ones may be above it. `age` counts those. */
const position = `date_part('epoch', now()) * 1000 AS millis,
  pg_snapshot_xmin(pg_current_snapshot())::text::bigint AS xmin,
  (SELECT next::text::bigint + age(next::xid) FROM pg_snapshot_xmax(pg_current_snapshot()) next) AS xnext,
  CASE WHEN NOT EXISTS (SELECT FROM gossip_datacenters WHERE rows_from IS NOT NULL)
    THEN ${PendingWork.imports.sql} END AS generation`

export interface OlderIds extends Position {
  /** Packed as in `NewestPosts.ts`. */
  readonly entries: Uint8Array
  /** The lowest id that was read, or 0n if there are no older posts. */
  readonly floor: bigint
}

export const idsBelow = (sql: SqlClient.SqlClient, below: bigint, count: number): Sql<OlderIds> =>
  Effect.map(
    sql<OlderIds>`
      SELECT ${sql.literal(position)}, ${sql.literal(packedEntries())} AS entries,
        CASE WHEN count(*) = ${count} THEN min(id) ELSE 0 END AS floor
      FROM (SELECT ${sql.literal(entryColumns)} FROM posts WHERE id < ${below} ORDER BY id DESC LIMIT ${count}) p`,
    ([row]) => row!
  )

export interface ChangesQuery {
  /** The caller knows all that was committed by this time, in milliseconds since 1970. */
  readonly sinceMillis: number
  /** It also knows the posts of all transactions below this id. */
  readonly knownBelow: bigint
  readonly rowsMax: number
}

export interface Changes extends Position {
  /** New and late posts, packed as in `NewestPosts.ts`. Some may be known already. */
  readonly added: Uint8Array
  readonly deleted: ReadonlyArray<PostId>
  /** The rows that were visited. From `rowsMax` on, changes may be missing. */
  readonly rows: number
}

export interface ReadersAndChanges {
  /** Without entries and modes. */
  readonly windows: ReadonlyArray<WindowRows>
  /** Undefined if none of the readers exists. */
  readonly changes: Changes | undefined
}

/** One statement reads both, so the index then has every post that a load by lookups would have found. */
export const readersAndChanges = (
  sql: SqlClient.SqlClient,
  readers: ReadonlyArray<AccountId>,
  { knownBelow, rowsMax, sinceMillis }: ChangesQuery
): Sql<ReadersAndChanges> => {
  const from = Math.floor(sinceMillis) - Limits.overlapMillis
  const columns = sql.literal(`${entryColumns}, arrived`)
  return Effect.map(
    sql<PackedWindow & Changes>`
      WITH logged AS MATERIALIZED (
        SELECT post_id, kind FROM post_changes WHERE created_at >= to_timestamp(${BigInt(from)} / 1000.0)
        ORDER BY created_at LIMIT ${rowsMax}
      ), known AS MATERIALIZED (
        SELECT ${String(knownBelow)}::text::xid8 AS below
      ), changes AS MATERIALIZED (
        SELECT ${sql.literal(position)}, (count(*) + (SELECT count(*) FROM logged))::int AS rows,
          ${sql.literal(packedEntries("(arrived < (SELECT below FROM known)) IS NOT TRUE"))} AS added,
          ARRAY(SELECT post_id FROM logged WHERE kind = ${changeKinds.delete}) AS deleted
        FROM (
          (SELECT ${columns} FROM posts WHERE id >= ${Snowflake.floorAt(from)} ORDER BY id LIMIT ${rowsMax})
          UNION ALL SELECT ${columns} FROM logged, post_by_id(post_id) WHERE kind = ${changeKinds.late}
        ) p
      )
      SELECT *, NULL AS modes, NULL AS entries, NULL AS floor FROM (
        SELECT row_number() OVER () AS n, ${sql.literal(readerColumns)}
        FROM unnest(${int8s(readers)}) AS i (reader) ${sql.literal(readerJoins)}
      ) found LEFT JOIN changes ON n = 1 ORDER BY n`,
    (rows) => ({ windows: rows.map((row) => windowOf(row, 0)), changes: rows[0] })
  )
}
