/**
 * Decides which replies and reposts home timelines and lists leave out. VisibilityRules.ts decides who may see a post
 * at all.
 */
import type { AccountId } from "../ids/Ids.ts"

export interface ReplyFacts {
  readonly author: AccountId
  /** Whom it answers. A reply to one's own reply to Eve answers Eve. Null if the post is not a reply. */
  readonly replyToAuthor: AccountId | null
}

/**
 * Whether a reader's timeline shows the post. False only for some replies. Replies to the reader, replies to oneself
 * and the reader's own replies always appear. For all others, `reads` says whether the reader wants replies to this
 * person. In a home timeline, these are the people whom the reader follows.
 */
export const isReplyWanted = (
  { author, replyToAuthor }: ReplyFacts,
  reader: AccountId,
  reads: (account: AccountId) => boolean
): boolean =>
  replyToAuthor === null || replyToAuthor === author || replyToAuthor === reader || author === reader ||
  reads(replyToAuthor)

/** A repost is hidden if the same post is among this many next older entries. */
export const repostDistance = 40

/** `repostOf` is the reposted post, or null. */
export interface TimelineEntry {
  readonly id: bigint
  readonly repostOf: bigint | null
}

/**
 * Returns those of the first `count` entries that do not repeat a post. A repost does if one of the `repostDistance`
 * next older entries is the same post, or another repost of it. Hidden reposts count too, so the result does not depend
 * on the order in which posts arrived.
 *
 * `entries` are the newest first, without posts that other rules hide. After the first `count`, there must be
 * `repostDistance` more, or all entries to the end of the timeline.
 */
export const withoutRepeats = <A>(
  entries: ReadonlyArray<A>,
  count: number,
  entryOf: (item: A) => TimelineEntry
): Array<A> => {
  const posts = entries.map((item) => {
    const { id, repostOf } = entryOf(item)
    return repostOf ?? id
  })
  // Few entries are reposts, so a search for each costs less than a map of all.
  return entries.slice(0, count).filter((item, i) => {
    const older = entryOf(item).repostOf === null ? -1 : posts.indexOf(posts[i]!, i + 1)
    return older === -1 || older - i > repostDistance
  })
}
