/** The texts of posts that the staff has deleted. They are kept for a while, so that an appeal can be decided. */
import * as PostText from "@rookery/domain/formatting/PostText"
import type { Post } from "@rookery/domain/posts/Post"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { type Sql, storable } from "../../db/Statement.ts"
import { isOpen } from "../../posts/AudienceSql.ts"
import { evidenceDays } from "../reports/EvidenceSweep.ts"

/** Keeps the row within the size limit of replication. */
const codePointsMax = 20_000

/** Has all texts that keyword rules read (`WrittenTexts`), since any of them can be the reason for the deletion. */
const textOf = (post: Post): string =>
  [
    post.spoiler,
    PostText.shownOf(post),
    post.poll?.options.map((option) => `• ${option}`).join("\n"),
    ...post.media.flatMap(({ description, file }) => [file?.name, description])
  ].filter(Boolean).join("\n\n")

/**
 * Call it after the deletion has recorded its sanction (`post_moderated`). It keeps only what the whole staff could read
 * before, which is an open post. Any other post is shown only by its report, as it was reported.
 */
export const keep = (sql: SqlClient.SqlClient, post: Post): Sql<void> =>
  Effect.asVoid(sql`
    INSERT INTO sanction_posts (sanction, text, media_count)
    SELECT s.id, left(${storable(textOf(post))}, ${codePointsMax}::int), ${post.media.length}::int
    FROM post_by_id(${post.id}) p, LATERAL (
      SELECT * FROM sanctions WHERE account = p.author AND kind = 'delete_statuses' AND posts = ARRAY[p.id]
      ORDER BY id DESC LIMIT 1) s
    WHERE ${sql.literal(isOpen("p"))} ON CONFLICT DO NOTHING`)

/** Erases at most `rows` texts that are as old as expired evidence, unless their appeal waits. Returns how many. */
export const sweep = (sql: SqlClient.SqlClient, rows: number): Sql<number> =>
  Effect.flatMap(evidenceDays(sql), (days) =>
    Effect.map(
      sql`
        DELETE FROM sanction_posts WHERE sanction = ANY(ARRAY(
          SELECT sanction FROM sanction_posts k WHERE created_at < now() - ${days}::int * interval '1 day'
            AND NOT EXISTS (SELECT FROM appeals WHERE sanction = k.sanction AND state = 'pending' OFFSET 0)
          ORDER BY created_at LIMIT ${rows} FOR UPDATE SKIP LOCKED
        )) RETURNING 1`,
      (erased) => erased.length
    ))
