/**
 * Revises the verdicts that `newcomer_verdict` has recorded for this datacenter's members. A surge holds posts that were
 * delivered before it was noticed, and vouching releases held posts.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { numberOf, verdictOf } from "@rookery/domain/notifications/Notification"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { hasRow } from "../db/Lookups.ts"
import { int8s, operations, type Sql } from "../db/Statement.ts"
import { isLimited } from "../moderation/sanctions/Restrictions.ts"
import * as Holds from "../notifications/Holds.ts"
import { isMessage } from "../posts/AudienceSql.ts"
import { unreviewed } from "./NewcomerBacklog.ts"

const kinds = (["mention", "quote", "group.invitation"] as const).map(numberOf)

/** The mentions `m` of the CTE `slice`, with their notifications `n`. */
const withNotifications = `slice m, unnest(ARRAY[${kinds.join()}]::smallint[]) k, LATERAL (
  SELECT * FROM notifications WHERE account = m.recipient AND kind = k AND object = m.post_id
    AND from_account BETWEEN m.sender AND m.sender ORDER BY from_account LIMIT 1) n`

const isFromCrowdOfStrangers = `is_active_newcomer(m.sender) AND joined_in_crowd(m.sender)
  AND NOT knows_newcomer(m.recipient, m.sender) AND NOT ${Holds.isInAnsweredChat}`

const overAllowance = "SELECT account, id FROM ranked WHERE rank > crowd_allowance(account, in_review => true)"

/** Returns whether there were mentions to review. */
const holdSlice = (sql: SqlClient.SqlClient, limit: number): Sql<boolean> =>
  Effect.map(
    sql`
      WITH slice AS MATERIALIZED (
        SELECT ctid AS address, * FROM ${sql.literal(unreviewed)} ORDER BY sender LIMIT ${limit}
      ), ranked AS MATERIALIZED (
        SELECT n.account, n.id, row_number() OVER (PARTITION BY n.account ORDER BY n.id) AS rank
        FROM ${sql.literal(`${withNotifications} WHERE ${Holds.isHoldable} AND ${isFromCrowdOfStrangers}`)}
      ), ${Holds.hold(sql, sql.literal(overAllowance), { leavesUnread: true })}
      UPDATE newcomer_mentions
      SET in_crowd = true, held = (sender, recipient, post_id) IN (SELECT from_account, account, object FROM held)
      WHERE ctid = ANY(ARRAY(SELECT address FROM slice)) RETURNING 1`,
    (reviewed) => reviewed.length > 0
  )

/** No block, policy or safety mode stands against the notification `n` now. */
const isWelcome = `notice_verdict(n.account, n.from_account, n.kind, ${
  hasRow("post_by_id(n.object) p", isMessage("p"))
}) = ${verdictOf("accept")}
  AND (NOT ${isLimited("n.from_account")} OR limited_verdict(n.account, n.from_account) = ${verdictOf("accept")})`

/** Returns whether a release was queued. */
const releaseSlice = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, limit: number) {
  const queued = yield* sql<{ sender: AccountId }>`SELECT sender FROM newcomer_releases ORDER BY sender LIMIT ${limit}`
  if (queued.length === 0) return false
  const senders = int8s(queued.map(({ sender }) => sender))
  const chosen = sql`SELECT n.account, n.id FROM ${sql.literal(`${withNotifications} WHERE m.held AND ${isWelcome}`)}`
  const reviewed = yield* sql`
    WITH slice AS (
      DELETE FROM newcomer_mentions WHERE ctid = ANY(ARRAY(
        SELECT ctid FROM newcomer_mentions WHERE sender = ANY(${senders}) ORDER BY sender, recipient, post_id LIMIT ${limit}
      )) RETURNING *
    ), ${Holds.release(sql, chosen)}
    SELECT 1 FROM slice`
  if (reviewed.length < limit) yield* sql`DELETE FROM newcomer_releases WHERE sender = ANY(${senders})`
  return true
})

export const make = (sql: SqlClient.SqlClient) => operations("NewcomerReviews", {
  /** Reviews up to `limit` mentions. Returns false if there was no work. */
  reviewSlice: (limit: number): Sql<boolean> =>
    sql.withTransaction(Effect.gen(function*() {
      // Serializes the slices of two runners, so that a hold cannot overtake a release.
      yield* sql`SELECT 1 FROM pg_advisory_xact_lock(1919905643, hashtext('newcomer_mentions'))`
      return (yield* holdSlice(sql, limit)) || (yield* releaseSlice(sql, limit))
    }))
})
