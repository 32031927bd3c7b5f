/**
 * Caches each person's markers. Clients save a marker in nearly every visit, so a write must not cost a reload: the bus
 * carries the new marker, and the change log names its version.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { markerTimelines } from "@rookery/domain/notifications/Notification"
import * as SlotAllocator from "@rookery/domain/structures/SlotAllocator"
import type { MarkersSaved } from "@rookery/protocol/BusMessages"
import type { Marker, NotificationPolicyStore } from "@rookery/store/notifications/NotificationPolicyStore"
import { Effect } from "effect"
import { isDeepStrictEqual } from "node:util"
import type * as Invalidations from "../../cache/Invalidations.ts"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import * as PackedValues from "../../cache/PackedValues.ts"
import type { Deps } from "../../Deps.ts"
import * as TimelineChanges from "./TimelineChanges.ts"

type Store = NotificationPolicyStore["Service"]

export interface CachedMarkers extends Pick<Store, "markers" | "setMarkers"> {
  readonly listener: Invalidations.Listener
}

/** One person's markers, in the order of `markerTimelines`. */
type Markers = ReadonlyArray<Marker>

/** Sizes on the heap. A visit reads the markers once, so few need to stay objects. */
const arrayBytes = 48
const markerBytes = 96
const unpackedShare = 1 / 32

/** Undefined if the cached marker is neither older nor the same, as when two announcements have crossed. */
const withMarker = (markers: Markers, saved: Marker): Markers | undefined => {
  const known = markers.find(({ timeline }) => timeline === saved.timeline)
  if (known !== undefined && known.version >= saved.version) {
    return isDeepStrictEqual(known, saved) ? markers : undefined
  }
  return markerTimelines.flatMap((name) => [saved, ...markers].find(({ timeline }) => timeline === name) ?? [])
}

const hasVersion = (markers: Markers, timeline: number, version: number): boolean =>
  markers.some((one) => one.timeline === markerTimelines[timeline] && one.version >= version)

const messageOf = (account: AccountId, markers: Markers): typeof MarkersSaved.Type => ({
  _tag: "MarkersSaved",
  accountId: String(account),
  markers: markers.map((marker) => ({ ...marker, lastReadId: String(marker.lastReadId) }))
})

export const make = Effect.fnUntraced(function*(
  deps: Pick<Deps, "bus" | "settings">,
  store: Pick<Store, "markersOfAll" | "setMarkers">
): Effect.fn.Return<CachedMarkers> {
  const { accountMillis, viewerCacheBytes } = deps.settings.limits
  const cache = yield* LoadingCache.make<bigint, Markers>({
    bytesMax: viewerCacheBytes / 2,
    sizeOf: ({ length }) => arrayBytes + length * markerBytes,
    packed: PackedValues.plain(unpackedShare),
    millis: accountMillis,
    renewed: { name: "markers" },
    missingMillis: () => 0,
    slots: SlotAllocator.ofIds,
    batchMax: 256,
    loadsMax: 2,
    load: (accounts) =>
      Effect.map(
        store.markersOfAll(accounts),
        (found) => new Map(accounts.map((account) => [account, found.get(account) ?? []]))
      )
  })

  const onSaved = ({ accountId, markers }: typeof MarkersSaved.Type): void => {
    for (const { lastReadId, timeline: name, ...rest } of markers) {
      const timeline = markerTimelines.find((one) => one === name)
      if (timeline === undefined) continue
      const saved = { ...rest, timeline, lastReadId: BigInt(lastReadId) }
      cache.change(BigInt(accountId), (known) => withMarker(known, saved))
    }
  }
  const onLogged = (key: string): void => {
    const [account, timeline, version] = key.split(" ")
    cache.change(
      BigInt(account!),
      (known) => version !== undefined && hasVersion(known, Number(timeline), Number(version)) ? known : undefined
    )
  }

  const read: Store["markers"] = (account, named) =>
    Effect.map(cache.all([account]), ([known]) => known!.filter(({ timeline }) => named.includes(timeline)))

  /** Apps save the marker of notifications whenever they show the list. An unchanged one needs no statement. */
  const save: Store["setMarkers"] = (account, positions) => {
    const [first] = positions
    if (positions.length !== 1 || first!.timeline !== "notifications" || !cache.has(account)) {
      return store.setMarkers(account, positions)
    }
    return Effect.filterOrElse(
      read(account, ["notifications"]),
      ([known]) => known?.lastReadId === first!.lastReadId,
      () => store.setMarkers(account, positions)
    )
  }

  return {
    markers: read,
    // Also a save that changes nothing is announced: it may repeat one that failed after its commit.
    setMarkers: (account, positions) =>
      Effect.tap(save(account, positions), (markers) => {
        const message = messageOf(account, markers)
        // This front must show the write also while the bus is unavailable.
        onSaved(message)
        return TimelineChanges.markersSaved(deps, message)
      }),
    listener: {
      MarkersSaved: onSaved,
      onMarkers: (keys) => keys.forEach(onLogged),
      // A move brings the account's marker of home.
      AccountChanged: ({ accountIds }) => accountIds.forEach((id) => cache.invalidate(BigInt(id))),
      isLogged: true,
      clear: cache.clear
    }
  }
})
