/** CTEs that clean up after deleted posts. The statement must have these as `changed` (id, author, repost_of). */
import type { SqlClient, Statement } from "effect/sql"
import { notificationKind, withdrawNotifications } from "../notifications/NotificationWrites.ts"

/** Selects the notifications that the reposts in `changed` caused. */
const repostNotifications = (
  sql: SqlClient.SqlClient
) => sql`SELECT p.author, ${notificationKind.reblog}::int, changed.author, changed.repost_of
      FROM changed JOIN post_by_id(changed.repost_of) p ON changed.repost_of IS NOT NULL`

/** CTEs that remove the posts of `changed` from their conversations. The newest remaining post becomes the last one. */
export const deleteFromConversations = (sql: SqlClient.SqlClient): Statement.Fragment => sql`
      conversations_rewound AS (
        UPDATE conversations v SET last_post = (
          SELECT max(o.post_id) FROM conversation_posts o WHERE o.conversation = v.id AND o.post_id NOT IN (SELECT id FROM changed)
        ) FROM changed JOIN conversation_posts t ON t.post_id = changed.id
        WHERE v.id = t.conversation AND v.last_post = changed.id
      ), forgotten AS (
        DELETE FROM conversation_posts t USING changed WHERE t.post_id = changed.id
      )`

/**
 * CTEs that delete the tags and conversation entries, and withdraw the repost notifications, of the posts in `changed`.
 */
export const deleteReferences = (sql: SqlClient.SqlClient): Statement.Fragment => sql`
      untagged AS (
        DELETE FROM post_tags t USING changed WHERE t.post_id = changed.id
      ), ${deleteFromConversations(sql)}, ${withdrawNotifications(sql, repostNotifications(sql))}`
