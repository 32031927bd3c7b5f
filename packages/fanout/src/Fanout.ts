/**
 * Delivers a post to every timeline shard with followers of the author, and records which shards have accepted the
 * post. After a failure the outbox row stays, and a later run continues. Delivery is idempotent.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { Mode } from "@rookery/domain/timelines/FanoutMode"
import { type Kind, kinds, type RecordHeader } from "@rookery/protocol/DeliveryBatch"
import { Effect } from "effect"
import type { DeliveryQueues, Parts } from "./DeliveryQueues.ts"
import * as ShardBitmap from "./ShardBitmap.ts"
import type { OnResult } from "./ShardQueue.ts"

type Visit = (shard: number, numbers: Uint32Array, from: number, to: number) => void

/** Visits every shard that must get the post. `numbers[from…to)` are the account numbers of the shard's readers. */
export type Recipients = (visit: Visit) => void

export interface FanoutJob {
  readonly postId: bigint
  readonly authorNo: number
  /** The version of the author's fan-out mode. */
  readonly epoch: number
  /**
   * What to send to the shards. `push` writes the post into the readers' windows (home timelines in memory). `pull`
   * sends a refresh, which adds the post to the author feed cache. `both` sends a push and a refresh. `remove` deletes
   * the post; `edit` sends a live event to online readers.
   */
  readonly how: Mode | "remove" | "edit"
  readonly recipients: Recipients
  /** A bitmap of the shards that have the post, updated during the delivery. */
  readonly progress: Uint8Array
}

/** Some shards did not accept the post. `progress` has the successful shards. */
export class FanoutIncomplete {
  readonly _tag = "FanoutIncomplete"
}

/** The mode `both` sends a refresh after the push. */
const firstKindOf: Record<FanoutJob["how"], Kind> = {
  push: kinds.push,
  pull: kinds.refresh,
  both: kinds.push,
  remove: kinds.remove,
  edit: kinds.edit
}

const noReaders = new Uint32Array(0)

/** The number of readers whose windows are prefetched into the CPU's cache together. */
const groupReaders = 448

/** Visits the shards in groups, and calls `prefetch` before each group. */
const inGroups = (
  recipients: Recipients,
  prefetch: (numbers: Uint32Array, parts: Parts) => void,
  visit: Visit
): void => {
  const parts: Array<number> = []
  let numbers: Uint32Array = noReaders
  let readers = 0
  const flushGroup = () => {
    if (parts.length === 0) return
    prefetch(numbers, parts)
    for (let i = 0; i < parts.length; i += 3) visit(parts[i]!, numbers, parts[i + 1]!, parts[i + 2]!)
    parts.length = 0
    readers = 0
  }
  recipients((shard, all, from, to) => {
    if (readers >= groupReaders || all !== numbers) flushGroup()
    numbers = all
    parts.push(shard, from, to)
    readers += to - from
  })
  flushGroup()
}

/** Combines the results of two records for one shard. The shard must accept both records. */
const afterBoth = (onResult: OnResult): OnResult => {
  let first: boolean | undefined
  return (shard, delivered) => {
    if (first === undefined) first = delivered
    else onResult(shard, first && delivered)
  }
}

/**
 * Delivers the post, and calls `done` when every shard has answered: with false if a shard did not accept the post. If
 * all shards are in this process, that is usually before `start` returns.
 */
export const start = (queues: DeliveryQueues, job: FanoutJob, done: (isComplete: boolean) => void): void => {
  const { authorNo, epoch, how, postId, progress } = job
  const kind = firstKindOf[how]
  const header: RecordHeader = { kind, lo: Snowflake.low(postId), hi: Snowflake.high(postId), authorNo, epoch }
  // Starts at 1, so that synchronous results cannot call `done` before all shards are visited.
  let pending = 1
  let isComplete = true
  const onResult: OnResult = (shard, delivered) => {
    if (delivered) ShardBitmap.add(progress, shard)
    else isComplete = false
    if (--pending === 0) done(isComplete)
  }
  const prefetch = (numbers: Uint32Array, parts: Parts) =>
    kind === kinds.push && queues.prefetch(authorNo, numbers, parts)
  inGroups(job.recipients, prefetch, (shard, numbers, from, to) => {
    if (ShardBitmap.has(progress, shard)) return
    pending++
    if (how !== "both") return queues.offer(shard, header, numbers, from, how === "pull" ? from : to, onResult)
    const onEither = afterBoth(onResult)
    queues.offer(shard, header, numbers, from, to, onEither)
    queues.offer(shard, { ...header, kind: kinds.refresh }, numbers, from, from, onEither)
  })
  if (--pending === 0) done(isComplete)
}

/** Delivers the post. Ends when every shard has answered, and fails if a shard did not accept the post. */
export const run = (queues: DeliveryQueues, job: FanoutJob): Effect.Effect<void, FanoutIncomplete> =>
  Effect.callback((resume) =>
    start(queues, job, (isComplete) => resume(isComplete ? Effect.void : Effect.fail(new FanoutIncomplete())))
  )
