/**
 * The whole follow graph in memory, as compressed sparse rows: node `i` has the neighbours `nodes[starts[i]]` to
 * `nodes[starts[i + 1] - 1]`, in ascending order. Nodes are numbered without gaps, so that all data about them fits
 * into typed arrays.
 */

export interface Rows {
  readonly starts: Uint32Array
  readonly nodes: Int32Array
}

export interface WholeGraph {
  /** The local number of each node's account, ascending. Only accounts that follow somebody or are followed. */
  readonly accounts: Int32Array
  /** Whom each node follows. */
  readonly followees: Rows
  /** Who follows each node. */
  readonly followers: Rows
}

/** Undirected neighbours. The weight of a pair is 2 if they follow each other, and 1 otherwise. */
export interface WeightedRows extends Rows {
  readonly weights: Int32Array
}

/** The number of edges. */
export const edgesOf = (graph: WholeGraph): number => graph.followees.nodes.length

/**
 * Builds the graph from pairs `follower, followee` of local numbers. Leaves out the accounts of `excluded`, and follows
 * of oneself. Empties `chunks` to free their memory. The order of the pairs does not change the result.
 */
export const fromEdges = (chunks: Array<Int32Array>, excluded: Iterable<number> = []): WholeGraph => {
  const nodeOf = numberNodes(chunks, new Set(excluded))
  const accounts = new Int32Array(nodeOf.reduce((count, node) => node < 0 ? count : count + 1, 0))
  nodeOf.forEach((node, account) => {
    if (node >= 0) accounts[node] = account
  })
  const unsorted = rowsOf(chunks, nodeOf, accounts.length)
  chunks.length = 0
  // Inverting a graph visits its nodes in order, so the result is sorted.
  const followers = invert(unsorted)
  return { accounts, followees: invert(followers), followers }
}

const isEdge = (nodeOf: Int32Array, follower: number, followee: number): boolean =>
  nodeOf[follower]! >= 0 && nodeOf[followee]! >= 0 && follower !== followee

/** Maps local numbers to nodes. -1 for accounts without edges. */
const numberNodes = (chunks: ReadonlyArray<Int32Array>, excluded: ReadonlySet<number>): Int32Array => {
  let largest = 0
  for (const chunk of chunks) for (let i = 0; i < chunk.length; i++) if (chunk[i]! > largest) largest = chunk[i]!
  const nodeOf = new Int32Array(largest + 1)
  for (const account of excluded) if (account <= largest) nodeOf[account] = -1
  const isUsed = new Uint8Array(largest + 1)
  for (const chunk of chunks) {
    for (let i = 0; i < chunk.length; i += 2) {
      if (isEdge(nodeOf, chunk[i]!, chunk[i + 1]!)) isUsed[chunk[i]!] = isUsed[chunk[i + 1]!] = 1
    }
  }
  let count = 0
  for (let account = 0; account <= largest; account++) nodeOf[account] = isUsed[account] === 1 ? count++ : -1
  return nodeOf
}

/** Turns row lengths, stored one place further, into starts. */
const addUp = (starts: Uint32Array): void => {
  for (let i = 1; i < starts.length; i++) starts[i]! += starts[i - 1]!
}

const rowsOf = (chunks: ReadonlyArray<Int32Array>, nodeOf: Int32Array, count: number): Rows => {
  const starts = new Uint32Array(count + 1)
  const each = (visit: (follower: number, followee: number) => void) => {
    for (const chunk of chunks) {
      for (let i = 0; i < chunk.length; i += 2) {
        if (isEdge(nodeOf, chunk[i]!, chunk[i + 1]!)) visit(nodeOf[chunk[i]!]!, nodeOf[chunk[i + 1]!]!)
      }
    }
  }
  each((follower) => starts[follower + 1]!++)
  addUp(starts)
  const next = starts.slice()
  const nodes = new Int32Array(starts[count]!)
  each((follower, followee) => nodes[next[follower]!++] = followee)
  return { starts, nodes }
}

const invert = ({ nodes, starts }: Rows): Rows => {
  const count = starts.length - 1
  const inverted = new Uint32Array(count + 1)
  for (let i = 0; i < nodes.length; i++) inverted[nodes[i]! + 1]!++
  addUp(inverted)
  const next = inverted.slice()
  const sources = new Int32Array(nodes.length)
  for (let node = 0; node < count; node++) {
    for (let i = starts[node]!; i < starts[node + 1]!; i++) sources[next[nodes[i]!]!++] = node
  }
  return { starts: inverted, nodes: sources }
}

/** Merges both directions. */
export const undirected = ({ followees, followers }: WholeGraph): WeightedRows => {
  const count = followees.starts.length - 1
  const starts = new Uint32Array(count + 1)
  const nodes = new Int32Array(2 * followees.nodes.length)
  const weights = new Int32Array(nodes.length)
  let length = 0
  for (let node = 0; node < count; node++) {
    let i = followees.starts[node]!
    let j = followers.starts[node]!
    const iEnd = followees.starts[node + 1]!
    const jEnd = followers.starts[node + 1]!
    while (i < iEnd || j < jEnd) {
      const followee = i < iEnd ? followees.nodes[i]! : count
      const follower = j < jEnd ? followers.nodes[j]! : count
      nodes[length] = Math.min(followee, follower)
      weights[length++] = followee === follower ? 2 : 1
      if (followee <= follower) i++
      if (follower <= followee) j++
    }
    starts[node + 1] = length
  }
  // The rest was never written, so the system has given it no memory. Copies would double the peak.
  return { starts, nodes: nodes.subarray(0, length), weights: weights.subarray(0, length) }
}
