/**
 * Finds communities with the Leiden algorithm for modularity: Traag, Waltman and van Eck, "From Louvain to Leiden:
 * guaranteeing well-connected communities", 2019. It repeats three steps on ever smaller graphs: move single nodes to
 * better communities, split each community into well-connected parts, and make each part one node of the next graph.
 */
import { makeRandom, type Random } from "./Random.ts"
import type { WeightedRows } from "./WholeGraph.ts"

export interface Communities {
  /** The community of each node. Number 0 is the largest one. */
  readonly of: Int32Array
  readonly count: number
  readonly modularity: number
}

/** How often the whole algorithm runs. Each pass starts from the result of the one before. */
const passes = 2

/** Randomness of the second step (θ in the paper). Only parts that are nearly as good as the best one have a chance. */
const temperature = 0.01

/** Smaller gains are rounding errors. Nodes would move in circles because of them. */
const gainMin = 1e-7

/** Visited nodes between two progress reports. */
const reportEvery = 65_536

interface Level {
  readonly rows: WeightedRows
  /** The sum of the weights at each node, including edges inside it. */
  readonly strengths: Float64Array
  /** The sum of all strengths. */
  readonly total: number
}

const count = ({ strengths }: Level): number => strengths.length

const identity = (length: number): Int32Array => Int32Array.from({ length }, (_, i) => i)

/** The strength of each group, by its number. */
const sumUp = (values: Float64Array, groups: Int32Array): Float64Array => {
  const sums = new Float64Array(values.length)
  for (let node = 0; node < groups.length; node++) sums[groups[node]!]! += values[node]!
  return sums
}

/** Replaces group numbers by 0, 1, 2…, in place. Returns how many there are. */
const renumber = (groups: Int32Array, labels = groups.length): number => {
  const numbers = new Int32Array(labels).fill(-1)
  let found = 0
  for (let node = 0; node < groups.length; node++) {
    const group = groups[node]!
    if (numbers[group]! < 0) numbers[group] = found++
    groups[node] = numbers[group]!
  }
  return found
}

/** Sums of the weights between one node and its neighbouring groups. The arrays are reused for every node. */
const makeTally = (labels: number) => ({ weights: new Float64Array(labels), groups: new Int32Array(labels), length: 0 })
type Tally = ReturnType<typeof makeTally>

const add = (tally: Tally, group: number, weight: number): void => {
  if (tally.weights[group] === 0) tally.groups[tally.length++] = group
  tally.weights[group]! += weight
}

const clear = (tally: Tally): void => {
  for (let i = 0; i < tally.length; i++) tally.weights[tally.groups[i]!] = 0
  tally.length = 0
}

/**
 * Moves nodes to the community with the largest gain until no move helps. Changes `community`. Visits neighbours of
 * moved nodes again.
 */
const moveNodes = (level: Level, community: Int32Array, random: Random, visited: (nodes: number) => void): void => {
  const { rows: { nodes, starts, weights }, strengths, total } = level
  const length = count(level)
  const sums = sumUp(strengths, community)
  const sizes = new Int32Array(length)
  for (let node = 0; node < length; node++) sizes[community[node]!]!++
  const empty: Array<number> = []
  for (let group = 0; group < length; group++) if (sizes[group] === 0) empty.push(group)
  const queue = random.order(length)
  const isQueued = new Uint8Array(length).fill(1)
  const tally = makeTally(length)
  for (let head = 0, waiting = length, visits = 0; waiting > 0; waiting--) {
    const node = queue[head]!
    head = head + 1 === length ? 0 : head + 1
    isQueued[node] = 0
    if (++visits % reportEvery === 0) visited(visits)
    const strength = strengths[node]!
    const old = community[node]!
    for (let i = starts[node]!; i < starts[node + 1]!; i++) add(tally, community[nodes[i]!]!, weights[i]!)
    sums[old]! -= strength
    sizes[old]!--
    let best = old
    let gain = tally.weights[old]! - strength * sums[old]! / total
    for (let i = 0; i < tally.length; i++) {
      const group = tally.groups[i]!
      const other = tally.weights[group]! - strength * sums[group]! / total
      if (other > gain + gainMin) {
        best = group
        gain = other
      }
    }
    clear(tally)
    // The node is better off alone.
    if (gain < -gainMin) best = empty.pop()!
    sums[best]! += strength
    sizes[best]!++
    if (best === old) continue
    if (sizes[old] === 0) empty.push(old)
    community[node] = best
    for (let i = starts[node]!; i < starts[node + 1]!; i++) {
      const neighbour = nodes[i]!
      if (isQueued[neighbour] === 1 || community[neighbour] === best) continue
      isQueued[neighbour] = 1
      queue[(head + waiting++ - 1) % length] = neighbour
    }
  }
}

