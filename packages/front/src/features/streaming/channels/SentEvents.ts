/**
 * Remembers which live events the people of one shard got recently, so that a catch-up repeats none. Every event is
 * added, but few are looked up. So it is one typed array without an index.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type * as EventBatch from "@rookery/protocol/EventBatch"

export interface SentEvents {
  /** Each entry has the id's low word, its high word, the kind, the person's local number, and the time. */
  slots: Float64Array
  used: number
  /** It has all events that were sent after this time, in milliseconds since 1970. */
  completeAfter: number
}

type Event = Pick<EventBatch.LiveEvent, "kind" | "people" | "postId">

const width = 5
const [highAt, kindAt, personAt, timeAt] = [1, 2, 3, 4]
const entriesMin = 16
/** 320 kB. When it is full, the older half goes. */
export const entriesMax = 8_192
const keepMillis = 120_000

export const make = (): SentEvents => ({ slots: new Float64Array(entriesMin * width), used: 0, completeAfter: 0 })

/** Drops old entries, and moves the others into an array of twice their size. */
const makeRoom = (sent: SentEvents, now: number): void => {
  const { slots, used } = sent
  let from = 0
  while (from < used && (used - from > width * entriesMax / 2 || slots[from + timeAt]! < now - keepMillis)) {
    sent.completeAfter = Math.max(sent.completeAfter, slots[from + timeAt]!)
    from += width
  }
  sent.used = used - from
  sent.slots = new Float64Array(Math.max(entriesMin * width, 2 * sent.used))
  sent.slots.set(slots.subarray(from))
}

export const add = (sent: SentEvents, { kind, people, postId }: Event, now: number): void => {
  const [low, high] = [Snowflake.low(postId), Snowflake.high(postId)]
  for (const person of people) {
    if (sent.used === sent.slots.length) makeRoom(sent, now)
    const { slots, used } = sent
    slots[used] = low
    slots[used + highAt] = high
    slots[used + kindAt] = kind
    slots[used + personAt] = person
    slots[used + timeAt] = now
    sent.used += width
  }
}

/** Returns those of the event's people who did not get it after the time `after`. */
export const lacking = (
  { slots, used }: SentEvents,
  { kind, people, postId }: Event,
  after = 0
): ReadonlyArray<number> => {
  const [low, high] = [Snowflake.low(postId), Snowflake.high(postId)]
  const rest = new Set(people)
  for (let i = 0; i < used; i += width) {
    if (slots[i] === low && slots[i + highAt] === high && slots[i + kindAt] === kind && slots[i + timeAt]! > after) {
      rest.delete(slots[i + personAt]!)
    }
  }
  return [...rest]
}

/** Returns what one person got since a time, oldest first. */
export const ofPerson = ({ slots, used }: SentEvents, person: number, since: number) => {
  const found: Array<readonly [kind: EventBatch.EventKind, id: bigint, at: number]> = []
  for (let i = 0; i < used; i += width) {
    if (slots[i + personAt] !== person || slots[i + timeAt]! < since) continue
    found.push([
      slots[i + kindAt] as EventBatch.EventKind,
      Snowflake.fromWords(slots[i + highAt]!, slots[i]!),
      slots[i + timeAt]!
    ])
  }
  return found
}
