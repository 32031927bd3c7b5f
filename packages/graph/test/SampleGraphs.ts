/** Graphs of some thousand accounts, as pairs of follower and followee. Numbers start at 0 and have few gaps. */
import * as OutsideData from "@rookery/testkit/OutsideData"
import * as Seeded from "@rookery/testkit/Seeded"
import { gunzipSync } from "node:zlib"

export type Edges = ReadonlyArray<readonly [follower: number, followee: number]>

const read = (name: OutsideData.Name): Edges =>
  gunzipSync(OutsideData.read(name)).toString().trim().split("\n").map((line) => {
    const [follower, followee] = line.split(" ")
    return [Number(follower), Number(followee)]
  })

/** Keeps the follows among the `count` accounts that have the most, and numbers these accounts by their rank. */
const core = (edges: Edges, count: number): Edges => {
  const degrees = new Map<number, number>()
  for (const account of edges.flat()) degrees.set(account, (degrees.get(account) ?? 0) + 1)
  const ranks = new Map([...degrees].sort((a, b) => b[1] - a[1]).slice(0, count).map(([no], rank) => [no, rank]))
  return edges.filter(([a, b]) => ranks.has(a) && ranks.has(b)).map(([a, b]) => [ranks.get(a)!, ranks.get(b)!])
}

export const groupSize = 100

/** 20 groups of consecutive accounts. Nine follows in ten stay in their group, and its first members get the most. */
export const generated = (seed: number): Edges => {
  const random = Seeded.make(seed)
  const groups = 20
  return Array.from({ length: groups * groupSize }, (_, follower) => {
    const followees = Array.from({ length: random.int(20) }, () => {
      const group = random.chance(0.9) ? Math.floor(follower / groupSize) : random.int(groups)
      return group * groupSize + Math.floor(groupSize * random.next() ** 2)
    })
    return [...new Set(followees)].filter((one) => one !== follower).map((one) => [follower, one] as const)
  }).flat()
}

export const samples = [
  { name: "a generated graph", isThere: true, edges: () => generated(1) },
  { name: "the core of higgs-twitter", isThere: OutsideData.has("higgs"), edges: () => core(read("higgs"), 1_500) },
  { name: "socfb-Reed98", isThere: OutsideData.has("reed98"), edges: () => read("reed98") }
]
