/**
 * The `UserTimeline` states that one shard hosts, and the delivery of posts into the windows. Plain code over maps and
 * typed arrays.
 */
import type { Slab } from "@rookery/domain/structures/WindowSlab"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import { deliveries, residentTimelines } from "@rookery/observe/Metrics"
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import * as EventBatch from "@rookery/protocol/EventBatch"
import type { ReadOnly } from "../ReadOnly.ts"
import * as SessionState from "../session/SessionState.ts"
import * as PublicTimelineCache from "../timelines/PublicTimelineCache.ts"
import * as PulledAuthors from "../timelines/PulledAuthors.ts"
import * as HeldEvents from "./HeldEvents.ts"
import * as OnlineFollowers from "./OnlineFollowers.ts"
import * as PendingLiveEvents from "./PendingLiveEvents.ts"
import * as Prefetch from "./Prefetch.ts"
import type { ReadonlyWindow, ResidentWindow } from "./UserTimelineState.ts"
import * as UserTimelineState from "./UserTimelineState.ts"

export interface ShardWindows extends HeldEvents.HeldEvents {
  readonly shard: number
  readonly byNo: Map<number, ResidentWindow>
  readonly sessions: SessionState.SessionTable
  readonly publicTimelines: PublicTimelineCache.PublicTimelineCache
  /** The readers who follow each hashtag, by local number. Only readers with a loaded window. */
  readonly tagReaders: Map<string, Set<number>>
  readonly pulled: PulledAuthors.PulledAuthors
  readonly onlineFollowers: OnlineFollowers.OnlineFollowers
  /** The newest posts of pulled authors that were sent as live events. Fan-out may repeat, but the event must not. */
  readonly announced: TimelineWindow.TimelineWindow
  /** Posts that windows contained before their fan-out arrived. */
  readonly pendingEvents: PendingLiveEvents.PendingLiveEvents
  /** Memory for the windows. */
  readonly slab: Slab | undefined
}

/** The view of a shard for code outside this folder. The two caches are no actor's state, and stay writable. */
export type ReadonlyShard =
  & ReadOnly<Omit<ShardWindows, "publicTimelines" | "pulled">>
  & Pick<ShardWindows, "publicTimelines" | "pulled">

const announcedMax = 4_096

/** Updates `onlineFollowers`. Call after a change of the reader's connections or followees. */
const trackOnline = (shard: ShardWindows, readerNo: number): void => {
  const followees = shard.byNo.get(readerNo)?.followees
  if (!SessionState.isOnline(shard.sessions, readerNo)) {
    OnlineFollowers.removeReader(shard.onlineFollowers, readerNo)
    HeldEvents.take(shard, readerNo)
  } else if (followees !== undefined) {
    OnlineFollowers.setReader(shard.onlineFollowers, shard.pulled, readerNo, followees)
  }
}

export const make = (shard: number, pulled: PulledAuthors.PulledAuthors, slab?: Slab): ShardWindows => {
  const windows: ShardWindows = {
    shard,
    byNo: new Map(),
    sessions: SessionState.make((person) => trackOnline(windows, person)),
    publicTimelines: PublicTimelineCache.make(),
    tagReaders: new Map(),
    pulled,
    onlineFollowers: OnlineFollowers.make(),
    heldEvents: new Map(),
    formerTags: new Map(),
    announced: TimelineWindow.make(announcedMax),
    pendingEvents: PendingLiveEvents.make(),
    slab
  }
  return windows
}

/** Hosts the window of a reader who has none here. The window counts as resident until `forget`. */
export const add = (shard: ShardWindows, resident: ResidentWindow): void => {
  shard.byNo.set(resident.readerNo, resident)
  trackOnline(shard, resident.readerNo)
  residentTimelines.value++
}

/** Drops a window. Remaining references see an empty window. */
export const forget = (shard: ShardWindows, readerNo: number): void => {
  const resident = shard.byNo.get(readerNo)
  if (resident === undefined) return
  shard.byNo.delete(readerNo)
  if (resident.tags.length > 0 && SessionState.isOnline(shard.sessions, readerNo)) {
    shard.formerTags.set(readerNo, resident.tags)
  }
  for (const tag of resident.tags) {
    const readers = shard.tagReaders.get(tag)
    if (readers?.delete(readerNo) === true && readers.size === 0) shard.tagReaders.delete(tag)
  }
  UserTimelineState.release(resident)
  residentTimelines.value--
}

/** Records which hashtags the reader of a loaded window follows. */
export const addTagReader = (shard: ShardWindows, { readerNo, tags }: ResidentWindow): void => {
  for (const tag of tags) {
    const readers = shard.tagReaders.get(tag)
    if (readers === undefined) shard.tagReaders.set(tag, new Set([readerNo]))
    else readers.add(readerNo)
  }
}

