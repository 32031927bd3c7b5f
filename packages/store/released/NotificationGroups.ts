/** `NotificationGroups` for programs that were written against a release. It counts large groups on each call. */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import type { SqlClient } from "effect/sql"
import * as Dismissals from "../src/notifications/Dismissals.ts"
import * as Live from "../src/notifications/NotificationGroups.ts"
import type { Search } from "../src/notifications/PageSearch.ts"

export * from "../src/notifications/NotificationGroups.ts"

const withSearch =
  <A>(read: (sql: SqlClient.SqlClient, search: Search) => A) =>
  (
    sql: SqlClient.SqlClient,
    account: AccountId,
    filter: Search["filter"],
    query: Search["query"],
    grouped: Search["grouped"]
  ): A => read(sql, { account, filter, query, grouped })

/** @public */
export const groups = withSearch((sql, search) => Live.groups(sql, Live.exactSizes(sql), search))

/** @public */
export const heads = withSearch(Live.heads)

/** @public */
export const group = (sql: SqlClient.SqlClient, account: AccountId, groupKey: string) =>
  Live.group(sql, Live.exactSizes(sql), account, groupKey)

/** @public */
export const dismissGroup = (sql: SqlClient.SqlClient, account: AccountId, groupKey: string) =>
  Dismissals.dismissGroup(sql, account, groupKey, (slice) => slice)
