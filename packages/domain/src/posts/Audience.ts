/**
 * Who may see a post. Its visibility alone does not say: a private group's post, a comment and "only me" are stored and
 * sent as `direct` with a part, since code that ignores the part shows a direct post without mentions only to its author.
 * Only this module reads that encoding, and `store/posts/AudienceSql.ts` in SQL. VisibilityRules.ts adds the viewer.
 */
import type { PostId } from "../ids/Ids.ts"
import * as Parts from "./Parts.ts"
import { type Post, visibilities, type Visibility } from "./Post.ts"

export type Audience =
  | "public"
  | "unlisted"
  /** The author's followers, and the people whom the post mentions. */
  | "followers"
  /** A direct message: only the people whom it mentions. */
  | "message"
  | "publicInGroup"
  | "unlistedInGroup"
  /** The group's members of the moment. Neither writing the post nor being mentioned in it gives access. */
  | "privateGroup"
  /** Its author, and whoever may read its root now (Comments.ts). Being mentioned in it gives no access. */
  | "comment"
  | "onlyMe"

/** Which of its parts decides a post's audience, together with the visibility. */
export type Mark = "group" | "comment" | "onlyMe"

interface Traits {
  readonly readers: "anyone" | "followers" | "mentioned" | "members" | "ofRoot" | "author"
  readonly isPublic: boolean
  readonly deliveredTo: "followers" | "members" | "nobody"
  readonly shownAs: Visibility
}

const traits: Readonly<Record<Audience, Traits>> = {
  public: { readers: "anyone", isPublic: true, deliveredTo: "followers", shownAs: "public" },
  unlisted: { readers: "anyone", isPublic: false, deliveredTo: "followers", shownAs: "unlisted" },
  followers: { readers: "followers", isPublic: false, deliveredTo: "followers", shownAs: "private" },
  message: { readers: "mentioned", isPublic: false, deliveredTo: "nobody", shownAs: "direct" },
  publicInGroup: { readers: "anyone", isPublic: true, deliveredTo: "members", shownAs: "public" },
  unlistedInGroup: { readers: "anyone", isPublic: false, deliveredTo: "members", shownAs: "unlisted" },
  privateGroup: { readers: "members", isPublic: false, deliveredTo: "members", shownAs: "private" },
  comment: { readers: "ofRoot", isPublic: false, deliveredTo: "nobody", shownAs: "private" },
  onlyMe: { readers: "author", isPublic: false, deliveredTo: "nobody", shownAs: "direct" }
}

/** The visibility with which a private group's post, a comment and "only me" are stored and sent. */
export const storedWithMark: Visibility = "direct"

/** For callers that know the mark already. Allocates nothing. */
export const from = (visibility: Visibility, mark: Mark | undefined): Audience => {
  const isInGroup = mark === "group"
  switch (visibility) {
    case "public":
      return isInGroup ? "publicInGroup" : "public"
    case "unlisted":
      return isInGroup ? "unlistedInGroup" : "unlisted"
    case "private":
      return isInGroup ? "privateGroup" : "followers"
    case "direct":
      return isInGroup ? "privateGroup" : mark ?? "message"
  }
}

/** The same for the number in a row or a message. One that only a later version knows is the narrowest. */
export const fromNumber = (visibility: number, mark: Mark | undefined): Audience =>
  from(visibilities[visibility] ?? "direct", mark)

type Stored = Pick<Post, "parts" | "visibility">

/** The root of a comment. Null for other posts. */
export const commentOn = ({ parts, visibility }: Stored): PostId | null =>
  visibility === storedWithMark && parts !== undefined ? Parts.read(parts).commentOn ?? null : null

export const markOf = (post: Stored): Mark | undefined => {
  if (Parts.groupOf(post) !== null) return "group"
  if (post.visibility !== storedWithMark || post.parts === undefined) return undefined
  const parts = Parts.read(post.parts)
  return parts.onlyMe ? "onlyMe" : parts.commentOn === undefined ? undefined : "comment"
}

/** The audience of a post or a draft. */
export const of = (post: Stored): Audience => from(post.visibility, markOf(post))

/** Whether everybody may read the post, also without signing in. */
export const isOpen = (audience: Audience): boolean => traits[audience].readers === "anyone"

/** Whether the server may offer it to strangers: in public timelines, hashtags, trends, search and recommendations. */
export const isPublic = (audience: Audience): boolean => traits[audience].isPublic

export const isFollowersOnly = (audience: Audience): boolean => traits[audience].readers === "followers"

export const isMessage = (audience: Audience): boolean => traits[audience].readers === "mentioned"

export const isPrivateGroup = (audience: Audience): boolean => traits[audience].readers === "members"

export const isComment = (audience: Audience): boolean => traits[audience].readers === "ofRoot"

export const isOnlyMe = (audience: Audience): boolean => traits[audience].readers === "author"

/** Whether its mentions give no access, and so are stored in the part `groupMentions`. */
export const keepsMentionsApart = (audience: Audience): boolean =>
  isPrivateGroup(audience) || isComment(audience) || isOnlyMe(audience)

/** Whether every follower of the author may read it, so that it can be on the author's profile. */
export const isOpenToFollowers = (audience: Audience): boolean => isOpen(audience) || isFollowersOnly(audience)

/** Whether the author's followers get it in their home timelines. A group's post goes to the members instead. */
export const reachesFollowers = (audience: Audience): boolean => traits[audience].deliveredTo === "followers"

/** Whether somebody who can read the post may repost it. */
export const mayRepost = (audience: Audience, isAuthor: boolean): boolean =>
  isOpen(audience) || (isAuthor && isFollowersOnly(audience))

/** The visibility that clients see. A private group's post is for the followers of the group's account. */
export const shownAs = (audience: Audience): Visibility => traits[audience].shownAs

/** Whether a visibility that a client sends or gets stands for a direct message. Not for one that is stored. */
export const meansMessage = (shown: string): boolean => shown === traits.message.shownAs

/** The names in the API and in imports for the audiences that Mastodon lacks. */
export const ownNames = ["comment", "only_me"] as const
export type OwnName = (typeof ownNames)[number]

/** What an author can ask for in place of a visibility. */
export const choices = [...visibilities, ...ownNames] as const
export type Choice = (typeof choices)[number]

export const ownNameOf = (audience: Audience): OwnName | undefined =>
  isComment(audience) ? "comment" : isOnlyMe(audience) ? "only_me" : undefined

export const storedFor = (choice: Choice): Visibility =>
  choice === "comment" || choice === "only_me" ? storedWithMark : choice
