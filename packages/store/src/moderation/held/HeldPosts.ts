/**
 * Holds a row of `scheduled_posts` for a moderator. The row has no `attempt_at` until it is approved, so no runner
 * publishes it. Its draft and attachments never change again, so an approval is for what the moderator has read.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { heldMax, heldPerAccountMax } from "@rookery/domain/moderation/Keywords"
import { numberOf } from "@rookery/domain/notifications/Notification"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { hasRow } from "../../db/Lookups.ts"
import { type Sql, storable } from "../../db/Statement.ts"
import { states } from "../../media/MediaRows.ts"
import { isFree } from "../../media/PublishMedia.ts"

/** Condition: the row `s` is in the moderators' queue. The posts of a suspended author return when the suspension ends. */
export const isQueued: string = `s.review = 'pending'
  AND ${hasRow("accounts", "id = s.account AND disabled_at IS NULL AND NOT gone")}`

/**
 * Whether another post of the account may be held, in place of the post `except`. The caller has locked the account.
 * Simultaneous posts of different accounts can exceed `heldMax` by their number.
 */
export const hasRoom = (sql: SqlClient.SqlClient, account: AccountId, except: bigint): Sql<boolean> =>
  Effect.map(
    sql<{ hasRoom: boolean }>`
      SELECT count(*) FILTER (WHERE account = ${account}) < ${heldPerAccountMax} AND count(*) < ${heldMax} AS "hasRoom"
      FROM scheduled_posts s WHERE ${sql.literal(isQueued)} AND id <> ${except}`,
    ([row]) => row!.hasRoom
  )

/** Also keeps the post's pictures, and notifies its author. Does nothing if another runner has held the post. */
export const hold = (sql: SqlClient.SqlClient, id: bigint, keywords: string): Sql<void> =>
  Effect.asVoid(sql`
    WITH held AS (
      UPDATE scheduled_posts SET begun = false, attempt_at = NULL, review = 'pending', review_id = global_id(),
        keywords = ${storable(keywords)}
      WHERE id = ${id} AND review IS NULL RETURNING id, account, media
    ), kept AS (
      UPDATE media m SET state = ${states.scheduled}, expires_at = NULL FROM held
      WHERE m.id = ANY(held.media) AND ${sql.literal(isFree)}
    )
    SELECT 1 FROM held, notify_about(ARRAY[held.account], ${
      numberOf("review.pending")
    }::int, held.id, held.account, NULL)`)

const approval = numberOf("review.approval")

/**
 * Tells the author that the approved row `id` is published. If the author was told of the approval before the post was
 * due, that notification gets the post instead. A repeat does nothing.
 */
export const announce = (sql: SqlClient.SqlClient, id: bigint): Sql<void> =>
  Effect.asVoid(sql`
    WITH published AS (
      SELECT s.account, k.post_id FROM scheduled_posts s JOIN write_keys k ON k.account = s.account AND k.key = s.request_key
      WHERE s.id = ${id}
        AND NOT ${
          sql.literal(hasRow("notifications", `account = s.account AND kind = ${approval} AND object = k.post_id`))
        }
    ), told AS (
      UPDATE notifications n SET object = p.post_id FROM published p
      WHERE n.account = p.account AND n.kind = ${approval}::smallint AND n.object = ${-id} RETURNING 1
    )
    SELECT 1 FROM published p,
      notify_about(ARRAY(SELECT p.account WHERE NOT EXISTS (SELECT FROM told)), ${approval}::int, -p.post_id, p.account, NULL)`)
