/**
 * The reference model: computes what Rookery should answer, in the simplest way. It stores accounts, posts and
 * relations as sets, filters all posts for each timeline, and counts the sets for each counter. It is slow but
 * obviously right. Tests compare the real system with it.
 */
import { isVisibleToAnyone, reachesFollowers } from "@rookery/domain/posts/Post"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import type { Oracle, OracleList, OraclePost } from "./oracle/State.ts"

export * from "./oracle/State.ts"

export interface PostCounts {
  readonly likes: number
  readonly reposts: number
  readonly replies: number
}

export interface AccountCounts {
  readonly followers: number
  readonly following: number
  readonly statuses: number
}

/** Options of an author's profile timeline. */
export interface AuthorView {
  readonly excludeReplies: boolean
  readonly excludeReposts: boolean
  readonly includePrivate: boolean
}

/** Whether one of the two blocks the other. */
export const isBlocked = (oracle: Oracle, one: bigint, other: bigint): boolean =>
  oracle.blocks.get(one)!.has(other) || oracle.blocks.get(other)!.has(one)

/** Whether the reader sees no posts of the author, because of a block or a mute. */
export const isHidden = (oracle: Oracle, reader: bigint, author: bigint): boolean =>
  isBlocked(oracle, reader, author) || oracle.mutes.get(reader)!.has(author)

const originalOf = (oracle: Oracle, post: OraclePost): OraclePost | undefined =>
  post.repostOf === null ? undefined : oracle.posts.get(post.repostOf)

/** The account whose followers get the post. */
export const sourceOf = (post: Pick<OraclePost, "author" | "group">): bigint => post.group ?? post.author

const isInGroup = (post: OraclePost): boolean => sourceOf(post) !== post.author

export const isInPrivateGroup = (post: OraclePost): boolean => isInGroup(post) && post.visibility === "direct"

export const isMessage = (post: Pick<OraclePost, "commentOn" | "group" | "onlyMe" | "visibility">): boolean =>
  post.visibility === "direct" && !post.group && !post.commentOn && !post.onlyMe

const followsSource = (oracle: Oracle, reader: bigint, post: OraclePost): boolean =>
  oracle.follows.get(reader)!.has(sourceOf(post))

/** Whether the post is deleted, or its author or group is suspended. */
export const isGone = ({ suspended }: Oracle, post: OraclePost): boolean =>
  post.deleted || suspended?.has(post.author) === true || suspended?.has(sourceOf(post)) === true

/** Whether somebody else wrote the post in a group that the reader blocks or mutes. */
export const isInGroupAmong = (relation: Oracle["blocks" | "mutes"], reader: bigint, post: OraclePost): boolean =>
  post.author !== reader && isInGroup(post) && relation.get(reader)!.has(sourceOf(post))

/** The author of a post. For a repost, also the author of the original. */
export const authorsOf = (oracle: Oracle, post: OraclePost): ReadonlyArray<bigint> => {
  const original = originalOf(oracle, post)
  return original === undefined ? [post.author] : [post.author, original.author]
}

/** Whether the reader's filters hide the post. For a repost, the original counts. People always see their own posts. */
export const isFiltered = (oracle: Oracle, reader: bigint, post: OraclePost): boolean => {
  const shown = originalOf(oracle, post) ?? post
  const hidden = oracle.hiddenWords.get(reader)
  return hidden !== undefined && shown.author !== reader && shown.text.split(" ").some((word) => hidden.has(word))
}

/** The people whom a post mentions. For a repost, those whom the original mentions. */
export const mentionedIn = (oracle: Oracle, post: OraclePost): ReadonlyArray<bigint> =>
  TextTokens.namesOf((originalOf(oracle, post) ?? post).text, "").flatMap((name) => oracle.names.get(name) ?? [])

/** A reply to one's own reply answers the same person, if its readers may read that parent. */
const answeredBy = (oracle: Oracle, post: OraclePost): bigint | undefined => {
  if (post.answers !== undefined) return post.answers
  const parent = post.replyTo === null ? undefined : oracle.posts.get(post.replyTo)
  if (parent?.author !== post.author) return parent?.author
  const isReadable = isVisibleToAnyone(parent.visibility) ||
    (parent.visibility === post.visibility && ![parent, post].some(isMessage))
  return (isReadable ? answeredBy(oracle, parent) : undefined) ?? parent.author
}