/** Splits communities into well-connected parts. Returns the part of each node. */
const refine = (level: Level, community: Int32Array, random: Random): Int32Array => {
  const { rows: { nodes, starts, weights }, strengths, total } = level
  const length = count(level)
  const sums = sumUp(strengths, community)
  const part = identity(length)
  const partSums = strengths.slice()
  const isAlone = new Uint8Array(length).fill(1)
  /** Weight between each part and the rest of its community. */
  const outside = new Float64Array(length)
  for (let node = 0; node < length; node++) {
    for (let i = starts[node]!; i < starts[node + 1]!; i++) {
      if (community[nodes[i]!] === community[node]) outside[node]! += weights[i]!
    }
  }
  const isWellConnected = (group: number, whole: number) =>
    outside[group]! >= partSums[group]! * (whole - partSums[group]!) / total
  const tally = makeTally(length)
  const gains = new Float64Array(length)
  for (const node of random.order(length)) {
    const whole = sums[community[node]!]!
    if (isAlone[node] === 0 || !isWellConnected(node, whole)) continue
    for (let i = starts[node]!; i < starts[node + 1]!; i++) {
      if (community[nodes[i]!] === community[node]) add(tally, part[nodes[i]!]!, weights[i]!)
    }
    let best = 0
    for (let i = 0; i < tally.length; i++) {
      const group = tally.groups[i]!
      gains[i] = isWellConnected(group, whole)
        ? tally.weights[group]! - strengths[node]! * partSums[group]! / total
        : -1
      best = Math.max(best, gains[i]!)
    }
    const chosen = choose(tally, gains, best, node, random)
    if (chosen !== node) {
      part[node] = chosen
      isAlone[chosen] = 0
      partSums[chosen]! += strengths[node]!
      outside[chosen]! += outside[node]! - 2 * tally.weights[chosen]!
    }
    clear(tally)
  }
  return part
}

/** Draws a group. Its chance grows with its gain. A gain of 0 means that the node stays in `own`. */
const choose = (tally: Tally, gains: Float64Array, best: number, own: number, random: Random): number => {
  const chance = (gain: number) => gain < 0 ? 0 : Math.exp((gain - best) / temperature)
  let sum = chance(0)
  for (let i = 0; i < tally.length; i++) sum += chance(gains[i]!)
  let at = random.next() * sum - chance(0)
  for (let i = 0; i < tally.length && at >= 0; i++) {
    at -= chance(gains[i]!)
    if (at < 0) return tally.groups[i]!
  }
  return own
}

/** Buffers for the edges of a smaller graph. */
type EdgeBuffers = Omit<WeightedRows, "starts">

/**
 * Each graph is made from the one before, so two sets of buffers are used alternately. The first graphs are nearly as
 * large as the whole one, and new arrays for each would pile up until the next garbage collection.
 */
const makeBuffers = (edges: number): ReadonlyArray<EdgeBuffers> =>
  Array.from({ length: 2 }, () => ({ nodes: new Int32Array(edges), weights: new Int32Array(edges) }))

