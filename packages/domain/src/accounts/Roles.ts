/** The roles of accounts. Each may do everything that the roles below it may. */

/**
 * Lowest first. Moderators handle reports and accounts, admins also see the server's figures, and owners also change
 * its settings.
 */
export const all = ["none", "moderator", "admin", "owner"] as const

export type Role = (typeof all)[number]

/** How an account stores its role. `admin` is also true for owners. */
export interface Stored {
  readonly admin: boolean
  readonly role?: "moderator" | "owner" | null
}

export const of = ({ admin, role }: Stored): Role => role ?? (admin ? "admin" : "none")

export const isAtLeast = (role: Role, needed: Role): boolean => all.indexOf(role) >= all.indexOf(needed)

/** Whether a member of the staff may act on the posts of an account, or on reports about it. */
export const mayActOn = (actor: Role, target: Role): boolean => isAtLeast(actor, target)

/** Only lower roles can be sanctioned: a thief with an admin's token must not be able to lock out the other admins. */
export const maySanction = (actor: Role, target: Role): boolean => !isAtLeast(target, actor)

/** Admins and owners may also lift the sanctions of their equals. Nobody may lift their own. */
export const mayLift = (actor: Role, target: Role): boolean =>
  maySanction(actor, target) || (actor === target && isAtLeast(actor, "admin"))

/** Admins appoint and dismiss moderators. Owners give any role to those below them. Both may step down. */
export const mayAppoint = (actor: Role, target: Role | "self", wanted: Role): boolean =>
  isAtLeast(actor, "admin") && (target === "self" || maySanction(actor, target)) &&
  (actor === "owner" || maySanction(actor, wanted))
