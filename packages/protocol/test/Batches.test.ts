import { assert, describe, it } from "@effect/vitest"
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import * as EventBatch from "@rookery/protocol/EventBatch"
import * as PageBatch from "@rookery/protocol/PageBatch"
import { Schema } from "effect"
import * as WordCodec from "../src/WordCodec.ts"

const between = (minimum: number, maximum: number) => Schema.Int.check(Schema.isBetween({ minimum, maximum }))
const Word = Schema.Union([between(0, 3), between(0, 0xffff_ffff)])
const Id = Schema.BigInt.check(Schema.isBetweenBigInt({ minimum: 1n, maximum: 0x7fff_ffff_ffff_ffffn }))
const OptionalId = Schema.Union([Schema.Literal(0n), Id])

const Record = Schema.Struct({
  kind: Schema.Literals([1, 2, 3, 4]),
  lo: Word,
  hi: Word,
  authorNo: Word,
  epoch: Word,
  readers: Schema.Array(Word)
})
const Request = Schema.Struct({
  readerNo: Word,
  reader: Id,
  maxId: OptionalId,
  sinceId: OptionalId,
  minId: OptionalId,
  limit: between(1, 40)
})
const Answer = Schema.Struct({
  status: Schema.Literals([0, 1, 2, 3, 4]),
  entries: Schema.Array(Schema.Struct({ id: Id, authorNo: Word }))
})
const Event = Schema.Struct({
  kind: Schema.Literals([1, 2, 3, 4]),
  postId: Id,
  authorNo: Word,
  people: Schema.Array(Word)
})

/** The same bytes at an odd offset, as they may be in a frame of the transport. */
const unaligned = (bytes: Uint8Array): Uint8Array => {
  const shifted = new Uint8Array(bytes.length + 1)
  shifted.set(bytes, 1)
  return shifted.subarray(1)
}

const decodeDeliveries = (bytes: Uint8Array): ReadonlyArray<unknown> => {
  const records: Array<unknown> = []
  DeliveryBatch.decode(
    bytes,
    ({ from, to, words, ...header }) => records.push({ ...header, readers: [...words.subarray(from, to)] })
  )
  return records
}

const encodeDeliveries = (
  records: ReadonlyArray<DeliveryBatch.RecordHeader & { readonly readers: ReadonlyArray<number> }>
) => {
  const out = WordCodec.writer()
  for (const { readers, ...header } of records) {
    DeliveryBatch.append(out, header, Uint32Array.from([99, ...readers, 99]), 1, 1 + readers.length)
  }
  return WordCodec.bytes(out)
}

/** Each decoder with a valid message that ends with a list. */
const decoders: ReadonlyArray<readonly [string, (bytes: Uint8Array) => unknown, Uint8Array]> = [
  [
    "deliveries",
    decodeDeliveries,
    encodeDeliveries([{ kind: 1, lo: 1, hi: 1, authorNo: 1, epoch: 1, readers: [7, 8] }])
  ],
  [
    "page answers",
    PageBatch.decodeAnswers,
    PageBatch.encodeAnswers([{ status: 0, entries: [{ id: 9n, authorNo: 1 }] }])
  ],
  [
    "page requests",
    PageBatch.decodeRequests,
    PageBatch.encodeRequests([{ readerNo: 1, reader: 2n, maxId: undefined, sinceId: 0n, minId: 0n, limit: 5 }])
  ],
  ["events", EventBatch.decode, EventBatch.encode([{ kind: 1, postId: 9n, authorNo: 1, people: [7] }])]
]

