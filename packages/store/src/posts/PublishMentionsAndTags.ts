/** Parts of the publishing statement for mentions, hashtags and direct conversations. */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import { numberOf, verdictOf } from "@rookery/domain/notifications/Notification"
import type { SqlClient, Statement } from "effect/sql"
import * as NameSql from "../accounts/NameSql.ts"
import { hasRow, uniqueLookup } from "../db/Lookups.ts"
import { inline, int8s, storable, texts } from "../db/Statement.ts"
import { isMessage, peopleOfMessage } from "./AudienceSql.ts"
import type { PublishRow } from "./PostTypes.ts"
import { textOf } from "./PublishRows.ts"

/** Position of each row (from 1) with each name or tag in it. */
const pairsOf = (rows: ReadonlyArray<PublishRow>, named: (row: PublishRow) => ReadonlyArray<string>) => {
  const ords: Array<bigint> = []
  const values: Array<string> = []
  rows.forEach((row, i) => {
    if (row.draft.repostOf !== null) return
    for (const value of named(row)) {
      ords.push(BigInt(i + 1))
      values.push(storable(value))
    }
  })
  return { ords: int8s(ords), values: texts(values), isEmpty: ords.length === 0 }
}

/** SQL for the column `mentions`, from the people in the rows `n`. */
export const mentionsOf =
  "jsonb_agg(jsonb_build_object('id', n.account::text, 'username', n.username) ORDER BY n.account)"

const nobody = `
  named_people AS (SELECT NULL::bigint AS post_id, NULL::bigint AS account WHERE false),
  mentions_of_posts AS (SELECT NULL::bigint AS post_id, NULL::jsonb AS mentions WHERE false)`

/** CTEs after `accepted`: `named_people`, `mentions_of_posts`, and the inserted rows of mentions and tags, if there are any. */
export const insertMentionsAndTags = (
  sql: SqlClient.SqlClient,
  rows: ReadonlyArray<PublishRow>
): Statement.Fragment => {
  const people = pairsOf(rows, (row) => row.draft.mentions ?? [])
  const tags = pairsOf(rows, (row) => Feeds.tagsWithText({ text: textOf(row), parts: row.draft.parts }))
  const names = sql`
    SELECT a.id AS post_id, m.key FROM unnest(${people.ords}, ${people.values}) AS m (ord, key)
    JOIN accepted a ON a.ord = m.ord`
  const mentioning = people.isEmpty ? sql.literal(nobody) : sql`
    named_people AS MATERIALIZED (${NameSql.mentioned(sql, names)}), mentions_of_posts AS MATERIALIZED (
      SELECT n.post_id, ${sql.literal(mentionsOf)} AS mentions FROM named_people n GROUP BY n.post_id
    ), mentioning AS (
      INSERT INTO post_mentions (account, post_id) SELECT account, post_id FROM named_people
    )`
  return tags.isEmpty ? sql`${mentioning}` : sql`${mentioning}, tagging AS (
      INSERT INTO post_tags (post_id, tag, author, visibility)
      SELECT a.id, t.tag, a.author, a.visibility FROM unnest(${tags.ords}, ${tags.values}) AS t (ord, tag)
      JOIN accepted a ON a.ord = t.ord
    )`
}

/** The CTEs `accepted` and `named_people` for posts that exist already. `ids` is an array. */
export const storedAsAccepted = (sql: SqlClient.SqlClient, ids: Statement.Fragment): Statement.Fragment => sql`
    accepted AS MATERIALIZED (
      SELECT p.id, p.author, p.visibility, p.mentions, p.parts, p.repost_of AS wrapped, p.reply_to AS answered,
        p.reply_to_author AS answered_author, p.conversation AS thread
      FROM posts p WHERE p.id = ANY(${ids}) AND p.deleted_at IS NULL
    ), named_people AS MATERIALIZED (
      SELECT a.id AS post_id, (m->>'id')::bigint AS account FROM accepted a, jsonb_array_elements(a.mentions) m
    )`

