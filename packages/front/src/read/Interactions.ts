/**
 * Caches which of the newest posts each viewer has liked, reposted, bookmarked and voted in, so that pages need no
 * query for viewer state (docs/decisions/0021).
 */
import * as Barrier from "@rookery/bus/Barrier"
import type { Bus } from "@rookery/bus/Bus"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import * as SlotAllocator from "@rookery/domain/structures/SlotAllocator"
import { type PostStore, recentInteractionsMax, type RecentInteractionsRow } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as LoadingCache from "../cache/LoadingCache.ts"
import * as PackedValues from "../cache/PackedValues.ts"
import { defaultLimits } from "../Settings.ts"

/** Bit flags for what a viewer has done with a post. */
export const actions = { liked: 1, reposted: 2, bookmarked: 4, voted: 8 } as const

/** The interactions of one viewer. */
export interface Known {
  /** Nothing is known about posts below this id. */
  readonly floor: bigint
  /** Whether the viewer has voted in more polls than are known. */
  readonly lacksVotes: boolean
  /** For each post, in ascending order: the id's upper and lower word, and the sum of `actions`. */
  readonly words: Uint32Array
  /** The emoji of their likes, by post. Undefined if they have none. */
  readonly emoji?: ReadonlyMap<bigint, string> | undefined
  /** When the load had ended, in milliseconds since 1970. */
  readonly loadedAt: number
}

export interface Interactions {
  /**
   * Includes every change that was acknowledged before the request, by any front. Undefined while the bus cannot confirm
   * that.
   */
  readonly of: (viewer: AccountId) => Effect.Effect<Known | undefined, StoreError>
  /** Whether `of` will probably need no query. */
  readonly has: (viewer: AccountId) => boolean
  readonly drop: (viewer: bigint) => void
  /** Adds a like whose commit began after `since`, in milliseconds since 1970 by the writer's clock. */
  readonly addLike: (viewer: bigint, post: bigint, since: number) => void
  readonly dropUnlessLiked: (viewer: AccountId, post: bigint) => void
  readonly clear: () => void
  /** Ends when the other fronts will get this front's invalidations before their next read. */
  readonly barrier: Barrier.Barrier
}

export interface Fillable {
  /** Fills the cache from another module's query. `offer` caches a row unless it was invalidated during the query. */
  readonly fillDuring: <A, E>(
    query: (offer: (row: RecentInteractionsRow) => void) => Effect.Effect<A, E>
  ) => Effect.Effect<A, E>
}

export const postsMax = recentInteractionsMax

/** Lifetime while the change log cannot be read, in milliseconds. Only the bus announces interactions. */
const knownMillis = 120_000
/** Unpacking only copies the words, so few viewers need to stay objects. */
const unpackedShare = 1 / 16
const viewersPerQuery = 64
const idBytes = 8
const postWords = 3

/** Returns the index of the post's first word. If the post is missing, returns `~index` for where it belongs. */
const search = (words: Uint32Array, post: bigint): number => {
  const [hi, lo] = [Snowflake.high(post), Snowflake.low(post)]
  let [from, to] = [0, words.length / postWords]
  while (from < to) {
    const middle = (from + to) >>> 1
    const order = words[middle * postWords]! - hi || words[middle * postWords + 1]! - lo
    if (order === 0) return middle * postWords
    if (order < 0) from = middle + 1
    else to = middle
  }
  return ~(from * postWords)
}

/** Returns the sum of the viewer's `actions` with a post. */
export const actionsWith = ({ words }: Known, post: bigint): number => {
  const at = search(words, post)
  return at < 0 ? 0 : words[at + 2]!
}

/** Added likes stop at this size. The next load leaves out the oldest posts. */
const wordsMax = 2 * postsMax * postWords

/**
 * Returns undefined if the entry must be dropped. An entry that may be newer than the like could also be newer than
 * its withdrawal, whose message may have come first.
 */
const withLike = (known: Known, post: bigint, since: number): Known | undefined => {
  if (known.loadedAt >= since - Limits.clockSkewMillisMax || known.words.length >= wordsMax) return undefined
  const at = search(known.words, post)
  const entry = [Snowflake.high(post), Snowflake.low(post), actionsWith(known, post) | actions.liked]
  const [from, to] = at < 0 ? [~at, ~at] : [at, at + postWords]
  const words = new Uint32Array(from + postWords + known.words.length - to)
  words.set(known.words.subarray(0, from))
  words.set(entry, from)
  words.set(known.words.subarray(to), from + postWords)
  return { ...known, words }
}

const names = ["liked", "reposted", "bookmarked", "voted"] as const

/** Ascending ids, and the byte at which the next one begins. */
interface List {
  readonly action: number
  readonly ids: DataView
  at: number
}

