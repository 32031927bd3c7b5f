/** Work for 10,000 streams reaches each of them once, and leaves turns to requests. */
import { assert, it } from "@effect/vitest"
import * as Slices from "@rookery/domain/structures/Slices"
import { largestStep } from "@rookery/testkit/runner/Steps"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect, Stream } from "effect"
import * as Frames from "../../../src/features/streaming/Frames.ts"
import * as PostSender from "../../../src/features/streaming/PostSender.ts"
import * as AllStreams from "../../../src/features/streaming/sweeps/AllStreams.ts"
import * as PublicTimelineStreams from "../../../src/features/timelines/PublicTimelineStreams.ts"

/** `calls` has the socket of each call, by method. The clients answer pings at once, and never answer a close. */
const makeStreams = () => {
  const calls = { send: [], ping: [], close: [], terminate: [] }
  const clients = Array.from({ length: 10_000 }, (_, n) => {
    const socket = {
      OPEN: 1,
      readyState: 1,
      bufferedAmount: 0,
      send: () => calls.send.push(n),
      ping: () => void (calls.ping.push(n), client.alive = true),
      close: () => calls.close.push(n),
      terminate: () => calls.terminate.push(n)
    }
    const client = { socket, account: { id: BigInt(n) }, streams: "user", alive: true, messages: 0 }
    return client
  })
  return { calls, clients, open: new Set(clients), all: [...clients.keys()] }
}

it.live("pings", () =>
  Effect.gen(function*() {
    const { all, calls, open } = makeStreams()
    const count = () => calls.ping.length
    const pass = Effect.andThen(AllStreams.startChecks(open, 50), eventually(Effect.sync(count), (n) => n >= open.size))
    assert.isAtMost(yield* largestStep(count, Effect.scoped(pass)), Slices.itemsMax)
    assert.deepStrictEqual([calls.ping.slice(0, open.size), calls.terminate], [all, []])
  }))

it.live("an announcement, which leaves out a stream that closes meanwhile", () =>
  Effect.gen(function*() {
    const { all, calls, clients, open } = makeStreams()
    setImmediate(() => open.delete(clients.at(-1)))
    const send = AllStreams.send(open, Frames.filtersChanged, 1)
    assert.isAtMost(yield* largestStep(() => calls.send.length, send), Slices.itemsMax)
    assert.deepStrictEqual(calls.send, all.slice(0, -1))
  }))

it.live("a shutdown", () =>
  Effect.gen(function*() {
    const { all, calls, open } = makeStreams()
    const count = () => calls.close.length + calls.terminate.length
    assert.isAtMost(yield* largestStep(count, AllStreams.closeAll(open)), Slices.itemsMax)
    assert.deepStrictEqual([calls.close, calls.terminate], [all, all])
  }))

it.live("a deletion in a stream that all share", () =>
  Effect.gen(function*() {
    const { all, calls, clients } = makeStreams()
    const to = { streams: () => ["user"], recipients: Effect.succeed }
    const send = PostSender.attempt({ bufferMax: 1 }, "delete", 7n, to)({ clients, claim: () => true })
    assert.isAtMost(yield* largestStep(() => calls.send.length, send), Slices.itemsMax)
    assert.deepStrictEqual(calls.send, all)
  }))

it.live("the rules for a post in a stream that all share", () =>
  Effect.gen(function*() {
    const { clients } = makeStreams()
    let checks = 0
    const hydration = { posts: () => Effect.succeed([{ rendered: { id: 7n, post: { version: 1 } } }]) }
    const to = { streams: () => ["user"], recipients: Effect.succeed, rule: () => Effect.sync(() => (checks++, false)) }
    const send = PostSender.attempt({ hydration }, "update", 7n, to)({ clients, claim: () => true })
    assert.isAtMost(yield* largestStep(() => checks, send), Slices.itemsMax)
    assert.strictEqual(checks, clients.length)
  }))

it.live("the search for streams that have missed a message of the bus", () =>
  Effect.gen(function*() {
    const clients = makeStreams().clients.map((client) => ({ ...client, streams: "direct" }))
    const people = { byNo: new Map(clients.map((client, n) => [n, { clients: client }])) }
    const closed = []
    const deps = { people, subscriptions: new Map(), retries: { close: (some) => closed.push(...some) } }
    const bus = { subscribe: () => Effect.succeed(Stream.concat(Stream.make({ _tag: "Gap" }), Stream.never)) }
    const count = () => closed.length
    // One search follows the subscription, and one the gap. The end of one and the start of the next share a turn.
    const both = eventually(Effect.sync(count), (n) => n === 2 * clients.length)
    const listen = Effect.scoped(Effect.andThen(PublicTimelineStreams.listen(bus, deps), both))
    assert.isAtMost(yield* largestStep(count, listen), 2 * Slices.itemsMax)
    assert.strictEqual(new Set(closed).size, clients.length)
  }))
