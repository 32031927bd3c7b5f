/**
 * Step one of reading an account's own timeline: gets post ids. It caches the newest ids of recently read authors,
 * until a front or the bus announces a new post. Later steps remove deleted posts and posts hidden from the viewer.
 * Older pages come from the database, many readers in one query.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Metrics from "@rookery/observe/Metrics"
import * as Batcher from "@rookery/protocol/Batcher"
import { StoreError } from "@rookery/store/StoreError"
import type { AuthorPageRequest, AuthorQuery, TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect, type Scope } from "effect"
import * as LoadingCache from "../../cache/LoadingCache.ts"

export interface AuthorPages {
  /** Newest first; shorter than `limit` only at the true end. */
  readonly page: (author: AccountId, query: AuthorQuery) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /** Drops the cached ids of an author. Results of loads under way are not cached. */
  readonly drop: (author: bigint) => void
  readonly clear: () => void
}

/** Concurrent queries. Requests that arrive during a query share the next one. */
const inFlightMax = 1
const pagesMax = 64
const waitingMax = 4_096

/** Ids cached for one timeline: the largest page that clients ask for. */
const newestMax = 40

interface Newest {
  /** Newest first. */
  readonly ids: BigInt64Array
  /** Whether these are all ids of the timeline. */
  readonly isAll: boolean
}

type Filter = Pick<AuthorQuery, "excludeReplies" | "excludeReposts" | "includePrivate">

/**
 * All cached filters, each with its own entry. The `onlyMedia` filter is not cached, because edits change its results.
 */
const filters: ReadonlyArray<Filter> = Array.from({ length: 8 }, (_, bits) => ({
  excludeReplies: (bits & 1) !== 0,
  excludeReposts: (bits & 2) !== 0,
  includePrivate: (bits & 4) !== 0
}))

const keyOf = (author: bigint, filter: number): bigint => author * 8n + BigInt(filter)

const filterOf = ({ excludeReplies, excludeReposts, includePrivate }: Filter): number =>
  (excludeReplies ? 1 : 0) | (excludeReposts ? 2 : 0) | (includePrivate ? 4 : 0)

const queryOf = (key: bigint): AuthorPageRequest => ({
  author: (key / 8n) as AccountId,
  query: { ...filters[Number(key % 8n)]!, maxId: undefined, sinceId: 0n, minId: 0n, limit: newestMax }
})

const isCached = ({ limit, minId, onlyMedia, shownTo }: AuthorQuery): boolean =>
  minId === 0n && limit <= newestMax && onlyMedia !== true && shownTo === undefined

/** Returns the page, or undefined if the cached ids do not reach far enough. */
const pageFromCache = (
  { ids, isAll }: Newest,
  { limit, maxId, sinceId }: AuthorQuery
): ReadonlyArray<PostId> | undefined => {
  const page: Array<PostId> = []
  for (const id of ids) {
    if (maxId !== undefined && id >= maxId) continue
    if (id <= sinceId) return page
    page.push(id as PostId)
    if (page.length === limit) return page
  }
  return isAll ? page : undefined
}

const load = (timelines: TimelineStore["Service"]) => (keys: ReadonlyArray<bigint>) =>
  Effect.map(
    timelines.authorPages(keys.map(queryOf)),
    (pages) =>
      new Map(pages.map((ids, i) => [keys[i]!, { ids: BigInt64Array.from(ids), isAll: ids.length < newestMax }]))
  )

const makeNewest = (timelines: TimelineStore["Service"], bytesMax: number, millis: number) =>
  LoadingCache.make<bigint, Newest>({
    bytesMax,
    sizeOf: ({ ids }) => ids.byteLength + 300,
    millis,
    missingMillis: () => 0,
    batchMax: pagesMax,
    loadsMax: inFlightMax,
    load: load(timelines),
    onHit: (count) => void (Metrics.authorPageHits.value += count),
    onMiss: (count) => void (Metrics.authorPageMisses.value += count)
  })

const makeOlder = (timelines: TimelineStore["Service"]) =>
  Batcher.make<AuthorPageRequest, ReadonlyArray<PostId>, StoreError>({
    inFlightMax,
    batchMax: pagesMax,
    limit: {
      waitingMax,
      full: () => new StoreError({ operation: "authorPages", cause: new Error("too many reads are waiting") })
    },
    send: timelines.authorPages
  })

/** `bytesMax` limits the cache. `millis` is the lifetime of entries if nobody announces a change. */
export const make = (
  timelines: TimelineStore["Service"],
  bytesMax: number,
  millis: number
): Effect.Effect<AuthorPages, never, Scope.Scope> =>
  Effect.gen(function*() {
    const newest = yield* makeNewest(timelines, bytesMax, millis)
    const older = yield* makeOlder(timelines)
    // Do not batch upward pages, which are rare, nor pages for one viewer.
    const read = (author: AccountId, query: AuthorQuery) =>
      query.minId > 0n || query.shownTo !== undefined
        ? timelines.authorPage(author, query)
        : older.request({ author, query })
    return {
      page: (author, query) => {
        if (!isCached(query)) return read(author, query)
        return Effect.flatMap(newest.all([keyOf(author, filterOf(query))]), ([known]) => {
          const page = known && pageFromCache(known, query)
          return page === undefined ? read(author, query) : Effect.succeed(page)
        })
      },
      drop: (author) => {
        for (let filter = 0; filter < filters.length; filter++) newest.invalidate(keyOf(author, filter))
      },
      clear: newest.clear
    }
  })
