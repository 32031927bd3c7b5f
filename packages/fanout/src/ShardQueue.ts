/** The records that wait for one timeline shard, in batches. At most one batch is in flight, so they arrive in order. */
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import * as WordCodec from "@rookery/protocol/WordCodec"

/**
 * Called once for each record of a shard: with true if the shard has it, or with false if the caller must try again
 * later.
 */
export type OnResult = (shard: number, delivered: boolean) => void

/** Records are encoded as soon as they arrive, so no record needs an object. */
export interface Batch {
  readonly shard: number
  readonly out: WordCodec.WordWriter
  readonly onResults: Array<OnResult>
}

export interface ShardQueue {
  readonly shard: number
  /** Oldest first. The first one may be in flight. */
  readonly batches: Array<Batch>
  isInFlight: boolean
  /** Bytes of the batches that are not in flight. */
  waitingBytes: number
  /** The memory of the last batch, for the next one. A new typed array costs more than a small batch. */
  spare: WordCodec.WordWriter | undefined
}

const spareWordsMax = 512

export const make = (shard: number): ShardQueue => ({
  shard,
  batches: [],
  isInFlight: false,
  waitingBytes: 0,
  spare: undefined
})

/** Returns the batch for a new record of this size: the last one, unless it is in flight or would become too large. */
const batchFor = (queue: ShardQueue, bytes: number): Batch => {
  const last = queue.waitingBytes > 0 ? queue.batches.at(-1) : undefined
  if (last !== undefined && last.out.length * 4 + bytes <= DeliveryBatch.batchBytesMax) return last
  const batch: Batch = { shard: queue.shard, out: queue.spare ?? WordCodec.writer(), onResults: [] }
  queue.spare = undefined
  queue.batches.push(batch)
  return batch
}

/** Adds a record for the readers `numbers[from…to)`. */
export const append = (
  queue: ShardQueue,
  header: DeliveryBatch.RecordHeader,
  numbers: Uint32Array,
  from: number,
  to: number,
  onResult: OnResult
): void => {
  const bytes = DeliveryBatch.bytesOf(to - from)
  const batch = batchFor(queue, bytes)
  DeliveryBatch.append(batch.out, header, numbers, from, to)
  batch.onResults.push(onResult)
  queue.waitingBytes += bytes
}

/** The size of the oldest batch. The queue must not be empty. */
export const nextBytes = (queue: ShardQueue): number => queue.batches[0]!.out.length * 4

/** Returns the oldest batch, which is then in flight until `finish` or `putBack`. */
export const start = (queue: ShardQueue): Batch => {
  queue.isInFlight = true
  queue.waitingBytes -= nextBytes(queue)
  return queue.batches[0]!
}

/** Lets the batch in flight wait again, ahead of the others. */
export const putBack = (queue: ShardQueue): void => {
  queue.isInFlight = false
  queue.waitingBytes += nextBytes(queue)
}

/** Removes the batch in flight, and reports the result for each of its records. */
export const finish = (queue: ShardQueue, delivered: boolean): void => {
  const { onResults, out } = queue.batches.shift()!
  queue.isInFlight = false
  out.length = 0
  if (out.words.length <= spareWordsMax) queue.spare = out
  for (const onResult of onResults) onResult(queue.shard, delivered)
}

/** The number of records that are not in flight. */
export const waitingRecords = ({ batches, isInFlight }: ShardQueue): number =>
  batches.slice(isInFlight ? 1 : 0).reduce((sum, { onResults }) => sum + onResults.length, 0)