/** Whether fan-out brings the event to the reader, so that a hashtag must not. */
const comesByAuthor = (resident: ResidentWindow, { authorNo, kind }: HeldEvents.HeldEvent): boolean =>
  kind === EventBatch.kinds.delete ? followsAuthor(resident, authorNo) : UserTimelineState.accepts(resident, authorNo)

const isStillWanted = (resident: ResidentWindow, event: HeldEvents.HeldEvent): boolean =>
  event.tags === undefined
    ? comesByAuthor(resident, event)
    : !comesByAuthor(resident, event) && event.tags.some((tag) => resident.tags.includes(tag))

/** Starts the live events of a loaded window's hashtags and pulled authors. */
export const noteLoaded = (shard: ShardWindows, resident: ResidentWindow): void => {
  const { readerNo } = resident
  addTagReader(shard, resident)
  trackOnline(shard, readerNo)
  const held = HeldEvents.take(shard, readerNo).filter((event) => isStillWanted(resident, event))
  for (const { authorNo, id, kind } of held) {
    if (kind === EventBatch.kinds.update) PendingLiveEvents.take(shard.pendingEvents, readerNo, id)
    SessionState.enqueue(shard.sessions, readerNo, kind, id, authorNo)
  }
}

/** Adds a followee to a loaded window, or removes one. */
export const setFollow = (
  shard: ShardWindows,
  resident: ResidentWindow,
  authorNo: number,
  following: boolean
): void => {
  if (following) UserTimelineState.follow(resident, authorNo)
  else UserTimelineState.unfollow(resident, authorNo)
  trackOnline(shard, resident.readerNo)
}

/**
 * Drops the windows of all readers who are offline, without visiting them. Returns the windows, whose memory the caller
 * must free with `releaseAll`.
 */
export const detachOffline = (shard: ShardWindows): ReadonlyArray<ResidentWindow> => {
  const online = [...shard.sessions.frontsOf.keys()].flatMap((readerNo) => shard.byNo.get(readerNo) ?? [])
  for (const { readerNo } of online) shard.byNo.delete(readerNo)
  const offline = [...shard.byNo.values()]
  shard.byNo.clear()
  shard.tagReaders.clear()
  for (const resident of online) {
    shard.byNo.set(resident.readerNo, resident)
    addTagReader(shard, resident)
  }
  residentTimelines.value -= offline.length
  return offline
}

export const clear = (shard: ShardWindows): void => {
  for (const readerNo of shard.byNo.keys()) forget(shard, readerNo)
  shard.pendingEvents.clear()
  PublicTimelineCache.clear(shard.publicTimelines)
}

const idOf = (record: DeliveryBatch.RecordView): bigint => (BigInt(record.hi) << 32n) | BigInt(record.lo)

/** Whether the post is in the timeline already, but the reader has not got the live event yet. */
const isEventPending = (
  shard: ShardWindows,
  resident: ResidentWindow,
  record: DeliveryBatch.RecordView
): boolean => {
  const { readerNo, window } = resident
  if (UserTimelineState.isInUnloadedPart(resident, record.hi, record.lo, record.authorNo)) return true
  return shard.pendingEvents.has(readerNo) && TimelineWindow.has(window, record.hi, record.lo) &&
    PendingLiveEvents.take(shard.pendingEvents, readerNo, idOf(record))
}

/** Adds a post to the windows of the readers `words[from…to)`, and queues live events for online readers. */
const pushTo = (shard: ShardWindows, record: DeliveryBatch.RecordView, from: number, to: number): void => {
  const { authorNo, hi, lo, words } = record
  const anyoneOnline = shard.sessions.frontsOf.size > 0
  let delivered = 0
  for (let i = from; i < to; i++) {
    const readerNo = words[i]!
    const resident = shard.byNo.get(readerNo)
    if (resident === undefined) continue
    const isNew = UserTimelineState.deliver(resident, hi, lo, authorNo)
    if (isNew) delivered++
    if (
      anyoneOnline && (isNew || isEventPending(shard, resident, record)) &&
      SessionState.isOnline(shard.sessions, readerNo)
    ) {
      SessionState.enqueue(shard.sessions, readerNo, EventBatch.kinds.update, idOf(record), authorNo)
    }
  }
  deliveries.value += delivered
}

