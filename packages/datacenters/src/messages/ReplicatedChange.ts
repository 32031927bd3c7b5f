/**
 * Changes that datacenters replicate to each other. One datacenter owns each record; only it writes the record and
 * raises its version. A change holds the whole record, and the newest version wins. So changes may arrive in any order,
 * and more than once.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import type { ProfileSettings } from "@rookery/store/accounts/AccountStore"
import * as Datacenters from "../Datacenters.ts"
import type { Positions } from "./Positions.ts"

/**
 * Numbers in messages and in `gossip_outbox`; never reuse one. Posts with tags or pictures have their own kind in
 * messages, which saves a byte in all other posts.
 */
export const kinds = {
  Account: 1,
  AccountCounts: 2,
  Post: 3,
  Tombstone: 4,
  Follow: 5,
  Answer: 6,
  Block: 7,
  Like: 8,
  Counts: 9,
  PostWithParts: 10,
  Poll: 11
} as const

interface Sent {
  /** The positions that the change's message named. The decoder sets them. Queued messages may have none. */
  readonly senderPositions?: Positions
}

/** A profile. If `gone` is set, the account was deleted for ever, and only the id is left. */
export interface ReplicatedAccount extends Sent {
  readonly _tag: "Account"
  readonly id: AccountId
  readonly version: number
  readonly username: string
  readonly displayName: string
  readonly note: string
  readonly locked: boolean
  readonly bot: boolean
  readonly discoverable: boolean
  readonly fields: ReadonlyArray<{ readonly name: string; readonly value: string }>
  /** Keys of the pictures (Media.ts). */
  readonly avatar: string | null
  readonly header: string | null
  readonly suspended: boolean
  readonly gone: boolean
  /** Left out if the account has the default settings. */
  readonly settings?: ProfileSettings
  /** An app's custom fields, as the text of a JSON object. */
  readonly custom?: string
}

/** The counters of an account. `lastStatusAt` is in milliseconds since 1970, or 0 for never. */
export interface ReplicatedAccountCounts extends Sent {
  readonly _tag: "AccountCounts"
  readonly id: AccountId
  readonly version: number
  readonly followers: number
  readonly following: number
  readonly statuses: number
  readonly lastStatusAt: number
}

/**
 * A post without its content. `visibility` is the database's number. `editedAt` is in milliseconds since 1970, or 0 for
 * never.
 */
export interface ReplicatedPost extends Sent {
  readonly _tag: "Post"
  readonly id: PostId
  readonly author: AccountId
  readonly version: number
  readonly visibility: number
  readonly sensitive: boolean
  readonly replyTo: PostId | null
  readonly replyToAuthor: AccountId | null
  readonly repostOf: PostId | null
  /** The first post of the thread, for a reply. */
  readonly conversation: PostId | null
  readonly editedAt: number
  readonly mentions: ReadonlyArray<AccountId>
  /** From PostParts.tagsOf. Empty for a direct post. */
  readonly tags: ReadonlyArray<string>
  readonly pictures: boolean
  /** The post's references: what it quotes, and the link of its card. */
  readonly quoted?: PostId
  /** Null if this version of a public post has no card. `id` is a hash of the URL. */
  readonly link?: { readonly id: bigint; readonly host: string } | null
  /** The group that the post is in. */
  readonly group?: AccountId
  /** The root of a comment. */
  readonly commentOn?: PostId
  /** The author of that root, if the sender has its row. A receiver without the row notifies only their followers. */
  readonly rootAuthor?: AccountId
  readonly onlyMe?: true
  /** Only with `group`, `commentOn` or `onlyMe`: the people whom the post mentions without giving them access. */
  readonly groupMentions?: ReadonlyArray<AccountId>
  /** Set once the author has narrowed the post: to the version that must cause no live events, or to 0. */
  readonly narrowed?: number
  /**
   * Set for an imported post, which causes no notifications and no events in public streams.
   */
  readonly imported?: true
}

/** The account whose followers get a post. */
export const sourceOf = ({ author, group }: Pick<ReplicatedPost, "author" | "group">): AccountId => group ?? author

export const markOf = ({ commentOn, group, onlyMe }: ReplicatedPost): Audience.Mark | undefined =>
  group !== undefined ? "group" : onlyMe ? "onlyMe" : commentOn === undefined ? undefined : "comment"

export const audienceOf = (post: ReplicatedPost): Audience.Audience =>
  Audience.fromNumber(post.visibility, markOf(post))

/** Whether this version comes from limiting all of an account's past posts. */
export const isQuiet = ({ narrowed, version }: ReplicatedPost): boolean => narrowed === version

/** The deletion of a post. If the owner no longer knows the author, `author` is the post's own id. */
export interface ReplicatedTombstone extends Sent {
  readonly _tag: "Tombstone"
  readonly id: PostId
  readonly author: AccountId
  /** Milliseconds since 1970, on the owner's clock. Tombstones expire some time after this. */
  readonly deletedAt: number
}

