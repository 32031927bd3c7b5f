/** Measures how the CPU time of a function grows with its input. Time in which other processes run does not count. */
import { setTimeout } from "node:timers/promises"

type Call = () => unknown

export interface Growth {
  /** Shortest measured time of one call, in milliseconds. */
  readonly small: number
  readonly large: number
}

/** Shorter times are harmless, and too short to measure well. Milliseconds. */
const harmless = 1
/** Minimum length of a measurement; short calls are repeated until then. Milliseconds. */
const spanMin = 0.5
const timesPerRound = 5
/** Garbage collection and cold processor caches can disturb a round, so we repeat it after a pause (in milliseconds). */
const roundsMax = 12
const pause = 50

/** Of this thread, since the compiler and the garbage collector have others. */
const cpuMillis = (): number => {
  // Linux brings a running thread's time up to date only at a tick of the scheduler, or for this call.
  process.cpuUsage()
  const { system, user } = process.threadCpuUsage()
  return (user + system) / 1_000
}

const timeOf = async (call: Call, times = 1): Promise<number> => {
  const startedAt = cpuMillis()
  for (let i = 0; i < times; i++) await call()
  return (cpuMillis() - startedAt) / times
}

const timesFor = async (call: Call): Promise<number> => {
  let times = 1
  while (times < 4_096 && await timeOf(call, times) * times < spanMin) times *= 2
  return times
}

/**
 * Measures both calls in turn and takes the best of five. Repeats this if `large` took more than `ratioMax` times as
 * long. Undefined if `large` is too fast to measure.
 */
export const growthOf = async (small: Call, large: Call, ratioMax: number): Promise<Growth | undefined> => {
  // The first calls include the compilation of the code.
  if (Math.min(await timeOf(large), await timeOf(large), await timeOf(large)) < harmless) return undefined
  const times = await timesFor(small)
  const best = { small: Infinity, large: Infinity }
  for (let round = 0; round < roundsMax; round++) {
    for (let i = 0; i < timesPerRound; i++) {
      best.small = Math.min(best.small, await timeOf(small, times))
      best.large = Math.min(best.large, await timeOf(large))
    }
    if (best.large <= ratioMax * best.small) break
    await setTimeout(pause)
  }
  return best
}