/** Gives a post fewer readers. */
export const narrow = (oracle: Oracle, id: bigint, to: "unlisted" | "private" | "only_me"): void => {
  for (const post of oracle.posts.values()) post.answers = answeredBy(oracle, post)
  Object.assign(oracle.posts.get(id)!, to === "only_me" ? { visibility: "direct", onlyMe: true } : { visibility: to })
}

/** The post that a comment in answer to `parent` would be on. Undefined if there can be no such comment. */
export const commentRootOf = (oracle: Oracle, parent: OraclePost): OraclePost | undefined =>
  parent.visibility === "private" && !isReplyToOther(oracle, parent) ? parent : oracle.posts.get(parent.commentOn ?? 0n)

/** All people whose relation to a reader decides whether the post is in the reader's home timeline. */
export const peopleIn = (oracle: Oracle, post: OraclePost): ReadonlyArray<bigint> => {
  const named = [
    sourceOf(post),
    sourceOf(originalOf(oracle, post) ?? post),
    ...authorsOf(oracle, post),
    ...mentionedIn(oracle, post)
  ]
  return named.concat(answeredBy(oracle, post) ?? [])
}

/**
 * Whether a timeline shows the post. False only for some replies. `reads` has the people to whom the reader wants to
 * see replies.
 */
const isReplyWanted = (oracle: Oracle, reader: bigint, post: OraclePost, reads: ReadonlySet<bigint>): boolean => {
  const answered = answeredBy(oracle, post)
  return answered === undefined || answered === post.author || answered === reader || reads.has(answered)
}

/** Whether a home timeline has the post because its reader follows the author: all but replies to strangers. */
const comesFromFollowee = (oracle: Oracle, reader: bigint, post: OraclePost): boolean => {
  const follows = oracle.follows.get(reader)!
  return follows.has(post.author) && reachesFollowers(post.visibility) && isReplyWanted(oracle, reader, post, follows)
}

const comesFromTag = (oracle: Oracle, reader: bigint, post: OraclePost): boolean =>
  post.visibility === "public" && post.repostOf === null &&
  TextTokens.tagsOf(post.text).some((tag) => oracle.tags.get(reader)!.has(tag))

/** Whether an exclusive list of the reader keeps the author's posts out of the home timeline. */
export const isInExclusiveList = (oracle: Oracle, reader: bigint, author: bigint): boolean =>
  author !== reader &&
  [...oracle.lists.values()].some((list) => list.exclusive && list.owner === reader && list.members.has(author))

/** Whether the post or somebody in it is hidden from the reader. */
const isUnwanted = (oracle: Oracle, reader: bigint, post: OraclePost): boolean => {
  const [blocks, mutes] = [oracle.blocks.get(reader)!, oracle.mutes.get(reader)!]
  const shown = originalOf(oracle, post) ?? post
  if (
    isGone(oracle, post) || isGone(oracle, shown) || isFiltered(oracle, reader, post) ||
    isInGroupAmong(oracle.blocks, reader, shown) || isInGroupAmong(oracle.mutes, reader, shown) ||
    (isInPrivateGroup(post) && !followsSource(oracle, reader, post)) ||
    (shown !== post && !isWrittenFor(oracle, reader, shown)) ||
    authorsOf(oracle, post).some((author) => isHidden(oracle, reader, author))
  ) return true
  return post.author !== reader && mentionedIn(oracle, post).some((person) => blocks.has(person) || mutes.has(person))
}

/** Whether the post belongs in the reader's home timeline. The timeline still hides repeated reposts. */
export const isEntitled = (oracle: Oracle, reader: bigint, post: OraclePost): boolean => {
  if (isUnwanted(oracle, reader, post)) return false
  if (post.author === reader) return true
  const isMember = isInGroup(post) && followsSource(oracle, reader, post)
  if (isInExclusiveList(oracle, reader, isMember ? sourceOf(post) : post.author)) return false
  if (comesFromTag(oracle, reader, post)) return true
  return isInGroup(post)
    ? isMember && isReplyWanted(oracle, reader, post, oracle.follows.get(reader)!)
    : comesFromFollowee(oracle, reader, post)
}

