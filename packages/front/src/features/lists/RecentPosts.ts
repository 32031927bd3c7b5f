/**
 * Remembers which accounts posted last, in the order of the announcements on the bus. Cached lists catch up with it
 * when they are read. So an announcement costs the same, however many lists there are.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"

/**
 * Number of posts that are remembered. Each takes 20 bytes. A list that was read before the oldest of them is loaded
 * again.
 */
const postsMax = 131_072

export interface RecentPosts {
  /** Number of posts announced so far. */
  readonly position: () => number
  readonly add: (author: bigint, post: bigint) => void
  /**
   * Visits the posts after a position whose authors may be among `accounts`. Returns the new position; undefined if
   * some of the posts are forgotten.
   */
  readonly since: (
    position: number,
    accounts: AccountFilter,
    visit: (author: bigint, post: bigint) => void
  ) => number | undefined
}

/**
 * A Bloom filter with one hash function. It is true for its accounts, and for about 6 % of all others if it has 500.
 */
export type AccountFilter = Uint8Array

const filterBits = 13

const bitOf = (low: number): number => Math.imul(low, 0x9e37_79b1) >>> (32 - filterBits)

export const filterOf = (accounts: Iterable<bigint>): AccountFilter => {
  const filter = new Uint8Array(2 ** filterBits / 8)
  for (const account of accounts) {
    const bit = bitOf(Snowflake.low(account))
    filter[bit >>> 3]! |= 1 << (bit & 7)
  }
  return filter
}

const mayHave = (filter: AccountFilter, low: number): boolean => {
  const bit = bitOf(low)
  return (filter[bit >>> 3]! & (1 << (bit & 7))) !== 0
}

export const make = (): RecentPosts => {
  const lows = new Uint32Array(postsMax)
  const authors = new BigInt64Array(postsMax)
  const posts = new BigInt64Array(postsMax)
  let end = 0
  return {
    position: () => end,
    add: (author, post) => {
      const at = end++ % postsMax
      lows[at] = Snowflake.low(author)
      authors[at] = author
      posts[at] = post
    },
    since: (position, accounts, visit) => {
      if (end - position > postsMax) return undefined
      for (let i = position; i < end; i++) {
        const at = i % postsMax
        if (mayHave(accounts, lows[at]!)) visit(authors[at]!, posts[at]!)
      }
      return end
    }
  }
}
