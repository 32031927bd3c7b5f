/**
 * Combines the items of many callers into few queries, transactions or messages. Each caller gets the result of its own
 * item.
 *
 * The first item of a batch waits for others: until the end of the event loop's turn, or for `waitMillis`. At most
 * `inFlightMax` batches are in flight. Items that arrive meanwhile go into the next one, in order.
 *
 * If a caller is interrupted before its item is sent, the item is dropped. So memory grows only with the number of
 * callers that still wait.
 */
import * as Waits from "@rookery/observe/slow/Waits"
import * as Tracing from "@rookery/observe/Tracing"
import { Effect, Exit, FiberSet, Function, type Scope } from "effect"

export interface KeyedOptions<K, A, B, E> {
  /** Sends one batch. Returns one result for each item, in order. If it fails, only the callers of this batch fail. */
  readonly send: (key: K, items: ReadonlyArray<A>) => Effect.Effect<ReadonlyArray<B>, E>
  /** Maximum items in one batch. */
  readonly batchMax: number
  /** Maximum batches in flight for one key. The default is 1. */
  readonly inFlightMax?: number
  /**
   * How long a batch waits for more items, in milliseconds. The default, 0, is until the end of the event loop's turn.
   */
  readonly waitMillis?: number
  /** Items fail with `full` while `waitingMax` others wait for the same key. */
  readonly limit?: { readonly waitingMax: number; readonly full: (key: K) => E }
}

/** Options for items that all go to the same receiver. */
export interface Options<A, B, E> extends Omit<KeyedOptions<void, A, B, E>, "send"> {
  readonly send: (items: ReadonlyArray<A>) => Effect.Effect<ReadonlyArray<B>, E>
}

export interface KeyedBatcher<K, A, B, E> {
  /** Sends `item` in a batch with others of the same key, and returns its result. */
  readonly request: (key: K, item: A) => Effect.Effect<B, E>
  /** Like `request`, for a caller that needs no result and no fiber. It ignores `limit`. */
  readonly add: (key: K, item: A) => void
  /** The number of items that wait or are in flight. */
  readonly pending: () => number
}

export interface Batcher<A, B, E> {
  /** Sends `item` in a batch with others, and returns its result. */
  readonly request: (item: A) => Effect.Effect<B, E>
  readonly add: (item: A) => void
}

interface Caller<A, B, E> {
  readonly item: A
  readonly trace: Tracing.Parent | undefined
  /** Undefined after the caller was interrupted. */
  resume: ((result: Effect.Effect<B, E>) => void) | undefined
  isSent: boolean
}

interface Queue<A, B, E> {
  /** Oldest first. May contain interrupted callers. */
  waiting: Array<Caller<A, B, E>>
  /** The number of interrupted callers in `waiting`. */
  left: number
  inFlight: number
  /** The next batch waits for more items. */
  isCollecting: boolean
}

const removeInterrupted = <A, B, E>(queue: Queue<A, B, E>): void => {
  if (queue.left === 0) return
  queue.waiting = queue.waiting.filter(({ resume }) => resume !== undefined)
  queue.left = 0
}

/** Removes and returns the oldest callers, at most `max`. */
const take = <A, B, E>(queue: Queue<A, B, E>, max: number): ReadonlyArray<Caller<A, B, E>> => {
  removeInterrupted(queue)
  const { waiting } = queue
  const isAll = waiting.length <= max
  queue.waiting = isAll ? [] : waiting.slice(max)
  return isAll ? waiting : waiting.slice(0, max)
}

/**
 * Makes a batcher with a queue for each key. When the scope closes, batches in flight are interrupted, and so are all
 * waiting callers.
 */
