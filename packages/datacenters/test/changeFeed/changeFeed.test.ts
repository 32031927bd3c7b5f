import { afterEach, assert, beforeEach, it, vi } from "@effect/vitest"
import * as FeedCoverage from "../../src/changeFeed/FeedCoverage.ts"
import * as FeedMessage from "../../src/changeFeed/FeedMessage.ts"
import { questionBytesMax } from "../../src/links/LinkBounds.ts"
import * as JsonMessage from "../../src/messages/JsonMessage.ts"
import * as Fixture from "../gossip/GossipFixture.ts"

beforeEach(() => void vi.useFakeTimers({ toFake: ["performance"] }))
afterEach(() => void vi.useRealTimers())

const { id } = Fixture.post(1)

/** The post is loaded after the first message of its owner. */
const start = () => {
  const coverage = FeedCoverage.make(Fixture.topology(0))
  const receive = (epoch, sequence, more = {}) => {
    vi.advanceTimersByTime(1_000)
    return coverage.record(1, { epoch, sequence, ...more })
  }
  assert.isFalse(coverage.covers(id, performance.now()), "an owner of an earlier release sends no feed")
  receive("a", 7)
  const loadedAt = performance.now()
  return { coverage, receive, isCovered: () => coverage.covers(id, loadedAt) }
}

it("a silent feed covers nothing until it continues", () => {
  const { isCovered, receive } = start()
  assert.isTrue(isCovered())
  vi.advanceTimersByTime(5_000)
  assert.isFalse(isCovered())
  receive("a", 8)
  assert.isTrue(isCovered())
})

it.each([["a", 9], ["b", 8]])("after a jump to message %s%i, only later loads are covered", (epoch, sequence) => {
  const { coverage, isCovered, receive } = start()
  receive(epoch, sequence)
  receive(epoch, sequence + 1)
  assert.isFalse(isCovered())
  assert.isTrue(coverage.covers(id, performance.now()))
})

it("a message that repeats lost changes leaves no gap, and covers once nothing more is waiting", () => {
  const { isCovered, receive } = start()
  vi.advanceTimersByTime(60_000)
  receive("a", 20, { follows: 7, hasMore: true })
  assert.isFalse(isCovered())
  receive("a", 21, { follows: 20 })
  assert.isFalse(receive("a", 8, { follows: 7 }), "a late message is ignored")
  assert.isTrue(isCovered())
  receive("a", 23, { follows: 22 })
  assert.isFalse(isCovered(), "the bus has lost a confirmed message")
})

it("the largest message fits into a request", () => {
  const most = 2 ** 31 - 1
  const posts = Array.from({ length: FeedMessage.postsMax }, (_, i) => [id + BigInt(i), most])
  const totals = { id: 2n ** 63n - 1n, followers: most, following: most, statuses: most, lastStatusAt: Date.now() }
  const message = {
    owner: 63,
    epoch: crypto.randomUUID(),
    stamp: crypto.randomUUID(),
    sequence: most,
    follows: most,
    hasMore: false,
    ...FeedMessage.encodePosts(posts),
    accounts: Array.from({ length: FeedMessage.accountsMax }, () => totals)
  }
  assert.isAtMost(JsonMessage.encode(FeedMessage.Relayed, message).length, questionBytesMax)
  assert.deepStrictEqual(FeedMessage.decodePosts(message), posts)
})

it("a message of 0.11 has no totals, so each of its posts counts as changed", () => {
  const { posts } = FeedMessage.encodePosts([[id, 5]])
  assert.deepStrictEqual(FeedMessage.decodePosts({ posts }), [[id, undefined]])
})
