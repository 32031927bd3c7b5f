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

export const encode = (events: ReadonlyArray<LiveEvent>): Uint8Array => {
  const out = WordCodec.writer(events.length * 8)
  for (const event of events) {
    WordCodec.reserve(out, 5 + event.people.length)
    WordCodec.put(out, event.kind)
    WordCodec.putId(out, event.postId)
    WordCodec.put(out, event.authorNo)
    WordCodec.put(out, event.people.length)
    for (const person of event.people) WordCodec.put(out, person)
  }
  return WordCodec.bytes(out).slice()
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
