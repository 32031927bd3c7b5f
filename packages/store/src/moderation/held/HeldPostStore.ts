/** The moderators' queue of this datacenter's held posts. Its ids are unique in all datacenters, unlike those of the rows. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { numberOf } from "@rookery/domain/notifications/Notification"
import { Context, Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { hasRow } from "../../db/Lookups.ts"
import { type CursorQuery, newestFirst, pageBy } from "../../db/Paging.ts"
import { operations, type Sql, texts } from "../../db/Statement.ts"
import * as ScheduledPostStore from "../../posts/ScheduledPostStore.ts"
import * as ModerationLog from "../ModerationLog.ts"
import { type Decider, isInReach, type StaffMember } from "../RoleSql.ts"
import { isQueued } from "./HeldPosts.ts"

export type { StaffMember }

export interface QueueEntry {
  readonly id: bigint
  readonly account: AccountId
}

export interface HeldPost extends QueueEntry {
  readonly keywords: string
  readonly post: ScheduledPostStore.ScheduledPost
}

export type Decision = "approved" | "rejected"

interface Row {
  readonly scheduledId: bigint
  readonly account: AccountId
  readonly keywords: string
}

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const queued = sql.literal(isQueued)
  const columns = sql.literal(`id AS "scheduledId", account, keywords`)

  /** Members decide about their own posts only if nobody has a higher role, since there may be nobody else to do it. */
  const isQueuedFor = (member: StaffMember): Statement.Fragment => {
    const higher = Roles.all.filter((other) => !Roles.isAtLeast(member.role, other))
    return sql`${queued} AND (${isInReach(sql, "s.account", member, Roles.mayActOn)}
      OR s.account = ${member.by} AND NOT EXISTS (
        SELECT FROM account_roles r WHERE r.role = ANY(${texts(higher)})
          AND ${sql.literal(hasRow("accounts", "id = r.account AND disabled_at IS NULL AND NOT gone"))}))`
  }

  const find = Effect.fnUntraced(function*(id: bigint) {
    const [row] = yield* sql<Row>`SELECT ${columns} FROM scheduled_posts s WHERE review_id = ${id} AND ${queued}`
    const post = row && (yield* ScheduledPostStore.findOne(sql, row.account, row.scheduledId))
    return row && post && { id, account: row.account, keywords: row.keywords, post }
  })

  const decide = Effect.fnUntraced(function*(id: bigint, decision: Decision, audit: Decider) {
    const isApproved = decision === "approved"
    // The time also starts the days for which a rejected post is kept.
    const [row] = yield* sql<Row & { isLater: boolean }>`
      UPDATE scheduled_posts s SET review = ${decision}, scheduled_at = greatest(scheduled_at, now()),
        attempt_at = CASE WHEN ${isApproved}::boolean THEN greatest(scheduled_at, now()) END
      WHERE review_id = ${id} AND ${isQueuedFor(audit)} RETURNING ${columns}, scheduled_at > now() AS "isLater"`
    if (row === undefined) return false
    const { account, isLater, keywords, scheduledId } = row
    yield* sql`
      DELETE FROM notifications
      WHERE account = ${account} AND kind = ${numberOf("review.pending")}::smallint AND object = ${-scheduledId}`
    const kind = numberOf(isApproved ? "review.approval" : "review.rejection")
    // The author of a post that is due now hears once, when the post is published or has failed.
    if (!isApproved || isLater) {
      yield* sql`
        SELECT 1 FROM notify_about(ARRAY[${account}::bigint], ${kind}::int, ${scheduledId}::bigint, ${account}::bigint, NULL)`
    }
    yield* ModerationLog.record(sql, audit, isApproved ? "approve_post" : "reject_post", { account, subject: keywords })
    return true
  })

  return operations("HeldPostStore", {
    /** The posts about which the member may decide. */
    page: (query: CursorQuery, member: StaffMember): Sql<ReadonlyArray<QueueEntry>> =>
      Effect.map(
        sql<QueueEntry>`
          SELECT review_id AS id, account FROM scheduled_posts s WHERE ${isQueuedFor(member)} AND ${
            pageBy(sql, "review_id", query)
          }`,
        (rows) => newestFirst(query, rows)
      ),
    find: (id: bigint): Sql<HeldPost | undefined> => find(id),
    /** Returns false if the post is not in the decider's queue. Runners publish an approved post when its time has come. */
    decide: (id: bigint, decision: Decision, audit: Decider): Sql<boolean> =>
      sql.withTransaction(decide(id, decision, audit))
  })
})

export class HeldPostStore extends Context.Service<HeldPostStore>()("rookery/store/HeldPostStore", { make }) {}
