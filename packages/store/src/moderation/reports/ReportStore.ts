/**
 * Reports and their kept content. Every datacenter has all of them. These functions are a part of `ModerationStore`.
 * The caller checks who may read and act. A trigger notifies the staff (`0061_reports`).
 */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Moderation from "@rookery/domain/moderation/Moderation"
import * as Reports from "@rookery/domain/moderation/Reports"
import { Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import { newestFirst, pageBy } from "../../db/Paging.ts"
import { int8s, operation, storable, type Stored } from "../../db/Statement.ts"
import * as GroupReports from "../../groups/GroupReports.ts"
import type { CursorQuery } from "../../relations/FollowStore.ts"
import type { AuditInfo } from "../ModerationLog.ts"
import * as ModerationLog from "../ModerationLog.ts"
import { isInReach } from "../RoleSql.ts"
import * as EvidenceRows from "./EvidenceRows.ts"
import { isAmongAccountsOf, reportsWhere, setResolved } from "./ReportRows.ts"
import type { Classification, Evidence, NewReport, Note, Report, ReportFilter } from "./ReportTypes.ts"

export * from "./ReportTypes.ts"

const countedMax = 10_000

type NoteRow = Omit<Note, "createdAt"> & { readonly createdAt: Date }

const noteOf = (row: NoteRow): Note => ({ ...row, createdAt: row.createdAt.getTime() })

export const make = (sql: SqlClient.SqlClient) => {
  const byIds = (ids: ReadonlyArray<bigint>) => reportsWhere(sql, sql`r.id = ANY(${int8s(ids)})`)
  const byId = (id: bigint) => Effect.map(byIds([id]), ([found]) => found)

  const report = Effect.fnUntraced(function*(input: NewReport, evidence: Evidence | undefined) {
    const { category, comment, posts, reporter, rules = [], target } = input
    const [made] = yield* sql<{ id: bigint }>`
      INSERT INTO reports (reporter, target, category, comment, posts, rules)
      SELECT ${reporter}::bigint, ${target}::bigint, ${Moderation.categories.indexOf(category)}, ${storable(comment)},
        ${int8s(posts)}, ${int8s(rules)}
      WHERE ${Moderation.openReportsMax} > (
        SELECT count(*) FROM reports o WHERE o.reporter = ${reporter} AND o.resolved_at IS NULL
      )
      RETURNING id`
    if (made === undefined) return undefined
    yield* GroupReports.file(sql, made.id, input.groups ?? [])
    if (evidence !== undefined) yield* EvidenceRows.keep(sql, made.id, evidence)
    return yield* byId(made.id)
  })

  /** The condition of a list and of its count, for the report `r` and its assignment `s`. */
  const matches = ({ app, assignedTo, reader, reporter, resolved, target }: ReportFilter): Statement.Fragment => {
    const only = (condition: string, id: AccountId | undefined) =>
      id === undefined ? sql`` : sql`AND ${sql.literal(condition)} ${id}`
    return sql`r.resolved_at IS ${sql.literal(resolved ? "NOT NULL" : "NULL")} ${only("r.target =", target)}
      ${only("r.reporter =", reporter)} ${only("s.account =", assignedTo)} ${only("r.target <>", reader)}
      AND ${app === undefined ? sql`true` : isAmongAccountsOf(sql, app)}`
  }

  /** Newest first. */
  const reports = (filter: ReportFilter, query: CursorQuery): Stored<ReadonlyArray<Report>> => {
    const where = sql`${matches(filter)} AND ${pageBy(sql, "r.id", query)}`
    return operation("ReportStore.reports", Effect.map(reportsWhere(sql, where), (rows) => newestFirst(query, rows)))
  }

  /** Runs a change, and logs it if it returns a row. */
  const logged = <Row>(
    action: Moderation.ModerationAction,
    { id, target }: Report,
    audit: ModerationLog.AuditInfo,
    change: Effect.Effect<ReadonlyArray<Row>, SqlError.SqlError>
  ) =>
    operation(
      `ReportStore.${action}`,
      sql.withTransaction(Effect.gen(function*() {
        const [row] = yield* change
        if (row !== undefined) yield* ModerationLog.record(sql, audit, action, { account: target, report: id })
        return row
      }))
    )

  const assign = ({ id }: Report, to: AccountId | null) =>
    to === null
      ? sql`UPDATE report_assignments SET account = NULL, at = now() WHERE report = ${id} AND account IS NOT NULL RETURNING 1`
      : sql`
        INSERT INTO report_assignments AS s (report, account) VALUES (${id}, ${to})
        ON CONFLICT (report) DO UPDATE SET account = excluded.account, at = now()
        WHERE s.account IS DISTINCT FROM excluded.account RETURNING 1`

  const noteColumns = sql.literal(`id, author, text, created_at AS "createdAt"`)

  return {
    ...EvidenceRows.make(sql),
    /**
     * Stores the report with its evidence, and notifies the staff. Returns undefined if the reporter already has
     * `openReportsMax` open reports.
     */
    report: (input: NewReport, evidence?: Evidence): Stored<Report | undefined> =>
      operation("ReportStore.report", sql.withTransaction(report(input, evidence))),
    reports,
    /** Call it before the staff gets reports: their posts may be those of private groups. */
    logGroupReadings: (reader: AccountId, read: ReadonlyArray<Report>): Stored<void> =>
      operation("ReportStore.logGroupReadings", GroupReports.logReports(sql, reader, read.map(({ id }) => id))),
    reportById: (id: bigint): Stored<Report | undefined> => operation("ReportStore.reportById", byId(id)),
    /** Undefined too if the app may not read it. */
    reportOfApp: (app: bigint, id: bigint): Stored<Report | undefined> =>
      operation(
        "ReportStore.reportOfApp",
        Effect.map(reportsWhere(sql, sql`r.id = ${id} AND ${isAmongAccountsOf(sql, app)}`), ([found]) => found)
      ),
    reportsByIds: (ids: ReadonlyArray<bigint>): Stored<ReadonlyArray<Report>> =>
      operation("ReportStore.reportsByIds", byIds(ids)),
    /** Counts the open reports that are not about the reader, up to 10,000. With a role, only those that it may resolve. */
    openReportCount: (reader: AccountId, role?: Roles.Role): Stored<number> =>
      operation(
        "ReportStore.openReportCount",
        Effect.map(
          sql<{ count: number }>`
            SELECT count(*)::int AS count
            FROM (SELECT FROM reports r WHERE ${
              matches({ reader, resolved: false, reporter: undefined, target: undefined })
            } AND ${role === undefined ? sql`true` : isInReach(sql, "r.target", { by: reader, role }, Roles.mayActOn)}
            LIMIT ${countedMax}) r`,
          ([row]) => row!.count
        )
      ),
    /** Idempotent. Returns the updated report, or undefined if there is none. */
    setResolved: (id: bigint, resolved: boolean, audit: AuditInfo): Stored<Report | undefined> =>
      operation("ReportStore.setResolved", Effect.andThen(setResolved(sql, [id], resolved, audit), byId(id))),
    /** Resolves all or none. Returns how many were open. */
    resolveReports: (ids: ReadonlyArray<bigint>, audit: AuditInfo): Stored<number> =>
      operation("ReportStore.resolveReports", setResolved(sql, ids, true, audit)),
    assignReport: (one: Report, to: AccountId | null, audit: AuditInfo) =>
      Effect.asVoid(logged(to === null ? "unassign_report" : "assign_report", one, audit, assign(one, to))),
    classifyReport: (one: Report, { category, rules }: Classification, audit: AuditInfo) => {
      const values = sql`(${Moderation.categories.indexOf(category)}::smallint, ${int8s(rules)})`
      const change = sql`
        UPDATE reports SET (category, rules) = ${values}, updated_at = now()
        WHERE id = ${one.id} AND (category, rules) <> ${values} RETURNING 1`
      return Effect.asVoid(logged("change_report", one, audit, change))
    },
    /** Oldest first. */
    reportNotes: ({ id }: Report): Stored<ReadonlyArray<Note>> =>
      operation(
        "ReportStore.reportNotes",
        Effect.map(
          sql<NoteRow>`SELECT ${noteColumns} FROM report_notes WHERE report = ${id} ORDER BY id`,
          (rows) => rows.map(noteOf)
        )
      ),
    /** Returns undefined if the report has `notesMax` notes. */
    addReportNote: (one: Report, by: AccountId, text: string): Stored<Note | undefined> => {
      const add = sql<NoteRow>`
        INSERT INTO report_notes (report, author, text) SELECT ${one.id}::bigint, ${by}::bigint, ${storable(text)}
        WHERE (SELECT count(*) FROM report_notes WHERE report = ${one.id}) < ${Reports.notesMax} RETURNING ${noteColumns}`
      return Effect.map(logged("add_report_note", one, { by, reason: "" }, add), (row) => row && noteOf(row))
    },
    /** Returns false if the report has no such note by this author. */
    removeReportNote: (one: Report, by: AccountId, note: bigint): Stored<boolean> => {
      const remove =
        sql`DELETE FROM report_notes WHERE id = ${note} AND report = ${one.id} AND author = ${by} RETURNING 1`
      return Effect.map(logged("remove_report_note", one, { by, reason: "" }, remove), (row) => row !== undefined)
    }
  }
}

export type ReportStore = ReturnType<typeof make>
