/** Shared results in Redis. One hash has a result and its lease. All times come from the clock of Redis. */
import { Effect, Layer } from "effect"
import type { Redis } from "ioredis"
import { randomUUID } from "node:crypto"
import { crc32 } from "node:zlib"
import { acquire, attempt, type Connection } from "../redis/Connection.ts"
import { type Lease, SharedResults } from "./SharedResults.ts"

export interface Settings extends Connection {
  /** Prefix of every key; each database has its own. */
  readonly keyPrefix: string
}

/**
 * Clients choose what they search for, so keys share a fixed number of hashes. A key replaces the other one in its
 * hash.
 */
const slots = 4_096

const readClock = `
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)`

/** Returns whether the caller got the lease, the age of the result, and its text. */
const lookUpScript = `${readClock}
local key, token, freshMillis, staleMillis, leaseMillis = unpack(ARGV)
if redis.call('HGET', KEYS[1], 'key') ~= key then redis.call('DEL', KEYS[1]) end
local text, savedAt, leasedUntil = unpack(redis.call('HMGET', KEYS[1], 'text', 'savedAt', 'leasedUntil'))
local age = math.max(0, now - (savedAt or 0))
if age < tonumber(freshMillis) or now < tonumber(leasedUntil or 0) then return {0, age, text} end
redis.call('HSET', KEYS[1], 'key', key, 'token', token, 'leasedUntil', now + leaseMillis)
redis.call('PEXPIRE', KEYS[1], staleMillis)
return {1, age, text}`

/** Ends the lease with this token, and saves the text if there is one. */
const finishScript = `${readClock}
local token, text = unpack(ARGV)
if redis.call('HGET', KEYS[1], 'token') ~= token then return end
redis.call('HDEL', KEYS[1], 'token', 'leasedUntil')
if text then redis.call('HSET', KEYS[1], 'text', text, 'savedAt', now) end`

const leaseOf = (redis: Redis, slot: string, token: string): Lease => ({
  save: (text) => Effect.asVoid(attempt("SharedResults.save", () => redis.eval(finishScript, 1, slot, token, text))),
  release: Effect.asVoid(attempt("SharedResults.release", () => redis.eval(finishScript, 1, slot, token)))
})

const make = (redis: Redis, { keyPrefix }: Settings): SharedResults["Service"] => ({
  lookUp: (key, { freshMillis, leaseMillis, staleMillis }) =>
    attempt("SharedResults.lookUp", async () => {
      const slot = `${keyPrefix}result:${crc32(key) % slots}`
      const token = randomUUID()
      const reply = await redis.eval(lookUpScript, 1, slot, key, token, freshMillis, staleMillis, leaseMillis)
      const [isGranted, ageMillis, text] = reply as readonly [0 | 1, number, string | null]
      return {
        result: text === null || ageMillis >= staleMillis ? undefined : { text, ageMillis },
        lease: isGranted === 1 ? leaseOf(redis, slot, token) : undefined
      }
    })
})

/** Can also start while Redis is down. */
export const layer = (settings: Settings): Layer.Layer<SharedResults> =>
  Layer.effect(SharedResults, Effect.map(acquire(settings), (redis) => make(redis, settings)))
