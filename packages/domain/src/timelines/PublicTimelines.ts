/** The public timeline and the hashtag timelines. A string names each of them: `*` or `#tag`. */
import * as Feeds from "../feeds/Feeds.ts"
import type { Post, Visibility } from "../posts/Post.ts"

export const publicTimeline = "*"

export const ofTag = (tag: string): string => `#${tag}`

/** The tag of a hashtag timeline; undefined for the public timeline. */
export const tagOf = (timeline: string): string | undefined =>
  timeline === publicTimeline ? undefined : timeline.slice(1)

/** The fields of a post that decide, together with its tags, in which timelines it appears. */
export interface TimelinePost {
  readonly author: bigint
  readonly visibility: Visibility
  readonly replyTo: bigint | null
  readonly replyToAuthor: bigint | null
  readonly repostOf: bigint | null
}

/** Whether the public timeline shows the post. It shows neither reposts nor replies to other people. */
export const isInPublicTimeline = (post: TimelinePost): boolean =>
  post.visibility === "public" && post.repostOf === null &&
  (post.replyTo === null || post.replyToAuthor === post.author)

/**
 * The public and hashtag timelines that show a post with these tags. Only public posts appear in any. An edit may
 * change the list.
 */
export const forPostWithTags = (post: TimelinePost, tags: ReadonlyArray<string>): ReadonlyArray<string> => {
  if (post.visibility !== "public" || post.repostOf !== null) return []
  const timelines = tags.map(ofTag)
  return isInPublicTimeline(post) ? [publicTimeline, ...timelines] : timelines
}

/** The same for a post with its text and parts, which contain the tags. */
export const forPost = (post: Post): ReadonlyArray<string> => forPostWithTags(post, Feeds.tagsWithText(post))

/** The shard that holds a timeline, from 1 to `shardCount`. Hashes its name with FNV-1a over the code units. */
export const shardOf = (timeline: string, shardCount: number): number => {
  let hash = 0x811c_9dc5
  for (let i = 0; i < timeline.length; i++) hash = Math.imul(hash ^ timeline.charCodeAt(i), 0x0100_0193) >>> 0
  return (hash % shardCount) + 1
}
