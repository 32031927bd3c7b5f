/**
 * Decides which requests an overloaded front refuses, as in WeChat's overload control (Zhou et al., Overload Control
 * for Scaling WeChat Microservices, SoCC 2018). The least important class goes first. Within a class it refuses all
 * requests of some people, so that the others have a service that works.
 */

/** From the most to the least important. */
const priorities = ["core", "normal", "extra"] as const
export type Priority = (typeof priorities)[number]

/** If a wait is shorter than this share of the one before, the front catches up by itself, such as after a pause. */
const falling = 0.9
/**
 * Share of its time that an overloaded front works at least. A front that rests is late because other processes use the
 * machine. Refusals would not help then, and would go on for ever.
 */
export const busyMin = 0.95
/** Requests since the last change that justify a refusal. With fewer, something else keeps the process busy. */
export const requestsMin = 20
/** Measurements without overload after which more requests are admitted. */
const calmMin = 5
/** Smallest and largest reduction of the number of admitted requests in one step. */
const [cutMin, cutMax] = [0.95, 0.5]
const [growthMin, growthMax] = [1.01, 2]
/** The share of its time that a front should work while it refuses requests. */
const busyGoal = 0.98
/**
 * Share of the people who are served however long requests wait. Without any request, nothing would show that the
 * overload has ended.
 */
const shareMin = 0.02

/**
 * Requests under way at which a late front begins to refuse, and at which it refuses nearly all. The latter are some
 * 150 ms of work.
 */
export const backlog = { from: 48, to: 288 }

/**
 * Returns the highest limit for a late front with so many requests under way. It acts on each request. The measured
 * limit changes only once in a turn of the event loop, and a sudden surge makes turns very long.
 */
export const limitAtBacklog = (underWay: number): number =>
  clamp(priorities.length * (backlog.to - underWay) / (backlog.to - backlog.from), shareMin, priorities.length)

export interface Admission {
  /**
   * Sum of the shares of people who are served in each class: 3 means everybody, 1.4 means core requests of all people
   * and normal requests of 40 % of them.
   */
  readonly limit: () => number
  /**
   * Counts a request, and returns whether it is admitted. `person` is a number from 0 to 1 that belongs to the sender
   * (`personNumber`). `limitMax` lowers the limit for this request.
   */
  readonly admits: (priority: Priority, person: number, limitMax?: number) => boolean
  /**
   * Adapts the limit. `waitMillis` is the time that requests waited before they started, and `busyShare` the share of
   * time in which the process worked, both since the last call. Returns whether the front is overloaded: it never
   * rests, and waits are long and do not become shorter. Only refuses requests if `mayRefuse`.
   */
  readonly observe: (waitMillis: number, busyShare: number, mayRefuse: boolean) => boolean
}

const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value))

/** Returns how many of the counted requests a limit admits, if all people send equally many. */
const admittedAt = (counts: ReadonlyArray<number>, limit: number): number =>
  counts.reduce((sum, count, at) => sum + count * clamp(limit - at, 0, 1), 0)

/** Returns the limit that admits `target` of the counted requests. */
const limitFor = (counts: ReadonlyArray<number>, target: number): number => {
  let limit = 0
  let left = target
  for (const count of counts) {
    if (count > left) return Math.max(shareMin, limit + left / count)
    left -= count
    limit++
  }
  return limit
}

/** `waitMillisMax` is the longest acceptable wait in milliseconds. */
export const make = (waitMillisMax: number): Admission => {
  const classOf: Readonly<Record<Priority, number>> = { core: 0, normal: 1, extra: 2 }
  let limit: number = priorities.length
  /** Requests since the limit changed, by class, and how many of them were admitted. */
  const counts = priorities.map(() => 0)
  let admitted = 0
  let lastWait = 0
  /** Measurements without overload in a row, and the sum of their busy shares. */
  let calm = 0
  let busySum = 0

  const startCalm = (): void => {
    calm = 0
    busySum = 0
  }
  const admitTimes = (factor: number): void => {
    // Do not use `admitted` here: if few people send most requests, the limit must go on falling until it reaches one
    // of them.
    const expected = admittedAt(counts, limit)
    // The smallest growth is one more request. Otherwise a front with few requests would never return to normal.
    if (factor > 1) limit = limitFor(counts, Math.max(expected + 1, expected * factor))
    // Refuse a whole class before the next one, unless there is no time for that.
    else limit = Math.max(limitFor(counts, expected * factor), factor === cutMax ? 0 : Math.ceil(limit) - 1)
    counts.fill(0)
    admitted = 0
  }
  const grow = (busyShare: number): void => {
    calm++
    busySum += busyShare
    if (calm < calmMin) return
    admitTimes(clamp(busyGoal * calm / busySum, growthMin, growthMax))
    startCalm()
  }

  return {
    limit: () => limit,
    admits: (priority, person, limitMax = priorities.length) => {
      const at = classOf[priority]
      counts[at]!++
      if (at + person >= Math.min(limit, limitMax)) return false
      admitted++
      return true
    },
    observe: (waitMillis, busyShare, mayRefuse) => {
      const isLate = waitMillis > waitMillisMax
      const isOverloaded = isLate && busyShare >= busyMin && lastWait > waitMillisMax &&
        waitMillis >= lastWait * falling
      lastWait = waitMillis
      if (!isLate || busyShare < busyMin) grow(busyShare)
      else startCalm()
      // The longer the wait, the more it refuses: 5 % at the bound, half at three times the bound.
      if (isOverloaded && mayRefuse && admitted >= requestsMin) {
        admitTimes(clamp(2 * waitMillisMax / (waitMillis + waitMillisMax), cutMax, cutMin))
      }
      return isOverloaded
    }
  }
}