/** Whether "For you" may have the post. Its ranking decides whether it does. */
export const mayBeRecommended = (oracle: Oracle, reader: bigint, post: OraclePost): boolean => {
  if (post.author === reader || post.repostOf !== null || isUnwanted(oracle, reader, post)) return false
  if (isInExclusiveList(oracle, reader, sourceOf(post))) return false
  const isOffered = followsSource(oracle, reader, post)
    ? isInGroup(post) || reachesFollowers(post.visibility)
    : post.visibility === "public"
  return isOffered && isReplyWanted(oracle, reader, post, oracle.follows.get(reader)!)
}

/**
 * Whether the post belongs in the list. Followers-only posts are there if the owner follows the author or is mentioned.
 */
const isListed = (oracle: Oracle, { members, owner, repliesPolicy }: OracleList, post: OraclePost): boolean => {
  if (!members.has(sourceOf(post)) || isUnwanted(oracle, owner, post)) return false
  if (!isInGroup(post) && !reachesFollowers(post.visibility)) return false
  if (post.author === owner) return true
  if (isInGroup(post) && !followsSource(oracle, owner, post)) return false
  const follows = oracle.follows.get(owner)!
  // A mention in the original gives no access to a followers-only repost.
  const isMentioned = post.repostOf === null && mentionedIn(oracle, post).includes(owner)
  if (post.visibility === "private" && !follows.has(post.author) && !isMentioned) return false
  return isReplyWanted(
    oracle,
    owner,
    post,
    { list: members, followed: follows, none: new Set<bigint>() }[repliesPolicy]
  )
}

const descending = (a: bigint, b: bigint): number => (a > b ? -1 : a < b ? 1 : 0)

const idsWhere = (oracle: Oracle, holds: (post: OraclePost) => boolean): Array<bigint> =>
  [...oracle.posts.values()].filter(holds).map((post) => post.id).sort(descending)

/** The whole home timeline, newest first. */
export const home = (oracle: Oracle, reader: bigint): Array<bigint> =>
  withoutRepeats(oracle, idsWhere(oracle, (post) => isEntitled(oracle, reader, post)))

/** The whole timeline of a list, newest first. */
export const listTimeline = (oracle: Oracle, list: bigint): Array<bigint> =>
  withoutRepeats(oracle, idsWhere(oracle, (post) => isListed(oracle, oracle.lists.get(list)!, post)))

/** Leaves out a repost if the same post is among the 40 next older entries. */
const withoutRepeats = (oracle: Oracle, entries: ReadonlyArray<bigint>): Array<bigint> => {
  const shownBy = (id: bigint): bigint => oracle.posts.get(id)!.repostOf ?? id
  return entries.filter((id, i) =>
    oracle.posts.get(id)!.repostOf === null ||
    !entries.slice(i + 1, i + 41).some((older) => shownBy(older) === shownBy(id))
  )
}

/** Whether the post answers another person. The author's own thread does not count. */
export const isReplyToOther = (oracle: Oracle, post: OraclePost): boolean =>
  post.replyTo !== null && answeredBy(oracle, post) !== post.author

/** The posts on the profile of a person or a group, as others see them, newest first. */
export const authorTimeline = (oracle: Oracle, author: bigint, view: AuthorView): Array<bigint> =>
  idsWhere(oracle, (post) =>
    (post.author === author || post.group === author) &&
    !post.deleted &&
    (isVisibleToAnyone(post.visibility) || view.includePrivate) &&
    (post.visibility !== "direct" || post.group === author || post.onlyMe === true) &&
    !(view.excludeReplies && isReplyToOther(oracle, post)) &&
    !(view.excludeReposts && post.repostOf !== null))

/** Cuts a page out of a whole timeline, which is sorted newest first. */
export const page = (timeline: ReadonlyArray<bigint>, query: PageQuery): ReadonlyArray<bigint> => {
  const within = timeline.filter((id) =>
    (query.maxId === undefined || id < query.maxId) && id > query.sinceId && id > query.minId
  )
  return query.minId > 0n ? within.slice(-query.limit) : within.slice(0, query.limit)
}

/** Counts posts. Only public and unlisted ones count. */
const countPosts = (oracle: Oracle, holds: (post: OraclePost) => boolean): number => {
  let count = 0
  for (const post of oracle.posts.values()) {
    if (!post.deleted && isVisibleToAnyone(post.visibility) && holds(post)) count++
  }
  return count
}

export const postCounts = (oracle: Oracle, id: bigint): PostCounts => ({
  likes: oracle.likes.get(id)!.size,
  reposts: countPosts(oracle, (post) => post.repostOf === id),
  // All who see a post see its comments, and in a private group its replies.
  replies: countPosts(oracle, (post) => post.replyTo === id) +
    idsWhere(oracle, (post) => post.replyTo === id && !post.deleted && (isInPrivateGroup(post) || !!post.commentOn))
      .length
})

