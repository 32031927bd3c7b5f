import { assert, it } from "@effect/vitest"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { UserTimeline } from "@rookery/protocol/UserTimeline"
import { Effect, Exit, Fiber, Latch, Layer } from "effect"
import { ShardingConfig, TestRunner } from "effect/cluster"
import * as ActorCalls from "../src/ActorCalls.ts"

const [one, other] = [AccountId.make(1n), AccountId.make(2n)]

const callsOf = (SetBlock: () => Effect.Effect<void>) =>
  Effect.gen(function*() {
    const cluster = yield* Layer.build(
      Layer.provideMerge(
        UserTimeline.toLayer({ SetBlock } as never),
        Layer.merge(TestRunner.layer, ShardingConfig.layer())
      )
    )
    const limits = { readMillisMax: 10_000, writeMillisMax: 10_000 }
    return yield* Effect.provide(Effect.flatMap(ShardDirectory.make, (one) => ActorCalls.make(one, limits)), cluster)
  })

it.live("repeats a call that the actor's runner has interrupted", () =>
  Effect.gen(function*() {
    let attempts = 0
    const calls = yield* callsOf(() => ++attempts < 3 ? Effect.interrupt : Effect.void)
    assert.deepStrictEqual(yield* Effect.exit(calls.setBlock(one, other, true)), Exit.void)
    assert.strictEqual(attempts, 3)
  }))

it.live("ends a call whose caller is interrupted", () =>
  Effect.gen(function*() {
    const started = Latch.makeUnsafe()
    const calls = yield* callsOf(() => Effect.andThen(started.open, Effect.never))
    const caller = yield* Effect.forkChild(calls.setBlock(one, other, true))
    yield* Effect.andThen(started.await, Fiber.interrupt(caller))
    assert.isTrue(Exit.hasInterrupts(yield* Fiber.await(caller)))
  }))
