/** SQL that makes rows of `posts` from the CTE of PostInput.ts. */
import { isOpen } from "@rookery/store/posts/AudienceSql"
import * as ExpiredPosts from "../rows/ExpiredPosts.ts"

/**
 * Posts with pictures get an empty list, for the partial indexes. The pictures themselves arrive later with the text.
 */
export const media = "CASE WHEN i.pictures THEN '[]'::jsonb END"

export const editedAt =
  "CASE WHEN i.edited_at > 0 THEN timestamptz 'epoch' + i.edited_at * interval '1 millisecond' END"

/** CTEs that insert the posts of `input`. Resumable streams pass over a row whose `arrived` is null. */
export const rowsOfInput = (arrived: string = "pg_current_xact_id()"): string => `posted AS (
    INSERT INTO posts (id, author, author_no, visibility, sensitive, version, reply_to, reply_to_author, repost_of,
      conversation, edited_at, mentions, media, content, parts, arrived)
    SELECT i.id, i.author, a.no, i.visibility, i.sensitive, i.version, i.reply_to, i.reply_to_author, i.repost_of,
      i.conversation, ${editedAt}, i.mentions::jsonb, ${media}, 1, i.parts, ${arrived}
    FROM input i JOIN authors a ON a.account = i.author ORDER BY i.id
  ), reposts_saved AS (
    INSERT INTO reposts AS r (account, post_id, wrapper, private)
    SELECT author, repost_of, max(id), NOT bool_or(${isOpen()}) FROM input WHERE repost_of IS NOT NULL GROUP BY 1, 2 ORDER BY 1, 2
    ON CONFLICT (account, post_id) DO UPDATE SET wrapper = greatest(r.wrapper, excluded.wrapper)
  )`

/**
 * For posts that get a row and nothing else. Resumable streams skip a post whose earlier row expired, since they have
 * sent it already.
 */
export const storedRows = rowsOfInput(`CASE WHEN ${ExpiredPosts.has("i.id")} THEN NULL ELSE pg_current_xact_id() END`)
