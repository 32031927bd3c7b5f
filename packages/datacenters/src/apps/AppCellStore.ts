/** Maps an app's external ids of people to the cells that have their accounts. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { byAccount, byExternalId } from "@rookery/store/apps/AppAccountSql"
import { int2s, int8s, operations, texts } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export interface Known {
  /** Stored only in the app's cell, and only for ids that were first used after the server got a second datacenter. */
  readonly cell: number | null
  readonly account: AccountId | null
  /** Also true if the account was deleted. */
  readonly isLinked: boolean
}

export const make = Effect.map(SqlClient.SqlClient, (sql) =>
  operations("AppCellStore", {
    /** In the order of the ids. */
    known: (app: bigint, externalIds: ReadonlyArray<string>) => sql<Known>`
      SELECT c.cell, m.account, m.app IS NOT NULL AS "isLinked"
      FROM unnest(${texts(externalIds)}) WITH ORDINALITY AS given (id, place)
      LEFT JOIN LATERAL ${byExternalId(sql, app, "given.id", "app_account_cells")} c ON true
      LEFT JOIN LATERAL ${byExternalId(sql, app, "given.id")} m ON true ORDER BY given.place`,
    /** An id that has a cell keeps it. */
    assign: (app: bigint, externalIds: ReadonlyArray<string>, cells: ReadonlyArray<number>) =>
      Effect.asVoid(sql`
        INSERT INTO app_account_cells SELECT ${app}, external_id_hash(id), cell
        FROM unnest(${texts(externalIds)}, ${int2s(cells)}) AS given (id, cell) ORDER BY 2 ON CONFLICT DO NOTHING`),
    /** Records that the app has chosen another datacenter for an account. */
    addChosen: (app: bigint, datacenter: number) =>
      Effect.asVoid(sql`INSERT INTO app_datacenters VALUES (${app}, ${datacenter}::smallint) ON CONFLICT DO NOTHING`),
    /** Whether the profiles of all these people are here, except those of deleted ones. */
    hasProfiles: (app: bigint, externalIds: ReadonlyArray<string>) =>
      Effect.map(
        sql`
          SELECT FROM unnest(${texts(externalIds)}) AS given (id) WHERE NOT EXISTS (
            SELECT FROM ${byExternalId(sql, app, "given.id")} m
            WHERE m.account IS NULL OR (SELECT a.gone OR a.username <> '' FROM accounts a WHERE a.id = m.account)) LIMIT 1`,
        (missing) => missing.length === 0
      ),
    /** Whether all these groups have arrived here. */
    hasGroups: (groups: ReadonlyArray<AccountId>) =>
      Effect.map(
        sql`
          SELECT FROM unnest(${int8s(groups)}) AS given (id) WHERE NOT EXISTS (
            SELECT FROM groups g JOIN accounts a ON a.id = g.account WHERE g.account = given.id AND (a.gone OR a.username <> ''))
          LIMIT 1`,
        (missing) => missing.length === 0
      ),
    /** Returns those of the accounts that are the app's people or groups, belong to this cell, and are not being deleted. */
    writable: (app: bigint, accounts: ReadonlyArray<AccountId>) =>
      Effect.map(
        sql<{ id: AccountId }>`
          SELECT a.id FROM accounts a WHERE a.id = ANY(${int8s(accounts)}) AND NOT a.remote
            AND (EXISTS ${byAccount(sql, app, "a.id")} OR (SELECT app FROM app_groups WHERE account = a.id) = ${app})
            AND NOT EXISTS (SELECT FROM account_removals r WHERE r.account = a.id)`,
        (rows) => new Set(rows.map(({ id }) => id))
      )
  }))
