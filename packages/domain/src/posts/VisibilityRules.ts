/**
 * Decides who may see a post, and in which context. All other code asks this module, except some SQL statements. They
 * decide inside their transaction (publish, like, vote, notify), or leave hidden posts out of long pages
 * (ShownToSql.ts). Tests check that both agree.
 */
import * as Audience from "./Audience.ts"
import { isVisibleToAnyone, type Visibility } from "./Post.ts"

/** What a viewer is to an author: `follows` means that the viewer follows the author. */
export interface Relationship {
  /** The viewer is the author. */
  readonly self: boolean
  readonly follows: boolean
  /** One of them blocks the other. */
  readonly blocked: boolean
  readonly mutes: boolean
  /** The viewer follows the author, but without their reposts. */
  readonly withoutReposts: boolean
  /** The viewer follows the author only for posts in these languages. Undefined means all languages. */
  readonly languages?: ReadonlySet<string> | undefined
  /** The author is in an exclusive list of the viewer, which keeps their posts out of the home timeline. */
  readonly inExclusiveList?: boolean
}

const nothing: Relationship = { self: false, follows: false, blocked: false, mutes: false, withoutReposts: false }

/** Also the relationship of a viewer who has not signed in. */
export const stranger = nothing
export const follower: Relationship = { ...nothing, follows: true }
export const self: Relationship = { ...nothing, self: true }

/**
 * Where a post is shown:
 * - `named`: the viewer opened this post.
 * - `profile`: the viewer opened the author's profile.
 * - `offered`: the server chose the post, for a thread, a timeline, a search, a stream or a notification.
 * - `home`: the home timeline, because the viewer follows the author or a hashtag.
 * - `list`: a list of accounts. It has the rules of the home timeline, but followed hashtags do not matter.
 */
export const displayContexts = ["named", "profile", "offered", "home", "list"] as const
export type DisplayContext = (typeof displayContexts)[number]

/** The facts about the group of a post. */
export interface ViewedGroup {
  /** The group is suspended. */
  readonly disabled: boolean
  /** To the group's account. Members follow it. Those who follow it without reposts keep it out of their home timeline. */
  readonly relationship: Relationship
  /** The viewer may read the post without being a member: for the staff's review, or the download of their own data. */
  readonly isOpened: boolean
}

/**
 * The facts about a post that the decision needs. `disabled`: its author is suspended. `mentioned`: it mentions the
 * viewer.
 */
export interface ViewedPost {
  readonly visibility: Visibility
  /** The language without its region, such as `en`. Null or missing if the post names none. */
  readonly language?: string | null
  readonly disabled: boolean
  /** The staff has limited its author. */
  readonly limited?: boolean
  readonly mentioned: boolean
  readonly relationship: Relationship
  readonly group?: ViewedGroup | undefined
  /**
   * It mentions somebody whom the viewer blocks or mutes. This and the following facts matter only in the viewer's own
   * timelines.
   */
  readonly mentionsHidden?: boolean
  /** It is a reply that does not belong in the viewer's timeline (TimelineRules.isReplyWanted). */
  readonly unwantedReply?: boolean
  /**
   * It has a hashtag that the viewer follows. Then it is in their home timeline even if they do not follow the author.
   */
  readonly inFollowedTag?: boolean
}

/** The rule that hides a post from a viewer. */
export type HidingRule =
  | "author_suspended"
  /** One of the two blocks the other. */
  | "blocked"
  /** The post is only for followers or for the people whom it mentions. */
  | "visibility"
  | "group_suspended"
  /** The viewer is not in the post's group, which is private or does not belong in their own timelines. */
  | "not_member"
  | "group_not_in_home"
  | "muted"
  | "author_limited"
  | "exclusive_list"
  /** It mentions somebody whom the viewer blocks or mutes. */
  | "mentions_hidden_person"
  | "reply_to_stranger"
  | "language"
  | "reposts_off"

const audienceOf = ({ group, visibility }: ViewedPost): Audience.Audience =>
  Audience.from(visibility, group !== undefined)

