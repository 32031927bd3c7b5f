/**
 * The live events of all shards of a runner for one front, in one stream (decision 173). The cluster has streams only
 * to actors, so the feed of one shard, the carrier, transports them. When it ends, the feed of another shard takes over.
 *
 * There is no timer. A chunk has all events that came until the front had acknowledged the chunk before.
 */
import * as EventBatch from "@rookery/protocol/internal/EventBatch"
import { randomBytes } from "node:crypto"
import * as SentChunks from "./SentChunks.ts"

/** The feed of one shard. */
export interface Member {
  readonly shard: number
  /** Makes the feed call `take` as soon as its front accepts a chunk. */
  readonly wake: () => void
  /** Ends the feed, since its front is too slow. It must call `leave`. */
  readonly end: () => void
}

export interface SharedFeed {
  readonly id: bigint
  readonly members: Set<Member>
  carrier: Member | undefined
  /** Whether the carrier has not sent its first chunk yet. */
  isCarrierNew: boolean
  pending: Array<EventBatch.LiveEvent>
  /** Memory of `pending`, in words of 8 bytes. */
  pendingWords: number
  /** Number of chunks that all carriers have sent. */
  chunks: number
  readonly sent: SentChunks.SentChunks
}

/** 8 MB. If a front falls further behind, all its feeds end and it must subscribe again. */
export const pendingWordsMax = 2 ** 20
/** An event without its people. */
const eventWords = 16

export const make = (): SharedFeed => ({
  id: randomBytes(8).readBigUInt64LE(),
  members: new Set(),
  carrier: undefined,
  isCarrierNew: false,
  pending: [],
  pendingWords: 0,
  chunks: 0,
  sent: SentChunks.make()
})

const chooseCarrier = (feed: SharedFeed): void => {
  feed.carrier = feed.members.values().next().value
  feed.isCarrierNew = true
  feed.carrier?.wake()
}

export const join = (feed: SharedFeed, member: Member): void => {
  feed.members.add(member)
  if (feed.carrier === undefined) chooseCarrier(feed)
}

export const leave = (feed: SharedFeed, member: Member): void => {
  feed.members.delete(member)
  if (feed.carrier === member) chooseCarrier(feed)
}

/** Queues an event for one person. */
export const add = (
  feed: SharedFeed,
  person: number,
  kind: EventBatch.EventKind,
  postId: bigint,
  authorNo: number
): void => {
  if (feed.pending.length === 0 && !feed.isCarrierNew) feed.carrier?.wake()
  feed.pendingWords += EventBatch.append(feed.pending, person, kind, postId, authorNo) ? eventWords : 1
  if (feed.pendingWords <= pendingWordsMax) return
  feed.pending = []
  feed.pendingWords = 0
  for (const member of feed.members) member.end()
}

/** Returns the next chunk. Undefined if there is none, or if the member is no longer the carrier. */
export const take = (feed: SharedFeed, member: Member, now: number): Uint8Array | undefined => {
  if (feed.carrier !== member || (feed.pending.length === 0 && !feed.isCarrierNew)) return undefined
  const start = feed.isCarrierNew
    ? { feed: feed.id, chunksBefore: feed.chunks, shards: Array.from(feed.members, ({ shard }) => shard) }
    : undefined
  const chunk = EventBatch.encode(feed.pending, start)
  feed.isCarrierNew = false
  feed.pending = []
  feed.pendingWords = 0
  feed.chunks++
  SentChunks.add(feed.sent, chunk, now)
  return chunk
}
