/** Moderation in Postgres. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { operation, storable } from "../db/Statement.ts"
import { taskKinds } from "../outbox/OutboxTask.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import * as ReportStorePostgres from "../reports/ReportStorePostgres.ts"
import * as SanctionWrites from "../sanctions/SanctionWrites.ts"
import type { LogEntry, ModeratedAccount, ModerationStore, SuspensionResult } from "./ModerationStore.ts"

type Store = ModerationStore["Service"]

interface AccountRow extends Omit<ModeratedAccount, "openReports"> {
  readonly openReports: bigint
}

const accountColumns = `
  a.id, a.email, (SELECT count(*) FROM reports r WHERE r.target = a.id AND r.resolved_at IS NULL) AS "openReports"`

/** An account whose sign-up is pending has `disabled_at` too. */
const isSuspended =
  "(a.disabled_at IS NOT NULL AND NOT EXISTS (SELECT FROM sign_ups u WHERE u.account = a.id AND u.pending))"

const accountOf = (row: AccountRow): ModeratedAccount => ({ ...row, openReports: Number(row.openReports) })

const makeSuspension = (sql: SqlClient.SqlClient): Store["setSuspended"] => (account, suspended, { by, reason }) =>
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
        ), told AS (
          INSERT INTO outbox (owner, kind, payload, claimed_until)
          SELECT id, ${taskKinds.Account}, '{}', clock_timestamp() FROM changed
        )
        SELECT EXISTS (SELECT FROM changed) AS changed FROM accounts WHERE id = ${account}`,
      ([row]): SuspensionResult => row === undefined ? "NotFound" : row.changed ? "Changed" : "Same"
    )
  )

export const make = Effect.map(SqlClient.SqlClient, (sql): Store => {
  const columns = sql.literal(accountColumns)

  const accounts = (suspended: boolean | undefined, query: CursorQuery) => sql<AccountRow>`
      SELECT ${columns} FROM accounts a
      WHERE ${
        sql.literal(
          suspended === undefined ? "true" : suspended ? isSuspended : `NOT ${isSuspended}`
        )
      }
        AND ${pageBy(sql, "a.id", query)}`

  const log = (
    account: AccountId | undefined,
    query: CursorQuery,
    reader: AccountId | undefined
  ) => sql<Omit<LogEntry, "at" | "post"> & { readonly at: Date; readonly post: PostId | null }>`
      SELECT l.id, l.at, l.actor AS by, l.action, l.account, l.subject, l.post_id AS post, l.report, l.reason
      FROM moderation_log l
      WHERE ${account === undefined ? sql`true` : sql`l.account = ${account}`}
        AND ${reader === undefined ? sql`true` : sql`(l.report IS NULL OR l.account IS DISTINCT FROM ${reader})`}
        AND ${pageBy(sql, "l.id", query)}`

  return {
    ...ReportStorePostgres.make(sql),
    setSuspension: (account, suspended, audit) =>
      operation(
        "ModerationStore.setSuspension",
        sql.withTransaction(
          suspended ? SanctionWrites.suspend(sql, account, audit) : SanctionWrites.lift(sql, account, "suspend", audit)
        )
      ),
    requestPostRemoval: (post, { by, reason }) =>
      operation(
        "ModerationStore.requestPostRemoval",
        Effect.asVoid(
          sql`INSERT INTO post_removals VALUES (${post}, ${by}, ${storable(reason)}) ON CONFLICT DO NOTHING`
        )
      ),
    setSuspended: makeSuspension(sql),
    accounts: (suspended, query) =>
      operation(
        "ModerationStore.accounts",
        Effect.map(accounts(suspended, query), (rows) => newestFirst(query, rows.map(accountOf)))
      ),
    account: (id) =>
      operation(
        "ModerationStore.account",
        Effect.map(
          sql<AccountRow>`SELECT ${columns} FROM accounts a WHERE a.id = ${id}`,
          ([row]) => row && accountOf(row)
        )
      ),
    log: (account, query, reader) =>
      operation(
        "ModerationStore.log",
        Effect.map(
          log(account, query, reader),
          (rows) => newestFirst(query, rows.map((row) => ({ ...row, at: row.at.getTime() })))
        )
      )
  }
})
