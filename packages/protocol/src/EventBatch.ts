/**
 * A message with live events for one front. An event is `kind | lo | hi | author | count | count × person`, all 32-bit
 * words. It contains only the post's id; the front loads and renders the post. Events of higher kinds are skipped. A
 * later version adds fields to an event by letting such an event follow it, with `count` words of its own.
 */
import * as WordCodec from "./WordCodec.ts"

/**
 * `update`: a new post is in the home timeline. `delete`: a post was deleted. `edit`: a post changed. `notification`:
 * there is a new notification; then `postId` is the notification's id, and `authorNo` is 0.
 */
export const kinds = { update: 1, delete: 2, edit: 3, notification: 4 } as const
export type EventKind = (typeof kinds)[keyof typeof kinds]

const lastKind = Math.max(...Object.values(kinds))

export interface LiveEvent {
  readonly kind: EventKind
  readonly postId: bigint
  readonly authorNo: number
  /** The local numbers of the connected people who receive the event. */
  readonly people: ReadonlyArray<number>
}

/**
 * Begins the first chunk that the channel of a shard carries for all shards of its runner. It is a record of its own
 * kind: `kind | channel | chunksBefore | count | count × shard`.
 */
export interface CarrierStart {
  /** A random id of the shared channel from one runner to one front. */
  readonly channel: bigint
  /** Number of chunks that earlier carriers have sent. */
  readonly chunksBefore: number
  /** The shards whose events it carries now. */
  readonly shards: ReadonlyArray<number>
}

const carrierStartKind = 5

/** Adds a person to the last event if that is the same one. Otherwise adds an event, and returns true. */
export const append = (
  events: Array<LiveEvent>,
  person: number,
  kind: EventKind,
  postId: bigint,
  authorNo: number
): boolean => {
  const last = events.at(-1)
  const isNew = last === undefined || last.postId !== postId || last.kind !== kind || last.authorNo !== authorNo
  if (isNew) events.push({ kind, postId, authorNo, people: [person] })
  else (last.people as Array<number>).push(person)
  return isNew
}

const putRecord = (out: WordCodec.WordWriter, kind: number, id: bigint, word: number, list: ReadonlyArray<number>) => {
  WordCodec.reserve(out, 5 + list.length)
  WordCodec.put(out, kind)
  WordCodec.putId(out, id)
  WordCodec.put(out, word)
  WordCodec.put(out, list.length)
  for (const item of list) WordCodec.put(out, item)
}

export const encode = (events: ReadonlyArray<LiveEvent>, start?: CarrierStart): Uint8Array => {
  const out = WordCodec.writer(events.length * 8)
  if (start !== undefined) putRecord(out, carrierStartKind, start.channel, start.chunksBefore, start.shards)
  for (const { authorNo, kind, people, postId } of events) putRecord(out, kind, postId, authorNo, people)
  return WordCodec.bytes(out).slice()
}

/** Returns undefined for all chunks but the first of a carrier. */
export const carrierStartOf = (bytes: Uint8Array): CarrierStart | undefined => {
  if (bytes[0] !== carrierStartKind) return undefined
  const words = WordCodec.words(bytes)
  if (words[0] !== carrierStartKind) return undefined
  return { channel: WordCodec.idAt(words, 1), chunksBefore: words[3]!, shards: [...words.subarray(5, 5 + words[4]!)] }
}

export const decode = (bytes: Uint8Array): Array<LiveEvent> => {
  const words = WordCodec.words(bytes)
  const events: Array<LiveEvent> = []
  let at = 0
  while (at < words.length) {
    const count = words[at + 4]!
    const end = at + 5 + count
    if (!(end <= words.length) || words[at] === 0) throw new RangeError("broken event batch")
    if (words[at]! <= lastKind) {
      events.push({
        kind: words[at]! as EventKind,
        postId: WordCodec.idAt(words, at + 1),
        authorNo: words[at + 3]!,
        people: Array.from(words.subarray(at + 5, end))
      })
    }
    at = end
  }
  return events
}
