/** What every part of a runner needs: its settings, a clock, and a way to run work in the background. */
import * as Tracing from "@rookery/observe/Tracing"
import { Effect, FiberSet, type Scope } from "effect"
import { randomInt } from "node:crypto"
import type { Settings } from "./Settings.ts"

const tokenMax = 2 ** 47

export interface Runtime {
  /**
   * Identifies this process. It changes with every restart. Clients use it to learn which shards are on the same
   * runner.
   */
  readonly token: number
  readonly settings: Settings
  /** Runs work that continues after its actor has stopped. It ends with the runner, and stays in the caller's trace. */
  readonly runFork: (effect: Effect.Effect<void>) => void
  readonly now: () => number
}

export const make = (settings: Settings): Effect.Effect<Runtime, never, Scope.Scope> =>
  Effect.map(FiberSet.makeRuntime<never, void, never>(), (run) => ({
    token: 1 + randomInt(tokenMax),
    settings,
    runFork: (effect) => run(Tracing.under(Tracing.current(), effect)),
    now: () => Date.now()
  }))
