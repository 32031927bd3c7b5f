/**
 * Writes pushed posts directly into the windows of shards on this runner. This needs no message, no queue and no fiber.
 */
import type { PrefetchWindows } from "@rookery/fanout/DeliveryQueues"
import { kinds, type RecordHeader, type RecordView } from "@rookery/protocol/DeliveryBatch"
import type { PauseGuard } from "../PauseGuard.ts"
import * as Prefetch from "../userTimeline/Prefetch.ts"
import * as ShardWindows from "../userTimeline/ShardWindows.ts"

/**
 * Maximum readers of one shard in one synchronous write. Larger records go through the delivery queues, which yield to
 * the event loop.
 */
const readersMax = 64

export interface LocalDeliveriesOptions {
  readonly shards: ReadonlyMap<number, ShardWindows.ReadonlyShard>
  readonly guard: Pick<PauseGuard, "trusted">
}

/**
 * Delivers a post to the readers `numbers[from…to)` of a shard. Returns false if the post must be sent to the shard as
 * a message.
 */
export type Deliver = (shard: number, header: RecordHeader, numbers: Uint32Array, from: number, to: number) => boolean

/** Loads the windows of the next readers into the CPU cache, for a whole group at once. */
export const prefetch = (shards: LocalDeliveriesOptions["shards"]): PrefetchWindows => (authorNo, numbers, parts) => {
  for (let i = 0; i < parts.length; i += 3) {
    const shard = shards.get(parts[i]!)
    const from = parts[i + 1]!
    const to = parts[i + 2]!
    if (shard !== undefined && to - from <= readersMax) Prefetch.add(shard.byNo, authorNo, numbers, from, to)
  }
  Prefetch.run()
}

type Mutable<A> = { -readonly [K in keyof A]: A[K] }

export const make = ({ guard, shards }: LocalDeliveriesOptions): Deliver => {
  const view: Mutable<RecordView> = {
    kind: kinds.push,
    lo: 0,
    hi: 0,
    authorNo: 0,
    epoch: 0,
    words: new Uint32Array(0),
    from: 0,
    to: 0
  }

  return (shardNo, header, numbers, from, to) => {
    if (header.kind !== kinds.push || to - from > readersMax || !guard.trusted()) return false
    const shard = shards.get(shardNo)
    if (shard === undefined) return false
    view.lo = header.lo
    view.hi = header.hi
    view.authorNo = header.authorNo
    view.epoch = header.epoch
    view.words = numbers
    view.from = from
    view.to = to
    ShardWindows.push(shard, view)
    return true
  }
}
