/** The custom fields that an app gives its accounts. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import { Effect, Result } from "effect"
import type { SqlClient } from "effect/sql"

export const make = (sql: SqlClient.SqlClient) => ({
  /** Applies a merge patch to an account of this datacenter. Returns why it is refused, if it is. */
  mergeCustom: (account: AccountId, patch: string) =>
    sql.withTransaction(Effect.gen(function*() {
      const [row] = yield* sql<{ custom: string | null }>`
        SELECT custom FROM accounts WHERE id = ${account} AND NOT remote FOR NO KEY UPDATE`
      const merged = CustomFields.merged(row?.custom ?? undefined, patch)
      if (Result.isFailure(merged)) return merged.failure
      const custom = CustomFields.hasAny(merged.success) ? merged.success : null
      // The triggers that replicate a profile fire only for certain columns, and `note` is one of them.
      if (row !== undefined && row.custom !== custom) {
        yield* sql`UPDATE accounts SET custom = ${custom}, note = note WHERE id = ${account}`
      }
      return undefined
    }))
})
