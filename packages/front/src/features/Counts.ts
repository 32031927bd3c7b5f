/** Numbers for badges. They come from the code that makes the list, so that they count what it shows. */
import type { CursorQuery } from "@rookery/store/relations/FollowStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as CursorPages from "../read/CursorPages.ts"
import type { Account } from "./auth/Identity.ts"

/** Rows that one count reads at most, about as many as one page of a list, and at least in one step. */
const rowsMax = 5_000
const stepMin = 100

/** Counts the items of a list above the cursor `after`, up to `limit`. */
export const ofList = <Row, Item>(
  list: CursorPages.List<Row, Item>,
  viewer: Account,
  { after, limit }: Pick<CursorQuery, "after" | "limit">
): Effect.Effect<number, StoreError> => {
  const step = Math.max(limit, stepMin)
  return Effect.map(
    CursorPages.page({ ...list, refillsMax: rowsMax / step - 1 }, viewer, { after, before: undefined, limit: step }),
    (items) => Math.min(items.length, limit)
  )
}

/**
 * For a request that counts many lists at once: how many of the newest rows of each it loads and checks. Beyond them,
 * it relies on the database, which knows all rules but filters.
 */
export const checkedOfEach = (lists: number): number => Math.max(20, Math.floor(1_000 / Math.max(lists, 1)))
