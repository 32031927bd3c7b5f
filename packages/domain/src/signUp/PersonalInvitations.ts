/** Invitations that the staff makes for one person each, from a list. */

/** Most people in one list, and most invitations that a server makes in 24 hours. The latter is half the mail queue. */
export const listMax = 1_000
export const perDayMax = 5_000

/** Most invitations to groups that one list gives to people who have an account. */
export const memberInvitationsMax = 2_000

/** Most characters of a person's name, and of the text that names their groups. */
export const nameMax = 100
export const groupsTextMax = 1_000

export const defaultDays = 7
export const daysMax = 30
/** Days after its expiry at which an invitation is deleted, with the address and the name. */
export const keptDays = 30

/** A row of the list, as it was typed. */
export interface Person {
  readonly email: string
  readonly name: string
  readonly groups: string
}

/** Why a row gets no invitation. `invited` and `member` need no correction. */
export const problems = [
  "invalid_email",
  "duplicate",
  "member",
  "invited",
  "blocked_email",
  "invalid_name",
  "unknown_group",
  "ambiguous_group",
  "not_moderator",
  "too_many_groups"
] as const
export type Problem = (typeof problems)[number]

/** More than any accepted name has. Normalization takes quadratic time for a run of combining marks. */
const typedMax = 5_000

/** Names go into mails and profiles, where a line break or a change of direction would affect the text around them. */
export const plainName = (typed: string): string =>
  typed.replaceAll(/[\u200B\u202A-\u202E\u2066-\u2069]/g, "").replaceAll(/[\s\p{Cc}]+/gu, " ").trim()
    .slice(0, typedMax).normalize("NFC")

/** Splits a cell that lists groups. Usernames with `@` may also be separated by spaces. */
export const groupNamesIn = (text: string): ReadonlyArray<string> =>
  text.split(/[,;|\n、，；،]|\s(?=@)/).map(plainName).filter((name) => name !== "")
