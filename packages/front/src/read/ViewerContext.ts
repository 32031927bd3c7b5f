/**
 * Each viewer's blocks, mutes, hidden reposts, language filters, word filters and followed hashtags, and whom they
 * follow. Many viewers are loaded in one query and cached until they change. Only people who have word filters need a
 * second query. The code that changes any of this announces it on the bus.
 */
import * as Filters from "@rookery/domain/filters/Filters"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as SlotAllocator from "@rookery/domain/structures/SlotAllocator"
import type { FilterStore } from "@rookery/store/filters/FilterStore"
import type { FollowStore } from "@rookery/store/relations/FollowStore"
import { type BlocksAndMutesRow, relationBits, type RelationStore } from "@rookery/store/relations/RelationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { isDeepStrictEqual } from "node:util"
import * as LoadingCache from "../cache/LoadingCache.ts"
import type { Account } from "../features/auth/Identity.ts"
import { defaultLimits } from "../Settings.ts"
import * as Followees from "./Followees.ts"

/**
 * Sums of `relationBits`, by local account number. An account without an entry has none of these relations to the
 * viewer.
 */
export interface Bits extends ReadonlyMap<number, number> {
  /** Wanted languages, for accounts of whom the viewer wants only some. Absent if there are none. */
  readonly languages?: ReadonlyMap<number, ReadonlySet<string>>
  /** The viewer's own filters. Absent if there are none. */
  readonly filters?: Filters.FilterMatcher
  /** Accounts that the viewer blocks or mutes, by id. Absent if there are none. */
  readonly hidden?: ReadonlySet<AccountId>
  /** Hashtags that the viewer follows. Absent if there are none. */
  readonly tags?: ReadonlySet<string>
}

export interface ViewerContext {
  /**
   * Returns a viewer's relations. `nos` and `ids` return the accounts in question, by local number and by id. They are
   * called only if the whole set is too large to cache.
   */
  readonly of: (
    viewer: Account,
    nos: () => ReadonlyArray<number>,
    ids?: () => ReadonlyArray<AccountId>
  ) => Effect.Effect<Bits, StoreError>
  /** Returns the relations of many viewers, in order. Undefined for a viewer whose set is too large to cache. */
  readonly ofAll: (viewers: ReadonlyArray<Account>) => Effect.Effect<ReadonlyArray<Bits | undefined>, StoreError>
  /** Returns a function that says whether the viewer follows an account. */
  readonly followees: Followees.Followees["of"]
  /** Drops a viewer's cached relations. Results of loads under way are not cached. */
  readonly drop: (viewer: bigint) => void
  readonly clear: () => void
}

export interface Fillable {
  /**
   * Fills the cache from another module's query. `offer` caches the rows that were not invalidated during the query.
   */
  readonly fillDuring: <A, E>(
    query: (offer: (rows: ReadonlyArray<BlocksAndMutesRow>) => Effect.Effect<void, StoreError>) => Effect.Effect<A, E>
  ) => Effect.Effect<A, E>
  readonly fillFolloweesDuring: LoadingCache.Fillable<AccountId, Uint8Array>["fillDuring"]
}

export const isBlocked = (bits: number): boolean => (bits & (relationBits.blocking | relationBits.blockedBy)) !== 0
/** Whether the account blocks the viewer, who neither blocks nor mutes it. */
export const isOnlyBlockedBy = (bits: number): boolean =>
  (bits & relationBits.blockedBy) !== 0 && (bits & (relationBits.blocking | relationBits.muting)) === 0
export const isMuted = (bits: number): boolean => (bits & relationBits.muting) !== 0
export const isInExclusiveList = (bits: number): boolean => (bits & relationBits.inExclusiveList) !== 0
export const isMember = (bits: number): boolean => (bits & relationBits.member) !== 0
export const hidesReposts = (bits: number): boolean => (bits & relationBits.withoutReposts) !== 0

const bitsOf = ({ hidden, others, tags }: Omit<BlocksAndMutesRow, "viewer" | "isComplete">): Bits => {
  const languages = others.flatMap(([no, , wanted]) =>
    wanted === undefined || wanted.length === 0 ? [] : [[no, new Set(wanted)] as const]
  )
  return Object.assign(
    new Map(others.map(([no, sum]) => [no, sum])),
    languages.length === 0 ? {} : { languages: new Map(languages) },
    hidden.length === 0 ? {} : { hidden: new Set(hidden) },
    tags.length === 0 ? {} : { tags: new Set(tags) }
  )
}

/** Whether the viewer mutes any conversation. */
export const mutesAnyConversation = (bits: Bits, viewer: Account): boolean =>
  ((bits.get(viewer.no) ?? 0) & relationBits.mutesConversations) !== 0

