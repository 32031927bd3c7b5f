/** Quotes in Postgres. The triggers of the migration `0066_quotes` keep counts and notifications. */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { boundsOf, newestFirst, pageBy } from "../db/Paging.ts"
import { operation } from "../db/Statement.ts"
import { onlyVisible } from "../posts/ShownToSql.ts"
import type { QuoteStore } from "./QuoteStore.ts"

export const make = Effect.map(SqlClient.SqlClient, (sql): QuoteStore["Service"] => ({
  page: (quoted, query) => {
    const { above, below, upwards } = boundsOf(query)
    const bounds = { after: above, before: below, upwards, limit: query.limit }
    return operation(
      "QuoteStore.page",
      Effect.map(
        sql<{ id: PostId }>`
          SELECT q.post_id AS id FROM quotes q
          WHERE q.quoted = ${quoted} AND NOT q.revoked ${onlyVisible(sql, query.shownTo, "q.post_id")}
            AND ${pageBy(sql, "q.post_id", bounds)}`,
        (rows) => newestFirst(bounds, rows).map(({ id }) => id)
      )
    )
  },
  revoke: (quoted, quoting) =>
    operation(
      "QuoteStore.revoke",
      Effect.map(
        sql`UPDATE quotes SET revoked = true WHERE post_id = ${quoting} AND quoted = ${quoted} RETURNING 1`,
        (rows) => rows.length > 0
      )
    )
}))
