/**
 * Delivers one post to every timeline shard that has followers of its author, and records which shards have it.
 * If a run fails, its outbox row stays, and another run continues later. Delivering a post twice does no harm.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { Mode } from "@rookery/domain/timelines/FanoutMode"
import { type Kind, kinds, type RecordHeader } from "@rookery/protocol/DeliveryBatch"
import { Deferred, Effect } from "effect"
import type { DeliveryQueues, Parts } from "./DeliveryQueues.ts"
import * as ShardBitmap from "./ShardBitmap.ts"

type Visit = (shard: number, numbers: Uint32Array, from: number, to: number) => void

/** Visits every shard that must get the post, with its readers: `numbers[from…to)`. */
export type Recipients = (visit: Visit) => void

export interface FanoutJob {
  readonly postId: bigint
  readonly authorNo: number
  readonly epoch: number
  /**
   * What to send to the shards. `both` sends a push and a refresh. `remove` deletes the post; `edit` sends a live event
   * to online readers.
   */
  readonly how: Mode | "remove" | "edit"
  readonly recipients: Recipients
  /** A bitmap of the shards that have the post. `run` updates it. */
  readonly progress: Uint8Array
}

/** Some shards did not accept the post. `progress` has those that did. */
export class FanoutIncomplete {
  readonly _tag = "FanoutIncomplete"
}

const kindsOf: Record<FanoutJob["how"], ReadonlyArray<Kind>> = {
  push: [kinds.push],
  pull: [kinds.refresh],
  both: [kinds.push, kinds.refresh],
  remove: [kinds.remove],
  edit: [kinds.edit]
}

const headersOf = (job: FanoutJob): ReadonlyArray<RecordHeader> => {
  const { authorNo, epoch, postId } = job
  const [hi, lo] = [Snowflake.high(postId), Snowflake.low(postId)]
  return kindsOf[job.how].map((kind) => ({ kind, lo, hi, authorNo, epoch }))
}

/** The number of readers in a group. Their windows are prefetched together. */
const groupReaders = 448

/** Visits the shards in groups. `look` gets each group before its first shard is visited. */
const inGroups = (recipients: Recipients, look: (numbers: Uint32Array, parts: Parts) => void, visit: Visit): void => {
  const parts: Array<number> = []
  let numbers: Uint32Array = new Uint32Array(0)
  let readers = 0
  const close = () => {
    if (parts.length === 0) return
    look(numbers, parts)
    for (let i = 0; i < parts.length; i += 3) visit(parts[i]!, numbers, parts[i + 1]!, parts[i + 2]!)
    parts.length = 0
    readers = 0
  }
  recipients((shard, all, from, to) => {
    if (readers >= groupReaders || all !== numbers) close()
    numbers = all
    parts.push(shard, from, to)
    readers += to - from
  })
  close()
}

/** Delivers the post. Ends when every shard has answered, and fails if one did not accept the post. */
export const run = (queues: DeliveryQueues, job: FanoutJob): Effect.Effect<void, FanoutIncomplete> =>
  Effect.suspend(() => {
    const done = Deferred.makeUnsafe<void, FanoutIncomplete>()
    const headers = headersOf(job)
    const failed = ShardBitmap.make(job.progress.length * 8 - 1)
    // The number of unanswered records for each shard. A shard has the post if it accepted all of its records.
    const unanswered = new Uint8Array(job.progress.length * 8)
    let open = 1
    let complete = true
    const close = () => {
      if (--open > 0) return
      Deferred.doneUnsafe(done, complete ? Effect.void : Effect.fail(new FanoutIncomplete()))
    }
    const onResult = (shard: number, delivered: boolean) => {
      if (!delivered) ShardBitmap.add(failed, shard)
      if (--unanswered[shard]! > 0) return
      if (ShardBitmap.has(failed, shard)) complete = false
      else ShardBitmap.add(job.progress, shard)
      close()
    }
    const isPushed = headers.some(({ kind }) => kind === kinds.push)
    const look = (numbers: Uint32Array, parts: Parts) => isPushed && queues.prefetch(job.authorNo, numbers, parts)
    inGroups(job.recipients, look, (shard, numbers, from, to) => {
      if (ShardBitmap.has(job.progress, shard)) return
      open++
      unanswered[shard] = headers.length
      for (const header of headers) {
        queues.offer(shard, header, numbers, from, header.kind === kinds.refresh ? from : to, onResult)
      }
    })
    close()
    return Deferred.await(done)
  })
