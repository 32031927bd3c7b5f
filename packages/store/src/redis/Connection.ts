/** A connection to Redis that fails fast while the server is down, and reconnects by itself. */
import * as SentinelUrl from "@rookery/domain/servers/SentinelUrl"
import * as Outages from "@rookery/observe/Outages"
import { Effect, Redacted } from "effect"
import { Redis, type RedisOptions } from "ioredis"
import { isIP } from "node:net"
import { StoreError } from "../StoreError.ts"

export interface Connection {
  /** `redis://host:port/database`, `rediss:` for TLS, or what `SentinelUrl` reads. */
  readonly url: Redacted.Redacted
}

const commandMillisMax = 2_000
const connectMillisMax = 2_000
const reconnectMillisMax = 1_000
/** A server that sends nothing for this long after a command may be gone for good, and its address may have moved. */
const silenceMillisMax = 5_000

/** The error that ended each connection. Commands during an outage report only that there is no connection. */
const reasons = new WeakMap<Redis, Error>()

const sentinelOptions = (url: SentinelUrl.SentinelUrl) => ({
  sentinels: [...url.sentinels],
  name: url.name,
  db: url.database,
  username: url.username ?? "",
  password: url.password ?? "",
  sentinelUsername: url.sentinelUsername ?? "",
  sentinelPassword: url.sentinelPassword ?? "",
  sentinelCommandTimeout: commandMillisMax,
  ...(url.usesTls ? { enableTLSForSentinelMode: true, tls: {}, sentinelTLS: {} } : {})
})

/** Hosts that serve many databases on one address choose by SNI. The client sends none by itself. */
const tlsOptions = (url: string) => {
  const { hostname = "", protocol } = URL.parse(url) ?? {}
  if (protocol !== "rediss:") return {}
  return { tls: isIP(hostname) !== 0 || hostname.startsWith("[") ? {} : { servername: hostname } }
}

const open = (settings: Connection): Redis => {
  const url = Redacted.value(settings.url)
  const options = {
    lazyConnect: true,
    connectTimeout: connectMillisMax,
    commandTimeout: commandMillisMax,
    socketTimeout: silenceMillisMax,
    enableOfflineQueue: false,
    autoResendUnfulfilledCommands: false,
    maxRetriesPerRequest: 0,
    // A managed Redis could otherwise replace the URL's host with one node's address, and raise the timeouts.
    maintNotifications: "disabled",
    retryStrategy: (attempt) => Math.min(reconnectMillisMax, 20 * 2 ** Math.min(attempt, 10)),
    // After a failover, the address leads to the new primary, while open connections stay with the old one.
    reconnectOnError: (error): boolean => {
      const isReplica = error.message.includes("READONLY")
      if (isReplica) reasons.set(redis, error)
      return isReplica
    }
  } satisfies RedisOptions
  const sentinel = SentinelUrl.parse(url)
  const redis: Redis = sentinel === undefined
    ? new Redis(url, { ...options, ...tlsOptions(url) })
    : new Redis({ ...options, ...sentinelOptions(sentinel) })
  return redis
}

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

/** Runs commands. Fails at once while Redis is unavailable or slow. */
export const attempt = <A>(operation: string, run: () => Promise<A>): Effect.Effect<A, StoreError> =>
  Effect.suspend(() => {
    const breaker = Outages.breakers.Redis
    return breaker.isOpen()
      ? Effect.fail(new StoreError({ operation, cause: breaker.refuse() }))
      : attemptAlways(operation, run)
  })

/** Runs a check. A failure includes the reason for the lost connection. */
export const check = <A>(operation: string, redis: Redis, run: () => Promise<A>): Effect.Effect<A, StoreError> =>
  Effect.tryPromise({ try: run, catch: (cause) => new StoreError({ operation, cause: reasons.get(redis) ?? cause }) })

type Replies = Awaited<ReturnType<ReturnType<Redis["pipeline"]>["exec"]>>

/** Returns all replies, or throws the first error among them. */
export const settled = (replies: Replies): ReadonlyArray<unknown> => {
  if (replies === null) throw new Error("the transaction was not run")
  return replies.map(([error, reply]) => {
    if (error) throw error
    return reply
  })
}
