/** The partitions of `posts`, and the partition that is being archived. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Clock, Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"

/** Holds ids from `fromId` (inclusive) to `toId` (exclusive). */
export interface Partition {
  readonly name: string
  readonly fromId: bigint
  readonly toId: bigint
}

export interface Part extends Partition {
  readonly id: number
  readonly copiedTo: bigint
  /** The rows are copied as they are, only to free space. */
  readonly isRewrite: boolean
  /** Number of posts in the partition at the start, and how many are copied. For the progress display. */
  readonly total: bigint
  readonly posts: bigint
}

const idMin = -9_223_372_036_854_775_808n

/** Maximum time to wait for a lock, in milliseconds, since other statements queue behind the request. */
export const lockMillis = 200

const boundPattern = /FROM \('?(MINVALUE|-?[0-9]+)'?\) TO \('?(-?[0-9]+)'?\)/

/** Returns the oldest first. Leaves out `posts_tail`, which has no upper bound. */
const partitions = (sql: SqlClient.SqlClient) =>
  Effect.map(
    sql<{ name: string; bound: string }>`
      SELECT c.relname::text AS name, pg_get_expr(c.relpartbound, c.oid) AS bound
      FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid WHERE i.inhparent = 'posts'::regclass`,
    (rows) =>
      rows.flatMap(({ bound, name }): ReadonlyArray<Partition> => {
        const [, from, to] = boundPattern.exec(bound) ?? []
        if (from === undefined || to === undefined) return []
        return [{ name, fromId: from === "MINVALUE" ? idMin : BigInt(from), toId: BigInt(to) }]
      }).toSorted((a, b) => a.toId < b.toId ? -1 : 1)
  )

/** Returns partitions that are entirely below `before`, not empty and not archived. The oldest first. */
export const waitingPartitions = (
  sql: SqlClient.SqlClient,
  before: bigint
): Effect.Effect<ReadonlyArray<Partition>, SqlError.SqlError> =>
  Effect.gen(function*() {
    const known = yield* sql<{ name: string }>`SELECT name FROM past_parts WHERE live`
    const packed = new Set(known.map((row) => row.name))
    const old = (yield* partitions(sql)).filter(({ name, toId }) => toId <= before && !packed.has(name))
    return yield* Effect.filter(
      old,
      ({ name }) => Effect.map(sql.unsafe(`SELECT 1 FROM ${name} LIMIT 1`), (rows) => rows.length > 0)
    )
  })

/** Returns a bloated partition that gets no more new posts. */
export const nextBloated = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const bloated = new Set((yield* sql<{ name: string }>`SELECT name FROM bloated_partitions`).map(({ name }) => name))
  if (bloated.size === 0) return undefined
  const now = Snowflake.floorAt(yield* Clock.currentTimeMillis)
  return (yield* partitions(sql)).find(({ name, toId }) => toId <= now && bloated.has(name))
})

/** Queues the partitions that have been in use, after many of their rows were deleted. */
export const markBloated = (sql: SqlClient.SqlClient) => sql`
    INSERT INTO bloated_partitions SELECT inhrelid::regclass::text FROM pg_inherits
    WHERE inhparent = 'posts'::regclass AND pg_relation_size(inhrelid) > 0 ON CONFLICT DO NOTHING`

export const partitionInProgress = (sql: SqlClient.SqlClient): Effect.Effect<Part | undefined, SqlError.SqlError> =>
  Effect.map(
    sql<Part>`
      SELECT id, name, from_id AS "fromId", to_id AS "toId", copied_to AS "copiedTo", posts_total AS total, posts,
        is_rewrite AS "isRewrite"
      FROM past_parts WHERE NOT live`,
    ([row]) => row
  )

/** Name of the table that will replace the partition. */
export const copyOf = ({ name }: Partition): string => `${name}_packed`

/** Condition that is true for all posts of the partition. */
export const rangeCheckOf = ({ fromId, toId }: Partition): string =>
  `id < ${toId}${fromId === idMin ? "" : ` AND id >= ${fromId}`}`

export const boundsOf = ({ fromId, toId }: Partition): string =>
  `FROM (${fromId === idMin ? "MINVALUE" : `'${fromId}'`}) TO ('${toId}')`

/** Reads the current columns of `posts`, since migrations can add some. */
export const columns = (sql: SqlClient.SqlClient): Effect.Effect<ReadonlyArray<string>, SqlError.SqlError> =>
  Effect.map(
    sql<{ name: string }>`
      SELECT attname::text AS name FROM pg_attribute
      WHERE attrelid = 'posts'::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum`,
    (rows) => rows.map((row) => row.name)
  )
