/** The roles of accounts. Each may do everything that the roles below it may. */

/**
 * Lowest first. Moderators handle reports and accounts, admins also see the server's figures, and owners also change
 * its settings.
 */
export const all = ["none", "moderator", "admin", "owner"] as const

export type Role = (typeof all)[number]

/** How an account stores its role. Earlier versions know only `admin`, which is also true for owners. */
export interface Stored {
  readonly admin: boolean
  readonly role?: "moderator" | "owner" | null
}

export const of = ({ admin, role }: Stored): Role => role ?? (admin ? "admin" : "none")

export const isAtLeast = (role: Role, needed: Role): boolean => all.indexOf(role) >= all.indexOf(needed)

export const toStored = (role: Role): Required<Stored> => ({
  admin: isAtLeast(role, "admin"),
  role: role === "moderator" || role === "owner" ? role : null
})

/**
 * Whether a member of the staff may suspend an account, or end its suspension. Only operators suspend admins and
 * owners: a thief with an admin's token must not be able to lock out the others.
 */
export const maySetSuspended = (actor: Role, target: Role, suspended: boolean): boolean =>
  target === "none" || (isAtLeast(actor, "admin") && (target === "moderator" || !suspended))
