/**
 * Decides which replies and reposts home timelines and lists leave out. VisibilityRules.ts decides who may see a post
 * at all.
 */
import type { AccountId } from "../ids/Ids.ts"

export interface ReplyFacts {
  readonly author: AccountId
  /** The author of the post replied to. Null if the post is not a reply. */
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
  /** Index of the newest entry so far for each post. */
  const nearest = new Map<bigint, number>()
  const kept: Array<A> = []
  for (let i = entries.length - 1; i >= 0; i--) {
    const { id, repostOf } = entryOf(entries[i]!)
    const post = repostOf ?? id
    const older = nearest.get(post)
    const isRepeat = repostOf !== null && older !== undefined && older - i <= repostDistance
    if (i < count && !isRepeat) kept.push(entries[i]!)
    nearest.set(post, i)
  }
  return kept.reverse()
}
