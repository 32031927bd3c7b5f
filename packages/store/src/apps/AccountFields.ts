/** The custom fields that an app gives its accounts. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import { Effect, Result } from "effect"
import type { SqlClient } from "effect/sql"

/** The triggers that replicate a profile fire only for certain columns, and `note` is one of them. */
const setCustom = (sql: SqlClient.SqlClient, account: AccountId, custom: string | null) =>
  Effect.asVoid(sql`UPDATE accounts SET custom = ${custom}, note = note WHERE id = ${account} AND NOT remote`)

export const make = (sql: SqlClient.SqlClient) => ({
  setCustom: (account: AccountId, custom: string | null) => setCustom(sql, account, custom),
  /** Applies a merge patch to an account of this datacenter. Returns why it is refused, if it is. */
  mergeCustom: (account: AccountId, patch: string) =>
    sql.withTransaction(Effect.gen(function*() {
      const [row] = yield* sql<{ custom: string | null }>`
        SELECT custom FROM accounts WHERE id = ${account} AND NOT remote FOR NO KEY UPDATE`
      const merged = CustomFields.merged(row?.custom ?? undefined, patch)
      if (Result.isFailure(merged)) return merged.failure
      const custom = CustomFields.hasAny(merged.success) ? merged.success : null
      if (row !== undefined && row.custom !== custom) yield* setCustom(sql, account, custom)
      return undefined
    }))
})
