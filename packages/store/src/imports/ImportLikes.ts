/** Writes an app's earlier likes with their counters, and notifies nobody. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { int8s, type Sql, texts } from "../db/Statement.ts"
import { notificationKind } from "../notifications/NotificationWrites.ts"
import { isComment, isInAudience, isOnlyMe, isOpenToFollowers } from "../posts/AudienceSql.ts"
import { surplusOf } from "../reactions/ReactionSql.ts"
import { blockedText } from "../relations/RelationRules.ts"
import type { Limited } from "./ImportWrites.ts"
import { isUndone } from "./Undos.ts"

/** What a like and a repost have in common. */
export interface Act {
  readonly account: AccountId
  readonly post: PostId
  /** Of the post. */
  readonly author: AccountId
}

export interface EarlierLike extends Act {
  readonly emoji: string | null
}

const given = (sql: SqlClient.SqlClient, likes: ReadonlyArray<Act & { readonly emoji?: string | null }>) => sql`
  unnest(${int8s(likes.map(({ account }) => account))}, ${int8s(likes.map(({ post }) => post))},
    ${int8s(likes.map(({ author }) => author))}, ${texts(likes.map(({ emoji = null }) => emoji))})
    WITH ORDINALITY AS i (account, post, author, emoji, ord)`

/**
 * Stores notifications that are dismissed already. Each keeps its like from notifying when it arrives from another cell,
 * and stays when the like is taken back, so that a later import does not restore it. Their ids are negative, so that
 * no page of notifications has to read past them.
 */
const silenced = (sql: SqlClient.SqlClient, kind: "favourite" | "reblog", likes: Statement.Fragment) => sql`
  INSERT INTO notifications (id, account, kind, object, from_account, dismissed)
  SELECT -nextval('notifications_id_seq'), author, ${notificationKind[kind]}::smallint, post, account, true
  FROM ${likes}
  WHERE NOT is_remote(author) ORDER BY 2, 4, 5 ON CONFLICT DO NOTHING`

/** For the cell of the posts, before that of the people writes the likes or reposts. */
export const expect = (sql: SqlClient.SqlClient, kind: "favourite" | "reblog", acts: ReadonlyArray<Act>): Sql<void> =>
  Effect.asVoid(silenced(sql, kind, given(sql, acts)))

const mayHaveFormerReaders = `${isOpenToFollowers("p")} OR ${isComment("p")} OR ${isOnlyMe("p")}`

/**
 * Leaves out likes that were taken back, those of deleted posts, and those across a block. A post may have the likes of
 * former readers, unless it is a message or in a private group. A reaction for which its post has no room becomes a plain like.
 */
export const write = (sql: SqlClient.SqlClient, likes: ReadonlyArray<EarlierLike>): Sql<Limited> =>
  Effect.map(
    sql<Limited>`
      WITH post AS MATERIALIZED (
        SELECT id, author, visibility, parts FROM posts
        WHERE id = ANY(${int8s(likes.map(({ post }) => post))}) AND deleted_at IS NULL
      ), wanted AS MATERIALIZED (
        SELECT i.* FROM ${given(sql, likes)} JOIN post p ON p.id = i.post
        WHERE (${sql.literal(mayHaveFormerReaders)} OR ${sql.literal(isInAudience("i.account", "p"))})
          AND NOT ${sql.literal(blockedText("i.account", "i.author"))}
          AND NOT ${sql.literal(isUndone("like", "i.account", "i.post"))}
          AND NOT EXISTS (SELECT FROM remote_likes r WHERE r.account = i.account AND r.post_id = i.post OFFSET 0)
          AND NOT EXISTS (
            SELECT FROM notifications n WHERE n.account = i.author AND n.kind = ${notificationKind.favourite}::smallint
              AND n.object = i.post AND n.from_account = i.account OFFSET 0)
      ), surplus AS MATERIALIZED (${sql.literal(surplusOf("(SELECT post AS post_id, emoji, ord AS place FROM wanted)"))}
      ), made AS (
        INSERT INTO likes (account, post_id, emoji)
        SELECT account, post, nullif(w.emoji, s.emoji)
        FROM wanted w LEFT JOIN surplus s ON s.post_id = w.post AND s.emoji = w.emoji ORDER BY ord
        ON CONFLICT DO NOTHING RETURNING post_id
      ), silenced AS (${silenced(sql, "favourite", sql`wanted`)}
      ), counted AS (
        INSERT INTO post_counts AS c (post_id, likes) SELECT post_id, count(*) FROM made GROUP BY 1 ORDER BY 1
        ON CONFLICT (post_id) DO UPDATE SET likes = c.likes + excluded.likes
      )
      SELECT (SELECT count(*) FROM made)::int AS count,
        (SELECT count(*) FROM wanted w JOIN surplus s ON s.post_id = w.post AND s.emoji = w.emoji)::int AS "tooMany"`,
    ([row]) => row!
  )
