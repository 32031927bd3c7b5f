/** Reports in Postgres. A trigger notifies the staff (`0061_reports`). */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Moderation from "@rookery/domain/moderation/Moderation"
import * as Reports from "@rookery/domain/reports/Reports"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operation, storable } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import * as EvidenceRows from "./EvidenceRows.ts"
import { reportsWhere, setResolved } from "./ReportRows.ts"
import type { Evidence, NewReport, Note, Report, ReportStore } from "./ReportStore.ts"

const countedMax = 10_000

type NoteRow = Omit<Note, "createdAt"> & { readonly createdAt: Date }

const noteOf = (row: NoteRow): Note => ({ ...row, createdAt: row.createdAt.getTime() })

export const make = (sql: SqlClient.SqlClient): ReportStore => {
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
    if (evidence !== undefined) yield* EvidenceRows.keep(sql, made.id, evidence)
    return yield* byId(made.id)
  })

  const reports: ReportStore["reports"] = ({ assignedTo, reader, reporter, resolved, target }, query) => {
    const only = (condition: string, id: AccountId | undefined) =>
      id === undefined ? sql`` : sql`AND ${sql.literal(condition)} ${id}`
    const where = sql`r.resolved_at IS ${sql.literal(resolved ? "NOT NULL" : "NULL")} ${only("r.target =", target)}
      ${only("r.reporter =", reporter)} ${only("s.account =", assignedTo)} ${only("r.target <>", reader)}
      AND ${pageBy(sql, "r.id", query)}`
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
    report: (input, evidence) => operation("ReportStore.report", sql.withTransaction(report(input, evidence))),
    reports,
    reportById: (id) => operation("ReportStore.reportById", byId(id)),
    reportsByIds: (ids) => operation("ReportStore.reportsByIds", byIds(ids)),
    openReportCount: (reader) =>
      operation(
        "ReportStore.openReportCount",
        Effect.map(
          sql<{ count: number }>`
            SELECT count(*)::int AS count
            FROM (SELECT FROM reports WHERE resolved_at IS NULL AND target <> ${reader} LIMIT ${countedMax}) r`,
          ([row]) => row!.count
        )
      ),
    setResolved: (id, resolved, audit) =>
      operation("ReportStore.setResolved", Effect.andThen(setResolved(sql, [id], resolved, audit), byId(id))),
    resolveReports: (ids, audit) => operation("ReportStore.resolveReports", setResolved(sql, ids, true, audit)),
    assignReport: (one, to, audit) =>
      Effect.asVoid(logged(to === null ? "unassign_report" : "assign_report", one, audit, assign(one, to))),
    classifyReport: (one, { category, rules }, audit) => {
      const values = sql`(${Moderation.categories.indexOf(category)}::smallint, ${int8s(rules)})`
      const change = sql`
        UPDATE reports SET (category, rules) = ${values}, updated_at = now()
        WHERE id = ${one.id} AND (category, rules) <> ${values} RETURNING 1`
      return Effect.asVoid(logged("change_report", one, audit, change))
    },
    reportNotes: ({ id }) =>
      operation(
        "ReportStore.reportNotes",
        Effect.map(
          sql<NoteRow>`SELECT ${noteColumns} FROM report_notes WHERE report = ${id} ORDER BY id`,
          (rows) => rows.map(noteOf)
        )
      ),
    addReportNote: (one, by, text) => {
      const add = sql<NoteRow>`
        INSERT INTO report_notes (report, author, text) SELECT ${one.id}::bigint, ${by}::bigint, ${storable(text)}
        WHERE (SELECT count(*) FROM report_notes WHERE report = ${one.id}) < ${Reports.notesMax} RETURNING ${noteColumns}`
      return Effect.map(logged("add_report_note", one, { by, reason: "" }, add), (row) => row && noteOf(row))
    },
    removeReportNote: (one, by, note) => {
      const remove =
        sql`DELETE FROM report_notes WHERE id = ${note} AND report = ${one.id} AND author = ${by} RETURNING 1`
      return Effect.map(logged("remove_report_note", one, { by, reason: "" }, remove), (row) => row !== undefined)
    }
  }
}
