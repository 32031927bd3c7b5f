/** Tests the live events of a front when shards move, and when sockets do not read. */
import { assert, describe, it } from "@effect/vitest"
import { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import { Unavailable } from "@rookery/protocol/Errors"
import * as EventBatch from "@rookery/protocol/EventBatch"
import { Effect, Logger, Queue, Stream } from "effect"
import { TestClock } from "effect/testing"
import type { WebSocket } from "ws"
import type { ActorCalls } from "../../../../src/ActorCalls.ts"
import type { Deps } from "../../../../src/Deps.ts"
import type { Account } from "../../../../src/features/auth/Identity.ts"
import type { NotificationLoader } from "../../../../src/features/notifications/NotificationLoader.ts"
import * as CallOrder from "../../../../src/features/streaming/channels/CallOrder.ts"
import * as LiveEvents from "../../../../src/features/streaming/channels/LiveEvents.ts"
import * as Client from "../../../../src/features/streaming/Client.ts"
import * as EventRetries from "../../../../src/features/streaming/EventRetries.ts"
import * as People from "../../../../src/features/streaming/People.ts"
import { unavailable } from "../../../../src/http/Errors.ts"
import type { Hydration } from "../../../../src/read/Hydration.ts"
import type { Reader } from "../../../../src/read/Reader.ts"
import type { Skeleton } from "../../../../src/read/Skeleton.ts"
import type { ViewerContext } from "../../../../src/read/ViewerContext.ts"

const account = (n: number): Account => ({ id: AccountId.make(BigInt(n)), no: LocalNo.make(n), shard: n < 10 ? 1 : 2 })

/** A socket that records what it gets. */
const makeSocket = () => {
  const sent: Array<string> = []
  const socket = {
    OPEN: 1,
    CLOSING: 2,
    readyState: 1,
    bufferedAmount: 0,
    closedWith: undefined as number | undefined,
    isTerminated: false,
    send: (data: Buffer | string) => void sent.push(String(data)),
    ping: () => {},
    close: (code: number) => {
      socket.closedWith = code
      socket.readyState = 2
    },
    terminate: () => void (socket.isTerminated = true)
  }
  return { sent, socket }
}

const enter = (people: People.People, n: number) => {
  const { sent, socket } = makeSocket()
  const client: Client.Client = {
    socket: socket as unknown as WebSocket,
    account: account(n),
    tokenHash: "",
    mayReadStatuses: true,
    mayReadNotifications: true,
    streams: "user",
    alive: true,
    messages: 0,
    wake: undefined
  }
  const person = People.beginEntering(people, client.account)
  People.add(person, client)
  People.endEntering(people, person)
  return { client, person, sent, socket }
}

/** A shard with channels that the test opens, fills and breaks. */
const makeShard = () => {
  const channels: Array<Queue.Queue<Uint8Array, Unavailable>> = []
  const reports: Array<string> = []
  let isUp = true
  const calls = {
    events: () =>
      Stream.unwrap(Effect.map(Queue.unbounded<Uint8Array, Unavailable>(), (queue) => {
        channels.push(queue)
        return Stream.fromQueue(queue)
      })),
    connect: (id: AccountId) =>
      Effect.suspend(() => (reports.push(`+${id}`), isUp ? Effect.void : Effect.fail(unavailable()))),
    disconnect: (id: AccountId) => Effect.sync(() => void reports.push(`-${id}`))
  } as unknown as ActorCalls
  return { channels, reports, calls, setUp: (up: boolean) => void (isUp = up) }
}

const hydration = { dropPost: () => {}, posts: () => Effect.succeed([]) } as unknown as Hydration
const bus = { subscribe: () => Effect.succeed(Stream.never) } as unknown as Deps["bus"]

const make = (shard: ReturnType<typeof makeShard>, people: People.People, recent = () => Effect.succeed<unknown>([])) =>
  Effect.flatMap(
    EventRetries.make,
    (retries) => LiveEvents.make({ calls: shard.calls, bus, streamEvents: { recent } as never }, "front-1", {
      people,
      retries,
      hydration,
      reader: {} as Reader,
      skeleton: {} as Skeleton,
      homePage: () => Effect.succeed([]),
      isRepostedAgain: () => false,
      notificationLoader: {} as NotificationLoader,
      viewerStates: { of: () => Effect.succeed(new Map()) },
      blocksAndMutes: { of: () => Effect.succeed(new Map()) } as unknown as ViewerContext,
      bufferMax: 1_000
    })
  )

const deletion = (people: ReadonlyArray<number>) =>
  EventBatch.encode([{ kind: EventBatch.kinds.delete, postId: 7n, authorNo: 1, people }])

const opened = new Uint8Array(0)

describe("the channels of a front", () => {
  it.effect("open again when they end, and the front reports its people to the shard again", () =>
    Effect.gen(function*() {
      const people = People.make()
      const shard = makeShard()
      const events = yield* make(shard, people)
      const [ann, bob] = [enter(people, 1), enter(people, 2)]
      yield* events.connect(ann.person)
      yield* events.connect(bob.person)
      yield* events.connect(ann.person)
      yield* TestClock.adjust(1)
      assert.lengthOf(shard.channels, 1, "one channel for the shard")
      assert.deepStrictEqual(shard.reports, ["+1", "+2"])
      yield* Queue.offer(shard.channels[0]!, deletion([1, 2]))
      yield* TestClock.adjust(1)
      assert.deepStrictEqual([ann.sent.length, bob.sent.length], [1, 1])

      yield* Queue.fail(shard.channels[0]!, new Unavailable({ reason: "the shard has moved" }))
      yield* TestClock.adjust(500)
      assert.lengthOf(shard.channels, 2)
      yield* Queue.offer(shard.channels[1]!, opened)
      yield* TestClock.adjust(1)
      assert.deepStrictEqual(shard.reports.slice(2), ["+1", "+2"])

      // The cluster has moved the channel, and the same stream starts again.
      yield* Queue.offer(shard.channels[1]!, opened)
      yield* TestClock.adjust(2_000)
      assert.deepStrictEqual(shard.reports.slice(4), ["+1", "+2"])
    }))

  it.effect("report people later to a shard that was down, but not those who have left", () =>
    Effect.gen(function*() {
      const people = People.make()
      const shard = makeShard()
      const events = yield* make(shard, people)
      const ann = enter(people, 1)
      const bob = enter(people, 2)
      yield* events.connect(ann.person)
      shard.setUp(false)
      yield* Queue.offer(shard.channels[0]!, opened)
      yield* TestClock.adjust(1)
      yield* Effect.flip(events.connect(bob.person))
      assert.isUndefined(People.remove(people, enter(people, 2).client), "bob has another socket")
      const gone = People.remove(people, bob.client)
      yield* events.disconnect(gone!)
      shard.reports.length = 0
      shard.setUp(true)
      yield* TestClock.adjust(3_000)
      assert.deepStrictEqual(shard.reports, ["+1"])
      assert.isTrue(ann.person.connected)
    }))

  it.effect.each([{ chunksBefore: 2, sent: 1 }, { chunksBefore: 3, sent: 2 }])(
    "read Postgres only if a chunk was lost when another channel began to carry a runner's events",
    ({ chunksBefore, sent }) =>
      Effect.gen(function*() {
        const people = People.make()
        const shard = makeShard()
        const [ann, bob] = [enter(people, 1), enter(people, 10)]
        const lost = { account: bob.person.account.id, kind: EventBatch.kinds.delete, id: 8n, millis: Date.now() }
        const events = yield* make(shard, people, () => Effect.succeed([lost]))
        for (const { person } of [ann, bob]) yield* events.connect(person)
        yield* TestClock.adjust(1)
        yield* Queue.offerAll(shard.channels[0]!, [
          EventBatch.encode([], { channel: 5n, chunksBefore: 0, shards: [1] }),
          deletion([10])
        ])
        yield* TestClock.adjust(1)
        yield* Queue.offer(shard.channels[1]!, EventBatch.encode([], { channel: 5n, chunksBefore, shards: [2] }))
        yield* TestClock.adjust(1_000)
        assert.deepStrictEqual([ann.sent.length, bob.sent.length], [0, sent])
      })
  )

  it.effect("close the streams of a person who has missed more than a catch-up sends (I9)", () =>
    Effect.gen(function*() {
      const people = People.make()
      const shard = makeShard()
      const both = [enter(people, 1), enter(people, 2)]
      const lost = (account, length) =>
        Array.from({ length }, (_, n) => ({
          account,
          kind: EventBatch.kinds.delete,
          id: BigInt(n),
          millis: Date.now()
        }))
      const events = yield* make(shard, people, () => Effect.succeed([...lost(1n, 199), ...lost(2n, 200)]))
      for (const { person } of both) yield* events.connect(person)
      yield* Queue.offerAll(shard.channels[0]!, [opened, opened])
      yield* TestClock.adjust(4_000)
      assert.deepStrictEqual(both.map(({ socket }) => socket.closedWith), [undefined, 1013])
    }))

  it.effect("report a person again whose shard moved before its answer arrived (I9)", () =>
    Effect.gen(function*() {
      const people = People.make()
      const shard = makeShard()
      const connect = (id) => Effect.andThen(shard.calls.connect(id), Effect.sleep(10))
      const events = yield* make({ ...shard, calls: { ...shard.calls, connect } }, people)
      yield* Effect.forkChild(events.connect(enter(people, 1).person))
      yield* TestClock.adjust(1)
      yield* Queue.offer(shard.channels[0]!, opened)
      yield* TestClock.adjust(1)
      shard.reports.length = 0
      yield* Queue.offer(shard.channels[0]!, opened)
      yield* TestClock.adjust(5_000)
      assert.deepStrictEqual(shard.reports, ["+1"])
    }))

  it.effect("do not report a person who has left while others were reported", () =>
    Effect.gen(function*() {
      const people = People.make()
      const shard = makeShard()
      const connect = (id) => Effect.andThen(shard.calls.connect(id), Effect.sleep(10))
      const all = Array.from({ length: 20 }, (_, n) => enter(people, 10 + n))
      yield* make({ ...shard, calls: { ...shard.calls, connect } }, people)
      yield* TestClock.adjust(1)
      People.remove(people, all.at(-1)!.client)
      yield* TestClock.adjust(100)
      assert.deepStrictEqual(shard.reports, all.slice(0, -1).map(({ person }) => `+${person.account.id}`))
    }))

  it.effect("do not queue a second report of a person behind one that hangs", () =>
    Effect.gen(function*() {
      const people = People.make()
      const shard = makeShard()
      const inOrder = CallOrder.make(5_000)
      const hang = Effect.delay(Effect.fail(unavailable()), 5_000)
      const connect = (id, no) => inOrder(no, Effect.andThen(shard.calls.connect(id), hang))
      const disconnect = (id, no) => inOrder(no, shard.calls.disconnect(id))
      const events = yield* make({ ...shard, calls: { ...shard.calls, connect, disconnect } }, people)
      yield* TestClock.adjust(1)
      const ann = enter(people, 1)
      yield* Effect.forkChild(events.connect(ann.person))
      yield* TestClock.adjust(3_000)
      yield* Effect.forkChild(events.disconnect(People.remove(people, ann.client)))
      yield* TestClock.adjust(60_000)
      assert.deepStrictEqual(shard.reports, ["+1", "-1"])
    }))

  it.effect.each([
    { failures: 2, isBack: false, attempts: 3, warnings: 0 },
    { failures: 2, isBack: true, attempts: 1, warnings: 0 },
    { failures: Infinity, isBack: false, attempts: 6, warnings: 1 }
  ])("repeat a failed disconnect while the person is away, and warn when they give up: %o", (expected) => {
    const seen = { ...expected, attempts: 0, warnings: 0 }
    const logger = Logger.make(({ logLevel }) => void (logLevel === "Warn" && seen.warnings++))
    return Effect.gen(function*() {
      const people = People.make()
      const shard = makeShard()
      const disconnect = () => ++seen.attempts > seen.failures ? Effect.void : Effect.fail(unavailable())
      const events = yield* make({ ...shard, calls: { ...shard.calls, disconnect } }, people)
      yield* events.disconnect(People.remove(people, enter(people, 1).client))
      if (seen.isBack) enter(people, 1)
      yield* TestClock.adjust(60_000)
      assert.deepStrictEqual(seen, expected)
    }).pipe(Effect.provide(Logger.layer([logger])))
  })

  it.effect("close a socket that does not read, and end it if it does not close", () =>
    Effect.gen(function*() {
      const people = People.make()
      const shard = makeShard()
      const events = yield* make(shard, people)
      const slow = enter(people, 1)
      yield* events.connect(slow.person)
      slow.socket.bufferedAmount = 1_001
      yield* Queue.offer(shard.channels[0]!, deletion([1]))
      yield* TestClock.adjust(1)
      assert.deepStrictEqual([slow.sent.length, slow.socket.closedWith], [0, 1013])
      Client.endIfClosing(slow.client)
      assert.isTrue(slow.socket.isTerminated)
    }))
})
