/** The lists of "For you" that are the same for everybody. One front loads them for all. */
import type { ForYouStore } from "@rookery/store/forYou/ForYouStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import * as SharedCache from "../../cache/SharedCache.ts"
import type { SearchAndTrends } from "../search/SearchAndTrends.ts"

export interface CommonLists {
  /** The newest posts that may be offered to strangers. */
  readonly newest: Effect.Effect<ReadonlyArray<bigint>, StoreError>
  /** The trends that established accounts back, and then the newest posts. */
  readonly popular: Effect.Effect<ReadonlyArray<bigint>, StoreError>
  /** Posts that moderators have rejected as trends. */
  readonly rejected: Effect.Effect<ReadonlyArray<bigint>, StoreError>
}

/** The link to the next page names all remaining posts, so the list must stay short. */
export const popularMax = 60

const schema = Schema.Array(Schema.BigIntFromString)

interface Needs {
  readonly forYou: ForYouStore["Service"]
  readonly searchAndTrends: SearchAndTrends
  readonly sharing: SharedCache.Sharing
  readonly freshMillis: number
  readonly newAccountMillis: number
}

export const make = (needs: Needs): Effect.Effect<CommonLists> =>
  Effect.gen(function*() {
    const { forYou, freshMillis, newAccountMillis, searchAndTrends, sharing } = needs
    const shared = (name: string, load: () => CommonLists["newest"]) =>
      Effect.map(SharedCache.make(sharing, { name, schema, freshMillis, load }), (cache) => cache("now"))
    const newest = yield* shared("for-you-newest", () => forYou.newest(newAccountMillis))
    const popular = yield* shared("for-you-popular", () =>
      Effect.zipWith(
        Effect.flatMap(searchAndTrends.trendingPosts, (ids) => forYou.backedByEstablished(ids, newAccountMillis)),
        newest,
        (trends, others) => [...new Set([...trends, ...others])].slice(0, popularMax)
      ))
    return { newest, popular, rejected: yield* shared("for-you-rejected", () => forYou.rejected) }
  })
