/**
 * The live events of all shards of a runner for one front, in one stream (decision 173). The cluster has streams only
 * to actors, so the channel of one shard, the carrier, transports them. When it ends, the channel of another shard
 * takes over.
 *
 * There is no timer. A chunk has all events that came until the front had acknowledged the chunk before.
 */
import * as EventBatch from "@rookery/protocol/EventBatch"
import { randomBytes } from "node:crypto"
import * as SentChunks from "./SentChunks.ts"

/** The channel of one shard. */
export interface Member {
  readonly shard: number
  /** Makes the channel call `take` as soon as its front accepts a chunk. */
  readonly wake: () => void
  /** Ends the channel, since its front is too slow. It must call `leave`. */
  readonly end: () => void
}

export interface SharedChannel {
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

/** 8 MB. If a front falls further behind, all its channels end and it must subscribe again. */
export const pendingWordsMax = 2 ** 20
/** An event without its people. */
const eventWords = 16

export const make = (): SharedChannel => ({
  id: randomBytes(8).readBigUInt64LE(),
  members: new Set(),
  carrier: undefined,
  isCarrierNew: false,
  pending: [],
  pendingWords: 0,
  chunks: 0,
  sent: SentChunks.make()
})

const chooseCarrier = (channel: SharedChannel): void => {
  channel.carrier = channel.members.values().next().value
  channel.isCarrierNew = true
  channel.carrier?.wake()
}

export const join = (channel: SharedChannel, member: Member): void => {
  channel.members.add(member)
  if (channel.carrier === undefined) chooseCarrier(channel)
}

export const leave = (channel: SharedChannel, member: Member): void => {
  channel.members.delete(member)
  if (channel.carrier === member) chooseCarrier(channel)
}

/** Queues an event for one person. */
export const add = (
  channel: SharedChannel,
  person: number,
  kind: EventBatch.EventKind,
  postId: bigint,
  authorNo: number
): void => {
  if (channel.pending.length === 0 && !channel.isCarrierNew) channel.carrier?.wake()
  channel.pendingWords += EventBatch.append(channel.pending, person, kind, postId, authorNo) ? eventWords : 1
  if (channel.pendingWords <= pendingWordsMax) return
  channel.pending = []
  channel.pendingWords = 0
  for (const member of channel.members) member.end()
}

/** Returns the next chunk. Undefined if there is none, or if the member is no longer the carrier. */
export const take = (channel: SharedChannel, member: Member, now: number): Uint8Array | undefined => {
  if (channel.carrier !== member || (channel.pending.length === 0 && !channel.isCarrierNew)) return undefined
  const start = channel.isCarrierNew
    ? { channel: channel.id, chunksBefore: channel.chunks, shards: Array.from(channel.members, ({ shard }) => shard) }
    : undefined
  const chunk = EventBatch.encode(channel.pending, start)
  channel.isCarrierNew = false
  channel.pending = []
  channel.pendingWords = 0
  channel.chunks++
  SentChunks.add(channel.sent, chunk, now)
  return chunk
}
