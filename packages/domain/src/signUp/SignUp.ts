/** Who may join, and what a new account waits for. */
import * as Roles from "../accounts/Roles.ts"

export const modes = ["open", "approval", "invitation", "closed"] as const
export type Mode = (typeof modes)[number]

/** The lowest role that may make invitations. */
export const inviters = ["member", "moderator", "admin", "owner"] as const
export type Inviter = (typeof inviters)[number]

export const mayInvite = (role: Roles.Role, lowest: Inviter): boolean =>
  lowest === "member" || Roles.isAtLeast(role, lowest)

/** Of blocked networks, mildest first. */
export const severities = ["sign_up_requires_approval", "sign_up_block", "no_access"] as const
export type Severity = (typeof severities)[number]

/** A person confirms their address first. Moderators may approve them before or after that. */
export type WaitsFor = "confirmation" | "approval"

/** Most characters of an applicant's reason, and of a note on an invitation or a block. */
export const reasonMax = 420
export const noteMax = 200

export const invitationUsesMax = 100_000
/** Most invitations of one account that can still be used. */
export const invitationsMax = 200
/** Every front keeps all blocked networks in memory. */
export const ipBlocksMax = 10_000
/** The longest time after which an invitation or a block expires: ten years. */
export const expirySecondsMax = 315_360_000

/** After these days, an account without a confirmed address is deleted, and the IP address of a sign-up is erased. */
export const unconfirmedDays = 7
export const ipDays = 90

/** The staff can vouch for an account, and release its held posts, for this many days after the sign-up. */
export const vouchingDays = 7

export const admitsStrangers = (mode: Mode): boolean => mode === "open" || mode === "approval"

/** `registrationsOpen` is the operator's setting. If it is false, the owner can only invite people. */
export const modeOf = (chosen: Mode, registrationsOpen: boolean): Mode =>
  admitsStrangers(chosen) && !registrationsOpen ? "closed" : chosen

/**
 * Whether the server has had an owner, or took sign-ups before its upgrade to 0.11. The database writes this row of the
 * options (`owner_appointed`), and no owner can change it.
 */
export const hasStarted = (storedOptions: Readonly<Record<string, unknown>>): boolean =>
  storedOptions["sign_up_started"] === true

export interface Applicant {
  readonly isInvited: boolean
  /** Somebody whom the owner trusts has let them in, such as the provider of single sign-on. */
  readonly isVouchedFor: boolean
  /** The strongest block of their network. */
  readonly network: Severity | undefined
}

export type Verdict = "Admitted" | "NeedsApproval" | "NeedsInvitation" | "Closed" | "Blocked"

export const verdictOf = (mode: Mode, { isInvited, isVouchedFor, network }: Applicant): Verdict => {
  if (mode === "closed" && !isVouchedFor) return "Closed"
  if (network === "sign_up_block" || network === "no_access") return "Blocked"
  const isExpected = isInvited || isVouchedFor
  if (mode === "invitation" && !isExpected) return "NeedsInvitation"
  return network !== undefined || (mode === "approval" && !isExpected) ? "NeedsApproval" : "Admitted"
}
