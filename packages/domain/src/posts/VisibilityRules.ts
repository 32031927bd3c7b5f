/**
 * Decides who may see a post, and in which context. All other code asks this module, except some SQL statements. They
 * decide inside their transaction (publish, like, vote, notify), or leave hidden posts out of long pages
 * (ShownToSql.ts). Tests check that both agree.
 */
import type { AccountId } from "../ids/Ids.ts"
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
 * - `profile`: the viewer opened the profile of its author or its group.
 * - `offered`: the server chose the post, for a thread, a timeline, a search, a stream or a notification.
 * - `home`: the home timeline, because the viewer follows the author or a hashtag.
 * - `list`: a list of accounts. It has the rules of the home timeline, but followed hashtags do not matter.
 */
export const displayContexts = ["named", "profile", "offered", "home", "list"] as const
export type DisplayContext = (typeof displayContexts)[number]

/**
 * Whose profile the viewer reads, or in which group they read a stream or a thread. Groups have rules of their own
 * there. `everyGroup` is for counting the unread posts of several at once.
 */
export type Visited = AccountId | "everyGroup"

/** The facts about the group of a post. */
export interface ViewedGroup {
  /** The group is suspended. */
  readonly disabled: boolean
  /** To the group's account. Members follow it. Those who follow it without reposts keep it out of their home timeline. */
  readonly relationship: Relationship
  /** The viewer may read the post without being a member: for the staff's review, or the download of their own data. */
  readonly isOpened: boolean
  /** The viewer is reading the group itself: see {@link Visited}. */
  readonly isVisited?: boolean
  /** The viewer is one of its moderators or owners. Needed only if something else would hide the post. */
  readonly moderates?: boolean
  /** The viewer blocks the group. `relationship.blocked` is also true for a ban, which hides nothing. */
  readonly isBlocked?: boolean
  readonly isBanned?: boolean
}

/**
 * The facts about a post that the decision needs. `disabled`: its author is suspended. `mentioned`: it mentions the
 * viewer.
 */
