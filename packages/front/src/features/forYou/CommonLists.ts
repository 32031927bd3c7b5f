/** The lists of "For you" that are the same for everybody. One front loads them for all. */
import * as Tuning from "@rookery/domain/forYou/Tuning"
import type { ForYouStore } from "@rookery/store/forYou/ForYouStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import * as SharedCache from "../../cache/SharedCache.ts"
import type { Hydration } from "../../read/Hydration.ts"
import type { SearchAndTrends } from "../search/SearchAndTrends.ts"

export interface CommonLists {
  /** The newest posts that may be offered to strangers. */
  readonly newest: Effect.Effect<ReadonlyArray<bigint>, StoreError>
  /** Those of them by small accounts. */
  readonly small: Effect.Effect<ReadonlySet<bigint>, StoreError>
  /** The trends that established accounts back, and then the newest posts. */
  readonly popular: Effect.Effect<ReadonlyArray<bigint>, StoreError>
  /** Posts that moderators have rejected as trends. */
  readonly rejected: Effect.Effect<ReadonlySet<bigint>, StoreError>
  /** Null until the server has learned something. */
  readonly tuning: Effect.Effect<Tuning.Tuning | null, StoreError>
}

/** An account with fewer followers is small. */
export const smallFollowers = 100

/** The link to the next page names all remaining posts, so the list must stay short. */
export const popularMax = 60

const schema = Schema.Array(Schema.BigIntFromString)

const { Number: number } = Schema
const tuningSchema = Schema.NullOr(Schema.Struct({
  at: number,
  paceMillis: number,
  weights: Schema.Record(Schema.Literals(Tuning.learned), number),
  trials: number,
  hits: number,
  popularHits: number
}))

interface Needs {
  readonly hydration: Pick<Hydration, "posts">
  readonly forYou: ForYouStore["Service"]
  readonly searchAndTrends: SearchAndTrends
  readonly sharing: SharedCache.Sharing
  readonly freshMillis: number
  readonly newAccountMillis: number
}

/** Makes the set once for each version of a list. */
const asSet = (list: CommonLists["newest"]): CommonLists["small"] => {
  let last = { ids: [] as ReadonlyArray<bigint>, set: new Set<bigint>() }
  return Effect.map(list, (ids) => {
    if (ids !== last.ids) last = { ids, set: new Set(ids) }
    return last.set
  })
}

export const make = (needs: Needs): Effect.Effect<CommonLists> =>
  Effect.gen(function*() {
    const { forYou, freshMillis, hydration, newAccountMillis, searchAndTrends, sharing } = needs
    const shared = (name: string, load: () => CommonLists["newest"]) =>
      Effect.map(SharedCache.make(sharing, { name, schema, freshMillis, load }), (cache) => cache("now"))
    const newest = yield* shared("for-you-newest", () => forYou.newest(newAccountMillis))
    const popular = yield* shared("for-you-popular", () =>
      Effect.zipWith(
        Effect.flatMap(searchAndTrends.trendingPosts, (ids) => forYou.backedByEstablished(ids, newAccountMillis)),
        newest,
        (trends, others) => [...new Set([...trends, ...others])].slice(0, popularMax)
      ))
    const small = yield* shared("for-you-small", () =>
      Effect.map(
        Effect.flatMap(newest, hydration.posts),
        (items) => items.flatMap((item) => item && item.author.row.followers < smallFollowers ? [item.rendered.id] : [])
      ))
    const tuning = yield* SharedCache.make<Tuning.Tuning | null>(sharing, {
      name: "for-you-tuning",
      schema: tuningSchema,
      freshMillis,
      load: () => Effect.map(forYou.tuning, (found) => found ?? null)
    })
    const rejected = yield* shared("for-you-rejected", () => forYou.rejected)
    return { newest, small: asSet(small), popular, rejected: asSet(rejected), tuning: tuning("now") }
  })
