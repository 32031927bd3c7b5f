/**
 * Adds the texts of remote posts to the search index. SearchIndex.ts creates their rows without text, and the caller
 * fetches the texts. This holds the lock of the index, so that no other process changes the same rows.
 */
import * as PostText from "@rookery/domain/formatting/PostText"
import type { PostId } from "@rookery/domain/ids/Ids"
import { textLocations } from "@rookery/store/archive/Reader"
import { int8s, storable } from "@rookery/store/db/Statement"
import { replace, type Row, rowsOf } from "@rookery/store/search/SearchIndex"
import type { PostHit } from "@rookery/store/search/SearchStore"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import type { PostContent } from "../posts/PostContent.ts"

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

/** Returns the newest first. */
export const postsWithoutText = (
  sql: SqlClient.SqlClient,
  datacenter: number,
  since: bigint,
  limit: number
): Sql<ReadonlyArray<PostHit>> => sql<PostHit>`
    SELECT post_id AS id, version FROM post_search WHERE words_at = ${datacenter}::smallint AND post_id >= ${since}
    ORDER BY post_id DESC LIMIT ${limit}`

const filled = (row: Row, { language, media, mentions, parts, spoiler, text }: PostContent): Row => ({
  ...row,
  text: storable(text),
  format: PostText.formatOf({ parts }),
  spoiler: storable(spoiler),
  language,
  mentions: mentions.map(({ id, username }) => ({ id: String(id), username: storable(username) })),
  media: media.map((one) => ({ ...one, id: String(one.id), description: storable(one.description ?? "") })),
  // The text decides, since an earlier version may have announced other tags. Messages announce none, and get none.
  announcedTags: row.isMessage === true ? [] : null,
  wordsAt: null
})

/**
 * Indexes fetched texts. Ignores texts of another version than the post has now, since the current version will be
 * fetched too.
 */
export const addTexts = (
  sql: SqlClient.SqlClient,
  contents: ReadonlyArray<PostContent>,
  unknown: ReadonlyArray<PostId>
): Sql<number> =>
  sql.withTransaction(Effect.gen(function*() {
    yield* sql`SELECT FROM search_progress FOR UPDATE`
    if (unknown.length > 0) yield* sql`UPDATE post_search SET words_at = NULL WHERE post_id = ANY(${int8s(unknown)})`
    const byId = new Map<bigint, PostContent>(contents.map((content) => [content.id, content]))
    const rows = (yield* rowsOf(sql, [...byId.keys()])).flatMap((row) => {
      const content = byId.get(row.id)!
      const fits = row.isIndexed && !row.isGone && row.content === textLocations.remote &&
        row.version === content.version
      return fits ? [filled(row, content)] : []
    })
    yield* replace(sql, rows)
    return rows.length
  }))