export interface ViewedPost {
  readonly visibility: Visibility
  /** `group` below makes it a group's post, whatever this says. */
  readonly mark?: Audience.Mark | undefined
  /** The root of a comment, unless it is deleted. */
  readonly root?: ViewedPost | undefined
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
  /** The viewer and the author have a block between them, or the viewer blocks the group. */
  | "blocked"
  /** The post is only for followers, the people whom it mentions, the readers of its root, or its author. */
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

const audienceOf = ({ group, mark, visibility }: ViewedPost): Audience.Audience =>
  Audience.from(visibility, group === undefined ? mark : "group")

/**
 * In their own group, moderators see everything, whoever blocks or mutes whom. `isNamed`: they opened this very post.
 * Elsewhere they are readers like any other.
 */
const oversees = ({ group }: ViewedPost, isNamed: boolean): boolean =>
  group?.moderates === true && (isNamed || group.isVisited === true)

/** A muted group shows its posts only to those who visit it, as a muted person's profile does. */
const mutesGroupOf = ({ group, relationship }: ViewedPost): boolean =>
  group?.relationship.mutes === true && group.isVisited !== true && !relationship.self

/** A root counts as at most followers-only, since a restored backup can make it public again. */
const readsCommentsOn = (root: ViewedPost | undefined): boolean =>
  root !== undefined && forbiddenBy(root, false) === undefined &&
  (root.relationship.self || root.relationship.follows || root.mentioned)

/** Returns the rule that forbids the viewer to see the post anywhere. Undefined if they may see it. */
const forbiddenBy = (post: ViewedPost, isNamed: boolean): HidingRule | undefined => {
  const { disabled, group, mentioned, relationship } = post
  if (disabled) return "author_suspended"
  if (group?.isOpened === true) return undefined
  if (group?.disabled === true) return "group_suspended"
  const audience = audienceOf(post)
  if (Audience.isPrivateGroup(audience) && group?.relationship.follows !== true) return "not_member"
  if (relationship.self) return undefined
  if (group?.isBlocked === true || (relationship.blocked && !oversees(post, isNamed))) return "blocked"
  if (Audience.isOnlyMe(audience)) return "visibility"
  if (Audience.isComment(audience)) return readsCommentsOn(post.root) ? undefined : "visibility"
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
  return context === "home" && relationship.withoutReposts ? "group_not_in_home" : undefined
}

/** Undefined for the viewer's own posts. People always see these in their own timelines. */
const unwantedInOwnBy = (
  context: DisplayContext,
  post: ViewedPost,
  reposted: ViewedPost | undefined
): HidingRule | undefined => {
  if (post.relationship.self) return undefined
  const isByTag = context === "home" && post.inFollowedTag === true
  // A followed hashtag brings a public group's post to those outside the group, like any other post.
  const group = isByTag && post.group?.relationship.follows === false ? undefined : post.group
  const { relationship } = group ?? post
  const byGroup = group && unwantedGroupBy(context, group)
  if (byGroup !== undefined) return byGroup
  if (context === "home" && relationship.inExclusiveList === true) return "exclusive_list"
  if (post.mentionsHidden === true || reposted?.mentionsHidden === true) return "mentions_hidden_person"
  if (isByTag) return undefined
  if (post.unwantedReply === true) return "reply_to_stranger"
  if (isUnwantedLanguage(relationship, reposted ?? post)) return "language"
  return reposted !== undefined && relationship.withoutReposts ? "reposts_off" : undefined
}

/** The server offers posts of a limited account only to its followers. Messages and private groups are not offers. */
const isWithheld = (post: ViewedPost): boolean =>
  post.limited === true && !post.relationship.self && !post.relationship.follows &&
  (Audience.isOpenToFollowers(audienceOf(post)) || Audience.isComment(audienceOf(post)))

/** Returns the rule by which the viewer does not want the post in this context, although they may see it. */
const unwantedBy = (
  context: DisplayContext,
  post: ViewedPost,
  reposted: ViewedPost | undefined
): HidingRule | undefined => {
  if (context === "named" || oversees(post, false)) return undefined
  if (reposted !== undefined && (reposted.relationship.mutes || mutesGroupOf(reposted))) return "muted"
  if (mutesGroupOf(post)) return "muted"
  // The profile of a group has posts of many authors.
  if (context === "profile" && post.group?.isVisited !== true) return undefined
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
  forbiddenBy(post, context === "named") ?? (reposted === undefined ? undefined : forbiddenBy(reposted, false)) ??
    unwantedBy(context, post, reposted)

/** Whether to show the post. */
export const isShown = (context: DisplayContext, post: ViewedPost, reposted: ViewedPost | undefined): boolean =>
  hiddenBy(context, post, reposted) === undefined

/** How a post appears inside one that quotes it. Its group counts as visited if the quoting post is in it too. */
export const asQuoted = (post: ViewedPost): "shown" | "muted" | "hidden" => {
  if (forbiddenBy(post, false) !== undefined) return "hidden"
  return (post.relationship.mutes || mutesGroupOf(post)) && !oversees(post, false) ? "muted" : "shown"
}

export type ActRefusal = "banned" | "blocked"

/**
 * Returns why the viewer may not act on a post that they can see: like it, vote, repost, quote, answer, pin or edit it,
 * or say who may quote it. Deleting, taking back, bookmarking and reporting are always allowed. So is all of this
 * outside groups.
 */
export const refusedBy = ({ group, relationship }: ViewedPost): ActRefusal | undefined => {
  if (group === undefined) return undefined
  if (group.isBanned === true) return "banned"
  return relationship.blocked || group.isBlocked === true ? "blocked" : undefined
}

/**
 * Whether {@link isShown} is true in every context for the author, for strangers, and for followers without special
 * options. This is a fast check for most posts, since it needs no relationship.
 */
export const isForAll = (visibility: Visibility, disabled: boolean): boolean =>
  !disabled && isVisibleToAnyone(visibility)

/** Whether lists of people show this person to the viewer, such as the lists of followers, likes and reposts. */
export const isListed = ({ blocked, mutes }: Relationship): boolean => !blocked && !mutes