/** Adds a post to the windows of all readers of a record. */
export const push = (view: ReadonlyShard, record: DeliveryBatch.RecordView): void => {
  const shard = view as ShardWindows
  const { from, to } = record
  if (to - from <= Prefetch.smallRecordMax) return pushTo(shard, record, from, to)
  for (let i = from; i < to; i += Prefetch.groupMax) {
    const end = Math.min(to, i + Prefetch.groupMax)
    Prefetch.add(shard.byNo, record.authorNo, record.words, i, end)
    Prefetch.run()
    pushTo(shard, record, i, end)
  }
}

/**
 * Prefetches the readers of small records, so that many records share one group. Large records are prefetched by
 * `push`.
 */
const lookAhead = (shard: ReadonlyShard, { authorNo, from, kind, to, words }: DeliveryBatch.RecordView): void => {
  if (kind === DeliveryBatch.kinds.push && to - from <= Prefetch.smallRecordMax) {
    Prefetch.add(shard.byNo, authorNo, words, from, to)
  }
}

/** A record without readers comes from a pulled author. Only the author's online followers need such a record. */
const readersOf = (shard: ShardWindows, { authorNo, from, to, words }: DeliveryBatch.RecordView): Iterable<number> =>
  from === to ? OnlineFollowers.of(shard.onlineFollowers, shard.pulled, authorNo) : words.subarray(from, to)

/**
 * A post that is older than all of `announced` counts as new: late posts are far more common than such late repeats.
 */
const isRepeat = ({ announced }: ShardWindows, { authorNo, hi, lo }: DeliveryBatch.RecordView): boolean =>
  !TimelineWindow.insert(announced, hi, lo, authorNo) && !TimelineWindow.isBelowFloor(announced, hi, lo)

/** Queues one live event for each online follower of a pulled author. Windows do not change. */
const announce = (shard: ShardWindows, record: DeliveryBatch.RecordView): void => {
  const { authorNo, hi, lo } = record
  if (shard.sessions.frontsOf.size === 0 || isRepeat(shard, record)) return
  const id = idOf(record)
  for (const person of OnlineFollowers.of(shard.onlineFollowers, shard.pulled, authorNo)) {
    const resident = shard.byNo.get(person)
    if (resident === undefined || !UserTimelineState.accepts(resident, authorNo)) continue
    // The post was pushed, and the live event was sent then.
    if (TimelineWindow.has(resident.window, hi, lo) && !isEventPending(shard, resident, record)) continue
    if (resident.followees !== undefined) {
      SessionState.enqueue(shard.sessions, person, EventBatch.kinds.update, id, authorNo)
    } else if (resident.alreadySent?.has(id) !== true || PendingLiveEvents.take(shard.pendingEvents, person, id)) {
      HeldEvents.hold(shard, person, { kind: EventBatch.kinds.update, id, authorNo })
    }
  }
}

/** Adds a post to all followers' windows, for an author whom this runner does not pull. */
const pushToFollowers = (shard: ShardWindows, record: DeliveryBatch.RecordView): void => {
  for (const resident of shard.byNo.values()) {
    UserTimelineState.deliver(resident, record.hi, record.lo, record.authorNo)
  }
}

const refresh = (shard: ShardWindows, record: DeliveryBatch.RecordView): void => {
  announce(shard, record)
  const pulled = shard.pulled.byNo.get(record.authorNo)
  if (pulled === undefined) PulledAuthors.noteUnknown(shard.pulled, record.authorNo, record.epoch)
  else PulledAuthors.receive(shard.pulled, pulled, record.hi, record.lo)
  // While the feed cache is being copied, some windows have their copy already.
  if (pulled === undefined || pulled.copying !== undefined) pushToFollowers(shard, record)
}

/** Whether the reader follows the author. True while the window is loading, since the followees are unknown. */
const followsAuthor = ({ followees }: ResidentWindow, authorNo: number): boolean =>
  followees === undefined || UserTimelineState.follows(followees, authorNo)

/** Removes a deleted post from one window, and records the live event for a reader who is online. */
const removeFrom = (
  shard: ShardWindows,
  resident: ResidentWindow,
  record: DeliveryBatch.RecordView
): void => {
  const { authorNo, hi, lo } = record
  UserTimelineState.remove(resident, hi, lo)
  if (!SessionState.isOnline(shard.sessions, resident.readerNo) || !followsAuthor(resident, authorNo)) return
  SessionState.enqueue(shard.sessions, resident.readerNo, EventBatch.kinds.delete, idOf(record), authorNo)
}

/**
 * Removes a deleted post from the windows of the record's readers, and from the author's feed cache.
 * Other windows may keep the id of a pulled post. This is safe, since hydration leaves out deleted posts.
 */
