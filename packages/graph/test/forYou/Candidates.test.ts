import { assert, describe, it } from "@effect/vitest"
import * as Score from "@rookery/domain/forYou/Score"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import * as Candidates from "../../src/forYou/Candidates.ts"
import * as EngagementLog from "../../src/forYou/EngagementLog.ts"
import { findPeers } from "../../src/forYou/RecommendationsLive.ts"
import { highest } from "../../src/forYou/Tally.ts"

const minute = 29_000_000
const now = minute * 60_000

const logOf = (likes: ReadonlyArray<readonly [account: number, post: number]>) => {
  const log = EngagementLog.make(2 ** 26, Score.defaults.fadeMillis)
  for (const [account, low] of likes) log.add({ account, low, high: 0, kind: 1, isEstablished: true, minute })
  return log
}

const find = (log: EngagementLog.EngagementLog, question: Partial<Candidates.Question>) =>
  Candidates.make(log, Score.defaults)
    .find({ reader: 1, followees: [], seeds: [], offered: [], excluded: [], ...question }, now)

const range = (from: number, count: number) => Array.from({ length: count }, (_, i) => from + i)

describe("the search of recent engagement", () => {
  it("ranks the taste of similar people above what everybody likes", () => {
    const crowd = range(100, 500).map((account) => [account, 9] as const)
    const log = logOf([...crowd, [1, 1], [1, 2], [2, 1], [2, 2], [2, 3], [3, 1], [3, 4]])
    const scoreOf = (one: Score.Engaged) => Score.sumOf(Score.signalsOf([], one, 0, Score.defaults), Score.defaults)
    const found = Candidates.merge([find(log, { seeds: [1n, 2n] })]).toSorted((a, b) => scoreOf(b) - scoreOf(a))
    assert.deepStrictEqual(found.map(({ id }) => id), [3n, 4n, 9n])
  })

  it("relates posts by the share of their people who liked the reader's posts, not by their number", () => {
    const fans = range(2, 4).flatMap((account) => [1, 2, 3].map((post) => [account, post] as const))
    const crowd = range(100, 60).flatMap((account) => [3, 4].map((post) => [account, post] as const))
    const found = Candidates.merge([find(logOf([[1, 1], ...fans, ...crowd]), { seeds: [1n] })])
    const [niche, famous, other] = [2n, 3n, 4n].map((id) =>
      Score.signalsOf([], found.find((one) => one.id === id), 0, Score.defaults).related_posts
    )
    // 4 people with 3 likes each, of the seed's 5, and 4 or 64 of the post.
    assert.approximately(niche!, Math.sqrt(4 / Math.sqrt(3 * 5 * 4)), 1e-6)
    assert.approximately(famous!, niche! / 2, 1e-6)
    assert.isUndefined(other)
  })

  it("adds the results of several runners up to those of one", () => {
    const random = Seeded.make(1)
    const likes = range(2, 60).flatMap((account) =>
      range(1, 30).filter(() => random.chance(0.3)).map((post) => [account, post] as const)
    )
    const question = { followees: range(2, 10), seeds: [1n, 2n], offered: range(3, 28).map(BigInt) }
    const whole = Candidates.merge([find(logOf(likes), question)])
    const parts = Candidates.merge(range(0, 3).map((n) => find(logOf(likes.filter(([no]) => no % 3 === n)), question)))
    assert.lengthOf(parts, whole.length)
    for (const one of whole) {
      const { count, followee, followees, popular, similar } = parts.find(({ id }) => id === one.id)!
      assert.deepStrictEqual(
        [count, followees, popular, followee > 0],
        [one.count, one.followees, one.popular, one.followee > 0]
      )
      // Each runner judges by its own share how rare a seed is.
      assert.approximately(similar, one.similar, 0.1)
    }
  })

  it("reads at most 15,000 engagements, however many there are", () => {
    // Other people were last at each post, so that there are more similar people than the search may read.
    const log = logOf(
      range(0, 2_000).flatMap((turn) => range(1, 100).map((post) => [2 + (turn + 20 * post) % 2_000, post] as const))
    )
    let read = 0
    const counting = (walk: typeof log.ofPost): typeof walk => (...args) => {
      const found = walk(...args)
      read += found.length
      return found
    }
    const question = {
      followees: range(2, Candidates.bounds.followees),
      seeds: range(1, Candidates.bounds.seeds).map(BigInt)
    }
    const ofAccounts: typeof log.ofAccounts = (accounts, max, use) =>
      log.ofAccounts(accounts, max, (account, found) => {
        read += found.length
        use(account, found)
      })
    find({ ...log, ofAccounts, ofAccount: counting(log.ofAccount), ofPost: counting(log.ofPost) }, question)
    assert.strictEqual(read, 15_000)
  })

  it("selects the highest scores as sorting does", () => {
    const random = Seeded.make(1)
    for (const length of [0, 10, 5_000]) {
      const scores = Float64Array.from({ length }, () => random.chance(0.2) ? 0 : random.next())
      const sorted = range(0, length).filter((i) => scores[i]! > 0).sort((a, b) => scores[b]! - scores[a]!)
      assert.sameMembers(highest(scores, 200), sorted.slice(0, 200))
    }
  })

  it("asks one shard of each other runner, and gives up on silent ones", () => {
    const shards = range(1, 126)
    const peers = Effect.runSync(
      findPeers(shards, (shard) => Effect.succeed(shards.filter((s) => s % 4 === shard % 4)))
    )
    assert.sameMembers(peers.map((shard) => shard % 4), [0, 1, 2, 3])
    let asked = 0
    assert.deepStrictEqual(
      [Effect.runSync(findPeers(shards, () => Effect.sync(() => (asked++, null)))), asked],
      [[], 3]
    )
  })
})
