/**
 * A comment is a reply for the readers of its root. A root is a followers-only post that answers nobody else: the first
 * post of a thread, or its author's continuation (docs/decisions/0218).
 */
import type { PostId } from "../ids/Ids.ts"
import * as Audience from "./Audience.ts"
import type { Post } from "./Post.ts"

type Parent = Pick<Post, "author" | "id" | "parts" | "replyToAuthor" | "visibility">

/** The root of a comment that answers `parent`. Null if `parent` takes no comments. */
export const rootBelow = (parent: Parent): PostId | null =>
  Audience.isFollowersOnly(Audience.of(parent)) && (parent.replyToAuthor ?? parent.author) === parent.author
    ? parent.id
    : Audience.commentOn(parent)

/** Whether a reply becomes a comment without its author's asking. People who continue their own root write no comment. */
export const isUsual = (author: bigint, parent: Parent): boolean => {
  const root = rootBelow(parent)
  return root !== null && (root !== parent.id || parent.author !== author)
}
