/**
 * Notes what a request is waiting for, so that a slow one can be sampled. Nothing here reads a clock: an ordinary
 * request only adds to a short list, and removes from it.
 */
import { Context, Effect } from "effect"

/**
 * Where a request's time goes. `front` is a queue of the front, or its busy event loop. The time of `runners` and
 * `cells` includes their own waits for Postgres.
 */
export const places = ["front", "postgres", "runners", "cells", "other"] as const
export type Place = (typeof places)[number]

/** A request, or work that requests share, such as the loads of one cache. It lists its current waits, oldest first. */
export interface Waiter extends Array<Place | Waiter> {}

export const Current = Context.Reference<Waiter | undefined>("rookery/Waiter", { defaultValue: () => undefined })

/** Runs `effect`, and notes its waits in `waiter`. */
export const as = <A, E, R>(waiter: Waiter, effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.provideService(effect, Current, waiter)

/** Marks `effect` as a wait for a place, or for shared work. */
export const on = (target: Place | Waiter) => <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.withFiber((fiber) => {
    const waiter = fiber.getRef(Current)
    if (waiter === undefined) return effect
    waiter.push(target)
    return Effect.onExitPrimitive(effect, () => void waiter.splice(waiter.lastIndexOf(target), 1))
  })

/** Follows the oldest waits to a place. `seen` ends a cycle, as when a cache's load reads the same cache. */
export const placeOf = (waiter: Waiter, seen: Set<Waiter> = new Set()): Place => {
  seen.add(waiter)
  for (const target of waiter) {
    const place = typeof target === "string" ? target : seen.has(target) ? "other" : placeOf(target, seen)
    if (place !== "other") return place
  }
  return "other"
}
