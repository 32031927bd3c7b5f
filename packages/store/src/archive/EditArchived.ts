/** Edits an archived post: restores its text into the row and edits it there, in one transaction. */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { int8s } from "../db/Statement.ts"
import { edit } from "../posts/PostChanges.ts"
import type { EditChange } from "../posts/PostTypes.ts"
import type { ArchivedText } from "./Chunk.ts"
import { chunkColumn, type PostTextRow, textLocations, withArchivedTexts } from "./Reader.ts"

/** Reads only the version that the writer knows. The edit of another version would be refused anyway. */
const readPacked = (sql: SqlClient.SqlClient, id: PostId, version: number) => () => sql<PostTextRow>`
    SELECT p.id, p.text, p.spoiler, p.media, p.content, ${sql.literal(chunkColumn)} FROM posts p
    WHERE p.id = ${id} AND p.version = ${version} AND p.deleted_at IS NULL AND NOT is_remote(p.id) AND p.content = ${textLocations.archived}`

/** Restores the text and the edit history. The row stays locked until the transaction ends. */
const unpack = (sql: SqlClient.SqlClient, id: PostId, version: number, { edits, media, spoiler, text }: ArchivedText) =>
  Effect.gen(function*() {
    const carried = media === null ? null : JSON.stringify(media)
    const [row] = yield* sql`
      UPDATE posts SET text = ${text}, spoiler = ${spoiler}, media = ${carried}::text::jsonb, content = ${textLocations.inRow}
      WHERE id = ${id} AND version = ${version} AND deleted_at IS NULL AND content = ${textLocations.archived} RETURNING 1 AS one`
    if (row === undefined) return
    yield* sql`INSERT INTO past_loose (id) VALUES (${id})`
    if (edits.length === 0) return
    yield* sql`
      INSERT INTO post_edits (post_id, version, text, spoiler, sensitive, media, at, poll, parts)
      SELECT ${id}, version, text, spoiler, sensitive, nullif(media, 'null'), at, poll, parts
      FROM jsonb_to_recordset(${JSON.stringify(edits)}::text::jsonb)
        AS e (version integer, text text, spoiler text, sensitive boolean, media jsonb, at timestamptz, poll text[], parts jsonb)
      ON CONFLICT DO NOTHING`
  })

/** Restores the archived ones among these posts. It leaves a post whose chunk is damaged without its text. */
export const unpackAll = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, ids: ReadonlyArray<PostId>) {
  const read = (wanted: ReadonlyArray<bigint>) => sql<PostTextRow & { readonly id: PostId; readonly version: number }>`
    SELECT p.id, p.version, p.text, p.spoiler, p.media, p.content, ${sql.literal(chunkColumn)} FROM posts p
    WHERE p.id = ANY(${int8s(wanted)}) AND p.content = ${textLocations.archived}`
  for (const [{ id, version }, packed] of yield* withArchivedTexts(sql, yield* read(ids), read)) {
    yield* unpack(sql, id, version, packed ?? { text: "", spoiler: "", media: null, edits: [] })
  }
})

/** Works like `edit` of PostChanges.ts, also for archived posts. */
export const editAnywhere = (sql: SqlClient.SqlClient, id: PostId, version: number, change: EditChange) => {
  const once = edit(sql, id, version, change)
  return Effect.gen(function*() {
    const written = yield* once
    if (written !== undefined) return written
    const read = readPacked(sql, id, version)
    const [found]: ReadonlyArray<readonly [PostTextRow, ArchivedText | undefined]> = yield* withArchivedTexts(
      sql,
      yield* read(),
      read
    )
    const packed = found?.[1]
    if (packed === undefined) return undefined
    return yield* sql.withTransaction(Effect.andThen(unpack(sql, id, version, packed), once))
  })
}
