/** Reads a follow graph from a file, and hides some of its follows, so that suggestions can be tested with them. */
import * as GraphSource from "@rookery/cluster/admin/graph/GraphSource"
import type { FollowGraph } from "@rookery/testkit/GraphGenerator"
import type { Seeded } from "@rookery/testkit/Seeded"

export interface Hidden {
  /** The graph without the hidden follows. */
  readonly graph: FollowGraph
  /** The hidden follows of each account that has any. */
  readonly hidden: ReadonlyMap<number, ReadonlySet<number>>
}

/** Makes a graph from lists of followees. */
const pack = (lists: ReadonlyArray<ReadonlyArray<number>>): FollowGraph => {
  const starts = new Uint32Array(lists.length + 1)
  lists.forEach((list, i) => (starts[i + 1] = starts[i]! + list.length))
  return { accounts: lists.length, starts, followees: Uint32Array.from(lists.flat()) }
}

/** Reads lines `follower followee`, and numbers the accounts from 0. A share of the follows is hidden. */
export const read = async (file: string, share: number, random: Seeded): Promise<Hidden> => {
  const numbers = new Map<string, number>()
  const lists: Array<Array<number>> = []
  const hidden = new Map<number, Set<number>>()
  const numberOf = (name: string): number => {
    const known = numbers.get(name)
    if (known !== undefined) return known
    numbers.set(name, lists.length)
    return lists.push([]) - 1
  }
  for await (const batch of (await GraphSource.read(file)).follows(1, 10_000)) {
    for (const { followee, follower } of batch) {
      const [from, to] = [numberOf(GraphSource.keyOf(follower)), numberOf(GraphSource.keyOf(followee))]
      if (random.chance(share)) hidden.set(from, (hidden.get(from) ?? new Set()).add(to))
      else lists[from]!.push(to)
    }
  }
  return { graph: pack(lists), hidden }
}

export const followeesOf = ({ followees, starts }: FollowGraph, account: number): Uint32Array =>
  followees.subarray(starts[account], starts[account + 1])
