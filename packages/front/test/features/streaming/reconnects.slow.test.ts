/** Connects and disconnects of many people at once, between a front's calls and a real runner. */
import { assert, inject, it } from "@effect/vitest"
import * as Metrics from "@rookery/observe/Metrics"
import { Unavailable } from "@rookery/protocol/Errors"
import { connectionsMax } from "@rookery/protocol/Publisher"
import * as SessionEnvelopes from "@rookery/protocol/sessions/SessionEnvelopes"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import * as NoSnapshots from "@rookery/testkit/NoSnapshots"
import { largestStep } from "@rookery/testkit/runner/Steps"
import { eventually } from "@rookery/testkit/runner/Waiting"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Fiber, identity, Latch, Stream } from "effect"
import { Sharding } from "effect/cluster"
import { SqlClient } from "effect/sql"
import * as ActorCalls from "../../../src/ActorCalls.ts"

const limits = { readMillisMax: 60_000, writeMillisMax: 60_000 }

const addPeople = Effect.fnUntraced(function*(count, { shardOf }) {
  const sql = yield* SqlClient.SqlClient
  const shards = Array.from({ length: count }, (_, i) => shardOf(String(i + 1))).join()
  const rows = yield* sql`
    WITH made AS (
      INSERT INTO accounts (id, shard, username, username_key)
      SELECT n, shard::int, 'p' || n, 'p' || n FROM string_to_table(${shards}, ',') WITH ORDINALITY AS s (shard, n)
      RETURNING id, no, shard
    ), author AS (INSERT INTO authors (account, no) SELECT id, no FROM made),
    reader AS (INSERT INTO readers (account) SELECT id FROM made)
    SELECT id::text, no, shard FROM made ORDER BY made.id`
  return rows.map(({ id, no, shard }) => ({ id: BigInt(id), no, shard }))
})

/** Makes a front with open channels. `messages` has the tags that it sends, and `via` can change each call. */
const makeFront = Effect.fnUntraced(function*(count) {
  const real = yield* Sharding.Sharding
  const wire = { messages: [], via: (_tag, call) => call }
  const watch = (actor) =>
    new Proxy(
      {},
      {
        get: (_, tag) =>
          tag === "Events"
            ? actor[tag]
            : (payload) => Effect.suspend(() => (wire.messages.push(tag), wire.via(tag, actor[tag](payload))))
      }
    )
  const watched = Effect.provideService(Sharding.Sharding, {
    ...real,
    makeClient: (entity) => Effect.map(real.makeClient(entity), (client) => (id) => watch(client(id)))
  })
  const directory = yield* ShardDirectory.make
  const envelopes = yield* watched(SessionEnvelopes.make(directory, limits.readMillisMax))
  const calls = yield* watched(ActorCalls.make(directory, limits, undefined, undefined, envelopes))
  const people = yield* addPeople(count, directory)
  for (const shard of new Set(people.map((person) => person.shard))) {
    const opened = Latch.makeUnsafe()
    yield* Effect.forkScoped(Stream.runForEach(calls.events(shard, "front", "process"), () => opened.open))
    yield* opened.await
  }
  // The first attempt only asks the runner for its shards.
  const first = { account: people[0].id, accountNo: people[0].no, front: "front", isConnected: false }
  yield* eventually(Effect.suspend(() => envelopes(first)), identity)
  wire.messages.length = 0
  return {
    people,
    wire,
    connect: ({ id, no }) => calls.connect(id, no, "front"),
    disconnect: ({ id, no }) => calls.disconnect(id, no, "front"),
    isOnline: ({ no, shard }) =>
      Effect.map(calls.online(shard, new Uint8Array(Uint32Array.of(no).buffer)), ({ length }) => length > 0)
  }
})