const isBefore = (a: List, b: List): boolean =>
  (a.ids.getUint32(a.at) - b.ids.getUint32(b.at) || a.ids.getUint32(a.at + 4) - b.ids.getUint32(b.at + 4)) < 0

/** Returns `Known.words`. It makes no bigint, since a first read merges hundreds of ids. */
const merge = (lists: ReadonlyArray<List>): Uint32Array => {
  const words = new Uint32Array(lists.reduce((sum, { ids }) => sum + ids.byteLength / idBytes, 0) * postWords)
  for (let end = 0;;) {
    let next: List | undefined
    for (const list of lists) {
      if (list.at < list.ids.byteLength && (next === undefined || isBefore(list, next))) next = list
    }
    if (next === undefined) return end === words.length ? words : words.slice(0, end)
    const hi = next.ids.getUint32(next.at)
    const lo = next.ids.getUint32(next.at + 4)
    next.at += idBytes
    if (end === 0 || words[end - postWords] !== hi || words[end - postWords + 1] !== lo) {
      words[end] = hi
      words[end + 1] = lo
      end += postWords
    }
    words[end - 1]! |= next.action
  }
}

const knownOf = (row: RecentInteractionsRow): Known => {
  const lists: Array<List> = []
  let [floor, lacksVotes] = [0n, false]
  for (const name of names) {
    const packed = row[name]
    if (packed === null) continue
    const ids = new DataView(packed.buffer, packed.byteOffset, packed.byteLength)
    lists.push({ action: actions[name], ids, at: 0 })
    if (ids.byteLength < postsMax * idBytes) continue
    if (name === "voted") lacksVotes = true
    else if (ids.getBigInt64(0) > floor) floor = ids.getBigInt64(0)
  }
  const emoji = row.emoji ? new Map(Object.entries(row.emoji).map(([id, name]) => [BigInt(id), name])) : undefined
  return { floor, lacksVotes, words: merge(lists), emoji, loadedAt: Date.now() }
}

const postsIn = ({ words }: Known): Array<PostId> =>
  Array.from(
    { length: words.length / postWords },
    (_, i) => Snowflake.fromWords(words[i * postWords]!, words[i * postWords + 1]!) as PostId
  )

/** A cached vote only causes a query for the choices, so a vote that no longer exists is no difference. */
const differingPosts = (cached: Known, loaded: Known): Array<PostId> =>
  [...new Set([...postsIn(cached), ...postsIn(loaded)])].filter((id) => {
    if (id < cached.floor || id < loaded.floor) return false
    const known = actionsWith(cached, id) | (cached.lacksVotes ? actions.voted : 0)
    return known !== (actionsWith(loaded, id) | (known & actions.voted)) ||
      cached.emoji?.get(id) !== loaded.emoji?.get(id)
  })

/** A front whose requests have passed a barrier already gives its result as `isConfirmed`. */
export const make = (
  store: Pick<PostStore["Service"], "byIds" | "recentInteractions">,
  bus: Pick<Bus["Service"], "ping">,
  isConfirmed: Effect.Effect<boolean> = Barrier.shared(bus),
  bytesMax: number = defaultLimits.viewerCacheBytes
): Effect.Effect<Interactions & Fillable & { readonly revalidate: () => void }> =>
  Effect.map(
    LoadingCache.make<AccountId, Known>({
      bytesMax,
      sizeOf: ({ emoji, words }) => 300 + words.byteLength + 100 * (emoji?.size ?? 0),
      packed: PackedValues.plain(unpackedShare),
      millis: knownMillis,
      renewed: {
        name: "interactions",
        // Interactions with a deleted post are removed without an announcement, since no page has the post.
        isSame: (cached, loaded) => {
          const ids = differingPosts(cached, loaded)
          return ids.length === 0
            ? Effect.succeed(true)
            : Effect.map(store.byIds(ids), (posts) => posts.length === 0)
        }
      },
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
      return {
        of: (viewer) =>
          Effect.flatMap(
            isConfirmed,
            (isCurrent) => isCurrent ? Effect.map(cache.all([viewer]), ([known]) => known) : Effect.undefined
          ),
        has: cache.has,
        drop: (viewer) => cache.invalidate(viewer as AccountId),
        addLike: (viewer, post, since) => cache.change(viewer as AccountId, (known) => withLike(known, post, since)),
        dropUnlessLiked: (viewer, post) =>
          cache.change(viewer, (known) => (actionsWith(known, post) & actions.liked) === 0 ? undefined : known),
        fillDuring: (query) => cache.fillDuring((offer) => query((row) => offer(row.viewer, knownOf(row)))),
        clear: cache.clear,
        revalidate: cache.revalidate,
        barrier: Barrier.shared(bus)
      }
    }
  )
