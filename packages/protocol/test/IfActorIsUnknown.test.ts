/** Uses Effect's real sharding, so it fails if Effect rewords its defect for an unknown actor. */
import { assert, it } from "@effect/vitest"
import { Effect, Fiber } from "effect"
import { Entity, TestRunner } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { TestClock } from "effect/testing"
import { ifActorIsUnknown } from "../src/IfActorIsUnknown.ts"

const Unregistered = Entity.make("Unregistered", [Rpc.make("Call")])

it.effect("a call to a kind of actor that the runner lacks takes the fallback", () =>
  Effect.gen(function*() {
    const call = (yield* Unregistered.client)("1").Call()
    const fiber = yield* Effect.forkChild(ifActorIsUnknown(call, Effect.succeed("fallback")))
    // A runner that has just started waits for the actor to be registered.
    yield* Effect.repeat(TestClock.adjust("10 seconds"), { times: 15 })
    assert.strictEqual(yield* Fiber.join(fiber), "fallback")
  }).pipe(Effect.provide(TestRunner.layer)))
