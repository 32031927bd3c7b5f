/** What the reference model stores, and the changes of it. */
import type { RepliesPolicy } from "@rookery/domain/lists/Lists"
import type { Visibility } from "@rookery/domain/posts/Post"
import type { QuotePolicy } from "@rookery/domain/quotes/QuotePolicy"

export interface OraclePost {
  readonly id: bigint
  readonly author: bigint
  visibility: Visibility
  /** For a comment, the post whose readers may read it. Its visibility is `direct`, as is that of "only me". */
  readonly commentOn?: bigint | undefined
  onlyMe?: boolean | undefined
  /** Whom a reply answers is settled when it is written. Set before a narrowing could change the result. */
  answers?: bigint | undefined
  readonly replyTo: bigint | null
  readonly repostOf: bigint | null
  readonly quoteOf?: bigint | null
  /** The account of its group, whose followers are the members. In a private group, the visibility is `direct`. */
  readonly group?: bigint | null
  /** As the author asked for it. Public if it is missing. */
  readonly quotePolicy?: QuotePolicy
  /** Whether the author of the quoted post has detached it. */
  revoked?: boolean
  text: string
  deleted: boolean
}

export interface OracleList {
  readonly owner: bigint
  readonly repliesPolicy: RepliesPolicy
  readonly exclusive: boolean
  readonly members: Set<bigint>
}

export interface Oracle {
  readonly accounts: Set<bigint>
  /** Accounts by username. Only they can be mentioned. */
  readonly names: Map<string, bigint>
  readonly posts: Map<bigint, OraclePost>
  /** The accounts that each account follows. */
  readonly follows: Map<bigint, Set<bigint>>
  /** The accounts that each account blocks, and those that it mutes. */
  readonly blocks: Map<bigint, Set<bigint>>
  readonly mutes: Map<bigint, Set<bigint>>
  /** The words that each account hides from its home timeline with filters. */
  readonly hiddenWords: Map<bigint, Set<string>>
  /** The hashtags that each account follows. */
  readonly tags: Map<bigint, Set<string>>
  readonly lists: Map<bigint, OracleList>
  /** The accounts that like each post. */
  readonly likes: Map<bigint, Set<bigint>>
  /** The emoji of likes, by post and account. It counts only while the like is in `likes`. */
  readonly emoji?: Map<bigint, Map<bigint, string>>
  /** The people and groups that the staff has suspended. */
  readonly suspended?: Set<bigint>
}

export const make = (): Oracle => ({
  accounts: new Set(),
  names: new Map(),
  posts: new Map(),
  follows: new Map(),
  blocks: new Map(),
  mutes: new Map(),
  hiddenWords: new Map(),
  tags: new Map(),
  lists: new Map(),
  likes: new Map(),
  emoji: new Map()
})

export const addAccount = (oracle: Oracle, account: bigint, name?: string): void => {
  oracle.accounts.add(account)
  if (name !== undefined) oracle.names.set(name, account)
  oracle.follows.set(account, new Set())
  oracle.blocks.set(account, new Set())
  oracle.mutes.set(account, new Set())
  oracle.tags.set(account, new Set())
}

/** Adds a post. A repost of a deleted post is deleted at once. */
export const publish = (oracle: Oracle, post: Omit<OraclePost, "deleted">): void => {
  const deleted = post.repostOf !== null && oracle.posts.get(post.repostOf)?.deleted === true
  oracle.posts.set(post.id, { ...post, deleted })
  oracle.likes.set(post.id, new Set())
  oracle.emoji?.set(post.id, new Map())
}

export const edit = (oracle: Oracle, id: bigint, text: string): void => {
  oracle.posts.get(id)!.text = text
}

/** Deletes a post and its reposts. */
export const remove = (oracle: Oracle, id: bigint): void => {
  oracle.posts.get(id)!.deleted = true
  for (const post of oracle.posts.values()) if (post.repostOf === id) post.deleted = true
}

export const setFollow = (oracle: Oracle, follower: bigint, followee: bigint, following: boolean): void => {
  const followees = oracle.follows.get(follower)!
  if (following) followees.add(followee)
  else followees.delete(followee)
}

const put = <A>(set: Set<A>, member: A, present: boolean): void => {
  if (present) set.add(member)
  else set.delete(member)
}

/** Sets whether an account blocks another. A block ends the follows between the two. */
export const setBlock = (oracle: Oracle, account: bigint, other: bigint, blocked: boolean): void => {
  put(oracle.blocks.get(account)!, other, blocked)
  if (!blocked) return
  setFollow(oracle, account, other, false)
  setFollow(oracle, other, account, false)
}

export const setMute = (oracle: Oracle, account: bigint, other: bigint, muted: boolean): void =>
  put(oracle.mutes.get(account)!, other, muted)

export const setTag = (oracle: Oracle, account: bigint, tag: string, following: boolean): void =>
  put(oracle.tags.get(account)!, tag, following)

export const addList = (oracle: Oracle, id: bigint, list: Omit<OracleList, "members">): void =>
  void oracle.lists.set(id, { ...list, members: new Set() })

export const setListed = (oracle: Oracle, list: bigint, account: bigint, listed: boolean): void =>
  put(oracle.lists.get(list)!.members, account, listed)

/** Without `emoji`, a like keeps the one that it has. */
export const setLike = (oracle: Oracle, account: bigint, id: bigint, liked: boolean, emoji?: string): void => {
  const likers = oracle.likes.get(id)!
  if (liked) likers.add(account)
  else likers.delete(account)
  if (!liked) oracle.emoji?.get(id)?.delete(account)
  else if (emoji !== undefined) oracle.emoji?.get(id)?.set(account, emoji)
}

/** The people who have reacted to a post, by emoji. Suspended, blocked and banned people only like it. */
export const reactions = (oracle: Oracle, id: bigint): ReadonlyMap<string, ReadonlyArray<bigint>> => {
  const { author, group } = oracle.posts.get(id)!
  const isBarred = (account: bigint) =>
    oracle.suspended?.has(account) === true ||
    [author, group ?? author].some((by) => oracle.blocks.get(by)?.has(account))
  const emojiOf = (account: bigint) => isBarred(account) ? undefined : oracle.emoji?.get(id)?.get(account)
  return Map.groupBy([...oracle.likes.get(id)!].filter(emojiOf), (account) => emojiOf(account)!)
}

export const revoke = (oracle: Oracle, id: bigint): void => {
  oracle.posts.get(id)!.revoked = true
}
