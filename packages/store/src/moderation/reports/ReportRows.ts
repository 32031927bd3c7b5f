/** Reads reports, and resolves them. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Moderation from "@rookery/domain/moderation/Moderation"
import { Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import { byAccount } from "../../apps/AppAccountSql.ts"
import { int8s, storable } from "../../db/Statement.ts"
import type { AuditInfo } from "../ModerationLog.ts"
import type { Report } from "./ReportTypes.ts"

interface ReportRow extends Omit<Report, "category" | "createdAt" | "resolvedAt" | "updatedAt"> {
  readonly category: number
  readonly createdAt: Date
  readonly updatedAt: Date
  readonly resolvedAt: Date | null
}

const columns = `
  r.id, (SELECT id FROM accounts WHERE id = r.reporter AND NOT gone) AS reporter, r.target, r.category, r.comment, r.posts,
  r.rules, r.automatic AS "isAutomatic", s.account AS "assignedTo", r.created_at AS "createdAt",
  greatest(r.created_at, r.updated_at, r.resolved_at, s.at) AS "updatedAt", r.resolved_at AS "resolvedAt",
  r.resolved_by AS "resolvedBy"`

const reportOf = (row: ReportRow): Report => ({
  ...row,
  category: Moderation.categories[row.category]!,
  createdAt: row.createdAt.getTime(),
  updatedAt: row.updatedAt.getTime(),
  resolvedAt: row.resolvedAt?.getTime() ?? null
})

/** Condition: the report `r` is by an account of the app about another one, and neither belongs to the staff. */
export const isAmongAccountsOf = (sql: SqlClient.SqlClient, app: bigint): Statement.Fragment => sql`
  EXISTS ${byAccount(sql, app, "r.reporter")} AND EXISTS ${byAccount(sql, app, "r.target")}
  AND NOT EXISTS (SELECT FROM account_roles o WHERE o.account IN (r.reporter, r.target) AND o.role <> 'none')`

/** A subquery for the last report of a sanction's posts, among the 1,000 reports about the account before the sanction. */
export const newestReportOf = (sanction: string): string => `(
  SELECT max(id) FROM (
    SELECT id, posts FROM reports WHERE target = ${sanction}.account AND id < ${sanction}.id ORDER BY id DESC LIMIT 1000
  ) earlier WHERE earlier.posts && ${sanction}.posts)`

/** `where` may name the report `r` and its assignment `s`. */
export const reportsWhere = (
  sql: SqlClient.SqlClient,
  where: Statement.Fragment
): Effect.Effect<ReadonlyArray<Report>, SqlError.SqlError> =>
  Effect.map(
    sql<ReportRow>`
      SELECT ${sql.literal(columns)} FROM reports r LEFT JOIN report_assignments s ON s.report = r.id WHERE ${where}`,
    (rows) => rows.map(reportOf)
  )

/** Resolves or reopens reports, and logs each change. Returns how many changed. */
export const setResolved = (
  sql: SqlClient.SqlClient,
  ids: ReadonlyArray<bigint>,
  resolved: boolean,
  { app, by, reason }: AuditInfo
): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql<{ account: AccountId }>`
      WITH changed AS (
        UPDATE reports SET resolved_at = CASE WHEN ${resolved} THEN now() END, updated_at = now(),
          resolved_by = CASE WHEN ${resolved} THEN ${by}::bigint END
        WHERE id = ANY(${int8s(ids)}) AND (resolved_at IS NULL) = ${resolved} RETURNING id, target
      )
      INSERT INTO moderation_log (actor, action, account, report, reason, app_name)
      SELECT ${by}::bigint, ${resolved ? "resolve" : "reopen"}, target, id, ${storable(reason)}, ${
        app?.name ?? null
      }::text FROM changed
      RETURNING account`,
    (rows) => rows.length
  )

/** Resolves a report in the caller's transaction. */
export const resolveReport = (
  sql: SqlClient.SqlClient,
  id: bigint,
  audit: AuditInfo
): Effect.Effect<void, SqlError.SqlError> => Effect.asVoid(setResolved(sql, [id], true, audit))

/** Resolves the open reports about these accounts, in the caller's transaction. Returns their number. */
export const resolveAllAbout = (
  sql: SqlClient.SqlClient,
  accounts: ReadonlyArray<AccountId>,
  audit: AuditInfo
): Effect.Effect<number, SqlError.SqlError> =>
  Effect.flatMap(
    sql<{ id: bigint }>`SELECT id FROM reports WHERE target = ANY(${int8s(accounts)}) AND resolved_at IS NULL`,
    (open) => setResolved(sql, open.map(({ id }) => id), true, audit)
  )
