/** Reads all versions of a post, from the tables or from the archive. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Parts from "@rookery/domain/posts/Parts"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { mediaOf, type StoredMedia } from "../media/MediaRows.ts"
import { pollOptionsOf } from "../posts/PostRows.ts"
import type { ArchivedText } from "./Chunk.ts"
import { chunkColumn, type PostTextRow, withArchivedTexts } from "./Reader.ts"

interface Version {
  readonly text: string
  readonly spoiler: string
  readonly sensitive: boolean
  readonly media: StoredMedia
  readonly poll?: ReadonlyArray<string> | null
  readonly parts?: unknown
  /** When this version replaced the previous one. Null for the first. */
  readonly at: Date | null
}

interface Current extends Version, PostTextRow {
  readonly media: StoredMedia
  /** Earlier versions that are not archived. */
  readonly edits: ReadonlyArray<Omit<Version, "at"> & { readonly at: string }>
}

/** Reads everything in one statement, so that a concurrent edit is included completely or not at all. */
const readCurrent = (sql: SqlClient.SqlClient) => (ids: ReadonlyArray<bigint>) => sql<Current>`
    SELECT p.id, p.text, p.spoiler, p.sensitive, p.media, p.parts, ${
      sql.literal(pollOptionsOf("p"))
    } AS poll, p.edited_at AS at, p.content, ${sql.literal(chunkColumn)},
      coalesce((
        SELECT json_agg(json_build_object('text', text, 'spoiler', spoiler, 'sensitive', sensitive, 'media', media, 'poll', poll,
          'parts', parts, 'at', at) ORDER BY version)
        FROM post_edits WHERE post_id = p.id
      ), '[]') AS edits
    FROM posts p WHERE p.id = ${ids[0]!} AND p.deleted_at IS NULL`

/** Edits store the start of 1970 as the time of the first version. */
const dateOf = (at: string): Date | null => {
  const date = new Date(at)
  return date.getTime() === 0 ? null : date
}

const versionsOf = (row: Current, packed: ArchivedText | undefined): ReadonlyArray<Version> => [
  ...(packed ?? row).edits.map((edit) => ({ ...edit, at: dateOf(edit.at) })),
  { ...row, ...packed }
]

/**
 * Returns all versions, each with the time from which it was valid. The first starts when the post was created. Empty
 * for a deleted post.
 */
export const history = (sql: SqlClient.SqlClient, id: PostId) =>
  Effect.gen(function*() {
    const read = readCurrent(sql)
    const rows: ReadonlyArray<readonly [Current, ArchivedText | undefined]> = yield* withArchivedTexts(
      sql,
      yield* read([id]),
      read
    )
    return rows.flatMap(([row, packed]) => versionsOf(row, packed)).map((
      { at, media, parts, poll = null, sensitive, spoiler, text }
    ) => {
      const blob = PartsBlob.ofJson(parts)
      const since = at?.getTime() ?? Parts.createdAt(id, blob)
      return PartsBlob.attach({ text, spoiler, sensitive, media: mediaOf(media), poll, at: since }, blob)
    })
  })
