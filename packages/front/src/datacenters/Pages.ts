/** Pages of lists whose rows are spread over datacenters, and sorted by ids that are unique in all of them. */
import { AccountId } from "@rookery/domain/ids/Ids"
import type { CursorQuery } from "@rookery/store/relations/FollowStore"
import { Schema } from "effect"

const Bound = Schema.UndefinedOr(Schema.BigInt)

/** A `CursorQuery` in a question. */
export const Query = Schema.Struct({
  before: Bound,
  after: Bound,
  limit: Schema.Int.check(Schema.isBetween({ minimum: 0, maximum: 1_000 })),
  upwards: Schema.optionalKey(Schema.Boolean)
})

export const AccountIds = Schema.Array(AccountId)

/** Makes one page of the pages that each datacenter has for the query. The newest row comes first. */
export const merge = <A>(
  { limit, upwards }: CursorQuery,
  pages: ReadonlyArray<ReadonlyArray<A>>,
  idOf: (row: A) => bigint
): ReadonlyArray<A> => {
  const rows = [...new Map(pages.flat().map((row) => [idOf(row), row])).values()]
    .sort((a, b) => idOf(a) < idOf(b) ? 1 : -1)
  return upwards === true ? rows.slice(Math.max(0, rows.length - limit)) : rows.slice(0, limit)
}
