/** Filters in Postgres: one row for each account, with its list of filters as JSON. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s, operation } from "../db/Statement.ts"
import type { FilterList, FilterStore } from "./FilterStore.ts"

const none: FilterList = { version: 0, filters: [] }

export const make = Effect.map(SqlClient.SqlClient, (sql): FilterStore["Service"] => {
  const read = (accounts: ReadonlyArray<AccountId>) =>
    Effect.map(
      sql<FilterList & { account: AccountId }>`
        SELECT account, version, list AS filters FROM filters WHERE account = ANY(${int8s(accounts)})`,
      (rows) => {
        const byAccount = new Map(rows.map((row) => [row.account, row]))
        return accounts.map((account) => byAccount.get(account) ?? none)
      }
    )

  const replace: FilterStore["Service"]["replace"] = (account, version, filters) => {
    const list = JSON.stringify(filters)
    const written = version === 0
      ? sql`INSERT INTO filters (account, version, list) VALUES (${account}, 1, ${list}::jsonb) ON CONFLICT DO NOTHING RETURNING 1`
      : sql`UPDATE filters SET version = version + 1, list = ${list}::jsonb WHERE account = ${account} AND version = ${version} RETURNING 1`
    return operation("FilterStore.replace", Effect.map(written, (rows) => rows.length > 0))
  }

  return { read: (accounts) => operation("FilterStore.read", read(accounts)), replace }
})
