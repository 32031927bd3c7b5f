/**
 * Fills the copy of a partition: a new table gets the rows without their texts, and chunks get the texts. Nothing reads
 * them before the swap. A trigger records concurrent changes, so writers never wait.
 */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { byteas, int4s, int8s } from "../db/Statement.ts"
import type { StoredMedia } from "../media/MediaRows.ts"
import { type ArchivedEdit, type ArchivedText, type Chunk, codecs, encode } from "./Chunk.ts"
import { columns, copyOf, lockMillis, type Part, type Partition, rangeCheckOf } from "./Partitions.ts"
import { textLocations } from "./Reader.ts"

/** Limits for one transaction: posts, and characters of their texts. This takes a fraction of a second. */
const batchMax = 4_096
const batchCharactersMax = 1_000_000

/**
 * Limits for one chunk: posts, and characters before compression. Reading one post reads its whole chunk, so large
 * chunks are slow.
 */
const chunkPostsMax = 256
const chunkBytesMax = 64 * 1024

/**
 * Starts to archive a partition. Creating the trigger needs a moment without writes to this month. Fails if there is
 * none in time, and the caller tries again later.
 */
export const begin = (sql: SqlClient.SqlClient, partition: Partition, isRewrite: boolean) =>
  Effect.gen(function*() {
    const { fromId, name, toId } = partition
    yield* sql.unsafe(`SET LOCAL lock_timeout = ${lockMillis}`)
    yield* sql`DELETE FROM past_changes`
    // Updates the estimated number of rows, for the progress display.
    yield* sql.unsafe(`ANALYZE ${name}`)
    yield* sql.unsafe(
      `CREATE TRIGGER past_changed AFTER INSERT OR UPDATE OR DELETE ON ${name} FOR EACH ROW EXECUTE FUNCTION past_changed()`
    )
    // The constraint equals the bounds of the partition. So attaching the copy does not need to check every row.
    yield* sql.unsafe(`
      CREATE TABLE ${copyOf(partition)} (
        LIKE posts INCLUDING DEFAULTS INCLUDING STORAGE INCLUDING COMPRESSION, CONSTRAINT within CHECK (${
          rangeCheckOf(partition)
        })
      )`)
    yield* sql`
      INSERT INTO past_parts (name, from_id, to_id, copied_to, tidied_to, posts_total, is_rewrite)
      SELECT ${name}, ${fromId}, ${toId}, ${fromId}, ${fromId}, greatest(reltuples, 0)::bigint, ${isRewrite}::boolean
      FROM pg_class
      WHERE oid = ${name}::text::regclass`
  })

/**
 * Condition for rows whose text is archived. The text must be in the row and not empty; texts of deleted posts are not
 * needed.
 */
const packable =
  `deleted_at IS NULL AND content = ${textLocations.inRow} AND (text <> '' OR spoiler <> '' OR media IS NOT NULL)`

interface Row {
  readonly id: bigint
  readonly packed: boolean
  readonly text: string
  readonly spoiler: string
  readonly media: StoredMedia
  readonly edits: ReadonlyArray<ArchivedEdit> | null
}

const nextRows = (sql: SqlClient.SqlClient, part: Part) => sql<Row>`
    SELECT id, text, spoiler, media, ${sql.literal(part.isRewrite ? "false" : packable)} AS packed, (
      SELECT json_agg(to_jsonb(e) - 'post_id' ORDER BY version) FROM post_edits e WHERE post_id = o.id
    ) AS edits
    FROM ${sql.literal(part.name)} o WHERE id > ${part.copiedTo} ORDER BY id LIMIT ${batchMax}`

/** Number of characters to archive from a row. */
const sizeOf = ({ edits, media, packed, spoiler, text }: Row): number =>
  packed
    ? text.length + spoiler.length + (media === null && edits === null ? 0 : JSON.stringify([media, edits]).length)
    : 0

