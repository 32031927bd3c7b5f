/** Sums up what the reader missed during a break. It uses only the posts of the timeline. */
import type { Account, Post } from "../api/Api.ts"
import { home } from "../api/Queries.ts"
import { covering, filterOf } from "../filters/Contexts.ts"
import { isForHome } from "./Rows.ts"

export interface Missed {
  readonly items: Array<Post>
  /** Whether there are more posts than these. */
  readonly hasGap: boolean
}

/** A pause of this many milliseconds is a break. */
export const breakMillis = 1_800_000

/** With fewer posts, it is faster to read them than a summary. */
const summaryMin = 10

export const awayKey = ["posts", home, "away"]

/**
 * Returns what others posted since the reader left. Null if that needs no summary. Times are milliseconds since 1970.
 */
export const missedDuringBreak = (waiting: Missed, reader: string, leftAt: number, now: number): Missed | null => {
  const since = waiting.items.filter(({ createdAt }) => Date.parse(createdAt) > leftAt)
  const items = since.filter((post) => isForHome(post) && post.account.id !== reader)
  return now - leftAt < breakMillis || items.length < summaryMin
    ? null
    : { items, hasGap: waiting.hasGap && since.length === waiting.items.length }
}

/** Returns the authors with their numbers of posts, the most active first. */
export const authorsOf = (
  posts: ReadonlyArray<Post>
): ReadonlyArray<{ readonly account: Account; readonly count: number }> =>
  [...Map.groupBy(posts, ({ account }) => account.id).values()].map((own) => ({
    account: own[0]!.account,
    count: own.length
  })).sort((a, b) => b.count - a.count)

/**
 * Returns the posts that got replies. `friends` counts the people who replied within the timeline. It decides the
 * order; then all replies do.
 */
export const mostAnswered = (
  entries: ReadonlyArray<Post>
): ReadonlyArray<{ readonly post: Post; readonly friends: number }> => {
  const replies = Map.groupBy(entries, ({ inReplyToId }) => inReplyToId)
  const friendsOf = (post: Post): number =>
    authorsOf(replies.get(post.id) ?? []).filter(({ account }) => account.id !== post.account.id).length
  const posts = new Map(entries.map((entry) => entry.reblog ?? entry).map((post) => [post.id, post]))
  return [...posts.values()]
    .map((post) => ({ post, friends: friendsOf(post) }))
    .filter(({ friends, post }) => friends + post.repliesCount > 0 && filterOf(post, "home", covering) === undefined)
    .sort((a, b) => b.friends - a.friends || b.post.repliesCount - a.post.repliesCount)
}
