/** Checks Redis and its Sentinels. */
import * as SentinelUrl from "@rookery/domain/servers/SentinelUrl"
import * as UrlParts from "@rookery/domain/servers/UrlParts"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as Connection from "@rookery/store/redis/Connection"
import { takesWrites, whyUnusable } from "@rookery/store/redis/Probes"
import { Effect, Redacted } from "effect"
import { randomUUID } from "node:crypto"
import { addressOf, whatToDo } from "../dependencies/AwaitDependency.ts"
import { PREFIX } from "../dependencies/Prefix.ts"
import { type Check, clientName, failure, type Finding, type Group, ok, sizeOf, skipped, warning } from "./Check.ts"
import * as Encryption from "./Encryption.ts"

const connect = (url: string) => Connection.acquire({ url: Redacted.make(url) })
type Redis = Effect.Success<ReturnType<typeof connect>>

const call = (redis: Redis, command: string, ...args: ReadonlyArray<string | number>) =>
  Effect.map(Connection.check(clientName, redis, () => redis.call(command, ...args)), String)

/** The first version with `ZADD … GT`, and with `HELLO` without arguments. */
const oldest = "6.2"
const evict = "set maxmemory, such as 1gb, and maxmemory-policy allkeys-lru"

const advise = (reason: string): string => {
  if (/READONLY/.test(reason)) return "name the primary in REDIS_URL, or its Sentinels with redis+sentinel://"
  if (/OOM/.test(reason)) return `Redis is full: ${evict}`
  if (/MISCONF/.test(reason)) return 'Redis cannot save its data, and Rookery needs none saved: set save ""'
  if (/NOREPLICAS/.test(reason)) return "start the replicas, or lower min-replicas-to-write"
  if (/NOPERM|can't (run|access)|ACL|unknown (redis )?command/i.test(reason)) {
    return `give the user the rights ~${PREFIX}* +@read +@write +@scripting +@transaction +@connection +time +info`
  }
  return whatToDo(reason, "Redis", "REDIS_URL")
}

/** Judges the fields of `INFO`. Rookery works without that command, and some hosts refuse it. */
const byInfo = (judge: (field: (name: string) => string | undefined) => Finding) => (redis: Redis) =>
  call(redis, "INFO").pipe(
    Effect.map((text) => {
      const lines = text.split("\r\n")
      return judge((name) => lines.find((line) => line.startsWith(`${name}:`))?.slice(name.length + 1))
    }),
    Effect.catchIf(
      (error) => /NOPERM|unknown command/.test(reasonOf(error)),
      () => Effect.succeed(skipped("this user may not run INFO"))
    )
  )

const version = byInfo((field) => {
  const [redis, valkey] = [field("redis_version"), field("valkey_version")]
  if (redis === undefined) return skipped("the server does not tell")
  return redis.localeCompare(oldest, "en", { numeric: true }) < 0
    ? failure(redis, `upgrade to Redis ${oldest} or newer`)
    : ok(valkey === undefined ? redis : `Valkey ${valkey}`)
})

const eviction = byInfo((field) => {
  const [limit, policy] = [field("maxmemory"), field("maxmemory_policy")]
  if (limit === undefined || policy === undefined) return skipped("the server does not tell")
  if (limit === "0") return warning("no memory limit, so Redis can grow until the system ends it", evict)
  const message = `${policy} at ${sizeOf(Number(limit))}`
  return policy === "noeviction" ? failure(`${message}: once it is full, Redis refuses all writes`, evict) : ok(message)
})

/** One command of each kind that Rookery sends. A script is not interrupted, and each key is deleted at once. */
const commandsScript = `
local key = KEYS[1]
redis.call('DEL', key)
redis.call('TIME')
for _, command in ipairs({
  {'GET'}, {'INCRBY', 1}, {'PTTL'}, {'EXPIRE', 1}, {'PEXPIRE', 1}, {'UNLINK'},
  {'HSET', 'a', 1}, {'HMGET', 'a'}, {'ZADD', 1, 'a'}, {'ZCARD'}
}) do
  redis.call(command[1], key, unpack(command, 2))
  redis.call('DEL', key)
end`

const writes = Effect.fnUntraced(function*(redis: Redis) {
  const prefix = `${PREFIX}doctor:${randomUUID()}:`
  const key = `${prefix}probe`
  yield* takesWrites(clientName, redis, prefix)
  yield* call(redis, "DEL", key)
  yield* call(redis, "EVAL", commandsScript, 1, key)
  yield* Connection.check(clientName, redis, () => redis.multi().get(key).exec())
  return ok("takes writes, scripts and transactions")
}, Effect.uninterruptible)

/** Rookery works while one Sentinel answers, so a problem of one is only a warning. */
const sentinelCheck = (url: SentinelUrl.SentinelUrl, sentinel: UrlParts.Address, index: number): Check => {
  const address = UrlParts.format(sentinel)
  const login = [url.sentinelUsername, url.sentinelPassword].map((part) => encodeURIComponent(part ?? "")).join(":")
  const advice = `without enough Sentinels there is no failover: let each one of REDIS_URL run and monitor ${url.name}`
  return {
    name: `Redis Sentinel ${index + 1}`,
    advise: () => advice,
    run: connect(`${url.usesTls ? "rediss" : "redis"}://${login}@${address}`).pipe(
      Effect.flatMap((redis) => call(redis, "SENTINEL", "CKQUORUM", url.name)),
      Effect.match({
        onSuccess: () => ok(`${address} has the quorum for a failover`),
        onFailure: (error) => warning(`${address}: ${reasonOf(error)}`, advice)
      })
    )
  }
}

export const make = (url: string): Group => {
  const sentinel = SentinelUrl.parse(url)
  const hosts = sentinel?.sentinels.map(({ host }) => host) ?? [new URL(url).hostname]
  const connection = "Redis connection"
  const usable = (reason: string | undefined): Finding => {
    const [problem, advice = ""] = reason?.split(". ") ?? []
    return problem === undefined ? ok(addressOf(url)) : failure(problem, advice)
  }
  const later = (name: string, run: (redis: Redis) => Check["run"]): Check => ({
    name,
    needs: [connection],
    advise,
    run: Effect.flatMap(connect(url), run)
  })
  const tls = Encryption.judge(hosts, /^rediss/i.test(url), "start REDIS_URL with rediss")
  return [
    { name: connection, advise, run: Effect.map(Effect.flatMap(connect(url), whyUnusable), usable) },
    { name: "Redis TLS", needs: [connection], advise, run: Effect.succeed(tls) },
    later("Redis version", version),
    later("Redis writes", writes),
    later("Redis eviction", eviction),
    ...sentinel?.sentinels.map((address, i) => sentinelCheck(sentinel, address, i)) ?? []
  ]
}