/** Makes each part one node. `part` has the numbers 0 to `parts` - 1. */
const aggregate = (level: Level, part: Int32Array, parts: number, { nodes, weights }: EdgeBuffers): Level => {
  const { rows, strengths, total } = level
  const firsts = new Uint32Array(parts + 1)
  for (const group of part) firsts[group + 1]!++
  for (let i = 0; i < parts; i++) firsts[i + 1]! += firsts[i]!
  const next = firsts.slice()
  const members = new Int32Array(part.length)
  for (let node = 0; node < part.length; node++) members[next[part[node]!]!++] = node
  const starts = new Uint32Array(parts + 1)
  const tally = makeTally(parts)
  let length = 0
  for (let group = 0; group < parts; group++) {
    for (let at = firsts[group]!; at < firsts[group + 1]!; at++) {
      const node = members[at]!
      for (let i = rows.starts[node]!; i < rows.starts[node + 1]!; i++) {
        const other = part[rows.nodes[i]!]!
        if (other !== group) add(tally, other, rows.weights[i]!)
      }
    }
    for (let i = 0; i < tally.length; i++) {
      nodes[length] = tally.groups[i]!
      weights[length++] = tally.weights[tally.groups[i]!]!
    }
    clear(tally)
    starts[group + 1] = length
  }
  return {
    rows: { starts, nodes: nodes.subarray(0, length), weights: weights.subarray(0, length) },
    strengths: sumUp(strengths, part).slice(0, parts),
    total
  }
}

/** Runs the algorithm once, starting from `community`. Returns better communities. */
const improve = (
  whole: Level,
  community: Int32Array,
  buffers: ReadonlyArray<EdgeBuffers>,
  random: Random,
  report: (share: number) => void
): Int32Array => {
  const size = count(whole)
  let level = whole
  let current = community.slice()
  /** The node of `level` that has each original node. */
  const nodeOf = identity(size)
  for (let depth = 0;; depth++) {
    const done = 1 - count(level) / size
    moveNodes(level, current, random, (visits) => report(done + 0.5 * (1 - done) * (1 - 2 ** (-visits / count(level)))))
    const communities = renumber(current)
    if (communities === count(level)) break
    const refined = refine(level, current, random)
    let parts = renumber(refined)
    // If nothing could be joined, the communities themselves become nodes. Otherwise this would never end.
    const part = parts === count(level) ? current : refined
    if (part === current) parts = communities
    const following = new Int32Array(parts)
    for (let node = 0; node < part.length; node++) following[part[node]!] = current[node]!
    for (let node = 0; node < size; node++) nodeOf[node] = part[nodeOf[node]!]!
    level = aggregate(level, part, parts, buffers[depth % 2]!)
    current = following
    report(1 - count(level) / size)
  }
  return nodeOf.map((node) => current[node]!)
}

/** Numbers communities by size, the largest first, in place. */
const sortBySize = (community: Int32Array, communities: number): void => {
  const sizes = new Int32Array(communities)
  for (const group of community) sizes[group]!++
  const places = new Int32Array(communities)
  identity(communities).sort((a, b) => sizes[b]! - sizes[a]! || a - b).forEach((group, place) => places[group] = place)
  for (let node = 0; node < community.length; node++) community[node] = places[community[node]!]!
}

/** The share of edges inside communities, minus the share that random edges would have there. */
const modularityOf = ({ rows: { nodes, starts, weights }, strengths, total }: Level, community: Int32Array): number => {
  let inside = 0
  for (let node = 0; node < community.length; node++) {
    for (let i = starts[node]!; i < starts[node + 1]!; i++) {
      if (community[nodes[i]!] === community[node]) inside += weights[i]!
    }
  }
  return inside / total - sumUp(strengths, community).reduce((sum, strength) => sum + (strength / total) ** 2, 0)
}

/** Finds communities. The same graph and seed give the same result. `report` gets the finished share. */
export const leiden = (rows: WeightedRows, seed: number, report: (share: number) => void = () => {}): Communities => {
  const strengths = new Float64Array(rows.starts.length - 1)
  for (let node = 0; node < strengths.length; node++) {
    for (let i = rows.starts[node]!; i < rows.starts[node + 1]!; i++) strengths[node]! += rows.weights[i]!
  }
  const level: Level = { rows, strengths, total: strengths.reduce((sum, strength) => sum + strength, 0) }
  const random = makeRandom(seed)
  const buffers = makeBuffers(rows.nodes.length)
  let community = identity(strengths.length)
  for (let pass = 0; pass < passes; pass++) {
    community = improve(level, community, buffers, random, (share) => report((pass + share) / passes))
  }
  const communities = renumber(community)
  sortBySize(community, communities)
  return { of: community, count: communities, modularity: level.total === 0 ? 0 : modularityOf(level, community) }
}
