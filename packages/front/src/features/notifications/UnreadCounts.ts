/**
 * Caches each person's counts of unread notifications. The change log names everybody whose notifications have changed.
 * Where that is too slow, a front announces the change on the bus: before it tells a stream, and after a person's own write.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { kinds as allKinds, type NotificationKind, numberOf } from "@rookery/domain/notifications/Notification"
import * as SlotAllocator from "@rookery/domain/structures/SlotAllocator"
import { type NotificationFilter, NotificationStore } from "@rookery/store/notifications/NotificationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Cache, Effect } from "effect"
import type * as Invalidations from "../../cache/Invalidations.ts"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import * as PackedValues from "../../cache/PackedValues.ts"
import type { Account } from "../auth/Identity.ts"
import * as NotificationChanges from "./NotificationChanges.ts"
import * as UnreadCounting from "./UnreadCounting.ts"

export interface UnreadCounts {
  readonly of: (me: Account, query: UnreadCounting.Query) => Effect.Effect<number, StoreError>
  /** Ends when no front has an older count of these people. */
  readonly outdate: (accounts: ReadonlyArray<AccountId>) => Effect.Effect<void>
  readonly listener: Invalidations.Listener
}

/** A query in a few bytes. Kinds are sums of bits. */
interface Key {
  readonly kinds: number
  readonly grouped: number
  readonly includeFiltered: boolean
  readonly limit: number
}

interface Entry {
  readonly id: AccountId
  /** Differs after each invalidation, so that a count which began earlier is neither shared nor stored. */
  readonly serial: number
  readonly counts: ReadonlyArray<Key & UnreadCounting.Counted>
}

/** Each of a person's apps asks with its own parameters. */
const countsMax = 4
/** Sizes on the heap. A visit reads the count once, so few need to stay objects. */
const entryBytes = 120
const countBytes = 96
const unpackedShare = 1 / 32
/** Counts under way that later requests can join. */
const countingMax = 10_000

const bitOf = (kind: NotificationKind): number => 2 ** numberOf(kind)
const bitsOf = (kinds: ReadonlyArray<NotificationKind>): number => kinds.reduce((sum, kind) => sum + bitOf(kind), 0)
const kindsIn = (bits: number) => allKinds.filter((kind) => Math.floor(bits / bitOf(kind)) % 2 === 1)

const keyOf = ({ filter, grouped, limit }: UnreadCounting.Query): Key => ({
  kinds: bitsOf(filter.kinds),
  grouped: bitsOf(grouped),
  includeFiltered: filter.includeFiltered,
  limit
})

const queryOf = ({ grouped, includeFiltered, kinds, limit }: Key): UnreadCounting.Query => {
  const filter: NotificationFilter = { kinds: kindsIn(kinds), from: undefined, includeFiltered }
  return { filter, grouped: kindsIn(grouped), limit }
}

const isSameKey = (a: Key, b: Key): boolean =>
  a.kinds === b.kinds && a.grouped === b.grouped && a.includeFiltered === b.includeFiltered && a.limit === b.limit

const isCurrent = ({ until }: UnreadCounting.Counted): boolean => until === null || until > Date.now()

type Needs = Omit<UnreadCounting.Needs, "notifications"> & NotificationChanges.Needs

export const make = Effect.fnUntraced(function*(
  deps: Needs
): Effect.fn.Return<UnreadCounts, never, NotificationStore> {
  const needs = { ...deps, notifications: yield* NotificationStore }
  const { accountMillis, viewerCacheBytes } = deps.settings.limits
  let serials = 0

  const isRight = Effect.fnUntraced(function*({ counts, id }: Entry) {
    const person = (yield* deps.hydration.accountsByIds([id])).get(id)?.row
    if (person === undefined) return true
    for (const cached of counts) {
      const { count, until } = yield* UnreadCounting.count(needs, person, queryOf(cached))
      if (count !== cached.count && until !== 0 && isCurrent(cached)) return false
    }
    return true
  })

  const cache = yield* LoadingCache.make<AccountId, Entry>({
    bytesMax: viewerCacheBytes / 2,
    sizeOf: ({ counts }) => entryBytes + counts.length * countBytes,
    packed: PackedValues.plain(unpackedShare),
    millis: accountMillis,
    renewed: { name: "unread", isSame: isRight },
    missingMillis: () => 0,
    slots: SlotAllocator.ofIds,
    batchMax: 256,
    loadsMax: 1,
    // Only a request knows what to count, so an entry begins empty.
    load: (ids) => Effect.sync(() => new Map(ids.map((id) => [id, { id, serial: serials++, counts: [] }])))
  })

  const counting = yield* Cache.make({
    capacity: countingMax,
    timeToLive: 0,
    lookup: ({ key, me, serial }: { readonly key: Key; readonly me: Account; readonly serial: number }) =>
      Effect.map(UnreadCounting.count(needs, me, queryOf(key)), (counted) => {
        cache.change(me.id, (entry) => {
          if (entry.serial !== serial || !isCurrent(counted)) return entry
          const others = entry.counts.filter((one) => !isSameKey(one, key))
          return { ...entry, counts: [{ ...key, ...counted }, ...others].slice(0, countsMax) }
        })
        return counted.count
      })
  })

  const uncached: UnreadCounts["of"] = (me, query) =>
    Effect.map(UnreadCounting.count(needs, me, query), ({ count }) => count)
  const cached: UnreadCounts["of"] = (me, query) =>
    Effect.flatMap(cache.all([me.id]), ([entry]) => {
      const key = keyOf(query)
      const known = entry!.counts.find((one) => isSameKey(one, key))
      if (known !== undefined && isCurrent(known)) return Effect.succeed(known.count)
      return Cache.get(counting, { key, me: { id: me.id, no: me.no, shard: me.shard }, serial: entry!.serial })
    })

  return {
    of: (me, query) => query.filter.from === undefined ? cached(me, query) : uncached(me, query),
    outdate: (accounts) => NotificationChanges.outdate(deps, cache, accounts),
    listener: NotificationChanges.listener(cache)
  }
})
