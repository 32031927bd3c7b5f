/** Scheduled posts that cannot be published. They stay in their author's list, and the author is notified. */
import * as Groups from "@rookery/domain/groups/Groups"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { numberOf } from "@rookery/domain/notifications/Notification"
import type { PostDraft } from "@rookery/domain/posts/Post"
import * as ScheduleFailures from "@rookery/domain/posts/ScheduleFailures"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import type { Sql } from "../db/Statement.ts"
import { states } from "../media/MediaRows.ts"
import { isFree } from "../media/PublishMedia.ts"

const kind = numberOf("scheduled_status.failure")

/**
 * Ends the attempts for the rows of `scheduled_posts` that match, and keeps their pictures for them. The failure replaces
 * the notification of an approval.
 */
export const fail = (
  sql: SqlClient.SqlClient,
  which: Statement.Fragment,
  failure: ScheduleFailures.Failure
): Sql<void> =>
  Effect.asVoid(sql`
    WITH failed AS (
      UPDATE scheduled_posts SET begun = false, attempt_at = NULL, failure = ${failure}
      WHERE ${which} AND attempt_at IS NOT NULL RETURNING id, account, media
    ), kept AS (
      UPDATE media m SET state = ${states.scheduled}, expires_at = NULL FROM failed
      WHERE m.id = ANY(failed.media) AND ${sql.literal(isFree)}
    ), outdated AS (
      DELETE FROM notifications n USING failed
      WHERE n.account = failed.account AND n.kind = ${numberOf("review.approval")}::smallint AND n.object = -failed.id
    )
    SELECT 1 FROM failed, notify_about(ARRAY[failed.account], ${kind}::int, failed.id, failed.account, NULL)`)

/** Deletes the notification of a post's failure, so that another failure notifies again. */
export const forget = (sql: SqlClient.SqlClient, account: AccountId, id: bigint): Sql<void> =>
  Effect.asVoid(
    sql`DELETE FROM notifications WHERE account = ${account} AND kind = ${kind}::smallint AND object = ${-id}`
  )

/** A commit only says that it did not find the draft's parent, group or quoted post. This finds out which. */
export const explain = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  draft: PostDraft
): Sql<ScheduleFailures.Failure> =>
  Effect.map(
    sql<{ code: string | null }>`
      SELECT CASE
        WHEN d.parent IS NOT NULL AND p.id IS NULL THEN 'parent_deleted'
        WHEN d.group_id IS NOT NULL AND NOT EXISTS (
          SELECT FROM follows f JOIN authors g ON g.account = f.followee AND NOT g.disabled
          WHERE f.follower = ${account} AND f.followee = d.group_id AND f.active) THEN 'group_refused'
        WHEN d.parent IS NOT NULL AND (d.quoted IS NULL OR NOT thread_admits(${account}, coalesce(p.conversation, p.id)))
          THEN 'reply_refused'
        WHEN d.quoted IS NOT NULL THEN 'quote_refused'
        WHEN d.group_id IS NOT NULL THEN 'group_refused' END AS code
      FROM (VALUES (${draft.replyTo}::bigint, ${Groups.of(draft)}::bigint, ${Quotes.quotedBy(draft)}::bigint))
        AS d (parent, group_id, quoted)
      LEFT JOIN posts p ON p.id = d.parent AND p.deleted_at IS NULL`,
    ([row]) => ScheduleFailures.of(row?.code)
  )
