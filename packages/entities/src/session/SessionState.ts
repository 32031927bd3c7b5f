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
import type * as EventBatch from "@rookery/protocol/EventBatch"
import { Cause, Effect, Queue } from "effect"
import type { ReadOnly } from "../ReadOnly.ts"
import * as SharedChannel from "./SharedChannel.ts"

/** The channel of one front at this shard. Its events go to the channel that all shards of the runner share. */
export interface Channel {
  /** Wakes the channel's stream, and fails when the channel ends. */
  readonly signals: Queue.Queue<void, Unavailable>
  readonly shared: SharedChannel.SharedChannel
  readonly member: SharedChannel.Member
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

export const isOnline = (table: ReadOnly<SessionTable>, person: number): boolean => table.frontsOf.has(person)

/** Queues a live event for one person. */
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
    SharedChannel.add(channel.shared, person, kind, postId, authorNo)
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
}

/** Returns the people who were connected through the front. */
const dropFront = (table: SessionTable, front: string, { member, shared }: Channel): Array<number> => {
  SharedChannel.leave(shared, member)
  table.channels.delete(front)
  const people = [...table.frontsOf.keys()].filter((person) => frontsAt(table, person).includes(front))
  for (const person of people) disconnect(table, person, front)
  return people
}

const endChannel = (table: SessionTable, front: string, reason: string): void => {
  const channel = table.channels.get(front)
  if (channel === undefined) return
  Queue.failCauseUnsafe(channel.signals, Cause.fail(new Unavailable({ reason })))
  dropFront(table, front, channel)
}

/** Opens the channel of a front as a member of `shared`. An older channel of the same front ends. */
export const open = (
  table: SessionTable,
  front: string,
  shard: number,
  shared: SharedChannel.SharedChannel
): Effect.Effect<Channel> =>
  // One waiting signal is enough, since a chunk has all events that are pending.
  Effect.map(Queue.dropping<void, Unavailable>(1), (signals) => {
    endChannel(table, front, "another channel of this front was opened")
    const member: SharedChannel.Member = {
      shard,
      wake: () => void Queue.offerUnsafe(signals, undefined),
      end: () => endChannel(table, front, "the event channel fell behind")
    }
    const channel: Channel = { signals, shared, member }
    table.channels.set(front, channel)
    SharedChannel.join(shared, member)
    return channel
  })

/** Closes the channel, if it is still the front's current one. Returns the people who were connected. */
export const close = (table: SessionTable, front: string, channel: Channel): ReadonlyArray<number> =>
  table.channels.get(front) === channel ? dropFront(table, front, channel) : []

/** Ends all channels, because the shard moves to another runner or may have moved. */
export const closeAll = (table: SessionTable): void => {
  for (const front of table.channels.keys()) endChannel(table, front, "the shard has moved")
}
