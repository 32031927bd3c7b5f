/**
 * Sends posts from fan-out to the timeline shards, through one queue for each shard. At most one message of a queue is
 * in flight. Posts that arrive meanwhile go together in the next message. So a slow shard gets fewer and larger
 * messages. All authors of a runner share the queues.
 */
import { batchRecords, deliveryBatches, deliveryFailures } from "@rookery/observe/Metrics"
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import * as WordCodec from "@rookery/protocol/WordCodec"
import { Effect } from "effect"

/**
 * Sends one batch to one shard, and ends when the shard has processed it. Needs its own timeout. The queues report only
 * that it failed, not why.
 */
export type SendBatch<E = unknown> = (shard: number, batch: Uint8Array) => Effect.Effect<void, E>

/**
 * Delivers a record directly to a shard in this process. Returns false if the record needs a message instead. Must
 * neither wait nor throw.
 */
export type DeliverLocally = (
  shard: number,
  header: DeliveryBatch.RecordHeader,
  numbers: Uint32Array,
  from: number,
  to: number
) => boolean

/** The readers of each shard, as a flat list of `shard, from, to`. The readers are `numbers[from…to)`. */
export type Parts = ReadonlyArray<number>

/**
 * Called before a post is offered to these readers, so that the windows of local shards can be loaded into the CPU's
 * caches. Changes nothing.
 */
export type PrefetchWindows = (authorNo: number, numbers: Uint32Array, parts: Parts) => void

/**
 * Called once for each record of a shard: with true if the shard has it, or with false if the caller must try again
 * later.
 */
export type OnResult = (shard: number, delivered: boolean) => void

/** A waiting message. Records are encoded as soon as they arrive, so no record needs an object. */
interface Batch {
  readonly out: WordCodec.WordWriter
  readonly onResults: Array<OnResult>
}

interface DeliveryQueue {
  /** Oldest first. New records go into the last one. */
  readonly waiting: Array<Batch>
  waitingBytes: number
  busy: boolean
}

export interface DeliveryQueuesOptions {
  readonly send: SendBatch
  readonly deliverLocally?: DeliverLocally
  readonly prefetch?: PrefetchWindows
  /** The longest time that a record may wait for others, in milliseconds. An idle queue waits for no timer. */
  readonly lingerMillis: number
  /** Most bytes that may wait in one queue. Above it, `offer` refuses records. */
  readonly queueBytesMax: number
  readonly runFork: (effect: Effect.Effect<void>) => void
}

export interface DeliveryQueues {
  /**
   * Queues a record for the readers `numbers[from…to)`. If the record is refused or delivered locally, `onResult` is
   * called before `offer` returns.
   */
  readonly offer: (
    shard: number,
    header: DeliveryBatch.RecordHeader,
    numbers: Uint32Array,
    from: number,
    to: number,
    onResult: OnResult
  ) => void
  readonly prefetch: PrefetchWindows
  /** The number of records that wait in all queues. */
  readonly waiting: () => number
}

/** Lets the other posts of the same group commit join the message. */
const endOfTurn = Effect.callback<void>((resume) => void setImmediate(resume, Effect.void))

/** Returns the batch for a new record of this size: the last one, or a new one if the last would become too large. */
const batchFor = (queue: DeliveryQueue, bytes: number): Batch => {
  const last = queue.waiting.at(-1)
  if (last !== undefined && last.out.length * 4 + bytes <= DeliveryBatch.batchBytesMax) return last
  const batch: Batch = { out: WordCodec.writer(bytes / 4), onResults: [] }
  queue.waiting.push(batch)
  return batch
}

export const make = (options: DeliveryQueuesOptions): DeliveryQueues => {
  const queues = new Map<number, DeliveryQueue>()

  const queueOf = (shard: number): DeliveryQueue => {
    let queue = queues.get(shard)
    if (queue === undefined) {
      queue = { waiting: [], waitingBytes: 0, busy: false }
      queues.set(shard, queue)
    }
    return queue
  }

  const reportResults = (shard: number, batch: Batch, delivered: boolean) =>
    Effect.sync(() => {
      if (!delivered) deliveryFailures.value += batch.onResults.length
      for (const onResult of batch.onResults) onResult(shard, delivered)
    })

  const sendNext = (shard: number, queue: DeliveryQueue): Effect.Effect<void> =>
    Effect.suspend(() => {
      const batch = queue.waiting.shift()!
      const bytes = WordCodec.bytes(batch.out)
      queue.waitingBytes -= bytes.byteLength
      deliveryBatches.value++
      batchRecords.observe(batch.onResults.length)
      return Effect.matchCauseEffect(options.send(shard, bytes), {
        onFailure: () => reportResults(shard, batch, false),
        onSuccess: () => reportResults(shard, batch, true)
      })
    })

  const drain = (shard: number, queue: DeliveryQueue): Effect.Effect<void> =>
    Effect.whileLoop({
      while: () => queue.waiting.length > 0,
      body: () => Effect.andThen(endOfTurn, sendNext(shard, queue)),
      step: () => {}
    }).pipe(
      Effect.ensuring(Effect.sync(() => {
        queue.busy = false
      }))
    )

  const { deliverLocally = () => false, prefetch = () => {} } = options

  const offer: DeliveryQueues["offer"] = (shard, header, numbers, from, to, onResult) => {
    const queue = queueOf(shard)
    // If records are waiting, queue this one too: it must not overtake them.
    if (!queue.busy && deliverLocally(shard, header, numbers, from, to)) return onResult(shard, true)
    const bytes = DeliveryBatch.bytesOf(to - from)
    if (queue.waitingBytes + bytes > options.queueBytesMax && queue.waiting.length > 0) return onResult(shard, false)
    const batch = batchFor(queue, bytes)
    DeliveryBatch.append(batch.out, header, numbers, from, to)
    batch.onResults.push(onResult)
    queue.waitingBytes += bytes
    if (queue.busy) return
    queue.busy = true
    options.runFork(drain(shard, queue))
  }

  const waiting = () => {
    let records = 0
    for (const queue of queues.values()) for (const batch of queue.waiting) records += batch.onResults.length
    return records
  }

  return { offer, prefetch, waiting }
}
