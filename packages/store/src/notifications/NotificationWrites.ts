/**
 * Notifications are created by the statement that causes them. Each cause selects candidates. The code here decides who
 * is really notified (blocks, mutes, policy), avoids duplicates, and writes the outbox row for the live event.
 * Fanouts.ts has the causes whose audience has no limit.
 */
import * as Notification from "@rookery/domain/notifications/Notification"
import { Record } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { uniqueLookup } from "../db/Lookups.ts"
import { inline } from "../db/Statement.ts"
import { isLimited } from "../moderation/sanctions/Restrictions.ts"
import { followUpClaimMillis, taskKinds } from "../outbox/OutboxTask.ts"
import { isInPrivateGroup, peopleOfMessage } from "../posts/AudienceSql.ts"
import { allHereSql } from "../releases/FeatureLevelStore.ts"
import { parentAuthorOf } from "../replies/ReplySql.ts"

/** Kind numbers for the column `kind` of the candidates. */
export const notificationKind = Record.map(Notification.descriptions, ({ number }): number => number)

const period = `floor(extract(epoch FROM now()) / ${Notification.groupHours * 3_600})`

const groupKey = `CASE c.kind
  WHEN ${notificationKind.favourite} THEN 'favourite-' || c.object || '-' || ${period}
  WHEN ${notificationKind.reblog} THEN 'reblog-' || c.object || '-' || ${period}
  WHEN ${notificationKind.follow} THEN 'follow-' || ${period} END`

const replyGroupKey = `'${Notification.replyGroupPrefix}' || a.answered || '-' || ${period}`

const groupKeyAbout = (sql: SqlClient.SqlClient, posts: string): Statement.Fragment => sql`CASE
  WHEN c.kind = ${inline(notificationKind.mention)} THEN (
    SELECT CASE WHEN c.account = ${sql.literal(parentAuthorOf("a", "a.answered"))} AND ${allHereSql(sql, "replyGroups")}
      THEN ${sql.literal(replyGroupKey)} END
    FROM ${sql.literal(posts)} a WHERE a.id = c.object LIMIT 1)
  ELSE ${sql.literal(groupKey)} END`

const usualVerdict = "notice_verdict(c.account, c.from_account, c.kind::smallint, c.private)"

/** The policy for limited accounts. Like the other policies, it leaves alone what people have asked to hear of. */
const limitedVerdict = `CASE
  WHEN c.kind NOT IN (${notificationKind.update}, ${notificationKind.status}, ${notificationKind.poll})
    AND ${isLimited("c.from_account")} THEN limited_verdict(c.account, c.from_account) END`

const policyVerdict = `greatest(${usualVerdict}, ${limitedVerdict})`

/**
 * Members of a private group are no strangers to its newcomers. For somebody who has left a chat, `insertConversations`
 * records the missed message instead.
 */
const verdictAbout = (posts: string): string => `CASE
  WHEN c.kind = ${notificationKind.mention} THEN (
    SELECT CASE WHEN ${isInPrivateGroup("a")} THEN ${policyVerdict}
      WHEN c.private AND has_left_chat(c.account, ${peopleOfMessage}) THEN ${Notification.verdictOf("drop")}
      ELSE mention_verdict(c.account, c.from_account, a.id, a.thread, c.private) END
    FROM ${posts} a WHERE a.id = c.object LIMIT 1)
  ELSE ${policyVerdict} END`

/**
 * CTEs that create notifications. Put them after a comma into the `WITH` of the causing statement. `candidates` selects
 * rows `(account bigint, kind smallint, from_account bigint, object bigint, private boolean)`: the person to notify,
 * the kind, the person who caused it, the post or 0, and whether it is a direct mention. Rows where both people are the
 * same are ignored, except for the end of a poll. An existing notification stays as it is. One that was withdrawn is
 * back in the list, but people are not notified of it again. Only a repeated edit notifies again. The
 * trigger `merge_notification` makes one of several kinds for the same post; filtered ones come last, and give way.
 * Mentions need `named_people`, and `posts`: the name of a CTE with the `id`, `visibility`, `parts`, `answered` and `thread` of their posts.
 * Older posts get their verdicts first, since each verdict can use up some of a newcomer's allowance.
 */
