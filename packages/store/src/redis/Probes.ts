/** Checks whether a Redis server can do what Rookery needs. */
import { Effect } from "effect"
import type { Redis } from "ioredis"
import type { StoreError } from "../StoreError.ts"
import { check } from "./Connection.ts"

const keepMillis = 1_000

/** Writes a key that expires at once. A replica, and a server that is full, answer `PING` but fail here. */
export const takesWrites = (operation: string, redis: Redis, keyPrefix: string): Effect.Effect<void, StoreError> =>
  Effect.asVoid(check(operation, redis, () => redis.set(`${keyPrefix}probe`, "", "PX", keepMillis)))

/** Modes of a server that Rookery cannot use. */
const unusable = new Map([
  [
    "cluster",
    "it is a Redis Cluster, which refuses commands with keys of several slots, and Rookery sends such commands. " +
    "Use one server, or a primary with replicas and Sentinel"
  ],
  ["sentinel", "it is a Sentinel. Name it as redis+sentinel://host:26379/name-of-the-primary"]
])

/** `HELLO` needs no permission, unlike `INFO`. Some proxies do not know it. */
const modeOf = async (redis: Redis): Promise<unknown> => {
  try {
    const fields = await redis.call("HELLO") as ReadonlyArray<unknown>
    return fields[fields.indexOf("mode") + 1]
  } catch (error) {
    if (error instanceof Error && error.name === "ReplyError" && error.message.startsWith("ERR")) return "standalone"
    throw error
  }
}

/** Returns why this kind of server can never work, or undefined. Fails if it does not answer. */
export const whyUnusable = (redis: Redis): Effect.Effect<string | undefined, StoreError> =>
  Effect.map(check("Redis.mode", redis, () => modeOf(redis)), (mode) => unusable.get(String(mode)))
