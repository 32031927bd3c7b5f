/** What an owner sends when a limit is reached, or when it may have missed a change. */
import { assert, it } from "@effect/vitest"
import { Bus } from "@rookery/bus/Bus"
import * as BusMemory from "@rookery/bus/memory/BusMemory"
import * as Limits from "@rookery/domain/Limits"
import * as Invalidations from "@rookery/entities/Invalidations"
import { Effect, Queue, Stream } from "effect"
import { Sharding } from "effect/cluster"
import * as FeedBacklog from "../../src/changeFeed/FeedBacklog.ts"
import * as FeedMessage from "../../src/changeFeed/FeedMessage.ts"
import * as FeedSender from "../../src/changeFeed/FeedSender.ts"
import * as Stamps from "../../src/changeFeed/Stamps.ts"
import { EndedProcesses } from "../../src/gossip/GossipContext.ts"
import { answer } from "../../src/links/DatacenterCalls.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as OwnChanges from "../../src/owner/OwnChanges.ts"
import * as StateAnswers from "../../src/owner/StateAnswers.ts"
import * as StateRequests from "../../src/rows/StateRequests.ts"
import * as Fixture from "../gossip/GossipFixture.ts"

const start = Effect.suspend(() => {
  const network = LinksMemory.make(Fixture.names)
  return Effect.all({ owner: Fixture.make(network, 0), reader: Fixture.make(network, 1) })
})

const accounts = () => Effect.succeed([])

it.effect("the changes of a failed message are sent again, with the totals of that time", () =>
  Effect.gen(function*() {
    const backlog = FeedBacklog.make()
    const sent = []
    const round = (followers, failing?) => {
      const cache = { accounts: (ids) => Effect.succeed(ids.map((id) => ({ id, followers }))) }
      return Effect.exit(FeedBacklog.send(backlog, cache, (message) => {
        const { accounts, follows, hasMore, sequence } = message
        const posts = FeedMessage.decodePosts(message).length
        sent.push([sequence, follows, hasMore, posts, accounts.length, accounts[0]?.followers])
        return sequence === failing ? Effect.fail("down") : Effect.void
      }))
    }
    const { accountsMax, postsMax } = FeedMessage
    for (let id = 0; id <= postsMax; id++) FeedBacklog.addPost(backlog, BigInt(id + 1))
    for (let id = 0; id <= 2 * accountsMax; id++) backlog.accounts.add(BigInt(id))
    yield* round(5, 2)
    yield* round(6)
    yield* round(7)
    assert.deepStrictEqual(sent, [
      [1, 0, true, postsMax, accountsMax, 5],
      [2, 1, true, 1, accountsMax, 5],
      [4, 1, true, 1, accountsMax, 6],
      [5, 4, false, 0, 1, 6],
      [6, 5, false, 0, 0, undefined]
    ])
  }))

it.effect("a total of likes is sent only if the post has had no other change, also in a failed message", () =>
  Effect.gen(function*() {
    const changes = [[5, 6], [6, 5], [undefined, 6], [5, undefined]]
    const backlog = FeedBacklog.make()
    const add = (at) => changes.forEach((totals, id) => FeedBacklog.addPost(backlog, BigInt(id + 1), totals[at]))
    const sent = []
    const send = FeedBacklog.send(
      backlog,
      { accounts },
      (message) => Effect.sync(() => sent.push(FeedMessage.decodePosts(message).map(([, likes]) => likes)))
    )
    for (const at of [0, 1]) add(at)
    yield* send
    add(0)
    yield* Effect.flip(FeedBacklog.send(backlog, { accounts }, () => Effect.failSync(() => add(1))))
    yield* send
    const totals = [6, undefined, undefined, undefined]
    assert.deepStrictEqual(sent, [totals, totals])
  }))

it.live("the owner passes on no total that an unlike may have overtaken (I6)", () =>
  Effect.gen(function*() {
    const heard = []
    const listener = { onPost: (_, likes) => heard.push(likes), onUnknown: () => {} }
    yield* OwnChanges.listen({ datacenters: Fixture.topology(0) }, [listener])
    yield* Effect.sleep(Limits.clockSkewMillisMax + 100)
    const [bus, { id }, since] = [yield* Bus, Fixture.post(0), Date.now()]
    yield* Invalidations.likesRose(bus, [{ id, likes: 5 }], since)
    yield* Invalidations.postsChanged(bus, [id])
    yield* Invalidations.likesRose(bus, [{ id, likes: 6 }], since)
    assert.deepStrictEqual(heard, [5, undefined, undefined])
  }).pipe(Effect.provide(BusMemory.layer)))

it.live("the feed begins a new epoch after too many changes, and after a process has ended", () =>
  Effect.gen(function*() {
    const { owner, reader } = yield* start
    const received = yield* Queue.unbounded()
    const ended = yield* Queue.unbounded()
    yield* answer(reader, FeedMessage.changes, (message) => Effect.as(Queue.offer(received, message), {}))
    const sender = yield* FeedSender.start(owner, { accounts }, Stamps.make())
    yield* Effect.provideService(OwnChanges.listen(owner, [sender]), EndedProcesses, Stream.fromQueue(ended))
    const next = (until) => Effect.repeat(Queue.take(received), { until, times: 5 })

    const first = yield* next(({ sequence }) => sequence > 1)
    for (let id = 0n; id <= 150_000n; id++) sender.onPost(id)
    const second = yield* next(({ epoch }) => epoch !== first.epoch)
    assert.deepStrictEqual([second.sequence, second.posts.length], [1, 0])
    yield* Queue.offer(ended, "a runner")
    assert.strictEqual((yield* next(({ epoch }) => epoch !== second.epoch)).sequence, 1)
  }).pipe(
    Effect.provide(BusMemory.layer),
    Effect.provideService(Sharding.Sharding, { registerSingleton: (_, job) => Effect.forkScoped(job) })
  ))

it.live("an answer has all states, and only the contents that fit", () =>
  Effect.gen(function*() {
    const { owner, reader } = yield* start
    const posts = Array.from({ length: 40 }, () => Fixture.post(0)).map((announced) => {
      const { id } = announced
      const content = { id, version: 1, text: "x".repeat(20_000), spoiler: "", language: null, mentions: [], media: [] }
      const totals = { id, likes: 0, reposts: 0, replies: 0, quotes: 0, isQuoteRevoked: false }
      return { announced, content, totals, contentBytes: 20_100 }
    })
    yield* StateAnswers.start(owner, { accounts, posts: () => Effect.succeed(posts) })
    const ids = posts.map(({ announced }) => announced.id)
    const { changes, contents } = yield* StateRequests.ask(reader, 0, { ids, copyVersions: ids.map(() => 0) })
    assert.deepStrictEqual([changes.length, contents.length], [40, 13])
  }))
