/**
 * Pages of lists that have cursors of their own, such as bookmarks and notifications. Reader.ts pages by the ids of
 * posts.
 */
import type { WithShownTo } from "@rookery/store/posts/ShownTo"
import type { CursorQuery } from "@rookery/store/relations/FollowStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Account } from "../features/auth/Identity.ts"

/** A list of one viewer. */
export interface List<Row, Item> {
  /** Reads rows, newest first. It returns fewer than `limit` only at the end of the list. */
  readonly read: (query: CursorQuery & WithShownTo) => Effect.Effect<ReadonlyArray<Row>, StoreError>
  readonly cursorOf: (row: Row) => bigint
  /** Returns what the viewer may see, in order. */
  readonly show: (rows: ReadonlyArray<Row>) => Effect.Effect<ReadonlyArray<Item>, StoreError>
  /** Maximum number of extra reads to fill one page. Default: 64. */
  readonly refillsMax?: number
}

/**
 * Returns one page, newest first. It is short only at the end of the list: if some rows cannot be shown, it reads more.
 * After the first read the database leaves out hidden posts.
 */
export const page = <Row, Item>(
  { cursorOf, read, refillsMax = 64, show }: List<Row, Item>,
  viewer: Account,
  query: CursorQuery
): Effect.Effect<ReadonlyArray<Item>, StoreError> => {
  const isUpwards = query.upwards === true
  const fill = (
    bounds: CursorQuery & WithShownTo,
    found: ReadonlyArray<Item>,
    round: number
  ): Effect.Effect<ReadonlyArray<Item>, StoreError> =>
    Effect.gen(function*() {
      const rows = yield* read(bounds)
      const shown = yield* show(rows)
      const all = isUpwards ? [...shown, ...found] : [...found, ...shown]
      if (rows.length < bounds.limit || all.length >= query.limit || round >= refillsMax) return all
      const next = isUpwards ? { after: cursorOf(rows[0]!) } : { before: cursorOf(rows[rows.length - 1]!) }
      return yield* fill({ ...bounds, ...next, shownTo: { viewer: viewer.id, context: "named" } }, all, round + 1)
    })
  return Effect.map(fill(query, [], 0), (all) => isUpwards ? all.slice(-query.limit) : all.slice(0, query.limit))
}
