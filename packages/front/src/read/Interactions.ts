/**
 * Caches which of the newest posts each viewer has liked, reposted, bookmarked and voted in, so that pages need no
 * query for viewer state (docs/decisions/0191).
 */
import * as Barrier from "@rookery/bus/Barrier"
import type { Bus } from "@rookery/bus/Bus"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as SlotAllocator from "@rookery/domain/structures/SlotAllocator"
import type { PostStore, RecentInteractionsRow } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as LoadingCache from "../cache/LoadingCache.ts"

/** What somebody can do with a post. `Known` has their sums. */
export const actions = { liked: 1, reposted: 2, bookmarked: 4, voted: 8 } as const

/** The interactions of one viewer. */
export interface Known {
  /** Nothing is known about posts below this id. */
  readonly floor: bigint
  /** Whether the viewer has voted in more polls than are known. */
  readonly lacksVotes: boolean
  /** For each post, in ascending order: the id's upper and lower word, and the sum of `actions`. */
  readonly words: Uint32Array
}

export interface Interactions {
  /**
   * Includes every change that was acknowledged before the call, by any front. Undefined while the bus cannot confirm
   * that.
   */
  readonly of: (viewer: AccountId) => Effect.Effect<Known | undefined, StoreError>
  readonly drop: (viewer: bigint) => void
  readonly clear: () => void
  /** Ends when the other fronts will get this front's invalidations before their next read. */
  readonly barrier: Barrier.Barrier
}

/** Posts for each kind of action. Even people who like much have as many only in days, and most pages are newer. */
export const postsMax = 256

const bytesMax = 32 * 1024 * 1024
/** Every change is announced, so the lifetime matters only if a runner alone could not reach the bus. Milliseconds. */
const knownMillis = 120_000
const viewersPerQuery = 64
const idBytes = 8
const postWords = 3

/** Returns the sum of the viewer's `actions` with a post. Binary search. */
export const actionsWith = ({ words }: Known, post: bigint): number => {
  const [hi, lo] = [Snowflake.high(post), Snowflake.low(post)]
  let [from, to] = [0, words.length / postWords]
  while (from < to) {
    const middle = (from + to) >>> 1
    const order = words[middle * postWords]! - hi || words[middle * postWords + 1]! - lo
    if (order === 0) return words[middle * postWords + 2]!
    if (order < 0) from = middle + 1
    else to = middle
  }
  return 0
}

const idsIn = (packed: Uint8Array | null): Array<bigint> => {
  if (packed === null) return []
  const view = new DataView(packed.buffer, packed.byteOffset, packed.byteLength)
  return Array.from({ length: packed.byteLength / idBytes }, (_, i) => view.getBigInt64(i * idBytes))
}

const knownOf = (row: RecentInteractionsRow): Known => {
  const sums = new Map<bigint, number>()
  let [floor, lacksVotes] = [0n, false]
  for (const name of ["liked", "reposted", "bookmarked", "voted"] as const) {
    const ids = idsIn(row[name])
    for (const id of ids) sums.set(id, (sums.get(id) ?? 0) | actions[name])
    if (ids.length < postsMax) continue
    if (name === "voted") lacksVotes = true
    else if (ids[0]! > floor) floor = ids[0]!
  }
  const words = new Uint32Array(sums.size * postWords)
  BigInt64Array.from(sums.keys()).sort().forEach((id, i) => {
    words[i * postWords] = Snowflake.high(id)
    words[i * postWords + 1] = Snowflake.low(id)
    words[i * postWords + 2] = sums.get(id)!
  })
  return { floor, lacksVotes, words }
}

export const make = (
  store: Pick<PostStore["Service"], "recentInteractions">,
  bus: Pick<Bus["Service"], "ping">
): Effect.Effect<Interactions> =>
  Effect.map(
    LoadingCache.make<AccountId, Known>({
      bytesMax,
      sizeOf: ({ words }) => 300 + words.byteLength,
      millis: knownMillis,
      missingMillis: () => 0,
      slots: SlotAllocator.ofIds,
      batchMax: viewersPerQuery,
      loadsMax: 2,
      load: (viewers) =>
        Effect.map(
          store.recentInteractions(viewers, postsMax),
          (rows) => new Map(rows.map((row) => [row.viewer, knownOf(row)]))
        )
    }),
    (cache) => {
      const barrier = Barrier.make(bus)
      return {
        of: (viewer) =>
          Effect.flatMap(
            barrier,
            (isCurrent) => isCurrent ? Effect.map(cache.all([viewer]), ([known]) => known) : Effect.undefined
          ),
        drop: (viewer) => cache.invalidate(viewer as AccountId),
        clear: cache.clear,
        barrier
      }
    }
  )