/** Returns the rule that forbids the viewer to see the post anywhere. Undefined if they may see it. */
const forbiddenBy = (post: ViewedPost): HidingRule | undefined => {
  const { disabled, group, mentioned, relationship } = post
  if (disabled) return "author_suspended"
  if (group?.isOpened === true) return undefined
  if (group?.disabled === true) return "group_suspended"
  const audience = audienceOf(post)
  if (Audience.isPrivateGroup(audience) && group?.relationship.follows !== true) return "not_member"
  if (relationship.self) return undefined
  if (relationship.blocked) return "blocked"
  if (Audience.isMessage(audience)) return mentioned ? undefined : "visibility"
  return Audience.isFollowersOnly(audience) && !mentioned && !relationship.follows ? "visibility" : undefined
}

/**
 * Whether the viewer follows the author, but not for posts in this language. Posts without a language are always
 * wanted.
 */
const isUnwantedLanguage = ({ languages }: Relationship, { language }: ViewedPost): boolean =>
  languages !== undefined && typeof language === "string" && !languages.has(language)

/** Whether the context is a timeline that the viewer put together. */
export const isOwnTimeline = (context: DisplayContext): boolean => context === "home" || context === "list"

/** A post comes by its group, so the viewer's choices for the group count, and not those for its author. */
const unwantedGroupBy = (context: DisplayContext, { relationship }: ViewedGroup): HidingRule | undefined => {
  if (!relationship.follows) return "not_member"
  if (relationship.mutes) return "muted"
  return context === "home" && relationship.withoutReposts ? "group_not_in_home" : undefined
}

/** Undefined for the viewer's own posts. People always see these in their own timelines. */
const unwantedInOwnBy = (
  context: DisplayContext,
  post: ViewedPost,
  reposted: ViewedPost | undefined
): HidingRule | undefined => {
  if (post.relationship.self) return undefined
  const { relationship } = post.group ?? post
  const byGroup = post.group && unwantedGroupBy(context, post.group)
  if (byGroup !== undefined) return byGroup
  if (context === "home" && relationship.inExclusiveList === true) return "exclusive_list"
  if (post.mentionsHidden === true || reposted?.mentionsHidden === true) return "mentions_hidden_person"
  if (context === "home" && post.group === undefined && post.inFollowedTag === true) return undefined
  if (post.unwantedReply === true) return "reply_to_stranger"
  if (isUnwantedLanguage(relationship, reposted ?? post)) return "language"
  return reposted !== undefined && relationship.withoutReposts ? "reposts_off" : undefined
}

/** The server offers posts of a limited account only to its followers. Messages and private groups are not offers. */
const isWithheld = (post: ViewedPost): boolean =>
  post.limited === true && !post.relationship.self && !post.relationship.follows &&
  Audience.isOpenToFollowers(audienceOf(post))

/** Returns the rule by which the viewer does not want the post in this context, although they may see it. */
const unwantedBy = (
  context: DisplayContext,
  post: ViewedPost,
  reposted: ViewedPost | undefined
): HidingRule | undefined => {
  if (context === "named") return undefined
  if (reposted !== undefined && reposted.relationship.mutes) return "muted"
  // The profile of a group has posts of many authors.
  if (context === "profile" && post.group === undefined) return undefined
  if (post.relationship.mutes) return "muted"
  if (context === "offered" && isWithheld(post)) return "author_limited"
  return isOwnTimeline(context) ? unwantedInOwnBy(context, post, reposted) : undefined
}

/**
 * Returns the first rule that hides the post. Undefined if it is shown. For a repost, the viewer must be allowed to see
 * the reposted post too.
 */
export const hiddenBy = (
  context: DisplayContext,
  post: ViewedPost,
  reposted: ViewedPost | undefined
): HidingRule | undefined =>
  forbiddenBy(post) ?? (reposted === undefined ? undefined : forbiddenBy(reposted)) ??
    unwantedBy(context, post, reposted)

/** Whether to show the post. */
export const isShown = (context: DisplayContext, post: ViewedPost, reposted: ViewedPost | undefined): boolean =>
  hiddenBy(context, post, reposted) === undefined

/**
 * Whether {@link isShown} is true in every context for the author, for strangers, and for followers without special
 * options. This is a fast check for most posts, since it needs no relationship.
 */
export const isForAll = (visibility: Visibility, disabled: boolean): boolean =>
  !disabled && isVisibleToAnyone(visibility)

/** Whether lists of people show this person to the viewer, such as the lists of followers, likes and reposts. */
export const isListed = ({ blocked, mutes }: Relationship): boolean => !blocked && !mutes
