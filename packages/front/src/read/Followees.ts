/**
 * Caches whom viewers follow. Home timelines need it to choose replies and reposts. The list is loaded with the
 * viewer's token, or else for the first page that needs it.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as SlotAllocator from "@rookery/domain/structures/SlotAllocator"
import type { FollowStore } from "@rookery/store/relations/FollowStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as LoadingCache from "../cache/LoadingCache.ts"
import * as PackedValues from "../cache/PackedValues.ts"
import { defaultLimits } from "../Settings.ts"

export interface Followees {
  /** Returns a function that says whether the viewer follows an account. */
  readonly of: (viewer: AccountId) => Effect.Effect<(account: AccountId) => boolean, StoreError>
  readonly drop: (viewer: bigint) => void
  readonly clear: () => void
}

/** Lifetime of a list while the change log cannot be read, in milliseconds. */
const knownMillis = 300_000

/** Unpacking a list only copies it, so few need to stay objects. */
const unpackedShare = 1 / 16

const viewersPerQuery = 64
const queriesMax = 1

const idBytes = 8
const nobody = new Uint8Array(0)

/** Whether ascending ids contain `account`. Binary search. */
const includes = (ids: DataView, account: AccountId): boolean => {
  let from = 0
  let to = ids.byteLength / idBytes
  while (from < to) {
    const middle = (from + to) >>> 1
    const id = ids.getBigInt64(middle * idBytes)
    if (id === account) return true
    if (id < account) from = middle + 1
    else to = middle
  }
  return false
}

export const make = (
  store: Pick<FollowStore["Service"], "followees">,
  bytesMax: number = defaultLimits.viewerCacheBytes
): Effect.Effect<Followees & LoadingCache.Fillable<AccountId, Uint8Array>> =>
  Effect.map(
    LoadingCache.make<AccountId, Uint8Array>({
      bytesMax,
      sizeOf: (ids) => 200 + ids.byteLength,
      packed: PackedValues.plain(unpackedShare),
      millis: knownMillis,
      renewed: { name: "followees", isSame: (cached, loaded) => Effect.succeed(Buffer.compare(cached, loaded) === 0) },
      missingMillis: () => 0,
      slots: SlotAllocator.ofIds,
      batchMax: viewersPerQuery,
      loadsMax: queriesMax,
      load: (viewers) =>
        Effect.map(
          store.followees(viewers),
          (found) => new Map(viewers.map((viewer) => [viewer, found.get(viewer)?.slice() ?? nobody]))
        )
    }),
    (cache) => ({
      of: (viewer) =>
        Effect.map(cache.all([viewer]), ([ids = nobody]) => {
          const view = new DataView(ids.buffer, ids.byteOffset, ids.byteLength)
          return (account) => includes(view, account)
        }),
      drop: (viewer) => cache.invalidate(viewer as AccountId),
      fillDuring: (query) => cache.fillDuring((offer) => query((viewer, ids) => offer(viewer, ids.slice()))),
      clear: cache.clear
    })
  )
