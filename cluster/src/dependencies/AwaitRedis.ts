/** Waits for Redis at the start. It loads the client, so import it only if there is a Redis. */
import { acquire } from "@rookery/store/redis/Connection"
import { whyUnusable } from "@rookery/store/redis/Probes"
import { Data, Effect, Redacted } from "effect"
import { addressOf, awaitDependency, type DependencyError, type RetryPolicy } from "./AwaitDependency.ts"

export class RedisUnusable extends Data.TaggedError("RedisUnusable")<{ readonly message: string }> {}

/**
 * Fails at once for a kind of server that can never work. One that takes no writes at the moment is accepted: Rookery
 * works without it, and a full Redis must not keep a cluster from restarting.
 */
export const awaitRedis = (
  url: string,
  retryPolicy: RetryPolicy
): Effect.Effect<void, DependencyError | RedisUnusable> =>
  Effect.scoped(Effect.gen(function*() {
    const redis = yield* acquire({ url: Redacted.make(url) })
    let reason: string | undefined
    const probe = Effect.map(whyUnusable(redis), (found) => reason = found)
    yield* awaitDependency({ name: "Redis", setting: "REDIS_URL", url, probe, retryPolicy })
    if (reason === undefined) return
    return yield* new RedisUnusable({ message: `REDIS_URL names ${addressOf(url)}, which cannot be used: ${reason}` })
  }))
