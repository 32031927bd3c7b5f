/** Reports about the posts of groups, and the log of what the staff reads and does there. A part of `GroupStore`. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, type Sql } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import { reportsWhere } from "../moderation/reports/ReportRows.ts"
import type { Report } from "../moderation/reports/ReportTypes.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"

/** Reading the same thing again within this time adds no entry to the log. */
const sameReadingMinutes = 10

/** `read` selects `(group, report, post)`. Public groups are left out. */
const logReading = (sql: SqlClient.SqlClient, by: AccountId, read: Statement.Fragment): Sql<void> =>
  Effect.asVoid(sql`
    INSERT INTO moderation_log (actor, action, account, report, post_id, reason)
    SELECT ${by}::bigint, 'read_group', x.target, x.report, x.post, '' FROM (${read}) AS x (target, report, post)
    WHERE NOT EXISTS (SELECT FROM groups g WHERE g.account = x.target AND NOT g.private) AND NOT EXISTS (
      SELECT FROM moderation_log l WHERE l.account = x.target AND l.actor = ${by} AND l.action = 'read_group'
        AND (l.report, l.post_id) IS NOT DISTINCT FROM (x.report, x.post)
        AND l.at > now() - ${sameReadingMinutes}::int * interval '1 minute')`)

/** Logs that a member of the staff reads those of the reports that have posts of private groups. */
export const logReports = (sql: SqlClient.SqlClient, by: AccountId, reports: ReadonlyArray<bigint>): Sql<void> =>
  logReading(
    sql,
    by,
    sql`SELECT group_id, report, NULL::bigint FROM group_reports WHERE report = ANY(${int8s(reports)})`
  )

/** `groups` has the group of each reported post, or null. Call it in the transaction that makes the report. */
export const file = (sql: SqlClient.SqlClient, report: bigint, groups: ReadonlyArray<AccountId | null>): Sql<void> => {
  const distinct = [...new Set(groups)]
  const ids = distinct.filter((id) => id !== null)
  return ids.length === 0 ? Effect.void : Effect.asVoid(sql`
    INSERT INTO group_reports (group_id, report, shown) SELECT unnest(${int8s(ids)}), ${report}, ${
      distinct.length === 1
    }`)
}

export const make = (sql: SqlClient.SqlClient) => {
  /** People learn nothing of reports about themselves. */
  const shownTo = (group: AccountId, reader: AccountId) =>
    sql`g.group_id = ${group} AND g.shown AND g.report = r.id AND r.target <> ${reader}`
  return {
    /** Newest first. A report is resolved for a group if its moderators or the staff have resolved it. */
    reports: (
      group: AccountId,
      reader: AccountId,
      isResolved: boolean,
      query: CursorQuery
    ): Sql<ReadonlyArray<Report>> =>
      Effect.map(
        reportsWhere(
          sql,
          sql`EXISTS (SELECT FROM group_reports g WHERE ${shownTo(group, reader)}
            AND (g.resolved OR r.resolved_at IS NOT NULL) = ${isResolved}) AND ${pageBy(sql, "r.id", query)}`
        ),
        (rows) => newestFirst(query, rows)
      ),
    /** The report stays open for the staff. Returns false if the reader has no such report. */
    resolveReport: (group: AccountId, reader: AccountId, report: bigint): Sql<boolean> =>
      Effect.map(
        sql`UPDATE group_reports g SET resolved = true FROM reports r WHERE r.id = ${report} AND ${
          shownTo(group, reader)
        } RETURNING 1`,
        (rows) => rows.length > 0
      ),
    /** Logs that a member of the staff reads a group, or one post of it, if the group is private. */
    logReading: (by: AccountId, group: AccountId, post?: PostId): Sql<void> =>
      logReading(sql, by, sql`SELECT ${group}::bigint, NULL::bigint, ${post ?? null}::bigint`),
    /** Logs that a member of the staff acts in the place of a group's moderators. */
    logChange: (by: AccountId, group: AccountId, subject: string): Sql<void> =>
      ModerationLog.record(sql, { by, reason: "" }, "change_group", { account: group, subject })
  }
}
