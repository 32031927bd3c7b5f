/** Replaces a partition with its archived copy. Only this step can make other statements wait. */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { type Index, indexesOf } from "../db/online/Maintenance.ts"
import { schemaLock } from "../db/Partitions.ts"
import { int8s } from "../db/Statement.ts"
import { boundsOf, columns, copyOf, lockMillis, type Part } from "./Partitions.ts"

/**
 * Maximum number of changes copied in one transaction, and the maximum left for the swap, which copies them under the
 * lock.
 */
const drainedMax = 5_000
const leftMax = 500

/** Fills the index pages completely, since almost nothing will be inserted. */
const createIndex = (table: string, { isUnique, shape }: Index): string => {
  const where = shape.indexOf(" WHERE ")
  const [head, tail] = where === -1 ? [shape, ""] : [shape.slice(0, where), shape.slice(where)]
  return `CREATE ${isUnique ? "UNIQUE " : ""}INDEX CONCURRENTLY ON ${table} ${head} WITH (fillfactor = 100)${tail}`
}

/**
 * Returns the statements that give the copy the same indexes as the partition. Also replaces unfinished indexes.
 * Run them one by one outside a transaction: a long transaction would delay the events of open streams.
 */
export const indexStatements = (
  sql: SqlClient.SqlClient,
  part: Part
): Effect.Effect<ReadonlyArray<string>, SqlError.SqlError> =>
  Effect.gen(function*() {
    const wanted = (yield* indexesOf(sql, part.name)).filter((index) => index.isValid)
    const there = yield* indexesOf(sql, copyOf(part))
    const broken = there.filter((index) => !index.isValid)
    const done = new Set(there.filter((index) => index.isValid).map((index) => index.shape))
    const missing = wanted.filter((index) => !done.has(index.shape))
    if (missing.length === 0) return []
    return [
      ...broken.map((index) => `DROP INDEX ${index.name}`),
      ...missing.map((index) => createIndex(copyOf(part), index)),
      // Freezes the rows once, and allows index-only scans.
      `VACUUM (FREEZE, ANALYZE) ${copyOf(part)}`
    ]
  })

/**
 * Copies changed rows into the copy, with their texts. Returns how many changes are left. The outdated texts must later
 * be removed from the chunks.
 */
export const copyChanges = (sql: SqlClient.SqlClient, part: Part): Effect.Effect<number, SqlError.SqlError> =>
  Effect.gen(function*() {
    const taken = yield* sql<{ id: bigint }>`
      DELETE FROM past_changes WHERE ctid = ANY(ARRAY(SELECT ctid FROM past_changes LIMIT ${drainedMax})) RETURNING id`
    if (taken.length === 0) return 0
    const ids = int8s([...new Set(taken.map((row) => row.id))])
    const names = sql.literal((yield* columns(sql)).join(", "))
    yield* sql`DELETE FROM ${sql.literal(copyOf(part))} WHERE id = ANY(${ids})`
    yield* sql`
      INSERT INTO ${sql.literal(copyOf(part))} (${names}) SELECT ${names} FROM ${
        sql.literal(part.name)
      } WHERE id = ANY(${ids})`
    yield* sql`INSERT INTO past_loose (id) SELECT unnest(${ids})`
    const [left] = yield* sql<{ n: bigint }>`SELECT count(*) AS n FROM (SELECT FROM past_changes LIMIT ${drainedMax}) c`
    return Number(left!.n)
  })

/** Exchanges the tables. This changes only the catalog: the indexes exist, and the constraint proves the bounds. */
const exchange = (sql: SqlClient.SqlClient, part: Part) =>
  Effect.gen(function*() {
    const copy = copyOf(part)
    const key = (yield* indexesOf(sql, copy)).find((index) => index.isUnique)!
    yield* sql.unsafe(`ALTER TABLE ${copy} ADD PRIMARY KEY USING INDEX ${key.name}`)
    yield* sql.unsafe(`DROP TABLE ${part.name}`)
    yield* sql.unsafe(`ALTER TABLE posts ATTACH PARTITION ${copy} FOR VALUES ${boundsOf(part)}`)
    yield* sql.unsafe(`ALTER TABLE ${copy} DROP CONSTRAINT within`)
    yield* sql.unsafe(`ALTER TABLE ${copy} RENAME TO ${part.name}`)
    yield* sql`DELETE FROM bloated_partitions WHERE name = ${part.name}`
    yield* part.isRewrite
      ? sql`DELETE FROM past_parts WHERE id = ${part.id}::int`
      : sql`UPDATE past_parts SET live = true, finished_at = now() WHERE id = ${part.id}::int`
  })

/**
 * Records the sizes before and after, with indexes and a proportional part of the chunk table. Runs before the lock is
 * taken, since it is slow.
 */
const measure = (sql: SqlClient.SqlClient, part: Part) => sql`
    UPDATE past_parts SET bytes_before = pg_total_relation_size(${part.name}::text::regclass),
      bytes_after = pg_total_relation_size(${copyOf(part)}::text::regclass) + (
        SELECT (pg_total_relation_size('past_chunks') *
          (coalesce(sum(octet_length(data)) FILTER (WHERE part = ${part.id}::int), 0)::float8 / greatest(sum(octet_length(data)), 1)))::bigint
        FROM past_chunks
      )
    WHERE id = ${part.id}::int`

/**
 * Swaps the partition in one transaction. Returns false if too many changes are left. Fails if it does not get the lock
 * in time.
 */
export const swap = (sql: SqlClient.SqlClient, part: Part): Effect.Effect<boolean, SqlError.SqlError> =>
  Effect.gen(function*() {
    if ((yield* copyChanges(sql, part)) > leftMax) return false
    yield* measure(sql, part)
    // This lock cancels a running autovacuum, and no read or write waits for it. Only then take the locks that block
    // others.
    yield* sql.unsafe("SET LOCAL lock_timeout = 3000")
    yield* sql.unsafe(`LOCK TABLE ${part.name} IN SHARE UPDATE EXCLUSIVE MODE`)
    yield* sql.unsafe(`SET LOCAL lock_timeout = ${lockMillis}`)
    yield* sql`SELECT pg_advisory_xact_lock(${schemaLock})`
    yield* sql.unsafe("LOCK TABLE ONLY posts IN ACCESS EXCLUSIVE MODE")
    if ((yield* copyChanges(sql, part)) > 0) yield* Effect.die(new Error("too many posts changed before the swap"))
    yield* exchange(sql, part)
    return true
  })
