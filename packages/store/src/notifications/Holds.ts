/**
 * Moves notifications into the requests and out of them, with their messages. The filtered mention of a message is the
 * only record that the message is held. Dismissing that notification therefore does not end the hold: only a release
 * or the column `discarded` does. The conditions here are about `notifications n`.
 */
import { numberOf } from "@rookery/domain/notifications/Notification"
import type { SqlClient, Statement } from "effect/sql"
import { hasRow, uniqueLookup } from "../db/Lookups.ts"
import { isMessage } from "../posts/AudienceSql.ts"
import { insertConversations, storedAsAccepted } from "../posts/PublishMentionsAndTags.ts"

const mention = numberOf("mention")

/** The kinds to which a notification policy applies. */
const filterable =
  (["favourite", "reblog", "follow", "follow_request", "mention", "quote", "group.invitation"] as const)
    .map(numberOf)

/** A column of the recipient's conversation that has the message of `n`, or null. */
export const ofConversation = (column: "id" | "unread"): string => `(
  SELECT v.${column} FROM conversation_posts t, LATERAL (SELECT * FROM conversations WHERE id = t.conversation OFFSET 0) v
  WHERE n.kind = ${mention} AND t.post_id = n.object AND v.account = n.account LIMIT 1)`

/** `n` is about a message that its recipient neither has in a conversation nor has discarded. */
export const lacksMessage = `(n.kind = ${mention} AND NOT n.discarded AND NOT n.withdrawn AND EXISTS (
  SELECT FROM post_by_id(n.object) p
  WHERE p.deleted_at IS NULL AND ${isMessage("p")} AND ${ofConversation("id")} IS NULL OFFSET 0))`

export const holdsMessage = `(n.filtered AND ${lacksMessage})`

/** Clearing notifications or muting a thread hides no message in a conversation, so it hides no held message either. */
export const isWaitingMessage = `CASE WHEN ${holdsMessage} THEN hears(n.account, n.from_account) ELSE false END`

/** No request lists the message of a blocked or suspended sender, so it expires with its notification. */
export const awaitsDecision = `(${holdsMessage}
  AND NOT ${hasRow("blocks", "account = n.account AND target = n.from_account")}
  AND NOT ${hasRow("restrictions", "account = n.from_account AND suspended_at IS NOT NULL")})`

/** `n` records a message that its recipient has missed by leaving the chat. It must last as long as the message. */
export const recordsMissedMessage = `(n.discarded AND n.dismissed AND NOT n.filtered
  AND ${hasRow("post_by_id(n.object) p", "p.deleted_at IS NULL")})`

/** Posts that the recipient has subscribed to are never held. */
export const isHoldable = `(n.kind IN (${filterable.join()}) AND NOT n.filtered AND NOT n.withdrawn
  AND (${numberOf("status")} = ANY(n.merged)) IS NOT TRUE AND n.from_account <> n.account
  AND (NOT n.dismissed OR ${ofConversation("id")} IS NOT NULL))`

/** A dismissed request's message stays filtered, or replication would deliver it when it applies the post again. */
export const isReleasable = "(n.filtered AND NOT (n.dismissed AND n.discarded))"

/**
 * An answer in another thread is searched among so many of the newest posts that mention the sender. The recipient's
 * side would be unbounded: in a pile-on, they have thousands of conversations, also with a single sender.
 */
const mentionsSearched = 200

const isAnsweredInAnyThread = `EXISTS (
  SELECT FROM (
    SELECT post_id FROM post_mentions WHERE account = ANY(ARRAY[n.from_account])
    ORDER BY account DESC, post_id DESC LIMIT ${mentionsSearched}
  ) earlier, LATERAL (SELECT conversation FROM conversation_posts WHERE post_id = earlier.post_id OFFSET 0) t,
    LATERAL (SELECT account, people FROM conversations WHERE id = t.conversation OFFSET 0) w
  WHERE CASE WHEN w.account = n.account THEN w.people = chat.people
    AND ${hasRow("post_by_id(earlier.post_id) p", "p.author = n.account AND p.deleted_at IS NULL")} END OFFSET 0)`