/** Takes rows from the start up to the limit of characters, but at least one. */
const cut = (rows: ReadonlyArray<Row>): ReadonlyArray<Row> => {
  let characters = 0
  const end = rows.findIndex((row) => (characters += sizeOf(row)) > batchCharactersMax)
  return end === -1 ? rows : rows.slice(0, Math.max(1, end))
}

/** Splits the posts into chunks within the limits. A single post can exceed the size limit. */
const chunksOf = (rows: ReadonlyArray<Row>): ReadonlyArray<Chunk> => {
  const chunks: Array<Map<bigint, ArchivedText>> = []
  let bytes = 0
  for (const row of rows) {
    if (!row.packed) continue
    const { edits, id, media, spoiler, text } = row
    const post = { text, spoiler, media, edits: edits ?? [] }
    const size = sizeOf(row)
    const last = chunks.at(-1)
    if (last === undefined || last.size >= chunkPostsMax || bytes + size > chunkBytesMax) {
      chunks.push(new Map([[id, post]]))
      bytes = size
    } else {
      last.set(id, post)
      bytes += size
    }
  }
  return chunks
}

const insertChunks = (sql: SqlClient.SqlClient, part: Part, chunks: ReadonlyArray<Chunk>) =>
  Effect.gen(function*() {
    if (chunks.length === 0) return
    const encoded = yield* Effect.forEach(chunks, (chunk) => Effect.promise(() => encode(chunk)), { concurrency: 2 })
    yield* sql`
      INSERT INTO past_chunks (part, first_id, posts, codec, raw_bytes, data)
      SELECT ${part.id}::int, first_id, posts, ${codecs.zstd}::smallint, raw_bytes, data
      FROM unnest(${int8s(chunks.map((chunk) => [...chunk.keys()][0]!))}, ${int4s(chunks.map((chunk) => chunk.size))},
        ${int4s(encoded.map((one) => one.rawBytes))}, ${
          byteas(encoded.map((one) => one.data))
        }) AS c (first_id, posts, raw_bytes, data)`
  })

/**
 * Columns that the copy changes. Archived posts with pictures keep an empty list in `media`, for the partial indexes on
 * pictures.
 */
const narrowed: Readonly<Record<string, string>> = {
  text: `CASE WHEN ${packable} OR deleted_at IS NOT NULL THEN '' ELSE text END`,
  spoiler: `CASE WHEN ${packable} OR deleted_at IS NOT NULL THEN '' ELSE spoiler END`,
  media: `CASE WHEN ${packable} AND media IS NOT NULL THEN '[]'::jsonb ELSE media END`,
  parts: "CASE WHEN deleted_at IS NULL THEN parts ELSE lasting_parts(parts) END",
  content: `CASE WHEN ${packable} THEN ${textLocations.archived} ELSE content END`
}

/**
 * Copies the next rows in one transaction. Returns false if there are none. If a row changes between the statements,
 * the trigger records it. It is then copied again, with its text, before the swap.
 */
export const fill = (sql: SqlClient.SqlClient, part: Part): Effect.Effect<boolean, SqlError.SqlError> =>
  Effect.gen(function*() {
    const rows = cut(yield* nextRows(sql, part))
    const last = rows.at(-1)
    if (last === undefined) return false
    yield* insertChunks(sql, part, chunksOf(rows))
    const names = yield* columns(sql)
    yield* sql`
      INSERT INTO ${sql.literal(`${copyOf(part)} (${names.join(", ")})`)}
      SELECT ${sql.literal(names.map((name) => part.isRewrite ? name : narrowed[name] ?? name).join(", "))} FROM ${
        sql.literal(part.name)
      }
      WHERE id > ${part.copiedTo} AND id <= ${last.id} ORDER BY id`
    yield* sql`
      UPDATE past_parts SET copied_to = ${last.id}, posts = posts + ${rows.length}::int,
        packed = packed + ${rows.filter((row) => row.packed).length}::int
      WHERE id = ${part.id}::int`
    return true
  })
