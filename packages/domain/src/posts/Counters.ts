/** What changes about a post while its content stays. */
import * as Quotes from "../quotes/Quotes.ts"
import type { Post } from "./Post.ts"

/** The counters and the pin of a post, and the version of the content that they belong to. */
export interface PostCounters extends Pick<Post, "version" | "likes" | "reposts" | "replies" | "bookmarks" | "pinned"> {
  readonly quotes: number
  /** Whether the post may have reactions. Their numbers come only with the whole post. */
  readonly hasReactions?: boolean
}

/** What somebody has done with a post. */
export interface LikerState {
  readonly liked: boolean
  readonly reposted: boolean
  readonly bookmarked: boolean
}

export const of = (
  { bookmarks, likes, pinned, quotes = 0, reactions, replies, reposts, version }: Post
): PostCounters => ({
  version,
  likes,
  reposts,
  replies,
  bookmarks,
  quotes,
  pinned,
  ...reactions && { hasReactions: true }
})

/**
 * Whether the version and the counters tell of every change of this post. Votes, a change of emoji, the revocation of a quote, and the
 * arrival of a remote text raise neither.
 */
export const isCovered = (post: Post): boolean =>
  post.poll === undefined && post.reactions === undefined && post.absent !== true && Quotes.quotedBy(post) === null

/** Returns an earlier copy of a post with these counters. Undefined if more than its counters may have changed. */
export const refreshed = (copy: Post, counters: PostCounters): Post | undefined => {
  if (copy.version !== counters.version || counters.hasReactions === true || !isCovered(copy)) return undefined
  const { bookmarks, likes, pinned, quotes, replies, reposts } = counters
  if (quotes > 0) return { ...copy, likes, reposts, replies, bookmarks, pinned, quotes }
  if (copy.quotes === undefined) return { ...copy, likes, reposts, replies, bookmarks, pinned }
  const { quotes: _none, ...rest } = copy
  return refreshed(rest, counters)
}