export const createNotifications = (
  sql: SqlClient.SqlClient,
  candidates: Statement.Fragment,
  posts?: string
): Statement.Fragment => sql`
    notifications_saved AS (
      INSERT INTO notifications AS n (account, kind, object, from_account, group_key, filtered)
      SELECT c.account, c.kind, c.object, c.from_account,
        ${posts === undefined ? sql.literal(groupKey) : groupKeyAbout(sql, posts)}, v.verdict = ${
          inline(Notification.verdictOf("filter"))
        }
      FROM (
        SELECT DISTINCT * FROM (${candidates}) AS x (account, kind, from_account, object, private) ORDER BY object, account
      ) c
      CROSS JOIN LATERAL (SELECT ${sql.literal(posts === undefined ? policyVerdict : verdictAbout(posts))} OFFSET 0)
        AS v (verdict)
      WHERE (c.account <> c.from_account OR c.kind = ${inline(notificationKind.poll)}) AND v.verdict < ${
        inline(Notification.verdictOf("drop"))
      }
      ORDER BY c.account, v.verdict, c.kind, c.object, c.from_account
      ON CONFLICT (account, kind, object, from_account) DO UPDATE
        SET id = CASE WHEN n.withdrawn THEN n.id ELSE excluded.id END,
          created_at = CASE WHEN n.withdrawn THEN n.created_at ELSE now() END,
          arrived = CASE WHEN n.withdrawn THEN n.arrived ELSE pg_current_xact_id() END,
          dismissed = false, withdrawn = false
        WHERE n.withdrawn OR n.kind = ${inline(notificationKind.update)}
      RETURNING n.id, n.account, n.from_account, n.filtered, n.arrived
    ), new_notifications AS MATERIALIZED (
      SELECT * FROM notifications_saved WHERE arrived = pg_current_xact_id()
    ), notification_requests_saved AS (
      INSERT INTO notification_requests AS r (account, from_account)
      SELECT DISTINCT account, from_account FROM new_notifications WHERE filtered
      ON CONFLICT (account, from_account) DO UPDATE SET updated_at = now(), dismissed = false
    )`

/** A CTE after `createNotifications`: an outbox row for each person, which any runner may claim at once. */
export const announceEach = (sql: SqlClient.SqlClient): Statement.Fragment => sql`
    notifications_queued AS (
      INSERT INTO outbox (owner, kind, payload, claimed_until)
      SELECT a.id, ${inline(taskKinds.Notify)},
        jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_agg(n.id::text ORDER BY n.id)), clock_timestamp()
      FROM new_notifications n JOIN accounts a ON a.id = n.account WHERE NOT n.filtered GROUP BY a.id
    )`

/**
 * A CTE after `createNotifications`: one outbox row for all people, which the writer has claimed. Its `payload` is a
 * `ManyPayload`. It has no owner.
 */
export const announceTogether = (sql: SqlClient.SqlClient): Statement.Fragment => sql`
    notifications_queued AS (
      INSERT INTO outbox (owner, kind, payload, claimed_until)
      SELECT 0, ${inline(taskKinds.NotifyMany)}, jsonb_build_object('items', array_agg(
          concat_ws(' ', n.account, (SELECT no FROM authors WHERE account = n.account), n.id) ORDER BY n.id)),
        clock_timestamp() + ${followUpClaimMillis}::int * interval '1 millisecond'
      FROM new_notifications n WHERE NOT n.filtered HAVING count(*) > 0 RETURNING id, payload
    )`

/** `createNotifications` with `announceEach`. */
export const insertNotifications = (
  sql: SqlClient.SqlClient,
  candidates: Statement.Fragment,
  posts?: string
): Statement.Fragment => sql`${createNotifications(sql, candidates, posts)}, ${announceEach(sql)}`

/** Condition for `notifications n`: it belongs to the row `x`. */
const matches = "n.account = x.account AND n.kind = x.kind AND n.object = x.object AND n.from_account = x.from_account"

const notificationOfX = uniqueLookup("notifications", {
  account: "x.account",
  kind: "x.kind::smallint",
  object: "x.object",
  from_account: "x.from_account"
})

/**
 * A CTE that hides notifications of actions that were taken back, such as a like. The row stays, so that repeating the
 * action does not notify again. `undone` has the columns of the candidates without `private`. As an insertion that always
 * conflicts, it finds the row through the unique index under any plan.
 */
export const withdrawNotifications = (sql: SqlClient.SqlClient, undone: Statement.Fragment): Statement.Fragment => sql`
    notifications_withdrawn AS (
      INSERT INTO notifications AS n (id, account, kind, object, from_account, dismissed, withdrawn)
      SELECT DISTINCT k.id, k.account, k.kind, k.object, k.from_account, true, true
      FROM (${undone}) AS x (account, kind, from_account, object) CROSS JOIN LATERAL ${sql.literal(notificationOfX)} k
      WHERE NOT k.dismissed
      ON CONFLICT (account, kind, object, from_account) DO UPDATE SET dismissed = true, withdrawn = true
        WHERE NOT n.dismissed
    )`

/** A CTE that deletes answered notifications, such as follow requests. A new request then notifies again. */
export const deleteNotifications = (sql: SqlClient.SqlClient, answered: Statement.Fragment): Statement.Fragment => sql`
    notifications_deleted AS (
      DELETE FROM notifications n USING (${answered}) AS x (account, kind, from_account, object) WHERE ${
        sql.literal(matches)
      }
    )`
