/** What a post says about who may reply in its thread. */
import type { Policy } from "@rookery/domain/posts/Policies"
import type { Refusal } from "@rookery/domain/replies/Refusals"
import type { mastodon } from "masto"

/** A reply in a timeline has none of these. */
export interface Rules {
  readonly replyPolicy?: Policy | undefined
  readonly replyRefusal?: Refusal | undefined
  readonly threadLocked?: true | undefined
  readonly replyHidden?: true | undefined
  readonly hiddenReplyIds?: ReadonlyArray<string> | undefined
  /** The hidden replies, as others than the author get them. */
  readonly foldedReplyIds?: ReadonlyArray<string> | undefined
}

/** Has every key, so that it replaces all rules of an earlier copy. */
export const rulesOf = (post: mastodon.v1.Status): Rules => {
  const { foldedReplyIds, hiddenReplyIds, replyHidden, replyPolicy, replyRefusal, threadLocked } = post as Rules
  return { foldedReplyIds, hiddenReplyIds, replyHidden, replyPolicy, replyRefusal, threadLocked }
}
