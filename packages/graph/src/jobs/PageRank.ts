/** Computes the influence of accounts: PageRank, as in Page et al., "The PageRank Citation Ranking", 1999. */
import type { WholeGraph } from "./WholeGraph.ts"

/** The share of influence that flows along follows. The rest is spread evenly. */
const damping = 0.85

export const iterations = 20

/**
 * Returns the influence of each node. The average is 1, whatever the size of the graph. Accounts that follow nobody
 * spread their influence evenly. `report` gets the finished share.
 */
export const pageRank = (
  { followees, followers }: WholeGraph,
  report: (share: number) => void = () => {}
): Float32Array => {
  const count = followees.starts.length - 1
  const influence = new Float64Array(count).fill(1)
  /** What each node gives to each of its followees. */
  const given = new Float64Array(count)
  for (let round = 0; round < iterations; round++) {
    let spread = 0
    for (let node = 0; node < count; node++) {
      const follows = followees.starts[node + 1]! - followees.starts[node]!
      if (follows === 0) spread += influence[node]!
      else given[node] = influence[node]! / follows
    }
    const base = 1 - damping + damping * spread / count
    for (let node = 0; node < count; node++) {
      let sum = 0
      for (let i = followers.starts[node]!; i < followers.starts[node + 1]!; i++) sum += given[followers.nodes[i]!]!
      influence[node] = base + damping * sum
    }
    report((round + 1) / iterations)
  }
  return Float32Array.from(influence)
}
