/**
 * Each account's filters (domain/filters/Filters.ts). They are read and written as a whole, since they are few and
 * always used together. Postgres has one row for each account, with its list of filters as JSON.
 */
import type { Filter } from "@rookery/domain/filters/Filters"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s, operation, operations, type Sql, type Stored } from "../db/Statement.ts"

export interface FilterList {
  /** Rises with every change; 0 if the account never had a filter. */
  readonly version: number
  /** The oldest first. */
  readonly filters: ReadonlyArray<Filter>
}

const none: FilterList = { version: 0, filters: [] }

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  /** Returns the filters of each account, in order. */
  const read = (accounts: ReadonlyArray<AccountId>): Sql<ReadonlyArray<FilterList>> =>
    Effect.map(
      sql<FilterList & { account: AccountId }>`
        SELECT account, version, list AS filters FROM filters WHERE account = ANY(${int8s(accounts)})`,
      (rows) => {
        const byAccount = new Map(rows.map((row) => [row.account, row]))
        return accounts.map((account) => byAccount.get(account) ?? none)
      }
    )

  /** Replaces all filters of an account. Returns false if `version` is not the current one: then read again. */
  const replace = (account: AccountId, version: number, filters: ReadonlyArray<Filter>): Stored<boolean> => {
    const list = JSON.stringify(filters)
    const written = version === 0
      ? sql`INSERT INTO filters (account, version, list) VALUES (${account}, 1, ${list}::jsonb) ON CONFLICT DO NOTHING RETURNING 1`
      : sql`UPDATE filters SET version = version + 1, list = ${list}::jsonb WHERE account = ${account} AND version = ${version} RETURNING 1`
    return operation("FilterStore.replace", Effect.map(written, (rows) => rows.length > 0))
  }

  return {
    ...operations("FilterStore", { read }),
    replace
  }
})

export class FilterStore extends Context.Service<FilterStore>()("rookery/store/FilterStore", { make }) {}
