/** Answers the polling of all datacenters from one read, so that more datacenters cause no more reads. */
import { Effect, Fiber, type Scope } from "effect"

export interface Shared<A> {
  readonly value: A
  /** The time from the start of the read to the poll. */
  readonly ageMillis: number
}

/** No `asker` gets the same read twice, so a datacenter that asks again sees what has changed meanwhile. */
export type SharedRead<A, E> = (asker?: number) => Effect.Effect<Shared<A>, E>

/** How long a read is shared. The time counts from its start, so a read that fails or hangs expires like any other. */
export const lifeMillis = 1_000

interface Read<A, E> {
  readonly fiber: Fiber.Fiber<A, E>
  readonly startedAt: number
  readonly askers: Set<number>
}

/** `read` needs a time limit of its own: it continues when an asker gives up. */
export const make = <A, E>(read: Effect.Effect<A, E>): Effect.Effect<SharedRead<A, E>, never, Scope.Scope> =>
  Effect.map(Effect.scope, (scope) => {
    let latest: Read<A, E> | undefined
    return Effect.fnUntraced(function*(asker?: number) {
      const now = performance.now()
      const isRepeat = asker !== undefined && latest?.askers.has(asker) === true
      if (latest === undefined || now - latest.startedAt >= lifeMillis || isRepeat) {
        latest = { fiber: yield* Effect.forkIn(read, scope), startedAt: now, askers: new Set() }
      }
      const { askers, fiber, startedAt } = latest
      if (asker !== undefined) askers.add(asker)
      return { value: yield* Fiber.join(fiber), ageMillis: Math.floor(now - startedAt) }
    })
  })