const withFront = (count, use, timelines = identity) =>
  Effect.scoped(Effect.flatMap(
    TestCluster.borrow(inject("postgresUrl")),
    (database) =>
      Effect.provide(
        Effect.scoped(Effect.flatMap(makeFront(count), use)),
        TestCluster.layer({ ...database, snapshots: NoSnapshots.layer, timelines })
      )
  ))

const atOnce = { concurrency: "unbounded" }

it.live(
  "10,000 people who leave and return at once share messages, start no entity and keep their timelines",
  () =>
    withFront(
      10_000,
      Effect.fnUntraced(function*({ connect, disconnect, people, wire }) {
        const { activeEntityCount } = yield* Sharding.Sharding
        const entities = yield* activeEntityCount
        const sessions = Metrics.sessions.value
        yield* Effect.forEach(people, connect, atOnce)
        const [loads, timelines] = [Metrics.windowLoads.value, Metrics.residentTimelines.value]
        for (const [change, online] of [[disconnect, 0], [connect, people.length]]) {
          wire.messages.length = 0
          const largest = yield* largestStep(() => Metrics.sessions.value, Effect.forEach(people, change, atOnce))
          assert.strictEqual(Metrics.sessions.value - sessions, online)
          assert.deepStrictEqual([...new Set(wire.messages)], ["ConnectAll"])
          assert.isAtMost(wire.messages.length, people.length / 100)
          assert.isAtMost(largest, 4 * connectionsMax)
        }
        assert.strictEqual(yield* activeEntityCount, entities)
        assert.deepStrictEqual([Metrics.windowLoads.value, Metrics.residentTimelines.value], [loads, timelines])
      })
    ),
  180_000
)

it.live("a runner that does not know the envelope gets a message for each person (I18)", () =>
  withFront(
    1,
    Effect.fnUntraced(function*({ connect, disconnect, isOnline, people: [ann], wire }) {
      wire.via = (tag, call) => tag === "ConnectAll" ? Effect.die("Unknown request tag: ConnectAll") : call
      yield* connect(ann)
      assert.deepStrictEqual(wire.messages, ["ConnectAll", "Connect"])
      assert.isTrue(yield* isOnline(ann))
      yield* disconnect(ann)
      assert.isFalse(yield* isOnline(ann))
    })
  ))

it.live("a disconnect that is retried does not undo the next connect, even if a call between them gives up (I9)", () =>
  withFront(
    1,
    Effect.fnUntraced(function*({ connect, disconnect, isOnline, people: [ann], wire }) {
      yield* connect(ann)
      const [sent, answered] = [Latch.makeUnsafe(), Latch.makeUnsafe()]
      wire.via = () => {
        wire.via = (_, call) => call
        return Effect.andThen(sent.open, answered.whenOpen(Effect.succeed([new Unavailable({ reason: "busy" })])))
      }
      const start = (call) => Effect.forkChild(call, { startImmediately: true })
      const leaving = yield* start(disconnect(ann))
      yield* sent.await
      yield* Fiber.interrupt(yield* start(connect(ann)))
      const returning = yield* start(connect(ann))
      yield* Effect.delay(answered.open, 50)
      yield* Fiber.join(returning)
      yield* Fiber.join(leaving)
      assert.isTrue(yield* isOnline(ann))
    })
  ))

it.live("a connect waits for its own timeline, but not for that of another person in its envelope (I9)", () => {
  const loads = Latch.makeUnsafe(true)
  return withFront(
    2,
    Effect.fnUntraced(function*({ connect, disconnect, people: [ann, bob] }) {
      yield* Effect.andThen(connect(ann), disconnect(ann))
      yield* loads.close
      const waiting = yield* Effect.forkChild(connect(bob), { startImmediately: true })
      yield* connect(ann)
      assert.isUndefined(waiting.pollUnsafe())
      yield* loads.open
      yield* Fiber.join(waiting)
    }),
    (store) => ({ ...store, loadWindows: (...input) => loads.whenOpen(store.loadWindows(...input)) })
  )
})
