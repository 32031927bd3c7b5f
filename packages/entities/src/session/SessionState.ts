/**
 * The state of the `Session` actors of one shard, and every change of that state. A person's state is an entry in the
 * table: the fronts with the person's open streams.
 *
 * - Only the person's actor adds a connection (`SessionLive.ts`). The actor or a closing channel ends the connection.
 * - Each front has one bounded channel of live events (`EventChannels.ts`).
 * - The shard hosts the table, so events for many people start no entity, and the state outlives the entity.
 */
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import { liveEvents, sessions } from "@rookery/observe/Metrics"
import { Unavailable } from "@rookery/protocol/Errors"
import * as EventBatch from "@rookery/protocol/EventBatch"
import { Cause, Effect, Queue } from "effect"
import type { ReadOnly } from "../ReadOnly.ts"
import * as SharedChannel from "./SharedChannel.ts"

/**
 * Maximum chunks that wait in one channel. If a front falls further behind, the channel ends and the front must
 * subscribe again.
 */
export const channelChunksMax = 1_024

interface Channel {
  readonly queue: Queue.Queue<Uint8Array, Unavailable>
  pending: Array<EventBatch.LiveEvent>
  /**
   * If set, events go to the shared channel, and `queue` has only signals. Fronts of earlier versions do not share
   * channels.
   */
  shared?: { readonly channel: SharedChannel.SharedChannel; readonly member: SharedChannel.Member }
}

/** Number of sent notifications that are remembered, so that a repeated outbox row sends nothing twice. */
const deliveredMax = 4_096

export interface SessionTable {
  /** The fronts of each connected person. Most people have a single front, stored without an array. */
  readonly frontsOf: ReadonlyMap<number, string | ReadonlyArray<string>>
  /** The event channel of each front. */
  readonly channels: Map<string, Channel>
  /** The ids of the last notifications that were sent, oldest first. */
  readonly delivered: Set<bigint>
  /** Called after a person has connected or disconnected. */
  readonly onChange?: ((person: number) => void) | undefined
}

export const make = (onChange?: SessionTable["onChange"]): SessionTable => ({
  frontsOf: new Map(),
  channels: new Map(),
  delivered: new Set(),
  onChange
})

const frontsAt = (table: ReadOnly<SessionTable>, person: number): ReadonlyArray<string> => {
  const fronts = table.frontsOf.get(person)
  return fronts === undefined ? [] : typeof fronts === "string" ? [fronts] : fronts
}

/** The only change of `frontsOf`. */
const setFronts = (table: SessionTable, person: number, fronts: ReadonlyArray<string>): void => {
  const frontsOf = table.frontsOf as Map<number, string | ReadonlyArray<string>>
  sessions.value += fronts.length - frontsAt(table, person).length
  if (fronts.length === 0) frontsOf.delete(person)
  else frontsOf.set(person, fronts.length === 1 ? fronts[0]! : fronts)
  table.onChange?.(person)
}

/**
 * Connects a person through a front. Returns false if the front has no open channel, since the person would get no
 * events.
 */
export const connect = (table: SessionTable, person: number, front: string): boolean => {
  if (!table.channels.has(front)) return false
  const fronts = frontsAt(table, person)
  if (!fronts.includes(front)) setFronts(table, person, [...fronts, front])
  return true
}

export const disconnect = (table: SessionTable, person: number, front: string): void =>
  setFronts(table, person, frontsAt(table, person).filter((other) => other !== front))

export const frontCount = (table: ReadOnly<SessionTable>, person: number): number => frontsAt(table, person).length

export const isOnline = (table: ReadOnly<SessionTable>, person: number): boolean => table.frontsOf.has(person)

/** Queues a live event for one person. Call `flush` afterwards; only shared channels flush automatically. */
export const enqueue = (
  table: SessionTable,
  person: number,
  kind: EventBatch.EventKind,
  postId: bigint,
  authorNo: number
): void => {
  for (const front of frontsAt(table, person)) {
    const channel = table.channels.get(front)
    if (channel === undefined) continue
    if (channel.shared === undefined) EventBatch.append(channel.pending, person, kind, postId, authorNo)
    else SharedChannel.add(channel.shared.channel, person, kind, postId, authorNo)
    liveEvents.value++
  }
}

/** Sends each notification once, to the connected recipients. Ids are never reused. */
export const notify = (view: ReadOnly<SessionTable>, events: ReadonlyArray<EventBatch.LiveEvent>): void => {
  const table = view as SessionTable
  for (const event of events) {
    if (RecentKeys.isRepeat(table.delivered, event.postId, deliveredMax)) continue
    for (const person of event.people) enqueue(table, person, event.kind, event.postId, event.authorNo)
  }
  flush(table)
}

/** Returns the people who were connected through the front. */
const dropFront = (table: SessionTable, front: string): Array<number> => {
  const shared = table.channels.get(front)?.shared
  if (shared !== undefined) SharedChannel.leave(shared.channel, shared.member)
  table.channels.delete(front)
  const people = [...table.frontsOf.keys()].filter((person) => frontsAt(table, person).includes(front))
  for (const person of people) disconnect(table, person, front)
  return people
}

const endChannel = (table: SessionTable, front: string, reason: string): void => {
  const channel = table.channels.get(front)
  if (channel === undefined) return
  Queue.failCauseUnsafe(channel.queue, Cause.fail(new Unavailable({ reason })))
  dropFront(table, front)
}

const fellBehind = "the event channel fell behind"

/**
 * Sends all queued events. A full channel ends, since the front is too slow. The front reads the missed posts after
 * subscribing again.
 */
export const flush = (view: ReadOnly<SessionTable>): void => {
  const table = view as SessionTable
  for (const [front, channel] of table.channels) {
    if (channel.pending.length === 0) continue
    const chunk = EventBatch.encode(channel.pending)
    channel.pending = []
    if (!Queue.offerUnsafe(channel.queue, chunk)) endChannel(table, front, fellBehind)
  }
}

/** Opens the channel of a front. An older channel of the same front ends. */
export const open = (table: SessionTable, front: string): Effect.Effect<Queue.Dequeue<Uint8Array, Unavailable>> =>
  Effect.map(Queue.dropping<Uint8Array, Unavailable>(channelChunksMax), (queue) => {
    endChannel(table, front, "another channel of this front was opened")
    table.channels.set(front, { queue, pending: [] })
    return queue
  })

const signal = new Uint8Array(0)

/** Makes the channel that `open` has just returned a member of `channel`. */
export const share = (
  table: SessionTable,
  front: string,
  shard: number,
  channel: SharedChannel.SharedChannel
): SharedChannel.Member => {
  const own = table.channels.get(front)!
  const member: SharedChannel.Member = {
    shard,
    wake: () => void Queue.offerUnsafe(own.queue, signal),
    end: () => endChannel(table, front, fellBehind)
  }
  own.shared = { channel, member }
  SharedChannel.join(channel, member)
  return member
}

/** Closes the channel, if `queue` is still the front's current channel. Returns the people who were connected. */
export const close = (
  table: SessionTable,
  front: string,
  queue: Queue.Dequeue<Uint8Array, Unavailable>
): ReadonlyArray<number> => table.channels.get(front)?.queue === queue ? dropFront(table, front) : []

/** Ends all channels, because the shard moves to another runner or may have moved. */
export const closeAll = (table: SessionTable): void => {
  for (const front of table.channels.keys()) endChannel(table, front, "the shard has moved")
}
