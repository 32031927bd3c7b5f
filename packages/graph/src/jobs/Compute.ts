/**
 * Computes influence and communities of all accounts. It takes seconds to minutes, so it runs in a thread of its own
 * (`GraphThread.ts`).
 */
import type { GraphPhase, GraphResult, GraphScores } from "@rookery/store/graph/GraphRunStore"
import { leiden } from "./Leiden.ts"
import { pageRank } from "./PageRank.ts"
import { edgesOf, fromEdges, undirected } from "./WholeGraph.ts"

export interface Computed {
  readonly scores: GraphScores
  readonly result: Omit<GraphResult, "seconds">
}

/** The same graph always gets the same communities. */
const seed = 1

export type Report = (phase: GraphPhase, share: number) => void

/** Computes influence, and returns the undirected graph for the next step. The directed one can then be freed. */
const begin = (chunks: Array<Int32Array>, suspended: ReadonlyArray<number>, report: (share: number) => void) => {
  const graph = fromEdges(chunks, suspended)
  return {
    accounts: graph.accounts,
    edges: edgesOf(graph),
    influence: pageRank(graph, report),
    rows: undirected(graph)
  }
}

/**
 * `chunks` has pairs `follower, followee` of local numbers, and is emptied. `suspended` accounts count for nothing.
 * The graph needs up to 70 bytes for each follow.
 */
export const compute = (chunks: Array<Int32Array>, suspended: ReadonlyArray<number>, report: Report): Computed => {
  let memoryBytes = 0
  const step = (phase: GraphPhase) => (share: number) => {
    const { external, heapTotal } = process.memoryUsage()
    memoryBytes = Math.max(memoryBytes, external + heapTotal)
    report(phase, share)
  }
  step("influence")(0)
  const { accounts, edges, influence, rows } = begin(chunks, suspended, step("influence"))
  const { count, modularity, of } = leiden(rows, seed, step("communities"))
  return {
    scores: { accounts, influence, community: of },
    result: { accounts: accounts.length, edges, communities: count, modularity, memoryBytes }
  }
}
