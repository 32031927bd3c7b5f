/** What a post says about who may reply in its thread. */
import type { Post } from "../api/Api.ts"

type Rule = "foldedReplyIds" | "hiddenReplyIds" | "replyHidden" | "replyPolicy" | "replyRefusal" | "threadLocked"

/** A reply in a timeline has none of these. */
export type Rules = { readonly [Name in Rule]?: Post[Name] | undefined }

/** Has every key, so that it replaces all rules of an earlier copy. */
export const rulesOf = (post: Post): Rules => {
  const { foldedReplyIds, hiddenReplyIds, replyHidden, replyPolicy, replyRefusal, threadLocked } = post
  return { foldedReplyIds, hiddenReplyIds, replyHidden, replyPolicy, replyRefusal, threadLocked }
}
