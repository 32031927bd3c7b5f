import { assert, describe, it } from "@effect/vitest"
import * as RunnerBreaker from "@rookery/cluster/sharding/RunnerBreaker"
import * as ClusterHealth from "@rookery/observe/ClusterHealth"
import { NotSent } from "@rookery/protocol/Errors"
import { Effect, Latch } from "effect"
import { ClusterError, EntityAddress, EntityId, EntityType, RunnerAddress, ShardId } from "effect/cluster"
import { TestClock } from "effect/testing"

const actorOf = (kind: string) =>
  EntityAddress.make({
    shardId: ShardId.make("default", 1),
    entityType: EntityType.make(kind),
    entityId: EntityId.make("1")
  })
const author = actorOf("Author")

/** Starts a breaker with one request that is never answered. Returns a function that sends further ones. */
const start = Effect.fnUntraced(function*(ping: Effect.Effect<void>) {
  const breaker = RunnerBreaker.make({
    address: RunnerAddress.make("runner", 1),
    ping,
    failoverMillis: 6_000,
    now: () => 0
  })
  yield* Effect.forkScoped(breaker.watch)
  yield* Effect.forkScoped(breaker.guard(author, Effect.never))
  return (answer: Parameters<typeof breaker.guard>[1] = Effect.void, actor = author) =>
    Effect.match(breaker.guard(actor, answer), {
      onSuccess: () => "sent",
      onFailure: (error) => error instanceof NotSent ? "refused" : error._tag
    })
})

describe("the breaker of a runner", () => {
  it.effect("stays closed while actors wait or shards move", () =>
    Effect.gen(function*() {
      const send = yield* start(Effect.void)
      const moved = yield* Effect.replicateEffect(
        send(Effect.fail(new ClusterError.EntityNotAssignedToRunner({ address: author }))),
        200
      )
      assert.notInclude(moved, "refused")
      yield* TestClock.adjust(20_000)
      assert.deepStrictEqual([yield* send(), ClusterHealth.state.overloadedRunners], ["sent", 0])
    }))

  it.effect("holds requests for the next owner, refuses them if none comes, and closes with the first answer", () =>
    Effect.gen(function*() {
      const awake = yield* Latch.make()
      const send = yield* start(awake.await)
      yield* TestClock.adjust(2_000)
      assert.strictEqual(yield* send(), "RunnerUnavailable")
      yield* TestClock.adjust(6_000)
      assert.strictEqual(yield* send(), "refused")
      yield* awake.open
      yield* TestClock.adjust(200)
      assert.strictEqual(yield* send(), "sent")
    }))

  it.effect("reports a busy runner as overloaded, and goes on sending", () =>
    Effect.gen(function*() {
      let waitMillis = 500
      const send = yield* start(Effect.suspend(() => Effect.sleep(waitMillis)))
      yield* TestClock.adjust(5_000)
      assert.deepStrictEqual([yield* send(), ClusterHealth.state.overloadedRunners], ["sent", 1])
      waitMillis = 1
      yield* TestClock.adjust(1_000)
      assert.strictEqual(ClusterHealth.state.overloadedRunners, 0)
    }))

  it.effect("throttles only the kind of actor that refuses", () =>
    Effect.gen(function*() {
      const send = yield* start(Effect.void)
      assert.include(
        yield* Effect.replicateEffect(send(Effect.fail(new ClusterError.MailboxFull({ address: author }))), 200),
        "refused"
      )
      assert.notInclude(yield* Effect.replicateEffect(send(Effect.void, actorOf("TimelineShard")), 20), "refused")
    }))
})
