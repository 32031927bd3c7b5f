/**
 * Starts work at random times (Poisson) that are planned in advance. Work without a free slot waits here, and its
 * waiting time counts. Otherwise less work would start and the latencies would look good (coordinated omission).
 * `OpenLoop.ts` does the same for HTTP requests in a separate process. Here the caller runs in the same process, since
 * it also receives the results.
 */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"

export interface Pace {
  /** Starts per second. */
  readonly rate: number
  /** Only work that is due after this time counts. */
  readonly warmSeconds: number
  readonly seconds: number
  /** Maximum amount of parallel work. */
  readonly slots: number
  readonly seed: number
  /**
   * Starts the work that was due at `at` (`performance.now()`). `done` frees the slot and must be called once. Returns
   * false if there is no more work.
   */
  readonly begin: (slot: number, at: number, done: () => void) => boolean
}

export interface Paced {
  /** Start and end of the measurement, by `performance.now()`. */
  readonly from: number
  readonly to: number
  /** Work that was due in this time, whether it started or not. */
  readonly due: number
  /** Work that never started, because the queue was full or the time was over. */
  readonly unsent: number
}

/** Maximum length of the queue, in seconds of the rate. */
const queueSecondsMax = 5
const drainMillis = 10_000
const tickMillis = 1

/** A queue of planned times. Taking one does not move the others. */
const makeQueue = (max: number) => {
  let due: Array<number> = []
  let head = 0
  return {
    waiting: () => due.length - head,
    put: (at: number): boolean => due.length - head < max && due.push(at) > 0,
    take: (): number => {
      const at = due[head++]!
      if (head > 4_096) {
        due = due.slice(head)
        head = 0
      }
      return at
    }
  }
}

const makeRun = (pace: Pace) => {
  const random = Seeded.make(pace.seed)
  const start = performance.now()
  const from = start + pace.warmSeconds * 1000
  const to = from + pace.seconds * 1000
  const queue = makeQueue(pace.rate * queueSecondsMax)
  const free = Array.from({ length: pace.slots }, (_, i) => pace.slots - 1 - i)
  let [next, due, refused, isOver] = [start, 0, 0, false]

  const enqueue = (now: number): void => {
    while (next <= now && next < to) {
      if (next >= from) due++
      if (!queue.put(next)) refused++
      next += (-Math.log(1 - random.next()) * 1000) / pace.rate
    }
  }
  const pump = (): void => {
    while (!isOver && free.length > 0 && queue.waiting() > 0) {
      const slot = free.pop()!
      const isBegun = pace.begin(slot, queue.take(), () => {
        free.push(slot)
        pump()
      })
      if (!isBegun) isOver = true
    }
  }
  return {
    /** Returns true when everything is done. */
    tick: (): boolean => {
      const now = performance.now()
      enqueue(now)
      pump()
      const isIdle = next >= to && queue.waiting() === 0 && free.length === pace.slots
      return isIdle || isOver || now > to + drainMillis
    },
    result: (): Paced => ({ from, to, due, unsent: queue.waiting() + refused })
  }
}

/** Ends when all planned work has ended, when there is no more work, or ten seconds after the last start. */
export const paced = (pace: Pace): Effect.Effect<Paced> =>
  Effect.callback((resume) => {
    const run = makeRun(pace)
    const timer = setInterval(() => {
      if (!run.tick()) return
      clearInterval(timer)
      resume(Effect.succeed(run.result()))
    }, tickMillis)
    return Effect.sync(() => clearInterval(timer))
  })

/** The server keeps up if it finishes at least this share of the work in time. */
export const keepsUpShare = 0.97
