/** `Directory` for programs that were written against a release. */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import type { DirectoryOrder } from "../src/accounts/AccountTypes.ts"
import * as Live from "../src/accounts/Directory.ts"

export * from "../src/accounts/Directory.ts"

type Found<A> = Effect.Effect<ReadonlyArray<A>, SqlError.SqlError>

/** @public Up to 0.3 it took three more arguments and returned ids. 0.4 takes a query and returns entries. */
export function directory(
  sql: SqlClient.SqlClient,
  order: DirectoryOrder,
  isLocal: boolean,
  limit: number
): Found<AccountId>
export function directory(sql: SqlClient.SqlClient, query: Live.DirectoryQuery): Found<Live.DirectoryEntry>
export function directory(
  sql: SqlClient.SqlClient,
  order: DirectoryOrder | Live.DirectoryQuery,
  isLocal = false,
  limit = 0
): Found<AccountId | Live.DirectoryEntry> {
  return typeof order === "string"
    ? Effect.map(Live.directory(sql, { order, isLocal, limit }), (entries) => entries.map(({ id }) => id))
    : Live.directory(sql, order)
}