const remove = (shard: ShardWindows, record: DeliveryBatch.RecordView): void => {
  const { authorNo, hi, lo } = record
  const pulled = shard.pulled.byNo.get(authorNo)
  if (pulled !== undefined) PulledAuthors.removePost(pulled, hi, lo)
  for (const readerNo of readersOf(shard, record)) {
    const resident = shard.byNo.get(readerNo)
    if (resident !== undefined) removeFrom(shard, resident, record)
  }
}

/** Records a live event about the edit for online readers of the post. */
const edit = (shard: ShardWindows, record: DeliveryBatch.RecordView): void => {
  const { authorNo, hi, lo } = record
  if (shard.sessions.frontsOf.size === 0) return
  const isPulled = shard.pulled.byNo.has(authorNo)
  for (const readerNo of readersOf(shard, record)) {
    if (!SessionState.isOnline(shard.sessions, readerNo)) continue
    const resident = shard.byNo.get(readerNo)
    if (resident === undefined || !followsAuthor(resident, authorNo)) continue
    if (resident.followees === undefined) {
      HeldEvents.hold(shard, readerNo, { kind: EventBatch.kinds.edit, id: idOf(record), authorNo })
    } else if (
      isPulled || TimelineWindow.has(resident.window, hi, lo) ||
      UserTimelineState.isInUnloadedPart(resident, hi, lo, authorNo)
    ) {
      SessionState.enqueue(shard.sessions, readerNo, EventBatch.kinds.edit, idOf(record), authorNo)
    }
  }
}

/**
 * Sends a live event to online readers who follow one of the hashtags. Leaves out readers who get the event from
 * fan-out.
 */
export const announceToTagReaders = (
  view: ReadonlyShard,
  tags: ReadonlyArray<string>,
  event: HeldEvents.HeldEvent
): void => {
  const shard = view as ShardWindows
  HeldEvents.holdForTags(shard, tags, event)
  const readers = new Set(tags.flatMap((tag) => [...shard.tagReaders.get(tag) ?? []]))
  for (const readerNo of readers) {
    const resident = shard.byNo.get(readerNo)
    if (resident === undefined || !SessionState.isOnline(shard.sessions, readerNo)) continue
    if (comesByAuthor(resident, event)) continue
    SessionState.enqueue(shard.sessions, readerNo, event.kind, event.id, event.authorNo)
  }
}

/** Applies one record. */
export const deliverOne = (view: ReadonlyShard, record: DeliveryBatch.RecordView): void => {
  const shard = view as ShardWindows
  if (record.kind === DeliveryBatch.kinds.push) push(shard, record)
  else if (record.kind === DeliveryBatch.kinds.refresh) refresh(shard, record)
  else if (record.kind === DeliveryBatch.kinds.remove) remove(shard, record)
  else edit(shard, record)
}

/** Applies one message of fan-out. Repeats and reordering are harmless. Throws `RangeError` on invalid bytes. */
export const deliverBatch = (shard: ReadonlyShard, batch: Uint8Array): void => {
  const look: DeliveryBatch.Lookahead = {
    readersMax: Prefetch.groupMax - Prefetch.smallRecordMax,
    visit: (record) => lookAhead(shard, record),
    end: Prefetch.run
  }
  DeliveryBatch.decode(batch, (record) => deliverOne(shard, record), look)
}

/** Adds the readers of a small batch to the group that `Prefetch.run` loads. */
export const addToPrefetch = (shard: ReadonlyShard, batch: Uint8Array): void =>
  DeliveryBatch.decode(batch, (record) => lookAhead(shard, record))

/** Like {@link deliverBatch}, after {@link addToPrefetch}. */
export const deliverPrefetched = (shard: ReadonlyShard, batch: Uint8Array): void =>
  DeliveryBatch.decode(batch, (record) => deliverOne(shard, record))

/**
 * Returns a function that copies an author's feed cache into one reader's window, and raises the window's floor to the
 * feed cache's floor. After this, a follower's window contains the author's posts without the feed cache.
 */
export const absorberOf = (view: ReadonlyShard, authorNo: number, feedCache: TimelineWindow.TimelineWindow) => {
  const shard = view as ShardWindows
  // The feed cache was read from Postgres, so the fan-out of the newest posts may still be in flight.
  const unannounced = PendingLiveEvents.notIn(shard.announced, [...PendingLiveEvents.newestOf(feedCache)])
  return (reader: ReadonlyWindow): void => {
    const resident = reader as ResidentWindow
    if (SessionState.isOnline(shard.sessions, resident.readerNo) && UserTimelineState.accepts(resident, authorNo)) {
      const ids = PendingLiveEvents.notIn(resident.window, unannounced)
      PendingLiveEvents.add(shard.pendingEvents, resident.readerNo, ids, shard.pulled.now())
    }
    UserTimelineState.absorb(resident, authorNo, feedCache)
  }
}
