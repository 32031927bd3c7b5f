/** Lets new followers share the query for the posts of their followees. A crowd that follows one author reads them once. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Batcher from "@rookery/protocol/Batcher"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect, type Scope } from "effect"

type NewestOf = TimelineStore["Service"]["newestOf"]
type Wanted = Parameters<NewestOf>[0]

/** Maximum callers of one query. */
const batchMax = 64

/** Merges the requests into one for each author, with the lowest `since`. */
const widest = (wanted: Wanted): Wanted => {
  const lowest = new Map<AccountId, bigint>()
  for (const { author, since } of wanted) if (since <= (lowest.get(author) ?? since)) lowest.set(author, since)
  return Array.from(lowest, ([author, since]) => ({ author, since }))
}

export const make = (newestOf: NewestOf): Effect.Effect<NewestOf, never, Scope.Scope> => {
  const send = (limit: number, callers: ReadonlyArray<Wanted>) =>
    Effect.map(
      newestOf(widest(callers.flat()), limit),
      (found) =>
        callers.map((own) =>
          new Map(own.map(({ author, since }) => [author, (found.get(author) ?? []).filter((id) => id >= since)]))
        )
    )
  return Effect.map(
    Batcher.makeKeyed({ batchMax, send }),
    ({ request }): NewestOf => (own, limit) => request(limit, own)
  )
}
