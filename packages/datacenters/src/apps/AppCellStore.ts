/** Which cell has an app's id for a person. */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import { int2s, int8s, operations, texts } from "@rookery/store/internal/db/Statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export interface Known {
  /** Only the app's cell stores it, and only for ids that it has got as a cell. */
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
      LEFT JOIN app_account_cells c ON c.app = ${app} AND c.id_hash = external_id_hash(given.id)
      LEFT JOIN app_accounts m ON m.app = ${app} AND m.id_hash = external_id_hash(given.id) ORDER BY given.place`,
    /** An id that has a cell keeps it. */
    assign: (app: bigint, externalIds: ReadonlyArray<string>, cells: ReadonlyArray<number>) =>
      Effect.asVoid(sql`
        INSERT INTO app_account_cells SELECT ${app}, external_id_hash(id), cell
        FROM unnest(${texts(externalIds)}, ${int2s(cells)}) AS given (id, cell) ORDER BY 2 ON CONFLICT DO NOTHING`),
    /** Whether the profiles of all these people are here, except those of deleted ones. */
    hasProfiles: (app: bigint, externalIds: ReadonlyArray<string>) =>
      Effect.map(
        sql`
          SELECT FROM unnest(${texts(externalIds)}) AS given (id) WHERE NOT EXISTS (
            SELECT FROM app_accounts m LEFT JOIN accounts a ON a.id = m.account
            WHERE m.app = ${app} AND m.id_hash = external_id_hash(given.id)
              AND (m.account IS NULL OR a.gone OR a.username <> '')) LIMIT 1`,
        (missing) => missing.length === 0
      ),
    /** Returns those of the accounts that are the app's, belong to this cell, and are not being deleted. */
    writable: (app: bigint, accounts: ReadonlyArray<AccountId>) =>
      Effect.map(
        sql<{ id: AccountId }>`
          SELECT a.id FROM accounts a JOIN app_accounts m ON m.account = a.id AND m.app = ${app}
          WHERE a.id = ANY(${int8s(accounts)}) AND NOT a.remote
            AND NOT EXISTS (SELECT FROM account_removals r WHERE r.account = a.id)`,
        (rows) => new Set(rows.map(({ id }) => id))
      )
  }))
