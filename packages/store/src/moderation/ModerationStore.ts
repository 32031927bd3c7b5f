/**
 * Reports, suspensions and the moderation log. Every action is logged in its own transaction. A suspended account has
 * `disabledAt` set (AccountStore.ts). Its data stays unchanged, but the visibility rules hide it until the suspension
 * ends.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { type AccountDeletion, accountDeletions, type ModerationAction } from "@rookery/domain/moderation/Moderation"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { operation, operations, type Sql, storable, type Stored, texts } from "../db/Statement.ts"
import { isPerson } from "../groups/GroupSql.ts"
import { taskKinds } from "../outbox/OutboxTask.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { AppAudit, AuditInfo } from "./ModerationLog.ts"
import * as ReportStore from "./reports/ReportStore.ts"
import type { Report } from "./reports/ReportTypes.ts"
import * as SanctionWrites from "./sanctions/SanctionWrites.ts"

export type { AppAudit, AuditInfo, Report }

/** Account details that only moderators see. */
export interface ModeratedAccount {
  readonly id: AccountId
  readonly email: string | null
  readonly openReports: number
  /** A new account whose address is not confirmed yet. */
  readonly isUnconfirmed?: boolean
}

export interface LogEntry {
  readonly id: bigint
  readonly at: number
  readonly by: AccountId | null
  /** The name of the app that has acted. */
  readonly byApp: string | null
  readonly action: ModerationAction
  /** Null for an action that concerns no account. */
  readonly account: AccountId | null
  /** What else the action concerns, such as a domain or the names of settings. It may be empty. */
  readonly subject: string
  readonly post: PostId | null
  readonly report: bigint | null
  readonly reason: string
}

/** `Same`: the account already had this state, and nothing was logged. */
export type SuspensionResult = "Changed" | "Same" | "NotFound"

interface AccountRow extends Omit<ModeratedAccount, "openReports"> {
  readonly openReports: bigint
}

const unconfirmed = "SELECT account FROM sign_ups WHERE pending AND NOT confirmed"

const accountColumns = `
  a.id, a.email, EXISTS (${unconfirmed} AND account = a.id) AS "isUnconfirmed",
  (SELECT count(*) FROM reports r WHERE r.target = a.id AND r.resolved_at IS NULL) AS "openReports"`

/** An account whose sign-up is pending has `disabled_at` too. */
const isSuspended =
  "(a.disabled_at IS NOT NULL AND NOT EXISTS (SELECT FROM sign_ups u WHERE u.account = a.id AND u.pending))"

const accountOf = (row: AccountRow): ModeratedAccount => ({ ...row, openReports: Number(row.openReports) })

const makeSuspension =
  (sql: SqlClient.SqlClient) =>
  (account: AccountId, suspended: boolean, { by, reason }: AuditInfo): Stored<SuspensionResult> =>
    operation(
      "ModerationStore.setSuspended",
      Effect.map(
        sql<{ changed: boolean }>`
        WITH changed AS (
          UPDATE accounts SET disabled_at = CASE WHEN ${suspended} THEN now() END
          WHERE id = ${account} AND NOT remote AND (disabled_at IS NULL) = ${suspended} RETURNING id
        ), author AS (
          UPDATE authors SET disabled = ${suspended} FROM changed WHERE account = changed.id
        ), logged AS (
          INSERT INTO moderation_log (actor, action, account, reason)
          SELECT ${by}::bigint, ${suspended ? "suspend" : "unsuspend"}, id, ${storable(reason)} FROM changed
        ), queued AS (
          INSERT INTO outbox (owner, kind, payload, claimed_until)
          SELECT id, ${taskKinds.Account}, '{}', clock_timestamp() FROM changed
        )
        SELECT EXISTS (SELECT FROM changed) AS changed FROM accounts WHERE id = ${account}`,
        ([row]): SuspensionResult => row === undefined ? "NotFound" : row.changed ? "Changed" : "Same"
      )
    )

/** Releases up to 0.5 log a deletion as an operator's suspension, with one of these reasons. */
export const shownAction =
  `CASE WHEN l.action <> 'suspend' OR l.actor IS NOT NULL OR l.app_name IS NOT NULL THEN l.action
  WHEN l.reason = 'deleted by an operator' THEN 'delete_account'
  WHEN l.reason = 'deleted by its owner' THEN 'delete_own_account'
  WHEN starts_with(l.reason, 'deleted by the app ') THEN 'delete_app_account'
  WHEN l.reason = 'the group was deleted' THEN 'delete_group' ELSE l.action END`

