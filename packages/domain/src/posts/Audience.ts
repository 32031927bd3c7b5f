/**
 * Who may see a post. Its visibility alone does not say: a private group's post is stored and sent as `direct`, since
 * code that knows no groups shows a direct post without mentions only to its author. Only this module reads that
 * encoding, and `store/posts/AudienceSql.ts` in SQL. VisibilityRules.ts adds the viewer.
 */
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

interface Traits {
  readonly readers: "anyone" | "followers" | "mentioned" | "members"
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
  privateGroup: { readers: "members", isPublic: false, deliveredTo: "members", shownAs: "private" }
}

/** The visibility with which a private group's post is stored and sent. */
export const storedInPrivateGroup: Visibility = "direct"

/** For callers that know already whether the post is in a group. Allocates nothing. */
export const from = (visibility: Visibility, isInGroup: boolean): Audience => {
  switch (visibility) {
    case "public":
      return isInGroup ? "publicInGroup" : "public"
    case "unlisted":
      return isInGroup ? "unlistedInGroup" : "unlisted"
    case "private":
      return isInGroup ? "privateGroup" : "followers"
    case "direct":
      return isInGroup ? "privateGroup" : "message"
  }
}

/** The same for the number in a row or a message. One that only a later version knows is the narrowest. */
export const fromNumber = (visibility: number, isInGroup: boolean): Audience =>
  from(visibilities[visibility] ?? "direct", isInGroup)

/** The audience of a post or a draft. */
export const of = (post: Pick<Post, "parts" | "visibility">): Audience =>
  from(post.visibility, Parts.groupOf(post) !== null)

/** Whether everybody may read the post, also without signing in. */
export const isOpen = (audience: Audience): boolean => traits[audience].readers === "anyone"

/** Whether the server may offer it to strangers: in public timelines, hashtags, trends, search and recommendations. */
export const isPublic = (audience: Audience): boolean => traits[audience].isPublic

export const isFollowersOnly = (audience: Audience): boolean => traits[audience].readers === "followers"

export const isMessage = (audience: Audience): boolean => traits[audience].readers === "mentioned"

export const isPrivateGroup = (audience: Audience): boolean => traits[audience].readers === "members"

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
