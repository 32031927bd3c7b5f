/** Tests influence and communities on graphs with known answers, and compares them with igraph. */
import { assert, describe, it } from "@effect/vitest"
import * as Seeded from "@rookery/testkit/Seeded"
import { execFileSync } from "node:child_process"
import { onTestFinished, vi } from "vitest"
import { compute } from "../../src/jobs/Compute.ts"
import { leiden } from "../../src/jobs/Leiden.ts"
import { pageRank } from "../../src/jobs/PageRank.ts"
import { fromEdges, undirected } from "../../src/jobs/WholeGraph.ts"
import { type Edges, generated, groupSize, samples } from "../SampleGraphs.ts"

const chunk = (edges: Edges): Int32Array => Int32Array.from(edges.flat())
const graphOf = (edges: Edges) => fromEdges([chunk(edges)])

/** Cliques of `size` accounts, each connected with the next one by a single follow. */
const ringOfCliques = (cliques: number, size: number): Edges =>
  Array.from({ length: cliques }, (_, clique) => {
    const members = Array.from({ length: size }, (_, i) => clique * size + i + 1)
    const inside = members.flatMap((a) => members.filter((b) => b > a).map((b) => [a, b] as const))
    return [...inside, [members[0]!, (clique + 1) % cliques * size + 2] as const]
  }).flat()

/** Friendships in a karate club (Zachary 1977). The best modularity is known: 0.4198. */
const karate: Edges = [
  "2 3 4 5 6 7 8 9 11 12 13 14 18 20 22 32",
  "3 4 8 14 18 20 22 31",
  "4 8 9 10 14 28 29 33",
  "8 13 14",
  "7 11",
  "7 11 17",
  "17",
  "",
  "31 33 34",
  "34",
  "",
  "",
  "",
  "34",
  "33 34",
  "33 34",
  "",
  "",
  "33 34",
  "34",
  "33 34",
  "",
  "33 34",
  "26 28 30 33 34",
  "26 28 32",
  "32",
  "30 34",
  "34",
  "32 34",
  "33 34",
  "33 34",
  "33 34",
  "34"
].flatMap((friends, i) =>
  friends.split(" ").filter((friend) => friend !== "").map((friend) => [i + 1, Number(friend)] as const)
)

describe("the follow graph", () => {
  it("does not depend on the order of follows, and leaves out suspended accounts", () => {
    const edges: Edges = [[5, 9], [9, 5], [2, 5], [9, 2], [7, 9], [2, 7], [3, 3]]
    const graph = graphOf(edges)
    assert.deepStrictEqual([...graph.accounts], [2, 5, 7, 9])
    assert.deepStrictEqual([...graph.followees.nodes], [1, 2, 3, 3, 0, 1])
    assert.deepStrictEqual([...graph.followers.starts], [0, 1, 3, 4, 6])
    assert.deepStrictEqual(fromEdges([chunk(edges.slice(4)), chunk([]), chunk(edges.slice(0, 4).toReversed())]), graph)
    assert.deepStrictEqual(undirected(graph).weights.toSorted(), Int32Array.of(1, 1, 1, 1, 1, 1, 1, 1, 2, 2))
    assert.deepStrictEqual([...fromEdges([chunk(edges)], [7, 1_000]).accounts], [2, 5, 9])
  })

  it("may be empty", () => {
    const { result, scores } = compute([], [], () => {})
    assert.include(result, { accounts: 0, edges: 0, communities: 0, modularity: 0 })
    assert.strictEqual(scores.accounts.length, 0)
  })
})

describe("influence", () => {
  it("is equal in a circle, and flows from followers to those they follow", () => {
    for (const influence of pageRank(graphOf([[1, 2], [2, 3], [3, 1]]))) assert.closeTo(influence, 1, 1e-6)
    // Account 1 follows nobody, so its influence is spread evenly. Everybody gets that share, and account 1 also 85 %
    // of the three others.
    const star = pageRank(graphOf([[2, 1], [3, 1], [4, 1]]))
    const expected = 4 * (1 + 3 * 0.85) / (4 + 3 * 0.85)
    assert.closeTo(star[0]!, expected, 1e-3)
    assert.closeTo(star.reduce((sum, influence) => sum + influence), 4, 1e-4)
  })
})

