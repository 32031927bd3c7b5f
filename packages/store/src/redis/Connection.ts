/** A connection to Redis that fails fast while the server is down, and reconnects by itself. */
import * as Outages from "@rookery/observe/Outages"
import { Effect, Redacted } from "effect"
import { Redis } from "ioredis"
import { StoreError } from "../StoreError.ts"

export interface Connection {
  /** `redis://host:port/database`. */
  readonly url: Redacted.Redacted
}

const commandMillisMax = 2_000
const connectMillisMax = 2_000
const reconnectMillisMax = 1_000

const open = (settings: Connection): Redis =>
  new Redis(Redacted.value(settings.url), {
    lazyConnect: true,
    connectTimeout: connectMillisMax,
    commandTimeout: commandMillisMax,
    enableOfflineQueue: false,
    autoResendUnfulfilledCommands: false,
    maxRetriesPerRequest: 0,
    retryStrategy: (attempt) => Math.min(reconnectMillisMax, 20 * 2 ** Math.min(attempt, 10))
  })

/** The error that ended each connection. Commands during an outage report only that there is no connection. */
const reasons = new WeakMap<Redis, Error>()

/** Asks for a check of Redis. The client reports every failed attempt, but the check logs an outage only once. */
const requestCheck = (): void => Outages.requestCheck("Redis")

/** Waits for the first connection as long as one attempt takes. After that, the client reconnects in the background. */
const connect = (redis: Redis) =>
  Effect.suspend(() => {
    redis.on("error", (reason) => {
      reasons.set(redis, reason)
      requestCheck()
    })
    redis.on("ready", () => reasons.delete(redis))
    return Effect.tryPromise({ try: () => redis.connect(), catch: (cause) => cause })
  }).pipe(
    Effect.timeout(connectMillisMax),
    Effect.catch(() => Effect.sync(requestCheck))
  )

/** Opens a connection that closes with the scope. */
export const acquire = (settings: Connection) =>
  Effect.acquireRelease(
    Effect.sync(() => open(settings)),
    (redis) => Effect.sync(() => redis.disconnect())
  ).pipe(Effect.tap(connect))

/**
 * Runs commands even while the circuit breaker is open. Use it to delete outdated data, which a slow Redis would
 * otherwise keep.
 */
export const attemptAlways = <A>(operation: string, run: () => Promise<A>): Effect.Effect<A, StoreError> =>
  Effect.tryPromise({ try: run, catch: (cause) => new StoreError({ operation, cause }) })

/** Runs commands. Fails at once while Redis is away or slow. */
export const attempt = <A>(operation: string, run: () => Promise<A>): Effect.Effect<A, StoreError> =>
  Effect.suspend(() => {
    const breaker = Outages.breakers.Redis
    return breaker.isOpen()
      ? Effect.fail(new StoreError({ operation, cause: breaker.refuse() }))
      : attemptAlways(operation, run)
  })

/** Checks whether the server answers. A failure includes the reason for the lost connection. */
export const ping = (operation: string, redis: Redis): Effect.Effect<void, StoreError> =>
  Effect.tryPromise({
    try: () => redis.ping(),
    catch: (cause) => new StoreError({ operation, cause: reasons.get(redis) ?? cause })
  }).pipe(Effect.asVoid)

type Replies = Awaited<ReturnType<ReturnType<Redis["pipeline"]>["exec"]>>

/** Returns all replies, or throws the first error among them. */
export const settled = (replies: Replies): ReadonlyArray<unknown> => {
  if (replies === null) throw new Error("the transaction was not run")
  return replies.map(([error, reply]) => {
    if (error) throw error
    return reply
  })
}
