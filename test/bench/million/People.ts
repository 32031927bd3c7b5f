/** Who follows whom, and who is active. A person's rank decides both: the most followed also post and visit most. */
import type { FollowGraph } from "@rookery/testkit/GraphGenerator"
import * as Seeded from "@rookery/testkit/Seeded"

export const usualFollows = 20

/** Shares of the people by rank, and of all posts and visits that they make. */
const classes = { regular: [0, 0.01], occasional: [0.01, 0.1], rare: [0.1, 1] } as const
const activity = { regular: 0.3, occasional: 0.4, rare: 0.3 }

export interface People {
  readonly count: number
  /** Draws the index of somebody who posts or visits. */
  readonly anyActive: (random: Seeded.Seeded) => number
  /** Draws how many others somebody follows. */
  readonly followCount: (random: Seeded.Seeded, person: number) => number
  /** Draws somebody to follow, for a person who has `place` followees so far. */
  readonly anyFollowed: (random: Seeded.Seeded, person: number, place: number) => number
}

export const make = (count: number, seed: number, followsPerPerson = usualFollows): People => {
  // Rows of popular accounts are not next to each other in a real database.
  const byRank = Uint32Array.from(Seeded.shuffled(Seeded.make(seed), Array.from({ length: count }, (_, i) => i)))
  const at = (share: number): number => byRank[Math.floor(share * count)]!
  return {
    count,
    anyActive: (random) => {
      const [from, to] = classes[random.weighted(activity)]
      return at(from + random.next() * (to - from))
    },
    // Everybody follows somebody, most follow few, and some follow hundreds.
    followCount: (random) => 1 + Math.round(-Math.log(1 - random.next()) * (followsPerPerson - 1)),
    // Of a million people, the first gets 170,000 followers, 17 over 10,000, and the last 7.
    anyFollowed: (random) => at(random.next() ** 3)
  }
}

/** Each person's followees are sorted. */
export const graphOf = ({ anyFollowed, count, followCount }: People, random: Seeded.Seeded): FollowGraph => {
  const starts = new Uint32Array(count + 1)
  for (let i = 0; i < count; i++) starts[i + 1] = starts[i]! + Math.min(followCount(random, i), count >> 2)
  const followees = new Uint32Array(starts[count]!)
  const lastFollower = new Int32Array(count).fill(-1)
  for (let i = 0; i < count; i++) {
    lastFollower[i] = i
    for (let edge = starts[i]!; edge < starts[i + 1]!;) {
      const followee = anyFollowed(random, i, edge - starts[i]!)
      if (lastFollower[followee] === i) continue
      lastFollower[followee] = i
      followees[edge++] = followee
    }
    followees.subarray(starts[i], starts[i + 1]).sort()
  }
  return { accounts: count, starts, followees }
}
