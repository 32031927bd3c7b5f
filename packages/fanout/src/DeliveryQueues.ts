/**
 * Sends posts from fan-out to the timeline shards, through one queue for each shard. All authors of a runner share the
 * queues. At the end of the event loop's turn, the queues of the shards on one runner leave in one message. Posts that
 * arrive while it is in flight share the next one, so a slow runner gets fewer and larger messages.
 */
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import { Effect } from "effect"
import * as MessageBudget from "./MessageBudget.ts"
import * as RunnerMessages from "./RunnerMessages.ts"
import * as ShardQueue from "./ShardQueue.ts"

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

export interface DeliveryQueuesOptions extends RunnerMessages.Options {
  readonly deliverLocally?: DeliverLocally
  readonly prefetch?: PrefetchWindows
  /** The longest time that a message waits for the budget of messages, in milliseconds. */
  readonly lingerMillis: number
  /** Most bytes that may wait in one queue. Above it, `offer` refuses records. */
  readonly queueBytesMax: number
  /** A monotonic clock, in milliseconds. */
  readonly now?: () => number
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
    onResult: ShardQueue.OnResult
  ) => void
  readonly prefetch: PrefetchWindows
  /** The number of records that wait in all queues. */
  readonly waiting: () => number
}

/** Queues that have records and no batch in flight. They are sent together. */
interface Round {
  readonly ready: Set<ShardQueue.ShardQueue>
  readonly budget: MessageBudget.MessageBudget
  isScheduled: boolean
}

export const make = (options: DeliveryQueuesOptions): DeliveryQueues => {
  const { deliverLocally = () => false, isLocal = () => false, now = () => performance.now() } = options
  const queues = new Map<number, ShardQueue.ShardQueue>()
  const makeRound = (waitMillisMax: number): Round => ({
    ready: new Set(),
    budget: MessageBudget.make(waitMillisMax, now),
    isScheduled: false
  })
  const local = makeRound(0)
  const remote = makeRound(options.lingerMillis)

  const sendRound = (round: Round): void => {
    round.isScheduled = false
    round.budget.spend(sendReady(round.ready))
  }

  /** Waits at least for the end of the turn, so that the posts of one group commit share their messages. */
  const schedule = (round: Round): void => {
    if (round.isScheduled || round.ready.size === 0) return
    round.isScheduled = true
    const waitMillis = round.budget.waitMillis()
    if (waitMillis === 0) setImmediate(sendRound, round)
    else options.runFork(Effect.map(Effect.sleep(waitMillis), () => sendRound(round)))
  }

  const markReady = (queue: ShardQueue.ShardQueue): void => {
    const round = isLocal(queue.shard) ? local : remote
    round.ready.add(queue)
    schedule(round)
  }

  const sendReady = RunnerMessages.make(options, (answered) => {
    for (const queue of answered) {
      // An `onResult` may have offered a record, which made the queue ready already.
      const isKnown = queue.isInFlight || local.ready.has(queue) || remote.ready.has(queue)
      if (queue.batches.length > 0 && !isKnown) markReady(queue)
    }
    schedule(local)
    schedule(remote)
  })

  const addQueue = (shard: number): ShardQueue.ShardQueue => {
    const queue = ShardQueue.make(shard)
    queues.set(shard, queue)
    return queue
  }

  const offer: DeliveryQueues["offer"] = (shard, header, numbers, from, to, onResult) => {
    const queue = queues.get(shard) ?? addQueue(shard)
    const isEmpty = queue.batches.length === 0
    // If records are waiting, queue this one too: it must not overtake them.
    if (isEmpty && deliverLocally(shard, header, numbers, from, to)) return onResult(shard, true)
    const { waitingBytes } = queue
    if (waitingBytes > 0 && waitingBytes + DeliveryBatch.bytesOf(to - from) > options.queueBytesMax) {
      return onResult(shard, false)
    }
    ShardQueue.append(queue, header, numbers, from, to, onResult)
    if (isEmpty) markReady(queue)
  }

  return {
    offer,
    prefetch: options.prefetch ?? (() => {}),
    waiting: () => [...queues.values()].reduce((sum, queue) => sum + ShardQueue.waitingRecords(queue), 0)
  }
}
