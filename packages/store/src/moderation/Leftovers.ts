/** Erases rows of replicated tables that one datacenter wrote while another deleted what they belong to. */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { inSlice } from "../db/Slices.ts"
import * as InvitationErasure from "../erasure/InvitationErasure.ts"

/** Only its own datacenter can tell a deleted account from one that has not arrived yet. */
const accountIsDeleted = "NOT is_remote(t.account) AND NOT EXISTS (SELECT FROM accounts WHERE id = t.account)"

/** A deleted row has left its key. One that has not arrived yet has none. */
const isDeleted = (table: string, column: string): string => `
  NOT EXISTS (SELECT FROM ${table} p WHERE p.id = t.${column}) AND EXISTS (
    SELECT FROM replicated_rows WHERE table_name = '${table}' AND key = jsonb_build_object('id', t.${column}))`

const reportIsDeleted = isDeleted("reports", "report")

const conditions = {
  account_roles: accountIsDeleted,
  former_usernames: accountIsDeleted,
  group_events: accountIsDeleted,
  group_invitations: accountIsDeleted,
  group_removals: accountIsDeleted,
  group_roles: accountIsDeleted,
  group_reports: reportIsDeleted,
  invitation_groups: isDeleted("invitations", "invitation"),
  invitations: `${accountIsDeleted} OR ${InvitationErasure.isLeftOver}`,
  invitation_uses: isDeleted("invitations", "invitation"),
  personal_invitations: isDeleted("invitations", "invitation"),
  safety_modes: accountIsDeleted,
  sanctions: accountIsDeleted,
  appeals: isDeleted("sanctions", "sanction"),
  report_assignments: reportIsDeleted,
  report_evidence: reportIsDeleted,
  report_files: reportIsDeleted,
  report_notes: reportIsDeleted
}

/** Deletes at most `rows` of a slice of each table. Returns how many. */
export const sweepLeftovers = (sql: SqlClient.SqlClient, rows: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    Effect.forEach(Object.entries(conditions), ([table, condition]) =>
      inSlice(sql, table, (slice) =>
        Effect.map(
          sql`
        DELETE FROM ${sql(table)} WHERE ctid = ANY(ARRAY(
          SELECT ctid FROM ${sql(table)} WHERE ctid = ANY(ARRAY(
            SELECT ctid FROM ${slice} t WHERE ${sql.literal(condition)} LIMIT ${rows}
          )) FOR UPDATE SKIP LOCKED
        )) RETURNING 1`,
          (deleted) => deleted.length
        ))),
    (counts) => counts.reduce((a, b) => a + b)
  )
