/**
 * Keeps the live events of each shard in order. The events of all shards that are not busy are sent together, so that
 * a post is loaded and encoded once. A slow dispatch delays only the shards that are in it.
 */
import type * as EventBatch from "@rookery/protocol/EventBatch"
import { Effect } from "effect"
import type * as People from "../People.ts"

export type EventsByShard = ReadonlyMap<number, ReadonlyArray<EventBatch.LiveEvent>>

export interface Options {
  readonly people: People.People
  readonly send: (events: EventsByShard) => Effect.Effect<void>
  /** Called when the waiting events of a shard were dropped, since there were too many. */
  readonly onOverflow: (shard: number) => void
  readonly run: (effect: Effect.Effect<void>) => void
}

interface Waiting {
  readonly events: Array<EventBatch.LiveEvent>
  /** Their memory, in words of 8 bytes. */
  words: number
}

/** 1 MB for each shard. */
export const waitingWordsMax = 2 ** 17
/** An event without its people. */
const eventWords = 16

/** Leaves out people who have left. */
const peopleByShard = ({ byNo }: People.People, { people }: EventBatch.LiveEvent): Map<number, Array<number>> => {
  const byShard = new Map<number, Array<number>>()
  for (const no of people) {
    const shard = byNo.get(no)?.account.shard
    if (shard === undefined) continue
    const known = byShard.get(shard)
    if (known === undefined) byShard.set(shard, [no])
    else known.push(no)
  }
  return byShard
}

/** Makes a function that takes events of any shards, and never waits. */
export const make = (options: Options): (events: ReadonlyArray<EventBatch.LiveEvent>) => void => {
  const waiting = new Map<number, Waiting>()
  const busy = new Set<number>()

  const add = (shard: number, event: EventBatch.LiveEvent): void => {
    const own = waiting.get(shard) ?? { events: [], words: 0 }
    own.events.push(event)
    own.words += eventWords + event.people.length
    if (own.words <= waitingWordsMax) return void waiting.set(shard, own)
    waiting.delete(shard)
    options.onOverflow(shard)
  }

  const takeDue = (): EventsByShard => {
    const due = new Map<number, ReadonlyArray<EventBatch.LiveEvent>>()
    for (const [shard, { events }] of waiting) {
      if (busy.has(shard)) continue
      waiting.delete(shard)
      busy.add(shard)
      due.set(shard, events)
    }
    return due
  }

  const drain = Effect.fnUntraced(function*() {
    for (let due = takeDue(); due.size > 0; due = takeDue()) {
      yield* options.send(due)
      for (const shard of due.keys()) busy.delete(shard)
    }
  })

  return (events) => {
    for (const event of events) {
      for (const [shard, people] of peopleByShard(options.people, event)) add(shard, { ...event, people })
    }
    if (waiting.size > 0) options.run(drain())
  }
}
