/**
 * Decides who may reply in a thread. The policy of its first post, and a lock by the moderators of its group, hold for
 * every post below. `thread_admits` in store/replies/functions.sql repeats this for the commit.
 */
import { Result } from "effect"
import * as Groups from "../groups/Groups.ts"
import type { AccountId, PostId } from "../ids/Ids.ts"
import * as Audience from "../posts/Audience.ts"
import * as Parts from "../posts/Parts.ts"
import * as Policies from "../posts/Policies.ts"
import type { Post } from "../posts/Post.ts"
import type { Refusal } from "./Refusals.ts"

/** What the author of a thread has chosen. */
export interface Choices {
  readonly author: AccountId
  /** The group of the first post. Its moderators pass the policy. */
  readonly group?: AccountId | undefined
  readonly policy: Policies.Policy
  readonly mentioned: ReadonlyArray<AccountId>
  readonly hidden: ReadonlyArray<PostId>
}

/** Most hidden replies of a thread. Their ids take a quarter of the room for its parts. */
export const hiddenMax = 200

/** Undefined for most posts, and then without parsing their parts. */
export const choicesOf = (post: Pick<Post, "author" | "mentions" | "parts">): Choices | undefined => {
  const { author, parts } = post
  if (parts === undefined || !(parts.includes('"replyPolicy":') || parts.includes('"hiddenReplies":'))) return undefined
  const { group, hiddenReplies: hidden = [], replyPolicy: policy = "everybody" } = Parts.read(parts)
  return { author, group, policy, hidden, mentioned: Groups.linkedPeople(post).map(({ id }) => id) }
}

/** The value of the part `replyPolicy`, or why the post cannot have that policy. Null stores nothing. */
export const storedPolicy = (
  policy: Policies.Policy,
  { audience, isReply }: { readonly audience: Audience.Audience; readonly isReply: boolean }
): Result.Result<Exclude<Policies.Policy, "everybody"> | null, string> => {
  if (policy === "everybody") return Result.succeed(null)
  if (isReply) return Result.fail("Only the first post of a thread can limit who may reply")
  return Audience.isMessage(audience)
    ? Result.fail("A direct message cannot limit who may reply")
    : Result.succeed(policy)
}

/** People who exchange messages below a post can go on, whatever becomes of its thread. */
export const isExempt = (parent: Audience.Audience, reply: Audience.Audience): boolean =>
  Audience.isMessage(parent) && Audience.isMessage(reply)

export interface Thread {
  /** Undefined if there are none, or if the first post is deleted. */
  readonly choices: Choices | undefined
  /** The group that has locked the thread. */
  readonly lockedBy: AccountId | undefined
  /** Takes the place of `choices.hidden` while the first post is deleted or unavailable. */
  readonly hidden?: Hidden
}

/** `unknown`: the datacenter of the first post does not answer, so any reply may be hidden. */
export type Hidden = ReadonlyArray<PostId> | "unknown"

export const hiddenIn = (thread: Thread | undefined): Hidden => thread?.hidden ?? thread?.choices?.hidden ?? []

export interface Replier {
  /** Undefined for a visitor. */
  readonly id: AccountId | undefined
  readonly follows: (author: AccountId) => boolean
  readonly moderates: (group: AccountId) => boolean
}

/** Undefined if the thread takes their reply. Blocks, bans and memberships are decided elsewhere. */
export const refusalOf = ({ choices, lockedBy }: Thread, { follows, id, moderates }: Replier): Refusal | undefined => {
  if (lockedBy !== undefined && !moderates(lockedBy)) return "locked"
  if (choices === undefined || choices.policy === "everybody") return undefined
  const { author, group, mentioned, policy } = choices
  if (group !== undefined && moderates(group)) return undefined
  const standing = { self: id === author, follows: follows(author), mentioned: mentioned.some((one) => one === id) }
  return Policies.admits(policy, standing) ? undefined : policy
}
