import { assert, describe, it } from "@effect/vitest"
import * as LocalCalls from "@rookery/cluster/sharding/LocalCalls"
import * as LocalSharding from "@rookery/cluster/sharding/LocalSharding"
import { defaultKnobs } from "@rookery/cluster/sharding/ShardingSettings"
import { Context, Effect, Exit, Fiber, Latch, Layer, Schema, Scope } from "effect"
import { Entity, Sharding } from "effect/cluster"
import { Rpc } from "effect/rpc"

const Way = Rpc.make("Way", {
  payload: { text: Schema.String.check(Schema.isMaxLength(5)) },
  success: Schema.String,
  error: Schema.String
})
const Wait = Rpc.make("Wait", { payload: { isStubborn: Schema.Boolean } })
const Other = Rpc.make("Other", { success: Schema.String })
const Probe = Entity.make("Probe", [Way, Wait, Other])

/** Only a message that came through RPC has a request id. */
const wayOf = (request: object) => "requestId" in request ? "rpc" : "local"

/** Starts the actor `a`. */
const start = Effect.gen(function*() {
  const state = { holdsShards: true, waiting: 0 }
  const release = Latch.makeUnsafe()
  const waiting = Effect.acquireUseRelease(
    Effect.sync(() => state.waiting++),
    () => release.await,
    () => Effect.sync(() => state.waiting--)
  )
  const actors = Probe.toLayer(
    {
      Way: (request) =>
        request.payload.text === "fail"
          ? Effect.fail("refused")
          : Effect.succeed(`${request.address.entityId} ${wayOf(request)}`),
      Wait: ({ payload }) => payload.isStubborn ? Effect.uninterruptible(waiting) : waiting,
      Other: (request) => Effect.succeed(wayOf(request))
    },
    { concurrency: "unbounded", disableFatalDefects: true, mailboxCapacity: 2 }
  )
  const losingShards = Layer.effect(
    Sharding.Sharding,
    Effect.map(Sharding.Sharding, (real) => ({ ...real, hasShardId: (id) => state.holdsShards && real.hasShardId(id) }))
  )
  const sharding = yield* Layer.build(
    LocalCalls.layer({ Probe: [Way, Wait] }).pipe(
      Layer.provide(losingShards),
      Layer.provide(LocalSharding.layer({ ...defaultKnobs, shardsPerGroup: 3 }))
    )
  )
  const scope = yield* Scope.fork(yield* Effect.scope)
  yield* Effect.provideContext(Layer.buildWithScope(actors, scope), sharding)
  const of = yield* Context.get(sharding, Sharding.Sharding).makeClient(Probe)
  assert.strictEqual(yield* of("a").Way({ text: "" }), "a rpc")
  const wait = Effect.forkChild(of("a").Wait({ isStubborn: false }), { startImmediately: true })
  return { of, release, state, stop: Scope.close(scope, Exit.void), wait }
})

describe("local calls", () => {
  it.live("reach the running actor with the id, for the listed messages", () =>
    Effect.gen(function*() {
      const { of } = yield* start
      assert.strictEqual(yield* of("a").Way({ text: "" }), "a local")
      assert.strictEqual(yield* Effect.flip(of("a").Way({ text: "fail" })), "refused")
      assert.strictEqual(yield* of("a").Other(), "rpc")
      assert.strictEqual(yield* of("b").Way({ text: "" }), "b rpc")
      assert.strictEqual(yield* of("b").Way({ text: "" }), "b local")
    }))

  it.live("check the payload", () =>
    Effect.gen(function*() {
      const { of } = yield* start
      assert.isTrue(Exit.hasDies(yield* Effect.exit(of("a").Way({ text: "too long" }))))
      assert.strictEqual(yield* of("a").Way({ text: "" }), "a local")
    }))

  it.live("leave a shard that the process does not hold to the cluster", () =>
    Effect.gen(function*() {
      const { of, state } = yield* start
      state.holdsShards = false
      assert.strictEqual(yield* of("a").Way({ text: "" }), "a rpc")
    }))

  it.live("are refused by a full mailbox, until a caller leaves", () =>
    Effect.gen(function*() {
      const { of, state, wait } = yield* start
      const first = yield* wait
      yield* wait
      assert.propertyVal(yield* Effect.flip(of("a").Way({ text: "" })), "_tag", "MailboxFull")
      yield* Fiber.interrupt(first)
      assert.strictEqual(state.waiting, 1)
      assert.strictEqual(yield* of("a").Way({ text: "" }), "a local")
    }))

  it.live("keep a deadline, although the handler cannot be interrupted", () =>
    Effect.gen(function*() {
      const { of, release, state } = yield* start
      const late = yield* Effect.flip(Effect.timeout(of("a").Wait({ isStubborn: true }), 10))
      assert.strictEqual(late._tag, "TimeoutError")
      assert.strictEqual(state.waiting, 1)
      yield* release.open
    }))

  it.live("end when their actor stops", () =>
    Effect.gen(function*() {
      const { state, stop, wait } = yield* start
      const call = yield* wait
      yield* stop
      assert.isTrue(Exit.hasInterrupts(yield* Fiber.await(call)))
      assert.strictEqual(state.waiting, 0)
    }))
})
