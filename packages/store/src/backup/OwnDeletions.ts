/** Finds the accounts that their owners had deleted, and that a restore has brought back. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s } from "../db/Statement.ts"
import { shownAction } from "../moderation/ModerationStore.ts"

/** Reads the log of the database that is about to be replaced. */
export const read = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const rows = yield* sql<{ account: AccountId }>`
    SELECT account FROM moderation_log l WHERE ${sql.literal(shownAction)} = 'delete_own_account'
      AND NOT EXISTS (SELECT FROM moderation_log WHERE account = l.account AND action = 'bring_back' AND at > l.at)`
  return rows.map(({ account }) => account)
})

/** The usernames of those of `accounts` that exist in this datacenter, and are not being deleted. */
export const presentOf = Effect.fnUntraced(function*(accounts: ReadonlyArray<AccountId>) {
  const sql = yield* SqlClient.SqlClient
  const rows = yield* sql<{ username: string }>`
    SELECT username FROM accounts a WHERE id = ANY(${int8s(accounts)}) AND NOT remote AND NOT gone
      AND NOT EXISTS (SELECT FROM account_removals WHERE account = a.id) ORDER BY username_key`
  return rows.map(({ username }) => username)
})
