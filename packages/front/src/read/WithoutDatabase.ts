/** What a front does to answer reads from memory while Postgres is unavailable (decision 153). */
import * as Outages from "@rookery/observe/Outages"
import { Effect } from "effect"

/** How long after its expiry a cache entry may be used at most, in milliseconds. */
export const graceMillisMax = 15 * 60_000

/** Whether answers come from memory alone. They may then be old or incomplete. */
export const isActive = (): boolean => Outages.isDown("Postgres")

/**
 * How long after its expiry a cache entry may be used now, in milliseconds. Perhaps others still reach Postgres, and
 * revoke a token or delete a post. So this is 0 unless the bus can announce that.
 */
export const graceMillis = (): number => isActive() && !Outages.isDown("NATS") ? graceMillisMax : 0

/**
 * Runs a query, or returns `fallback` while Postgres is unavailable. Never use it for data that decides who may see
 * something.
 */
export const orElse = <A, E>(query: Effect.Effect<A, E>, fallback: A): Effect.Effect<A, E> =>
  isActive() ? Effect.succeed(fallback) : query