/** The log stays for good, so it does not name people who leave by themselves or through their app. */
const hideDeleted = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  action: AccountDeletion,
  { by, reason }: AuditInfo
) => sql`
  WITH changed AS (
    UPDATE accounts SET disabled_at = coalesce(disabled_at, now()) WHERE id = ${account} AND NOT remote RETURNING id, username
  ), author AS (
    UPDATE authors SET disabled = true FROM changed WHERE account = changed.id
  ), logged AS (
    INSERT INTO moderation_log (actor, action, account, reason, subject)
    SELECT ${by}::bigint, ${action}, id, ${storable(reason)},
      CASE WHEN ${action === "delete_account" || action === "delete_group"} THEN username ELSE '' END
    FROM changed
    WHERE coalesce((
      SELECT action = 'bring_back' FROM moderation_log
      WHERE account = ${account} AND action = ANY(${
        texts([...accountDeletions, "bring_back"])
      }) ORDER BY id DESC LIMIT 1), true)
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until) SELECT id, ${taskKinds.Account}, '{}', clock_timestamp() FROM changed`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const columns = sql.literal(accountColumns)

  const accounts = (
    suspended: boolean | undefined,
    query: CursorQuery,
    onlyUnconfirmed: boolean,
    only?: AccountId
  ) => sql<AccountRow>`
    SELECT ${columns} FROM accounts a
    WHERE a.username <> '' AND NOT a.gone AND ${
      sql.literal(
        suspended === undefined ? "true" : suspended ? isSuspended : `NOT ${isSuspended}`
      )
    }
      AND ${sql.literal(onlyUnconfirmed ? `a.id IN (${unconfirmed})` : "true")}
      AND ${only === undefined ? sql.literal(suspended === true ? "true" : isPerson("a.id")) : sql`a.id = ${only}`}
      AND ${pageBy(sql, "a.id", query)}`

  const log = (
    account: AccountId | undefined,
    query: CursorQuery,
    reader: AccountId | undefined
  ) => sql<Omit<LogEntry, "at" | "post"> & { readonly at: Date; readonly post: PostId | null }>`
    SELECT l.id, l.at, l.actor AS by, l.app_name AS "byApp", ${
      sql.literal(shownAction)
    } AS action, l.account, l.subject, l.post_id AS post, l.report, l.reason
    FROM moderation_log l
    WHERE ${account === undefined ? sql`true` : sql`l.account = ${account}`}
      AND ${reader === undefined ? sql`true` : sql`(l.report IS NULL OR l.account IS DISTINCT FROM ${reader})`}
      AND ${pageBy(sql, "l.id", query)}`

  return {
    ...operations("ModerationStore", {
      /**
       * Suspends an account of any datacenter for good, as a sanction, or lifts its suspensions. Returns whether that
       * changed anything.
       */
      setSuspension: (account: AccountId, suspended: boolean, audit: AuditInfo): Sql<boolean> =>
        sql.withTransaction(
          suspended ? SanctionWrites.suspend(sql, account, audit) : SanctionWrites.lift(sql, account, "suspend", audit)
        ),
      /** Hides an account of this datacenter until it is erased, and logs its deletion once. */
      hideDeleted: (account: AccountId, action: AccountDeletion, audit: AuditInfo): Sql<void> =>
        Effect.asVoid(hideDeleted(sql, account, action, audit)),
      /** Asks the datacenter that owns a post to delete it. That one writes the log. */
      requestPostRemoval: (post: PostId, { by, reason }: AuditInfo) =>
        Effect.asVoid(
          sql`INSERT INTO post_removals VALUES (${post}, ${by}, ${storable(reason)}) ON CONFLICT DO NOTHING`
        ),
      /** Returns the newest account first. `suspended` selects suspended accounts, the others, or (undefined) all. */
      accounts: (
        suspended: boolean | undefined,
        query: CursorQuery,
        onlyUnconfirmed = false,
        only?: AccountId
      ): Sql<ReadonlyArray<ModeratedAccount>> =>
        Effect.map(
          accounts(suspended, query, onlyUnconfirmed, only),
          (rows) => newestFirst(query, rows.map(accountOf))
        ),
      account: (id: AccountId): Sql<ModeratedAccount | undefined> =>
        Effect.map(
          sql<AccountRow>`SELECT ${columns} FROM accounts a WHERE a.id = ${id}`,
          ([row]) => row && accountOf(row)
        ),
      /** Returns the newest entry first, for one account or for all. A `reader` gets none on the reports about them. */
      log: (account: AccountId | undefined, query: CursorQuery, reader?: AccountId): Sql<ReadonlyArray<LogEntry>> =>
        Effect.map(
          log(account, query, reader),
          (rows) => newestFirst(query, rows.map((row) => ({ ...row, at: row.at.getTime() })))
        )
    }),
    ...ReportStore.make(sql),
    /**
     * Hides an account of this datacenter without a sanction, or ends its suspension. Leaves an
     * outbox row that informs every front soon. The caller should also inform them at once.
     */
    setSuspended: makeSuspension(sql)
  }
})

export class ModerationStore extends Context.Service<ModerationStore>()("rookery/store/ModerationStore", { make }) {}
