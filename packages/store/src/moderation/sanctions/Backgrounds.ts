/** What the staff knows about a sanction beyond the person who has it, and needs for deciding an appeal. */
import * as Sanctions from "@rookery/domain/moderation/Sanctions"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { int8s, type Sql } from "../../db/Statement.ts"
import { loggedWith } from "../ModerationLog.ts"
import { newestReportOf } from "../reports/ReportRows.ts"

export interface Background {
  readonly id: bigint
  readonly byUsername: string | null
  /** The reason that was written for the log, or for the batch. */
  readonly reason: string
  /** The cited report, or else the last report of the sanction's posts. */
  readonly report: bigint | null
  readonly batch: bigint | null
  /** What is kept of the post whose deletion the sanction records. */
  readonly kept: { readonly text: string; readonly mediaCount: number } | null
}

const imposing = [...Object.values(Sanctions.imposedAs), "delete_post"].map((action) => `'${action}'`).join(", ")

const columns = `
  s.id, s.batch, (SELECT username FROM accounts WHERE id = s.actor AND NOT gone) AS "byUsername",
  coalesce((SELECT reason FROM account_batches WHERE id = s.batch), ${
    loggedWith("s.id", "l.reason", `l.account = s.account AND l.at = s.created_at AND l.action IN (${imposing})`)
  }, '') AS reason,
  coalesce(s.report, CASE WHEN s.posts <> '{}' THEN ${newestReportOf("s")} END) AS report,
  (SELECT json_build_object('text', text, 'mediaCount', media_count) FROM sanction_posts WHERE sanction = s.id) AS kept`

/** By the ids of the sanctions. */
export const of = (sql: SqlClient.SqlClient, ids: ReadonlyArray<bigint>): Sql<ReadonlyMap<bigint, Background>> =>
  Effect.map(
    sql<Background>`SELECT ${sql.literal(columns)} FROM sanctions s WHERE s.id = ANY(${int8s(ids)})`,
    (rows) => new Map(rows.map((row) => [row.id, row]))
  )