/**
 * `n` is about a message in a chat in which its recipient has written. A chat is all threads with the same people, as in
 * the web app. Only a message causes the searches.
 */
export const isInAnsweredChat = `coalesce((
  SELECT has_messaged(n.account, n.from_account, chat.thread) OR ${isAnsweredInAnyThread}
  FROM conversations chat WHERE chat.id = ${ofConversation("id")}), false)`

/** Finds each row through the primary key under any plan. A row that another transaction changes meanwhile is skipped. */
const isAmong = (sql: SqlClient.SqlClient, chosen: Statement.Fragment): Statement.Fragment => sql`n.ctid = ANY(ARRAY(
    SELECT k.place FROM (${chosen}) AS c (account, id),
      LATERAL ${sql.literal(uniqueLookup("notifications", { account: "c.account", id: "c.id" }))} k))`

/**
 * CTEs that move notifications to the requests, and their messages out of the conversations. `chosen` selects
 * `(account, id)`, and `held` has the rows that moved. The message of a deleted conversation is discarded, so that
 * accepting does not restore it. A conversation with several people may still have unread messages. So may any other
 * with `leavesUnread`, which says that `chosen` has only some of a sender's unread messages.
 */
export const hold = (
  sql: SqlClient.SqlClient,
  chosen: Statement.Fragment,
  { leavesUnread = false }: { readonly leavesUnread?: boolean } = {}
): Statement.Fragment => sql`
    held AS (
      UPDATE notifications n SET filtered = true, discarded = n.discarded OR ${sql.literal(lacksMessage)}
      WHERE ${isAmong(sql, chosen)} AND ${sql.literal(isHoldable)}
      RETURNING n.id, n.account, n.from_account, n.object, ${sql.literal(ofConversation("id"))} AS conversation
    ), requested AS (
      INSERT INTO notification_requests (account, from_account)
      SELECT account, from_account FROM held GROUP BY account, from_account ORDER BY account, max(id)
      ON CONFLICT (account, from_account) DO UPDATE SET updated_at = now(), dismissed = false
    ), taken AS (
      DELETE FROM conversation_posts WHERE ctid = ANY(ARRAY(
        SELECT (SELECT ctid FROM conversation_posts WHERE conversation = h.conversation AND post_id = h.object)
        FROM held h WHERE h.conversation IS NOT NULL))
    ), shortened AS (
      UPDATE conversations v SET (unread, last_post) = (
        SELECT v.unread AND (cardinality(v.people) > 1 OR ${leavesUnread} AND count(*) > 0), max(post_id) FROM (
          SELECT post_id FROM conversation_posts
          WHERE conversation = ANY(ARRAY[v.id]) AND post_id <> ALL(ARRAY(SELECT object FROM held WHERE conversation = v.id))
          ORDER BY conversation DESC, post_id DESC LIMIT 1) remaining)
      WHERE v.id = ANY(ARRAY(SELECT conversation FROM held))
        AND (v.id, v.last_post) IN (SELECT conversation, object FROM held)
    )`

/** CTEs that show the held notifications that match, and deliver their messages. They cause no live event or push. */
export const releaseWhere = (sql: SqlClient.SqlClient, condition: Statement.Fragment): Statement.Fragment => sql`
    released AS (
      UPDATE notifications n SET filtered = false WHERE ${condition} AND ${sql.literal(isReleasable)}
      RETURNING n.id, n.account, n.from_account, n.object, ${sql.literal(lacksMessage)} AS has_message
    ), ${storedAsAccepted(sql, sql`ARRAY(SELECT object FROM released WHERE has_message)`)},
    ${
      insertConversations(
        sql,
        sql`(who.account, t.post_id) IN (SELECT account, object FROM released WHERE has_message)`
      )
    }`

/** The reverse of `hold`. `released` has the rows that moved. */
export const release = (sql: SqlClient.SqlClient, chosen: Statement.Fragment): Statement.Fragment =>
  releaseWhere(sql, isAmong(sql, chosen))
