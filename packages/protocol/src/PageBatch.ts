/**
 * A message with many reads of home timelines, and its answer. A request has ten 32-bit words: reader number, reader
 * id, `maxId`, `sinceId`, `minId` (each `lo`, `hi`; 0 means none) and the limit. An answer is `status | count | count ×
 * (lo, hi, author)`, newest entry first. Answers are in the order of the requests.
 *
 * A later version adds fields to requests in another key of the actor's message, as `ReadMemory.shards` does. It adds
 * fields to an answer in a record after it, which has the same form and a status from `firstExtension` on.
 */
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import * as WordCodec from "./WordCodec.ts"

export interface PageRequest extends PageQuery {
  readonly readerNo: number
  readonly reader: bigint
}

/**
 * `unavailable`: the window could not be read now, so try again. Only `ReadMemory` returns the last two. `wrongRunner`:
 * this runner does not have the reader's shard. `notInMemory`: a part of the page is not in memory.
 */
export const statuses = { ok: 0, unavailable: 1, notFound: 2, wrongRunner: 3, notInMemory: 4 } as const
export type PageStatus = (typeof statuses)[keyof typeof statuses]

export interface PageAnswer {
  readonly status: PageStatus
  readonly entries: ReadonlyArray<{ readonly id: bigint; readonly authorNo: number }>
}

/** Most requests in one message. A longer message is refused. */
export const requestsMax = 256

const requestWords = 10
const firstExtension = 256
const lastStatus = Math.max(...Object.values(statuses))

export const encodeRequests = (requests: ReadonlyArray<PageRequest>): Uint8Array => {
  const out = WordCodec.writer(requests.length * requestWords)
  for (const request of requests) {
    WordCodec.put(out, request.readerNo)
    WordCodec.putId(out, request.reader)
    WordCodec.putId(out, request.maxId ?? 0n)
    WordCodec.putId(out, request.sinceId)
    WordCodec.putId(out, request.minId)
    WordCodec.put(out, request.limit)
  }
  return WordCodec.bytes(out)
}

export const decodeRequests = (bytes: Uint8Array): Array<PageRequest> => {
  const words = WordCodec.words(bytes)
  if (words.length % requestWords !== 0) throw new RangeError("broken page requests")
  if (words.length > requestsMax * requestWords) throw new RangeError("too many page requests")
  const requests: Array<PageRequest> = []
  for (let at = 0; at < words.length; at += requestWords) {
    const maxId = WordCodec.idAt(words, at + 3)
    requests.push({
      readerNo: words[at]!,
      reader: WordCodec.idAt(words, at + 1),
      maxId: maxId === 0n ? undefined : maxId,
      sinceId: WordCodec.idAt(words, at + 5),
      minId: WordCodec.idAt(words, at + 7),
      limit: words[at + 9]!
    })
  }
  return requests
}

export const encodeAnswers = (answers: ReadonlyArray<PageAnswer>): Uint8Array => {
  const out = WordCodec.writer(answers.reduce((words, { entries }) => words + 2 + entries.length * 3, 0))
  for (const answer of answers) {
    WordCodec.put(out, answer.status)
    WordCodec.put(out, answer.entries.length)
    for (const entry of answer.entries) {
      WordCodec.putId(out, entry.id)
      WordCodec.put(out, entry.authorNo)
    }
  }
  return WordCodec.bytes(out)
}

const entriesIn = (words: Uint32Array, from: number, to: number): PageAnswer["entries"] => {
  const entries: Array<{ id: bigint; authorNo: number }> = []
  for (let i = from; i < to; i += 3) entries.push({ id: WordCodec.idAt(words, i), authorNo: words[i + 2]! })
  return entries
}

/** Skips extensions. An unknown status counts as `unavailable`, so that only this read is repeated. */
export const decodeAnswers = (bytes: Uint8Array): Array<PageAnswer> => {
  const words = WordCodec.words(bytes)
  const answers: Array<PageAnswer> = []
  let at = 0
  while (at < words.length) {
    const count = words[at + 1]!
    const end = at + 2 + count * 3
    if (!(end <= words.length)) throw new RangeError("broken page answers")
    const status = words[at]!
    if (status <= lastStatus) answers.push({ status: status as PageStatus, entries: entriesIn(words, at + 2, end) })
    else if (status < firstExtension) answers.push({ status: statuses.unavailable, entries: [] })
    at = end
  }
  return answers
}
