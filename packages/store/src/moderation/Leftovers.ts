/**
 * Erases rows that have outlived what they belong to. In a replicated table, one datacenter can write a row while another
 * deletes its account or its parent.
 */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as Catalog from "../catalog/Catalog.ts"
import { inSlice } from "../db/Slices.ts"
import type { Sql } from "../db/Statement.ts"
import * as InvitationErasure from "../erasure/InvitationErasure.ts"

/** Only its own datacenter can tell a deleted account from one that has not arrived yet. */
const accountIsDeleted = (column: string): string =>
  `NOT is_remote(t.${column}) AND NOT EXISTS (SELECT FROM accounts WHERE id = t.${column})`

/** A deleted row has left its key. One that has not arrived yet has none. */
const isDeleted = (table: string, column: string): string => `
  NOT EXISTS (SELECT FROM ${table} p WHERE p.id = t.${column}) AND EXISTS (
    SELECT FROM replicated_rows WHERE table_name = '${table}' AND key = jsonb_build_object('id', t.${column}))`

/** Conditions on the row `t`, each of which makes it a leftover. */
const conditionsOf = ({ name, owner, parent }: Catalog.Entry): ReadonlyArray<string> => [
  ...owner === undefined ? [] : [accountIsDeleted(owner)],
  ...parent === undefined ? [] : [isDeleted(...parent)],
  ...name === "invitations" ? [InvitationErasure.isLeftOver] : []
]

const sweepTable = (sql: SqlClient.SqlClient, table: string, condition: string, rows: number): Sql<number> =>
  inSlice(sql, table, (slice) =>
    Effect.map(
      sql`
        DELETE FROM ${sql(table)} WHERE ctid = ANY(ARRAY(
          SELECT ctid FROM ${sql(table)} WHERE ctid = ANY(ARRAY(
            SELECT ctid FROM ${slice} t WHERE ${sql.literal(condition)} LIMIT ${rows}
          )) FOR UPDATE SKIP LOCKED
        )) RETURNING 1`,
      (deleted) => deleted.length
    ))

/** A notification can arrive during a deletion, and release 0.11 left those with negative ids (ImportLikes.ts). */
const sweepNotifications = (sql: SqlClient.SqlClient, rows: number): Sql<number> =>
  inSlice(sql, "retired_usernames", (slice) =>
    Effect.map(
      sql`
        DELETE FROM notifications WHERE ctid = ANY(ARRAY(
          SELECT n.ctid FROM ${slice} t, LATERAL (
            SELECT ctid FROM notifications WHERE account = t.account ORDER BY id LIMIT ${rows} FOR UPDATE SKIP LOCKED) n
          WHERE ${sql.literal(accountIsDeleted("account"))} LIMIT ${rows}
        )) RETURNING 1`,
      (deleted) => deleted.length
    ))

/** Deletes at most `rows` of a slice of each table. Returns how many. */
export const sweepLeftovers = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, rows: number) {
  const replicated = new Set((yield* sql<{ name: string }>`SELECT name FROM replicated_tables`).map(({ name }) => name))
  let deleted = yield* sweepNotifications(sql, rows)
  for (const table of Catalog.entries.filter(({ name }) => replicated.has(name))) {
    const conditions = conditionsOf(table)
    if (conditions.length > 0) deleted += yield* sweepTable(sql, table.name, conditions.join(" OR "), rows)
  }
  return deleted
})
