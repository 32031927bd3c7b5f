/** Searches the posts of all datacenters. Each datacenter indexes its own posts. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { PostHit, PostHits, PostSearch, SearchStore } from "@rookery/store/search/SearchStore"
import { Clock, Effect } from "effect"
import * as DiscoveryRequests from "../messages/requests/DiscoveryRequests.ts"
import * as OwnerGuard from "../rows/OwnerGuard.ts"
import type { Linked } from "../Topology.ts"
import type { Gathering } from "./Gathering.ts"

/** Milliseconds that an answer may take beyond the time of its search. */
const travelMillis = 500

/**
 * Each datacenter has searched as far as its limit and its time allowed. The result ends at the earliest point where a
 * datacenter stopped, or the next page would skip that datacenter's further hits.
 */
export const merge = (
  { limit, upwards }: Pick<PostSearch, "limit" | "upwards">,
  local: PostHits,
  others: ReadonlyArray<PostHits>
): PostHits => {
  const order = (a: bigint, b: bigint): number => a === b ? 0 : a < b === upwards ? -1 : 1
  const all = [local, ...others]
  const [end] = all.flatMap(({ isWhole, reached }) => isWhole ? [] : [reached]).sort(order)
  // The index here may still have a post from the time before this datacenter was sparse. The owner's entry wins.
  const byId = new Map<bigint, PostHit>(all.flatMap(({ hits }) => hits.map((hit) => [hit.id, hit] as const)))
  const hits = [...byId.values()].filter(({ id }) => end === undefined || order(id, end) <= 0)
    .sort((a, b) => order(a.id, b.id))
  return hits.length > limit
    ? { hits: hits.slice(0, limit), reached: hits[limit - 1]!.id, isWhole: false }
    : { hits, reached: end ?? local.reached, isWhole: end === undefined }
}

/** Finds posts of other sites only if they are younger than `ageMillis`. */
export const make = Effect.fnUntraced(function*({ datacenters }: Linked, gathering: Gathering, ageMillis: number) {
  const gather = yield* gathering.of(DiscoveryRequests.search, { cacheMillis: 0 })
  const isCell = (datacenter: number): boolean => datacenters.cells.includes(datacenter)

  const elsewhere = Effect.fnUntraced(function*(search: PostSearch) {
    const millis = Math.ceil(Math.min(search.millis, OwnerGuard.waitMillis - travelMillis))
    const ask = (above: bigint, among: (datacenter: number) => boolean) =>
      gather({ ...search, above, millis }, { among, waitMillis: millis + travelMillis })
    const oldest = Snowflake.floorAt(Math.max(Snowflake.epochMillis, (yield* Clock.currentTimeMillis) - ageMillis))
    const isInTime = ageMillis > 0 && oldest < search.below
    const gathered = yield* Effect.all([
      ask(search.above, isCell),
      ask(oldest > search.above ? oldest : search.above, (datacenter) => isInTime && !isCell(datacenter))
    ], { concurrency: 2 })
    const found = gathered.flatMap(({ answers }) => answers.map((answer) => answer.found))
    return {
      others: found.filter((one) => one !== null),
      isPartial: found.includes(null) || gathered.some(({ isPartial }) => isPartial)
    }
  })

  return (store: SearchStore["Service"]): SearchStore["Service"]["posts"] => (search) =>
    Effect.zipWith(
      store.posts(search),
      elsewhere(search),
      (local, { isPartial, others }) => ({ ...merge(search, local, others), isPartial }),
      { concurrent: true }
    )
})
