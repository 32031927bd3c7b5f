/** Finds the accounts of people on a list, and the groups to which they can be invited. */
import { formsOf } from "@rookery/domain/accounts/EmailSpellings"
import type { Member, Query } from "@rookery/domain/signUp/ListedMembers"
import type { SqlClient } from "effect/sql"
import type { Sql } from "../db/Statement.ts"

/** Only accounts of this datacenter. An address finds an account only if it is proven, since anybody can type it. */
export const find = (sql: SqlClient.SqlClient, { inviter, rows }: Query): Sql<ReadonlyArray<Member>> => {
  const wanted = JSON.stringify(rows.map((row) => ({ ...row, forms: formsOf(row.email) })))
  return sql<Member>`
    SELECT r.place, a.id::text AS id, a.username, coalesce(open, '{}') AS groups, refused IS TRUE AS "isRefused"
    FROM jsonb_to_recordset(${wanted}::jsonb) AS r (place int, forms text[], account bigint, groups bigint[])
    JOIN accounts a ON NOT a.remote
      AND a.id = coalesce(r.account, (SELECT (array_agg(id ORDER BY id))[1] FROM accounts WHERE email = ANY(r.forms) AND proven_email = email)),
    LATERAL (
      SELECT array_agg(g::text) FILTER (WHERE NOT barred) AS open, bool_or(barred) AS refused FROM (
        SELECT g, a.disabled_at IS NOT NULL OR EXISTS (
          SELECT FROM blocks WHERE account = a.id AND target IN (g, ${BigInt(inviter)})
            OR target = a.id AND account IN (g, ${BigInt(inviter)})) AS barred
        FROM unnest(r.groups) g
        WHERE NOT EXISTS (SELECT FROM follows WHERE follower = a.id AND followee = g AND active)
          AND NOT EXISTS (SELECT FROM group_invitations WHERE group_id = g AND account = a.id)
      ) lacking
    ) summed`
}
