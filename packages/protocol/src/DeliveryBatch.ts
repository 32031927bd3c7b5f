/**
 * A message from fan-out to one timeline shard, with records for many posts. A record is
 * `kind | lo | hi | author | epoch | count | count × reader`, all 32-bit words. Records of higher kinds are skipped. A
 * later version adds fields to a record by letting such a record follow it, with `count` words of its own.
 */
import * as WordCodec from "./WordCodec.ts"

/**
 * `push`: add the post to the readers' windows. `refresh`: add it to the author feed cache, since the author is pulled.
 * `remove`: the post was deleted. `edit`: it changed; only people who are online get an event.
 */
export const kinds = { push: 1, refresh: 2, remove: 3, edit: 4 } as const
export type Kind = (typeof kinds)[keyof typeof kinds]

/** A record without its readers. It is the same for every shard. */
export interface RecordHeader {
  readonly kind: Kind
  readonly lo: number
  readonly hi: number
  readonly authorNo: number
  /** Epoch of the author's fan-out mode at the time of the fan-out. */
  readonly epoch: number
}

/**
 * A record inside a message. Its readers are `words[from…to)`, as local numbers. There are none in a `refresh`, nor in
 * a `remove` or `edit` of a pulled author. `decode` reuses one view for all records, so copy what you need later.
 */
export interface RecordView extends RecordHeader {
  readonly words: Uint32Array
  readonly from: number
  readonly to: number
}

const headerWords = 6
const lastKind = Math.max(...Object.values(kinds))

/** Most bytes of one message. This is far below the transport's limit. */
export const batchBytesMax = 512 * 1024

/** The size of a record with so many readers, in bytes. */
export const bytesOf = (readers: number): number => (headerWords + readers) * 4

/** Appends a record for the readers `numbers[from…to)`. */
export const append = (
  out: WordCodec.WordWriter,
  header: RecordHeader,
  numbers: Uint32Array,
  from: number,
  to: number
): void => {
  WordCodec.reserve(out, headerWords + to - from)
  const { words } = out
  let at = out.length
  words[at++] = header.kind
  words[at++] = header.lo
  words[at++] = header.hi
  words[at++] = header.authorNo
  words[at++] = header.epoch
  words[at++] = to - from
  for (let i = from; i < to; i++) words[at++] = numbers[i]!
  out.length = at
}

type Mutable<A> = { -readonly [K in keyof A]: A[K] }

/** Returns the end of the record at `at`. Throws `RangeError` if the record is broken. */
const endOf = (words: Uint32Array, at: number): number => {
  const end = at + headerWords + (words[at + 5] ?? Number.POSITIVE_INFINITY)
  if (words[at] === 0 || end > words.length) throw new RangeError("broken delivery batch")
  return end
}

const moveTo = (view: Mutable<RecordView>, at: number, end: number): void => {
  const { words } = view
  view.kind = words[at]! as Kind
  view.lo = words[at + 1]!
  view.hi = words[at + 2]!
  view.authorNo = words[at + 3]!
  view.epoch = words[at + 4]!
  view.from = at + headerWords
  view.to = end
}

/**
 * Sees the records before they are decoded, one group at a time: `visit` gets each record, then `end` is called, and
 * then `decode` visits the group. A group ends when it has `readersMax` readers.
 */
export interface Lookahead {
  readonly readersMax: number
  readonly visit: (record: RecordView) => void
  readonly end: () => void
}

/** Passes the group at `at` to the lookahead. Returns the group's end. */
const lookAhead = (view: Mutable<RecordView>, at: number, { end, readersMax, visit }: Lookahead): number => {
  let readers = 0
  while (at < view.words.length && readers < readersMax) {
    moveTo(view, at, endOf(view.words, at))
    if (view.kind <= lastKind) visit(view)
    readers += view.to - view.from
    at = view.to
  }
  end()
  return at
}

/** Calls `visit` for each known record. Throws `RangeError` if a record is broken, before it visits that record. */
export const decode = (batch: Uint8Array, visit: (record: RecordView) => void, ahead?: Lookahead): void => {
  const words = WordCodec.words(batch)
  const view: Mutable<RecordView> = { kind: kinds.push, lo: 0, hi: 0, authorNo: 0, epoch: 0, words, from: 0, to: 0 }
  let at = 0
  while (at < words.length) {
    const groupEnd = ahead === undefined ? words.length : lookAhead(view, at, ahead)
    while (at < groupEnd) {
      moveTo(view, at, endOf(words, at))
      if (view.kind <= lastKind) visit(view)
      at = view.to
    }
  }
}
