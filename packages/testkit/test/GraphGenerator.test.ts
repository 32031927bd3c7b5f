import { describe, it } from "@effect/vitest"
import { assert } from "@effect/vitest"
import * as GraphGenerator from "../src/GraphGenerator.ts"
import { higgsFollowerCounts, higgsFollowers } from "../src/GraphShape.ts"

const followeesOf = (graph: GraphGenerator.FollowGraph, account: number) =>
  graph.followees.subarray(graph.starts[account], graph.starts[account + 1])

describe("a generated graph", () => {
  const social = GraphGenerator.socialGraph({ accounts: 2_000, followsMin: 100, followsMax: 400, seed: 7 })

  it("is the same for the same seed, and differs for another", () => {
    assert.deepStrictEqual(
      GraphGenerator.socialGraph({ accounts: 2_000, followsMin: 100, followsMax: 400, seed: 7 }),
      social
    )
    assert.notDeepEqual(
      GraphGenerator.socialGraph({ accounts: 2_000, followsMin: 100, followsMax: 400, seed: 8 }),
      social
    )
  })

  it("has the right number of follows for everybody, without duplicates or self-follows", () => {
    for (let account = 0; account < social.accounts; account++) {
      const followees = followeesOf(social, account)
      assert.isTrue(followees.length >= 100 && followees.length <= 400)
      assert.strictEqual(new Set([...followees, account]).size, followees.length + 1)
    }
  })

  it("gives the most popular tenth a large share of the followers", () => {
    const counts = GraphGenerator.followerCounts(social)
    const top = counts.subarray(0, 200).reduce((sum, count) => sum + count, 0)
    assert.isAbove(top / social.followees.length, 0.3)
    assert.isAbove(counts[0]!, 10 * counts[1_999]!)
  })
})

describe("authors with readers", () => {
  it("have followers only among the readers, with the given mean", () => {
    const graph = GraphGenerator.authorsWithReaders({ authors: 410, readers: 25_000, mean: 403, seed: 3 })
    const counts = GraphGenerator.followerCounts(graph)
    assert.isTrue(graph.followees.every((followee) => followee < 410))
    assert.strictEqual(graph.starts[410], 0)
    assert.isTrue(counts.subarray(410).every((count) => count === 0))
    assert.approximately(graph.followees.length / 410, 403, 5)
  })

  it("can have given follower counts", () => {
    const graph = GraphGenerator.nested([1, 3], 4)
    assert.deepStrictEqual([...GraphGenerator.followerCounts(graph)], [1, 3, 0, 0, 0, 0])
    assert.deepStrictEqual([...followeesOf(graph, 2)], [0, 1])
  })
})

describe("the union of two graphs", () => {
  it("keeps all follows, and adds none between the two", () => {
    const graph = GraphGenerator.disjointUnion(GraphGenerator.nested([1, 3], 4), GraphGenerator.nested([2], 2))
    assert.strictEqual(graph.accounts, 9)
    const all = Array.from({ length: graph.accounts }, (_, account) => [...followeesOf(graph, account)])
    assert.deepStrictEqual(all, [[], [], [0, 1], [1], [1], [], [], [6], [6]])
  })
})

describe("the Higgs follower counts", () => {
  it("match the data set and fall with the rank", () => {
    assert.strictEqual(higgsFollowers(1), 14_060)
    assert.strictEqual(Math.round(higgsFollowers(128)), 328)
    for (let rank = 2; rank < 41_426; rank += 37) assert.isAtMost(higgsFollowers(rank), higgsFollowers(rank - 1))
  })

  it("stay below the push threshold, with the given mean", () => {
    const counts = higgsFollowerCounts(403)
    assert.isBelow(counts[0]!, 10_000)
    assert.approximately(counts.reduce((sum, count) => sum + count, 0) / counts.length, 403, 2)
  })
})
