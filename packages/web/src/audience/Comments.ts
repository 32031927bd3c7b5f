/** Which replies can be comments, by the rules of the server (domain's `posts/Comments.ts`). */
import type { Post } from "../api/Api.ts"
import { type Visibility, visibilityOf } from "./Visibility.ts"

/** The id of the post whose readers would see a comment that answers `parent`. Undefined if it takes no comments. */
export const rootBelow = (parent: Post): string | undefined => {
  const { account, commentOn, group, id, inReplyToAccountId } = parent
  const isRoot = visibilityOf(parent) === "private" && !group && (inReplyToAccountId ?? account.id) === account.id
  return isRoot ? id : commentOn
}

/** The widest visibility that a reply by `me` starts with. People who continue their own post write no comment. */
export const visibilityBelow = (parent: Post, me: string | undefined): Visibility =>
  rootBelow(parent) !== undefined && parent.account.id !== me ? "comment" : visibilityOf(parent)
