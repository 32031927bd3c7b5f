/**
 * Gives each client its own queue for reads. Rate limits only count requests, but one read can cost a thousand times as
 * much as another. So a client runs few reads at a time, and must pause after a large answer.
 *
 * This needs no list of expensive routes, so it covers new features too. Reads wait instead of failing, since apps send
 * several when they start. The measure is bytes, because requests share queries and their CPU time is unknown. Queued
 * reads do not count as load, so a client cannot make the front refuse others.
 */
import * as Metrics from "@rookery/observe/Metrics"
import * as Waits from "@rookery/observe/slow/Waits"
import { Effect, Exit } from "effect"

/** Reads of one client that run at the same time. After a large answer it is one, until the queue is empty. */
export const readsAtOnce = 4
/** Answers above this size are large, in bytes. An ordinary page of 40 posts is smaller. */
export const largeBytes = 128 * 1024
/** Bytes above `largeBytes` for each millisecond of the pause: 1 MB a second. */
export const bytesPerMilli = 1024
/** Longest pause, in milliseconds. People also get large answers that somebody else has caused. */
export const pauseMillisMax = 3_000

/** Number of reads that wait in all queues of this process. */
export const waiting = (): number => Metrics.httpQueued.value

/**
 * Runs `read` when it is its turn in the queue of `client`. The caller bounds how many reads wait, and for how long.
 */
export type ClientQueues<A> = <E>(client: number | string, read: Effect.Effect<A, E>) => Effect.Effect<A, E>

interface Read {
  hasTurn: boolean
  start: () => void
}

interface Queue {
  running: number
  atOnce: number
  /** Oldest first. */
  waiting: Array<Read>
  /** End of the pause, on the clock of `performance.now()`. */
  pausedUntil: number
  /** Whether a timer will call `advance`. */
  isScheduled: boolean
}

const nothing = (): void => {}

/** `bytesOf` returns the size of an answer. */
export const make = <A>(bytesOf: (answer: A) => number): ClientQueues<A> => {
  const queues = new Map<number | string, Queue>()

  const advance = (client: number | string, queue: Queue): void => {
    queue.isScheduled = false
    if (queue.pausedUntil > performance.now()) return schedule(client, queue)
    const next = queue.waiting.splice(0, Math.max(0, queue.atOnce - queue.running))
    queue.running += next.length
    Metrics.httpQueued.value -= next.length
    if (queue.running === 0) queues.delete(client)
    for (const read of next) read.hasTurn = true
    for (const read of next) read.start()
  }
  /** Waits at least for the next turn of the event loop, so that other clients come in between. */
  const schedule = (client: number | string, queue: Queue): void => {
    if (queue.isScheduled) return
    queue.isScheduled = true
    const left = queue.pausedUntil - performance.now()
    if (left > 0) setTimeout(advance, left, client, queue).unref()
    else setImmediate(advance, client, queue)
  }
  const end = (client: number | string, queue: Queue, read: Read, bytes: number): void => {
    if (read.hasTurn) queue.running--
    else {
      queue.waiting = queue.waiting.filter((other) => other !== read)
      Metrics.httpQueued.value--
    }
    if (bytes > largeBytes) {
      const now = performance.now()
      queue.pausedUntil = Math.min(
        now + pauseMillisMax,
        Math.max(queue.pausedUntil, now) + (bytes - largeBytes) / bytesPerMilli
      )
      queue.atOnce = 1
    }
    if (bytes > largeBytes || queue.waiting.length > 0) schedule(client, queue)
    else if (queue.running === 0 && !queue.isScheduled) queues.delete(client)
  }
  const queueOf = (client: number | string): Queue => {
    const known = queues.get(client)
    if (known !== undefined) return known
    const queue: Queue = { running: 0, atOnce: readsAtOnce, waiting: [], pausedUntil: 0, isScheduled: false }
    queues.set(client, queue)
    return queue
  }

  return (client, work) =>
    Effect.uninterruptibleMask((restore) => {
      const queue = queueOf(client)
      const read: Read = {
        hasTurn: queue.running < queue.atOnce && queue.waiting.length === 0 && !queue.isScheduled,
        start: nothing
      }
      if (read.hasTurn) queue.running++
      else {
        queue.waiting.push(read)
        Metrics.httpQueued.value++
      }
      const inTurn = read.hasTurn ? work : Effect.andThen(Waits.on("front")(turnOf(read)), work)
      return Effect.onExit(
        restore(inTurn),
        (exit) => Effect.sync(() => end(client, queue, read, Exit.isSuccess(exit) ? bytesOf(exit.value) : 0))
      )
    })
}

const turnOf = (read: Read): Effect.Effect<void> =>
  Effect.callback((resume) => {
    read.start = () => resume(Effect.void)
    if (read.hasTurn) read.start()
  })