describe("Batches", () => {
  it.prop("encode and decode deliveries without loss", { records: Schema.Array(Record) }, ({ records }) => {
    const bytes = encodeDeliveries(records)
    assert.deepStrictEqual(decodeDeliveries(bytes), records)
    assert.deepStrictEqual(decodeDeliveries(unaligned(bytes)), records)
  })

  it.prop("pass each whole group of deliveries to the lookahead before they visit it", {
    records: Schema.Array(Record),
    readersMax: between(1, 12)
  }, ({ readersMax, records }) => {
    const groups: Array<{ readers: number; seen: number; visited: number; isClosed: boolean }> = []
    const open = () => groups.at(-1)
    const ahead = ({ from, to }: DeliveryBatch.RecordView) => {
      const last = open()
      const group = last === undefined || last.isClosed ? { readers: 0, seen: 0, visited: 0, isClosed: false } : last
      if (group !== last) groups.push(group)
      assert.isBelow(group.readers, readersMax, "no record is added to a full group")
      assert.isTrue(
        groups.slice(0, -1).every(({ seen, visited }) => seen === visited),
        "the previous group was visited"
      )
      group.seen++
      group.readers += to - from
    }
    const end = () => void (open()!.isClosed = true)
    const visit = () => {
      assert.isTrue(open()!.isClosed)
      open()!.visited++
    }
    DeliveryBatch.decode(encodeDeliveries(records), visit, { readersMax, visit: ahead, end })
    assert.strictEqual(groups.reduce((sum, { seen }) => sum + seen, 0), records.length)
    assert.isTrue(groups.every(({ seen, visited }) => seen === visited))
  })

  it.prop(
    "encode and decode page requests without loss, also missing bounds",
    { requests: Schema.Array(Request) },
    ({ requests }) => {
      const given = requests.map((request) => ({ ...request, maxId: request.maxId === 0n ? undefined : request.maxId }))
      const bytes = PageBatch.encodeRequests(given)
      assert.deepStrictEqual(PageBatch.decodeRequests(bytes), given)
      assert.deepStrictEqual(PageBatch.decodeRequests(unaligned(bytes)), given)
    }
  )

  it.prop("encode and decode page answers without loss", { answers: Schema.Array(Answer) }, ({ answers }) => {
    const bytes = PageBatch.encodeAnswers(answers)
    assert.deepStrictEqual(PageBatch.decodeAnswers(bytes), answers)
    assert.deepStrictEqual(PageBatch.decodeAnswers(unaligned(bytes)), answers)
  })

  it.prop("encode and decode events without loss", { events: Schema.Array(Event) }, ({ events }) => {
    const bytes = EventBatch.encode(events)
    assert.deepStrictEqual(EventBatch.decode(bytes), events)
    assert.deepStrictEqual(EventBatch.decode(unaligned(bytes)), events)
  })

  for (const [name, decode, whole] of decoders) {
    it(`refuse ${name} that are cut off`, () => {
      decode(whole)
      assert.deepStrictEqual(decode(new Uint8Array()), [])
      for (let length = 1; length < whole.length; length++) {
        assert.throws(() => decode(whole.subarray(0, length)), RangeError)
      }
    })
  }

  it("refuse the kind 0, which no version uses", () => {
    const zeros = (words: number) => new Uint8Array(4 * words)
    assert.throws(() => decodeDeliveries(zeros(6)), RangeError)
    assert.throws(() => EventBatch.decode(zeros(5)), RangeError)
  })

  it.prop("decode any bytes to a batch, or throw a RangeError", { words: Schema.Array(Word) }, ({ words }) => {
    const bytes = new Uint8Array(Uint32Array.from(words).buffer)
    for (const [, decode] of decoders) {
      try {
        decode(bytes)
      } catch (error) {
        assert.instanceOf(error, RangeError)
      }
    }
  })

  it("refuse too many requests in one message", () => {
    const request = { readerNo: 1, reader: 2n, maxId: undefined, sinceId: 0n, minId: 0n, limit: 5 }
    const bytes = PageBatch.encodeRequests(Array.from({ length: PageBatch.requestsMax + 1 }, () => request))
    assert.throws(() => PageBatch.decodeRequests(bytes), RangeError)
  })
})