export const makeKeyed = <K, A, B, E>(
  { batchMax, inFlightMax = 1, limit, send, waitMillis = 0 }: KeyedOptions<K, A, B, E>
): Effect.Effect<KeyedBatcher<K, A, B, E>, never, Scope.Scope> =>
  Effect.map(FiberSet.makeRuntime(), (run) => {
    const queues = new Map<K, Queue<A, B, E>>()
    const sending: Waits.Waiter = []
    const inBatch = Waits.on(sending)
    let pending = 0

    const finish = (batch: ReadonlyArray<Caller<A, B, E>>, exit: Exit.Exit<ReadonlyArray<B>, E>): void => {
      pending -= batch.length
      for (let i = 0; i < batch.length; i++) {
        batch[i]!.resume?.(Exit.isSuccess(exit) ? Effect.succeed(exit.value[i]!) : Effect.failCause(exit.cause))
      }
    }
    const sendBatch = (key: K, queue: Queue<A, B, E>): void => {
      const batch = take(queue, batchMax)
      const items = batch.map((caller) => {
        caller.isSent = true
        return caller.item
      })
      queue.inFlight++
      const sent = Tracing.batch("batch", batch, Effect.suspend(() => send(key, items)))
      run(Waits.as(sending, sent)).addObserver((exit) => {
        queue.inFlight--
        finish(batch, exit)
        collect(key, queue)
      })
    }
    /** Sends batches until `inFlightMax` are in flight. The remaining items join the next batch. */
    const sendCollected = (key: K, queue: Queue<A, B, E>): void => {
      for (let free = inFlightMax - queue.inFlight; free > 0 && queue.waiting.length > queue.left; free--) {
        sendBatch(key, queue)
      }
      queue.isCollecting = false
      collect(key, queue)
    }
    /** Starts the wait of the next batch, if there are items and it may be sent. Removes the queue if it is idle. */
    const collect = (key: K, queue: Queue<A, B, E>): void => {
      if (queue.isCollecting || queue.inFlight >= inFlightMax) return
      if (queue.waiting.length === queue.left) {
        if (queue.inFlight === 0) queues.delete(key)
        return
      }
      queue.isCollecting = true
      if (waitMillis === 0) setImmediate(sendCollected, key, queue)
      else run(Effect.sleep(waitMillis)).addObserver(() => sendCollected(key, queue))
    }
    const leave = (queue: Queue<A, B, E>, caller: Caller<A, B, E>): void => {
      caller.resume = undefined
      if (caller.isSent) return
      pending--
      queue.left++
      // Rebuild the list only when more than half have left. So the cost per caller stays constant.
      if (queue.left * 2 > queue.waiting.length) removeInterrupted(queue)
    }
    const queueOf = (key: K): Queue<A, B, E> => {
      const known = queues.get(key)
      if (known !== undefined) return known
      const queue: Queue<A, B, E> = { waiting: [], left: 0, inFlight: 0, isCollecting: false }
      queues.set(key, queue)
      return queue
    }

    const enqueue = (key: K, queue: Queue<A, B, E>, item: A, resume: Caller<A, B, E>["resume"]): Caller<A, B, E> => {
      const caller: Caller<A, B, E> = { item, trace: Tracing.current(), resume, isSent: false }
      queue.waiting.push(caller)
      pending++
      collect(key, queue)
      return caller
    }

    return {
      pending: () => pending,
      add: (key, item) => void enqueue(key, queueOf(key), item, Function.constVoid),
      request: (key, item) =>
        inBatch(Effect.callback<B, E>((resume) => {
          const queue = queueOf(key)
          if (limit !== undefined && queue.waiting.length - queue.left >= limit.waitingMax) {
            resume(Effect.fail(limit.full(key)))
            return
          }
          const caller = enqueue(key, queue, item, resume)
          return Effect.sync(() => leave(queue, caller))
        }))
    }
  })

/** Makes a batcher for one receiver, such as a table. */
export const make = <A, B, E>(options: Options<A, B, E>): Effect.Effect<Batcher<A, B, E>, never, Scope.Scope> =>
  Effect.map(makeKeyed<void, A, B, E>({ ...options, send: (_, items) => options.send(items) }), ({ add, request }) => ({
    add: (item) => add(undefined, item),
    request: (item) => request(undefined, item)
  }))
