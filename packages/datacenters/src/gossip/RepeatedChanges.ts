/**
 * An earlier attempt to apply a message may have committed, and failed before it informed caches and streams. The
 * repetition then changes no row, so its invalidations and live events must come from the message (I3, I9).
 */
import { type Datacenters, isOwn } from "../Datacenters.ts"
import type { ReplicatedChange } from "../messages/ReplicatedChange.ts"
import { eventsOf } from "../postgres/ApplyTags.ts"
import type { PostUpdate } from "./ApplyListener.ts"
import type { AppliedChanges, RemotePostEvent } from "./GossipTypes.ts"

/** `RemotePostDelivery.ts` adds the timelines and recipients of a deletion. */
const eventsFor = (datacenters: Datacenters, change: PostUpdate): ReadonlyArray<RemotePostEvent> => {
  if (change._tag === "Tombstone") return [{ id: change.id, kind: "delete", timelines: [], recipients: [] }]
  const isNew = change.version === 1
  if (isNew && change.imported) return []
  return eventsOf(isNew ? "update" : "edit", (id) => isOwn(datacenters, id), new Map())(change)
}

export const addTo = (
  applied: AppliedChanges,
  datacenters: Datacenters,
  repeated: ReadonlyArray<ReplicatedChange>
): AppliedChanges => {
  const posts = repeated.filter((change) => change._tag === "Post" || change._tag === "Tombstone")
  if (posts.length === 0) return applied
  const withEvents = new Set(applied.liveEvents.map(({ id }) => id))
  const missed = posts.filter(({ id }) => !withEvents.has(id))
  return {
    ...applied,
    changedPosts: [...applied.changedPosts, ...missed.map(({ id }) => id)],
    liveEvents: [...applied.liveEvents, ...missed.flatMap((change) => eventsFor(datacenters, change))]
  }
}
