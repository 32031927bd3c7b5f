/** Sanctions against accounts, and appeals against them. */
import type { ModerationAction } from "./Moderation.ts"

/**
 * Mildest first, under the names of Mastodon's API: a warning, media marked as sensitive, limited, frozen, suspended.
 */
export const kinds = ["none", "sensitive", "silence", "disable", "suspend"] as const
export type SanctionKind = (typeof kinds)[number]

/** With the record of a post that the staff has deleted. It restricts nothing, and can be appealed like a warning. */
export const recordedKinds = [...kinds, "delete_statuses"] as const
export type RecordedKind = (typeof recordedKinds)[number]

/** The sanctions that change what an account can do, or who sees it. */
export type Restriction = Exclude<SanctionKind, "none">

export const imposedAs: Readonly<Record<SanctionKind, ModerationAction>> = {
  none: "warn",
  sensitive: "mark_sensitive",
  silence: "limit",
  disable: "freeze",
  suspend: "suspend"
}

export const liftedAs: Readonly<Record<Restriction, ModerationAction>> = {
  sensitive: "unmark_sensitive",
  silence: "unlimit",
  disable: "unfreeze",
  suspend: "unsuspend"
}

/** What sanctions do to an account now. A suspension is `disabledAt` of the account. Missing means false. */
export interface Restricted {
  /** Its posts are shown as sensitive. */
  readonly sensitized?: boolean
  /** The server shows its posts only to those who follow it or open them. */
  readonly limited?: boolean
  /** It stays visible, but its owner cannot use it. */
  readonly frozen?: boolean
}

export const appealStates = ["pending", "approved", "rejected"] as const
export type AppealState = (typeof appealStates)[number]

/** Most characters of the message to the person, and of an appeal. */
export const textMax = 2_000

/** Longest sanction that ends by itself, in seconds: ten years. */
export const secondsMax = 3_650 * 86_400

/** Most rules that one sanction cites. */
export const rulesMax = 20

/** The page that shows people their sanctions, also while they are suspended or frozen. */
export const statusPath = "/account-status"
