/** The likes that a front shows of a remote post, while those of its own people are on their way to the owner. */
import { afterEach, assert, beforeEach, it, vi } from "@effect/vitest"
import { Effect } from "effect"
import * as JsonMessage from "../../src/messages/JsonMessage.ts"
import * as ReadRequests from "../../src/messages/requests/ReadRequests.ts"
import { encodeChanges } from "../../src/messages/requests/ReplicationRequests.ts"
import * as PostStates from "../../src/rows/PostStates.ts"
import * as Fixture from "../gossip/GossipFixture.ts"

beforeEach(() => void vi.useFakeTimers({ toFake: ["performance"] }))
afterEach(() => void vi.useRealTimers())

/** The front has read the post at second 0, with five likes from elsewhere. */
const start = () => {
  const announced = Fixture.post(1)
  const postWith = (likes) => ({
    id: announced.id,
    version: 1,
    copyVersion: 1,
    likes,
    reposts: 0,
    replies: 0,
    quotes: 0
  })
  const owner = { likes: 5, asked: 0, beforeAnswer: () => {} }
  const ask = () =>
    Effect.sync(() => {
      owner.asked++
      owner.beforeAnswer()
      return JsonMessage.encode(ReadRequests.states.answer, {
        changes: encodeChanges("west", [announced]),
        totals: [{ ...postWith(owner.likes), isQuoteRevoked: false }],
        authors: []
      })
    })
  const topology = { datacenters: Fixture.topology(0), links: { ask } }
  const states = PostStates.make(topology, (_, request) => request, { learn: () => {} }, { covers: () => true })
  const read = (second, likesHere) => {
    vi.advanceTimersByTime(second * 1_000 - performance.now())
    const post = postWith(likesHere)
    return PostStates.withTotals(post, Effect.runSync(states.of([post])).states.get(post.id)).likes
  }
  assert.strictEqual(read(0, 0), 5)
  const isUnchanged = () => states.isUnchanged(announced.id, performance.now())
  const markChanged = () => states.markChanged(announced.id)
  return {
    owner,
    read,
    isUnchanged,
    markChanged,
    write: (likesHere) => states.afterWrite(postWith(likesHere)).likes,
    likedAtOwner: (total) => states.likedAtOwner(announced.id, total),
    likedHere: (likesHere, since = Date.now() + 1) => states.likedHere(announced.id, likesHere, since)
  }
}

it("a like that is taken back is gone at once", () => {
  const { owner, read } = start()
  assert.strictEqual(read(1, 1), 6)
  owner.likes = 6
  assert.strictEqual(read(3, 0), 5)
})

it("so is one that nobody has read", () => {
  const { owner, read, write } = start()
  assert.deepStrictEqual([write(1), write(0)], [6, 5])
  owner.likes = 6
  assert.strictEqual(read(3, 0), 5)
})

it("a like stays that comes just before the owner would be asked again", () => {
  const { owner, read } = start()
  assert.deepStrictEqual([read(9.5, 1), read(10.5, 1)], [6, 6])
  owner.likes = 9
  assert.strictEqual(read(12, 1), 9)
})

it("a like counts once that reaches the owner before an earlier request", () => {
  const { owner, read, write } = start()
  owner.beforeAnswer = () => owner.likes = write(1)
  read(7, 0)
  assert.strictEqual(read(7, 1), 6)
})

it("the owner is asked every 2 s about a quiet post, and every 15 s about one that is liked here all the time", () => {
  const { owner, read } = start()
  for (let second = 1; second <= 10; second++) read(second, 0)
  assert.strictEqual(owner.asked, 1 + 5)
  for (let second = 11; second <= 40; second++) read(second, second)
  assert.strictEqual(owner.asked, 1 + 5 + 2)
})

it("a post counts as changed after a message of the change feed, also one that overtakes the owner's answer", () => {
  const { isUnchanged, markChanged, owner, read } = start()
  assert.isTrue(isUnchanged())
  markChanged()
  read(1, 0)
  assert.isFalse(isUnchanged(), "the state was reused")
  read(3, 0)
  assert.isTrue(isUnchanged())
  owner.beforeAnswer = markChanged
  read(6, 0)
  assert.isFalse(isUnchanged())
})

it("rising likes count once each, whether or not the owner's total has those from here yet", () => {
  const { isUnchanged, likedAtOwner, likedHere } = start()
  const shown = [likedHere(1), likedHere(2), likedAtOwner(6), likedAtOwner(9), likedHere(3), likedAtOwner(10)]
  assert.deepStrictEqual(shown, [6, 7, 7, 9, 10, 10])
  assert.isTrue(isUnchanged())
})

it("a total is not used if it may be wrong", () => {
  const { likedAtOwner, likedHere, write } = start()
  assert.isUndefined(likedAtOwner(4), "it has fallen")
  const since = Date.now()
  assert.strictEqual(likedAtOwner(6), 6)
  assert.isUndefined(likedHere(1, since), "the owner's total may have this like")
  write(1)
  assert.isUndefined(likedAtOwner(8), "the like from here may count twice")
})

it("a like stays, and so does its end, also if the state is old and the owner reports another change (I6)", () => {
  const { likedHere, markChanged, owner, read } = start()
  vi.advanceTimersByTime(100_000)
  assert.strictEqual(likedHere(1), 6)
  markChanged()
  assert.strictEqual(read(101, 1), 6)
  owner.likes = 6
  assert.strictEqual(read(110, 1), 6)
  assert.strictEqual(read(200, 0), 5)
})

it("a like stays while replication lags (I6)", () => {
  const { likedHere, markChanged, read } = start()
  assert.strictEqual(likedHere(1), 6)
  markChanged()
  assert.strictEqual(read(5, 1), 6)
})

it("a like that the owner has confirmed does not hold back later changes", () => {
  const { likedAtOwner, likedHere, markChanged, owner, read } = start()
  likedHere(1)
  likedAtOwner(6)
  owner.likes = 4
  markChanged()
  assert.strictEqual(read(5, 1), 4)
})
