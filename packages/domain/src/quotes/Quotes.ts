/**
 * Decides who may quote a post, and what a viewer learns of a quoted post. `QuoteWrites.ts` repeats the first in SQL.
 */
import type { PostId } from "../ids/Ids.ts"
import * as Audience from "../posts/Audience.ts"
import * as Parts from "../posts/Parts.ts"
import * as Policies from "../posts/Policies.ts"
import { isVisibleToAnyone, type Post, type Visibility } from "../posts/Post.ts"
import type { Relationship } from "../posts/VisibilityRules.ts"
import type { QuotePolicy } from "./QuotePolicy.ts"

/** The post that a post or a draft quotes. */
export const quotedBy = ({ parts }: Pick<Post, "parts">): PostId | null =>
  parts === undefined ? null : Parts.read(parts).quote ?? null

/** Others can quote only what everybody may see. */
export const policyOf = ({ parts, visibility }: Pick<Post, "parts" | "visibility">): QuotePolicy => {
  if (!isVisibleToAnyone(visibility)) return "nobody"
  return parts === undefined ? "public" : Parts.read(parts).quotePolicy ?? "public"
}

/** The value of the part `quotePolicy`. Null stores nothing, so that most posts have no parts. */
export const storedPolicy = (policy: QuotePolicy, visibility: Visibility): "followers" | "nobody" | null =>
  policy === "public" || !isVisibleToAnyone(visibility) ? null : policy

/** Whether somebody who may see a post may quote it anywhere. A private group's post can be quoted only there. */
export const mayQuote = (
  policy: QuotePolicy,
  visibility: Visibility,
  { follows, self }: Pick<Relationship, "follows" | "self">
): boolean =>
  Audience.isOpenToFollowers(Audience.from(visibility, undefined)) &&
  Policies.admits(policy === "public" ? "everybody" : policy, { self, follows, mentioned: false })

/** The quote of a followers-only post is at most followers-only. */
export const visibilityOf = (wanted: Visibility, quoted: Visibility): Visibility =>
  Audience.isFollowersOnly(Audience.from(quoted, undefined)) && isVisibleToAnyone(wanted) ? "private" : wanted

/** The names are those of the client API. Only `accepted` and `muted_account` come with the quoted post. */
export const quoteStates = [
  "accepted",
  // The datacenter of the quoted post cannot be reached.
  "pending",
  "revoked",
  "deleted",
  "unauthorized",
  "blocked_account",
  "muted_account"
] as const

export type QuoteState = typeof quoteStates[number]

export interface QuoteFacts {
  readonly isRevoked: boolean
  readonly quoted: "visible" | "hidden" | "unavailable" | "gone"
  /** Whether the viewer blocks, or mutes, the author or the group of the quoted post. */
  readonly blocks: boolean
  readonly mutes: boolean
}

export const stateOf = ({ blocks, isRevoked, mutes, quoted }: QuoteFacts): QuoteState => {
  if (isRevoked) return "revoked"
  if (quoted === "gone") return "deleted"
  if (quoted === "unavailable") return "pending"
  if (quoted === "hidden") return blocks ? "blocked_account" : "unauthorized"
  return mutes ? "muted_account" : "accepted"
}

export const showsPost = (state: QuoteState): boolean => state === "accepted" || state === "muted_account"
