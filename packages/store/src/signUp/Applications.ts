/** Accounts that wait for approval or confirmation. Triggers of `0059_sign_up` carry out the decisions. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { operations, type Sql } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"

export interface Application {
  readonly id: AccountId
  readonly username: string
  readonly email: string | null
  readonly confirmed: boolean
  readonly reason: string
  readonly ip: string | null
  readonly createdAt: Date
}

const staffMailsMax = 100

/** Condition for `sign_ups u`: the staff has yet to decide about it. */
export const isUndecided =
  "u.pending AND NOT u.approved AND NOT EXISTS (SELECT FROM sign_up_decisions d WHERE d.account = u.account)"

/** SQL for what the account with this id waits for (`WaitsFor`), or null. */
export const waitsForSql = (id: string): string =>
  `(SELECT CASE WHEN confirmed THEN 'approval' ELSE 'confirmation' END FROM sign_ups WHERE account = ${id} AND pending)`

export const make = (sql: SqlClient.SqlClient) => operations("SignUpStore", {
  /** Returns those of all datacenters that nobody has decided about, newest first. */
  undecided: (query: CursorQuery): Sql<ReadonlyArray<Application>> =>
    Effect.map(
      sql<Application>`
        SELECT account AS id, username, email, confirmed, reason, host(ip) AS ip, created_at AS "createdAt"
        FROM sign_ups u WHERE ${sql.literal(isUndecided)} AND ${pageBy(sql, "u.account", query)}`,
      (rows) => newestFirst(query, rows)
    ),
  /** A rejection deletes the account. Returns false if the account does not wait for such a decision. */
  decide: (account: AccountId, isApproved: boolean, audit: AuditInfo): Sql<boolean> =>
    sql.withTransaction(Effect.gen(function*() {
      // Before the row, in the order in which replication takes its locks.
      yield* sql`LOCK TABLE sign_up_decisions IN ROW EXCLUSIVE MODE`
      const [waiting] = yield* sql<{ username: string }>`
        SELECT username FROM sign_ups WHERE account = ${account} AND pending AND NOT (approved AND ${isApproved}) FOR UPDATE`
      if (waiting === undefined) return false
      const decided = yield* sql`
        INSERT INTO sign_up_decisions AS d VALUES (${account}, ${isApproved})
        ON CONFLICT (account) DO UPDATE SET approved = false WHERE d.approved AND NOT excluded.approved RETURNING 1`
      if (decided.length === 0) return false
      yield* isApproved
        ? ModerationLog.record(sql, audit, "approve_sign_up", { account })
        : ModerationLog.record(sql, audit, "reject_sign_up", { subject: `@${waiting.username}` })
      return true
    })),
  /** Queues a mail about waiting applications for the staff of this datacenter. */
  mailStaff: Effect.asVoid(sql`
    INSERT INTO mails (kind, login, language, recipient)
    SELECT 'applications-wait', a.username, coalesce(a.default_language, u.locale, 'en'), a.email
    FROM accounts a LEFT JOIN sign_ups u ON u.account = a.id
    WHERE (a.admin OR a.role IS NOT NULL) AND NOT a.remote AND a.disabled_at IS NULL AND a.email IS NOT NULL
    LIMIT ${staffMailsMax}`)
})