describe("communities", () => {
  it("are the cliques of a ring of cliques", () => {
    const { count, of } = leiden(undirected(graphOf(ringOfCliques(12, 6))), 1)
    assert.strictEqual(count, 12)
    for (let i = 0; i < of.length; i++) assert.strictEqual(of[i], of[i - i % 6], `account ${i + 1}`)
  })

  it("have the best possible modularity in a small graph, and are the same for the same seed", () => {
    const rows = undirected(graphOf(karate))
    const best = Math.max(...[1, 2, 3, 4, 5].map((seed) => leiden(rows, seed).modularity))
    assert.closeTo(best, 0.4198, 0.0001)
    assert.deepStrictEqual(leiden(rows, 3), leiden(rows, 3))
  })

  it("hold together: one can reach every member without leaving the community", () => {
    const random = Seeded.make(Date.now())
    const edges = Array.from({ length: 6_000 }, () => [random.int(3_000), random.int(3_000)] as const)
    const rows = undirected(graphOf(edges))
    const { count, of } = leiden(rows, random.int(1_000))
    const seen = new Set<number>()
    let parts = 0
    for (let first = 0; first < of.length; first++) {
      if (seen.has(first)) continue
      parts++
      const waiting = [first]
      seen.add(first)
      for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
        for (const next of rows.nodes.subarray(rows.starts[node], rows.starts[node + 1])) {
          if (of[next] !== of[node] || seen.has(next)) continue
          seen.add(next)
          waiting.push(next)
        }
      }
    }
    assert.strictEqual(parts, count, `seed ${random.seed}`)
  })
})

/** Reads edges from standard input. Prints the 100 most influential nodes, and the modularity of the communities. */
const script = `
import igraph, json, random, sys
random.seed(1)
graph = igraph.Graph.TupleList([line.split() for line in sys.stdin], directed=True)
influence = graph.pagerank()
top = sorted(range(graph.vcount()), key=lambda node: -influence[node])[:100]
found = graph.as_undirected(mode="each").community_leiden(objective_function="modularity", n_iterations=2)
print(json.dumps({"top": [int(graph.vs[node]["name"]) for node in top], "modularity": found.modularity}))`

/** Debian's igraph belongs to Debian's Python, which may not be the first one on the path. */
const python = ["python3", "/usr/bin/python3"].find((command) => {
  try {
    execFileSync(command, ["-c", "import igraph"], { stdio: "ignore" })
    return true
  } catch {
    return false
  }
})

describe("a generated graph", () => {
  const seed = Date.now()
  const edges = generated(seed)
  const { scores } = compute([chunk(edges)], [], () => {})
  const accounts = [...scores.accounts]

  it(`has the influence that the definition of PageRank gives (seed ${seed})`, () => {
    const follows = Map.groupBy(edges, ([follower]) => follower)
    let influence = new Map(accounts.map((no) => [no, 1]))
    for (let round = 0; round < 60; round++) {
      const unspent = accounts.reduce((sum, no) => follows.has(no) ? sum : sum + influence.get(no), 0)
      const next = new Map(accounts.map((no) => [no, 0.15 + 0.85 * unspent / accounts.length]))
      for (const [from, to] of edges) next.set(to, next.get(to) + 0.85 * influence.get(from) / follows.get(from).length)
      influence = next
    }
    // The job stops by the change of all accounts together, so a single one may still be off by some percent.
    const error = accounts.reduce((sum, no, node) => sum + Math.abs(scores.influence[node] - influence.get(no)), 0)
    assert.isBelow(error / accounts.length, 0.005)
  })

  it(`has its groups as communities (seed ${seed})`, () => {
    const { count, of } = leiden(undirected(graphOf(edges)), 1)
    const communityOf = new Map(accounts.map((no, node) => [no, of[node]]))
    const withTheirGroup = accounts.filter((no) => communityOf.get(no) === communityOf.get(no - no % groupSize))
    assert.isAbove(withTheirGroup.length / accounts.length, 0.95)
    assert.isAtLeast(count, 20)
  })
})

describe("compared with igraph", () => {
  for (const { edges, isThere, name } of samples) {
    it.runIf(isThere)(`${name} has the same influential accounts and modularity`, (test) => {
      if (python === undefined) {
        return test.skip('not compared: igraph is missing; "apt-get install python3-igraph" installs it')
      }
      const text = edges().map((edge) => edge.join(" ")).join("\n")
      const expected = JSON.parse(execFileSync(python, ["-c", script], { input: text, encoding: "utf8" })) as {
        top: Array<number>
        modularity: number
      }
      const { result, scores } = compute([Int32Array.from(text.trim().split(/\s+/), Number)], [], () => {})
      const order = [...scores.influence.keys()].sort((a, b) => scores.influence[b]! - scores.influence[a]!)
      const top = new Set(order.slice(0, 100).map((node) => scores.accounts[node]!))
      // Accounts around the hundredth place can be equal.
      assert.isAtLeast(expected.top.filter((account) => top.has(account)).length, 99)
      assert.isAtLeast(result.modularity, 0.99 * expected.modularity)
    })
  }
})

it("communities need room for only two more graphs, however many steps they take", () => {
  const random = Seeded.make(1)
  const rows = undirected(fromEdges([Int32Array.from({ length: 200_000 }, () => 1 + random.int(2_000))]))
  let made = 0
  const construct = (target, args) => {
    if (args[0] > rows.nodes.length / 10) made++
    return new target(...args)
  }
  vi.stubGlobal("Int32Array", new Proxy(Int32Array, { construct }))
  onTestFinished(() => void vi.unstubAllGlobals())
  leiden(rows, 1)
  assert.strictEqual(made, 4, "nodes and weights of two graphs")
})
