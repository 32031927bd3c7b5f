/**
 * Generates follow graphs for benches. The same seed gives the same graph. Accounts are numbered from 0, the most
 * followed first. Account `i` follows `followees[starts[i]…starts[i + 1])` (compressed sparse rows).
 */
import { higgsFollowerCounts, higgsFollowers } from "./GraphShape.ts"
import * as Seeded from "./Seeded.ts"

export interface FollowGraph {
  readonly accounts: number
  readonly starts: Uint32Array
  readonly followees: Uint32Array
}

export interface SocialGraphOptions {
  readonly accounts: number
  /** Each account follows a random number of others, between these two. */
  readonly followsMin: number
  readonly followsMax: number
  readonly seed: number
}

/**
 * Flattens the Higgs curve. Otherwise everybody would follow the top accounts, if each person follows 100 to 400
 * accounts. With this exponent, six of 20,000 accounts have more than 10,000 followers.
 */
const headPower = 0.75

/** Running sums of the accounts' weights. An account with a larger weight gets more followers. */
const chances = (accounts: number): Float64Array => {
  const sums = new Float64Array(accounts)
  let sum = 0
  for (let i = 0; i < accounts; i++) {
    sum += higgsFollowers(i + 1) ** headPower
    sums[i] = sum
  }
  return sums
}

/** The first index whose running sum is above `at`. */
const indexAt = (sums: Float64Array, at: number): number => {
  let from = 0
  let to = sums.length - 1
  while (from < to) {
    const middle = (from + to) >>> 1
    if (sums[middle]! <= at) from = middle + 1
    else to = middle
  }
  return from
}

/**
 * Generates people who follow each other. A few accounts have most followers, as in the Higgs graph. Nobody follows
 * themselves, or the same account twice.
 */
export const socialGraph = (options: SocialGraphOptions): FollowGraph => {
  const { accounts, followsMax, followsMin, seed } = options
  if (followsMax >= accounts / 2) throw new RangeError(`${accounts} accounts are too few to follow ${followsMax} each`)
  const random = Seeded.make(seed)
  const sums = chances(accounts)
  const total = sums[accounts - 1]!
  const starts = new Uint32Array(accounts + 1)
  const followees = new Uint32Array(accounts * followsMax)
  const taken = new Set<number>()
  let length = 0
  for (let account = 0; account < accounts; account++) {
    const wanted = followsMin + random.int(followsMax - followsMin + 1)
    taken.clear()
    taken.add(account)
    while (taken.size <= wanted) {
      const followee = indexAt(sums, random.next() * total)
      if (taken.has(followee)) continue
      taken.add(followee)
      followees[length++] = followee
    }
    starts[account + 1] = length
  }
  return { accounts, starts, followees: followees.slice(0, length) }
}

/**
 * Generates authors (numbered first) and readers, who follow only authors. The follower counts are those of the top
 * accounts of the Higgs graph, with `mean` on average. They repeat if there are more authors than counts.
 */
export const authorsWithReaders = (
  options: { readonly authors: number; readonly readers: number; readonly mean: number; readonly seed: number }
): FollowGraph => {
  const { authors, mean, readers, seed } = options
  const random = Seeded.make(seed)
  const shape = higgsFollowerCounts(mean)
  const offset = random.int(shape.length)
  const counts = Array.from(
    { length: authors },
    (_, i) => Math.min(shape[(i * 97 + offset) % shape.length]!, readers >> 1)
  )
  return invert(authors, readers, counts.map((count) => distinct(random, readers, count)))
}

/** Generates authors with given follower counts: the first `sizes[i]` readers follow author `i`. */
export const nested = (sizes: ReadonlyArray<number>, readers: number): FollowGraph =>
  invert(sizes.length, readers, sizes.map((size) => Uint32Array.from({ length: size }, (_, i) => i)))

/** Combines two graphs without follows between them. The accounts of `second` are numbered after those of `first`. */
export const disjointUnion = (first: FollowGraph, second: FollowGraph): FollowGraph => {
  const follows = first.followees.length
  const starts = Uint32Array.from([...first.starts, ...second.starts.subarray(1).map((start) => start + follows)])
  const followees = Uint32Array.from([
    ...first.followees,
    ...second.followees.map((followee) => followee + first.accounts)
  ])
  return { accounts: first.accounts + second.accounts, starts, followees }
}

/** Draws `count` different numbers below `below`. */
const distinct = (random: Seeded.Seeded, below: number, count: number): Uint32Array => {
  const taken = new Set<number>()
  while (taken.size < count) taken.add(random.int(below))
  return Uint32Array.from(taken)
}

/** Makes a graph from the list of each author's readers. */
const invert = (authors: number, readers: number, followers: ReadonlyArray<Uint32Array>): FollowGraph => {
  const accounts = authors + readers
  const starts = new Uint32Array(accounts + 1)
  for (const list of followers) for (const reader of list) starts[authors + reader + 1]!++
  for (let i = 0; i < accounts; i++) starts[i + 1]! += starts[i]!
  const next = starts.slice()
  const followees = new Uint32Array(starts[accounts]!)
  followers.forEach((list, author) => {
    for (const reader of list) followees[next[authors + reader]!++] = author
  })
  return { accounts, starts, followees }
}

export const followerCounts = (graph: FollowGraph): Uint32Array => {
  const counts = new Uint32Array(graph.accounts)
  for (const followee of graph.followees) counts[followee]!++
  return counts
}