const followOfAuthor = uniqueLookup("follows", { follower: "who.account", followee: "t.author" })

const mentionOfRecipient = uniqueLookup("notifications", {
  account: "who.account",
  kind: `${numberOf("mention")}::smallint`,
  object: "t.post_id",
  from_account: "t.author"
})

/** If the recipient follows the author, the policy applies only to the notification. */
export const getsMessage = `CASE WHEN who.account = t.author THEN NOT is_remote(t.author)
  WHEN has_left_chat(who.account, t.people) OR ${hasRow(`${mentionOfRecipient} k`, "k.discarded")} THEN false
  WHEN ${hasRow(`${followOfAuthor} f`, "f.active")} THEN hears(who.account, t.author)
  ELSE mention_verdict(who.account, t.author, t.post_id, t.thread, true) = ${verdictOf("accept")} END`

/**
 * CTEs that add direct posts to the conversations of the participants `who.account` for whom `receives` holds. The
 * thread and its participants identify a conversation. Each participant is checked separately: one may have the post
 * already, while another may become able to see it later. An author who had left the chat joins it again.
 * Anybody else who has left it gets a dismissed and discarded mention, which keeps the message from them for good.
 *
 * Put these CTEs before those of `createNotifications`. Postgres runs writing CTEs whose results nothing reads from the
 * last to the first, so the notifications run first. Only they use a newcomer's allowance in the order of the posts.
 */
export const insertConversations = (
  sql: SqlClient.SqlClient,
  receives: Statement.Fragment = sql.literal(getsMessage)
): Statement.Fragment => sql`
    messages AS MATERIALIZED (
      SELECT a.id AS post_id, a.author, coalesce(a.thread, a.id) AS thread, ${sql.literal(peopleOfMessage)} AS people
      FROM accepted a WHERE ${sql.literal(isMessage("a"))} AND a.wrapped IS NULL
    ), recipients AS MATERIALIZED (
      SELECT who.account, t.thread, array_remove(t.people, who.account) AS people, t.post_id, t.author
      FROM messages t CROSS JOIN LATERAL unnest(t.people) AS who (account)
      WHERE ${receives}
        AND NOT EXISTS (
          SELECT FROM conversation_posts c
          WHERE c.post_id = t.post_id AND (SELECT account FROM conversations WHERE id = c.conversation) = who.account OFFSET 0)
    ), rejoined AS (
      -- Rows with the same time are one chat, before and after a member's move to another datacenter.
      DELETE FROM left_chats l USING recipients r, left_chats joined
      WHERE r.account = r.author AND joined.account = r.account AND joined.people = r.people
        AND l.account = joined.account AND l.created_at = joined.created_at
    ), missed AS (
      INSERT INTO notifications (account, kind, object, from_account, dismissed, discarded)
      SELECT who.account, ${inline(numberOf("mention"))}, t.post_id, t.author, true, true
      FROM messages t CROSS JOIN LATERAL unnest(t.people) AS who (account)
      WHERE who.account <> t.author AND has_left_chat(who.account, t.people) ORDER BY 1, 3 ON CONFLICT DO NOTHING
    ), conversations_saved AS (
      INSERT INTO conversations AS v (account, thread, people, last_post, unread)
      SELECT account, thread, people, max(post_id), (array_agg(author <> account ORDER BY post_id DESC))[1]
      FROM recipients GROUP BY 1, 2, 3 ORDER BY 1, 2, 3
      ON CONFLICT (account, thread, people) DO UPDATE
        SET last_post = greatest(v.last_post, excluded.last_post), unread = excluded.unread
      RETURNING id, account, thread, people
    ), conversation_posts_saved AS (
      INSERT INTO conversation_posts (conversation, post_id)
      SELECT v.id, e.post_id FROM conversations_saved v JOIN recipients e USING (account, thread, people)
    )`
