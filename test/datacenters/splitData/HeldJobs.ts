/** Keeps the sweep from starting until a test lets it, and repair for good: it would hide what a split forgets. */
import * as Jobs from "@rookery/observe/Jobs"
import { Effect, Latch } from "effect"

export const make = () => {
  const sweep = Latch.makeUnsafe(false)
  const aroundRounds: typeof Jobs.AroundRounds.Service = (name, round) => {
    if (/^repair-(?:recent|hourly|older|all)/.test(name)) return Jobs.idle(Effect.never)
    return name === "split-sweep" ? Effect.andThen(Jobs.idle(sweep.await), round) : round
  }
  return { startSweep: sweep.open, provide: Effect.provideService(Jobs.AroundRounds, aroundRounds) }
}
