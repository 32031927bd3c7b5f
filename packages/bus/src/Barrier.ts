/**
 * Lets a process wait for a round trip to the bus. After it, the bus has this process's earlier messages, and this
 * process has every message that the bus had received earlier. So if a writer passes a barrier before it answers, and a
 * reader before it trusts its cache, the reader has seen the writer's invalidation.
 */
import { Effect, Exit } from "effect"
import type { Bus } from "./Bus.ts"

/** Returns false if the bus is unreachable or slow. Callers that arrive together share a round trip. */
export type Barrier = Effect.Effect<boolean>

/** Longest wait for one round trip, in milliseconds. After a slower one, nobody waits until the bus answers again. */
export const waitMillisMax = 250

type Caller = (result: Effect.Effect<boolean>) => void

const passed = Effect.succeed(true)
const failed = Effect.succeed(false)

/** A bus within one process has delivered a message when `publish` ends. */
export const isNeeded = ({ ping }: Pick<Bus["Service"], "ping">): boolean => ping !== Effect.void

export const make = ({ ping }: Pick<Bus["Service"], "ping">): Barrier => {
  if (!isNeeded({ ping })) return passed
  /** Callers of the next round trip. A round trip in flight may have begun before their messages. */
  let waiting: Array<Caller> = []
  let isInFlight = false
  let isAnswering = true

  const start = (): void => {
    const callers = waiting
    waiting = []
    const release = (all: Array<Caller>, result: Effect.Effect<boolean>): void => {
      for (const resume of all.splice(0)) resume(result)
    }
    let hasEnded = false
    const giveUp = (): void => {
      if (hasEnded) return
      isAnswering = false
      release(callers, failed)
      release(waiting, failed)
    }
    // Timers run before sockets are read. If this process was busy, the response may be waiting there.
    const timer = setTimeout(() => setImmediate(giveUp), waitMillisMax)
    Effect.runFork(ping).addObserver((exit) => {
      hasEnded = true
      clearTimeout(timer)
      isAnswering = Exit.isSuccess(exit)
      isInFlight = false
      release(callers, isAnswering ? passed : failed)
      if (waiting.length > 0) schedule()
    })
  }
  const schedule = (): void => {
    if (isInFlight) return
    isInFlight = true
    setImmediate(start)
  }
  return Effect.callback((resume) => {
    schedule()
    if (isAnswering) waiting.push(resume)
    else resume(failed)
  })
}

const byPing = new WeakMap<Bus["Service"]["ping"], Barrier>()

/** Returns the one barrier of a connection, so that all its users share round trips and know of a silent bus. */
export const shared = (bus: Pick<Bus["Service"], "ping">): Barrier => {
  if (!byPing.has(bus.ping)) byPing.set(bus.ping, make(bus))
  return byPing.get(bus.ping)!
}