interface Known {
  readonly whole: boolean
  readonly others: Bits
}

/** Lifetime of a set while the change log cannot be read, in milliseconds. The log also has the mutes that end. */
const knownMillis = 30_000

const viewersPerQuery = 64
const queriesMax = 1

const noIds = () => []
const nothing: Known = { whole: true, others: new Map() }

const withFilters = (bits: Bits, filters: Filters.FilterMatcher | undefined): Bits =>
  filters === undefined ? bits : Object.assign(bits, { filters })

const hasFilters = ({ others }: BlocksAndMutesRow): boolean =>
  others.some(([, bits]) => (bits & relationBits.filters) !== 0)

/** Returns the filters of those viewers who have any. */
const matchersOf = (
  store: FilterStore["Service"],
  rows: ReadonlyArray<BlocksAndMutesRow>
): Effect.Effect<ReadonlyMap<AccountId, Filters.FilterMatcher>, StoreError> => {
  const viewers = rows.filter(hasFilters).map(({ viewer }) => viewer)
  return viewers.length === 0
    ? Effect.succeed(new Map())
    : Effect.map(
      store.read(viewers),
      (lists) => new Map(viewers.map((viewer, i) => [viewer, Filters.compile(lists[i]!.filters)]))
    )
}

const knownOf = (
  filters: FilterStore["Service"],
  rows: ReadonlyArray<BlocksAndMutesRow>
): Effect.Effect<Array<[AccountId, Known]>, StoreError> =>
  Effect.map(matchersOf(filters, rows), (matchers) =>
    rows.map((row) => {
      if (row.others.length === 0 && row.tags.length === 0) return [row.viewer, nothing]
      const others = withFilters(row.isComplete ? bitsOf(row) : new Map(), matchers.get(row.viewer))
      return [row.viewer, { whole: row.isComplete, others }]
    }))

const load =
  (relations: RelationStore["Service"], filters: FilterStore["Service"]) => (viewers: ReadonlyArray<AccountId>) =>
    Effect.map(
      Effect.flatMap(relations.blocksAndMutes(viewers), (rows) => knownOf(filters, rows)),
      (found) => new Map([...viewers.map((viewer) => [viewer, nothing] as const), ...found])
    )

const sizeOf = ({ others: { filters, hidden, languages, size, tags } }: Known): number =>
  48 + 40 * size + 40 * (hidden?.size ?? 0) + 100 * (tags?.size ?? 0) + 400 * (languages?.size ?? 0) +
  (filters?.bytes ?? 0)

/** Leaves out the compiled form of the filters. */
const comparable = ({ others, whole }: Known): object => [
  whole,
  new Map(others),
  others.languages,
  others.hidden,
  others.tags,
  others.filters?.owners,
  others.filters?.byPost
]

interface Stores {
  readonly relations: RelationStore["Service"]
  readonly filters: FilterStore["Service"]
  readonly follows: FollowStore["Service"]
}

export const make = (
  { filters, follows, relations }: Stores,
  bytesMax: number = defaultLimits.viewerCacheBytes
): Effect.Effect<ViewerContext & Fillable> =>
  Effect.zipWith(
    LoadingCache.make<AccountId, Known>({
      bytesMax: 2 * bytesMax,
      sizeOf,
      millis: knownMillis,
      renewed: {
        name: "relations",
        isSame: (cached, loaded) => Effect.succeed(isDeepStrictEqual(comparable(cached), comparable(loaded)))
      },
      refreshesAhead: true,
      missingMillis: () => 0,
      slots: SlotAllocator.ofIds,
      batchMax: viewersPerQuery,
      loadsMax: queriesMax,
      load: load(relations, filters)
    }),
    Followees.make(follows, bytesMax),
    (cache, followees) => ({
      of: (viewer, nos, ids = noIds) =>
        Effect.flatMap(cache.all([viewer.id]), ([known = nothing]) =>
          known.whole
            ? Effect.succeed(known.others)
            : Effect.map(
              relations.blocksAndMutesAmong(viewer.id, nos(), ids()),
              (others) => withFilters(bitsOf(others), known.others.filters)
            )),
      ofAll: (viewers) =>
        Effect.map(
          cache.all(viewers.map(({ id }) => id)),
          (all) => all.map((known = nothing) => known.whole ? known.others : undefined)
        ),
      fillDuring: (query) =>
        cache.fillDuring((offer) =>
          query((rows) => Effect.map(knownOf(filters, rows), (all) => all.forEach((entry) => offer(...entry))))
        ),
      fillFolloweesDuring: followees.fillDuring,
      followees: followees.of,
      drop: (viewer) => {
        cache.invalidate(viewer as AccountId)
        followees.drop(viewer)
      },
      clear: () => {
        cache.clear()
        followees.clear()
      }
    })
  )
