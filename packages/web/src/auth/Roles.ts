/** What the role of an account allows. */
import type { Role } from "@rookery/domain/accounts/Roles"
import type { Entity } from "../api/Api.ts"

type Own = Entity<"CredentialAccount"> | undefined

/** Bits of Mastodon's permissions. The first includes all others. */
const administrator = 0x1
const manageReports = 0x10

const hasAny = (own: Own, bits: number): boolean => own !== undefined && (Number(own.role.permissions) & bits) !== 0

export const isModerator = (own: Own): boolean => hasAny(own, administrator | manageReports)

export const isAdmin = (own: Own): boolean => hasAny(own, administrator)

/** No permission tells owners from admins. */
export const isOwner = (own: Own): boolean => own?.role.name === "Owner"

const byName: Readonly<Record<string, Role>> = { Moderator: "moderator", Admin: "admin", Owner: "owner" }

/** Returns the role of a `Role` entity. */
export const roleOf = (role: { readonly name: string } | undefined): Role => byName[role?.name ?? ""] ?? "none"
