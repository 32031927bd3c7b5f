/**
 * Caches whom viewers follow. Home timelines need it to choose replies and reposts. They come with the token, or
 * else with the first page that needs them.
 */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import * as SlotAllocator from "@rookery/domain/internal/structures/SlotAllocator"
import type { FollowStore } from "@rookery/store/internal/relations/FollowStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import * as LoadingCache from "../cache/LoadingCache.ts"

export interface Followees {
  /** Returns a function that says whether the viewer follows an account. */
  readonly of: (viewer: AccountId) => Effect.Effect<(account: AccountId) => boolean, StoreError>
  readonly drop: (viewer: bigint) => void
  readonly clear: () => void
}

const bytesMax = 32 * 1024 * 1024

/**
 * Maximum age of a cached list, in milliseconds. Every change is announced, so this matters only if the bus could not
 * send it.
 */
const knownMillis = 300_000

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
  store: Pick<FollowStore["Service"], "followees">
): Effect.Effect<Followees & LoadingCache.Fillable<AccountId, Uint8Array>> =>
  Effect.map(
    LoadingCache.make<AccountId, Uint8Array>({
      bytesMax,
      sizeOf: (ids) => 200 + ids.byteLength,
      millis: knownMillis,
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