/**
 * Whether one account follows another; sent by the follower's owner. `asked`: the followee approves followers, and must
 * accept first.
 */
export interface ReplicatedFollow extends Sent {
  readonly _tag: "Follow"
  readonly follower: AccountId
  readonly followee: AccountId
  readonly version: number
  readonly active: boolean
  readonly asked: boolean
}

/**
 * The followee's answers to a follow. If there are several for one version of it, the highest number wins. The database
 * stores the numbers.
 */
export const verdicts = { pending: 1, accepted: 2, removed: 3 } as const
export type Verdict = (typeof verdicts)[keyof typeof verdicts]

/** The answer of the followee's owner to this version of a follow. It does not apply to other versions. */
export interface ReplicatedFollowAnswer extends Sent {
  readonly _tag: "Answer"
  readonly follower: AccountId
  readonly followee: AccountId
  readonly version: number
  readonly verdict: Verdict
}

export interface ReplicatedBlock extends Sent {
  readonly _tag: "Block"
  readonly account: AccountId
  readonly target: AccountId
  readonly version: number
  readonly active: boolean
}

/** Whether an account likes a post. Only the post's owner receives it; it decides whether to notify the author. */
export interface ReplicatedLike extends Sent {
  readonly _tag: "Like"
  readonly account: AccountId
  readonly post: PostId
  readonly version: number
  readonly active: boolean
  readonly emoji?: string
}

/**
 * How often the accounts of one datacenter liked, reposted and answered a post of any datacenter. These are totals, not
 * differences.
 */
export interface ReplicatedPostCounts extends Sent {
  readonly _tag: "Counts"
  readonly post: PostId
  readonly version: number
  readonly likes: number
  readonly reposts: number
  readonly replies: number
  /** The likes with each emoji. Left out if there are none. */
  readonly reactions?: Readonly<Record<string, number>>
}

/** A poll with its totals. The owner of the post counts all votes. */
export interface ReplicatedPoll extends Sent {
  readonly _tag: "Poll"
  readonly id: PostId
  readonly author: AccountId
  readonly version: number
  /** Empty if an edit removed the poll. */
  readonly options: ReadonlyArray<string>
  readonly multiple: boolean
  readonly hideTotals: boolean
  /** Milliseconds since 1970. */
  readonly expiresAt: number
  /** Rises when an edit resets the votes. */
  readonly ballot: number
  /** Votes for each option, in order. */
  readonly votes: ReadonlyArray<number>
  readonly voters: number
}

export type ReplicatedChange =
  | ReplicatedAccount
  | ReplicatedAccountCounts
  | ReplicatedPost
  | ReplicatedTombstone
  | ReplicatedFollow
  | ReplicatedFollowAnswer
  | ReplicatedBlock
  | ReplicatedLike
  | ReplicatedPostCounts
  | ReplicatedPoll

/** Whether the sender's restrictions decide who may see the change, or whom it notifies. */
export const dependsOnRestrictions = (change: ReplicatedChange): boolean => {
  switch (change._tag) {
    case "Post":
    case "Poll":
      return true
    case "Account":
      return !change.gone
    case "Follow":
    case "Like":
      return change.active
    case "Block":
      // The end of a block creates the notifications that it had suppressed.
      return !change.active
    case "AccountCounts":
    case "Answer":
    case "Counts":
    case "Tombstone":
      return false
  }
}

/**
 * The ids that the sender of a change must own. If the change is for one datacenter only, `recipient` is an id that
 * this datacenter owns.
 */
const ownersOf = (
  change: ReplicatedChange
): { readonly owned: ReadonlyArray<bigint>; readonly recipient: bigint | undefined } => {
  switch (change._tag) {
    case "Account":
    case "AccountCounts":
      return { owned: [change.id], recipient: undefined }
    case "Post":
    case "Tombstone":
    case "Poll":
      return { owned: [change.id, change.author], recipient: undefined }
    case "Follow":
      return { owned: [change.follower], recipient: change.followee }
    case "Answer":
      return { owned: [change.followee], recipient: change.follower }
    case "Block":
      return { owned: [change.account], recipient: change.target }
    case "Like":
      return { owned: [change.account], recipient: change.post }
    case "Counts":
      return { owned: [], recipient: undefined }
  }
}

/** `foreign`: the sender does not own the record. `stray`: the change is for another datacenter. */
export type OwnershipViolation = "foreign" | "stray"

/**
 * Checks whether `origin` may send this change to us; undefined if it may. Counts may be about a post of any known
 * datacenter.
 */
export const ownershipViolation = (
  datacenters: Datacenters.Datacenters,
  origin: number,
  change: ReplicatedChange
): OwnershipViolation | undefined => {
  const { owned, recipient } = ownersOf(change)
  if (owned.some((id) => Datacenters.ownerOf(datacenters, id) !== origin)) return "foreign"
  if (change._tag === "Counts" && Datacenters.ownerOf(datacenters, change.post) === undefined) return "foreign"
  return recipient !== undefined && !Datacenters.isOwn(datacenters, recipient) ? "stray" : undefined
}