export const quoteCount = (oracle: Oracle, id: bigint): number =>
  countPosts(oracle, (post) => post.quoteOf === id && post.revoked !== true)

/**
 * Whether the visibility of a post includes the reader. Enough to report it, whoever blocks whom. A repost is not written
 * for those whom its original mentions.
 */
export const isWrittenFor = (oracle: Oracle, reader: bigint, post: OraclePost): boolean => {
  if (isInPrivateGroup(post)) return followsSource(oracle, reader, post)
  if (post.author === reader || isVisibleToAnyone(post.visibility)) return true
  if (post.onlyMe) return false
  if (post.commentOn) return maySee(oracle, reader, oracle.posts.get(post.commentOn)!)
  return (post.repostOf === null && mentionedIn(oracle, post).includes(reader)) ||
    (post.visibility === "private" && oracle.follows.get(reader)!.has(post.author))
}

/** Whether the reader may open a post that is no repost. */
export const maySee = (oracle: Oracle, reader: bigint, post: OraclePost): boolean =>
  !isGone(oracle, post) && !isBlocked(oracle, reader, post.author) && !isInGroupAmong(oracle.blocks, reader, post) &&
  isWrittenFor(oracle, reader, post)

/** Whether the reader's search looks at the post. Blocks and mutes apply to the results. */
export const isSearchedFor = (oracle: Oracle, reader: bigint, post: OraclePost): boolean =>
  post.commentOn ?
    post.author === reader :
    (isInGroup(post) && followsSource(oracle, reader, post)) ||
    isWrittenFor(oracle, reader, post.visibility === "unlisted" ? { ...post, visibility: "private" } : post)

/** Whether the reader is notified of a post, because it mentions, answers or quotes them. */
export const isNotified = (oracle: Oracle, reader: bigint, post: OraclePost): boolean =>
  reader !== post.author && maySee(oracle, reader, post) && !isHidden(oracle, reader, post.author) &&
  !isInGroupAmong(oracle.mutes, reader, post) &&
  [...mentionedIn(oracle, post), ...[post.replyTo, post.quoteOf].map((id) => oracle.posts.get(id ?? 0n)?.author)]
    .includes(reader)

export const mayRepost = (oracle: Oracle, reader: bigint, post: OraclePost): boolean =>
  maySee(oracle, reader, post) &&
  (isVisibleToAnyone(post.visibility) || (post.visibility === "private" && post.author === reader))

/** The quote of a post in a private group goes into that group. */
export const mayQuote = (oracle: Oracle, reader: bigint, post: OraclePost): boolean => {
  if (!maySee(oracle, reader, post)) return false
  if (post.visibility === "direct") return isInGroup(post)
  if (post.author === reader) return true
  if (post.visibility === "private" || post.quotePolicy === "nobody") return false
  return post.quotePolicy !== "followers" || oracle.follows.get(reader)!.has(post.author)
}

/** What the reader gets of the post that `post` quotes: its state, and its text if they may see it. */
export const quoteFor = (
  oracle: Oracle,
  reader: bigint,
  post: OraclePost
): { readonly state: string; readonly text?: string } | undefined => {
  const quoted = oracle.posts.get(post.quoteOf ?? 0n)
  if (quoted === undefined) return undefined
  if (post.revoked === true) return { state: "revoked" }
  if (quoted.deleted) return { state: "deleted" }
  if (oracle.blocks.get(reader)!.has(quoted.author) || isInGroupAmong(oracle.blocks, reader, quoted)) {
    return { state: "blocked_account" }
  }
  if (!maySee(oracle, reader, quoted)) return { state: "unauthorized" }
  const isMuted = oracle.mutes.get(reader)!.has(quoted.author) ||
    (quoted.group !== post.group && isInGroupAmong(oracle.mutes, reader, quoted))
  return { state: isMuted ? "muted_account" : "accepted", text: quoted.text }
}

export const accountCounts = (oracle: Oracle, account: bigint): AccountCounts => ({
  followers: [...oracle.follows.values()].filter((followees) => followees.has(account)).length,
  following: oracle.follows.get(account)!.size,
  statuses: countPosts(oracle, (post) => post.author === account)
})
