/** What the moderation pages show and offer for members of the staff. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { ModeratedAccount } from "../api/Admin.ts"
import { isAdmin } from "../auth/Roles.ts"
import { useOwnAccount } from "../settings/useOwnAccount.ts"
import type { Words } from "../words/Words.ts"

const roleOf = ({ role }: ModeratedAccount): Roles.Role =>
  Roles.all.find((one) => one === role.name.toLowerCase()) ?? "none"

/** Undefined for ordinary members. */
export const roleLabel = (account: ModeratedAccount, words: Words): string | undefined => {
  const role = roleOf(account)
  return role === "none" ? undefined : words.setup.roles[role]
}

/** Whether the viewer may suspend the account, or end its suspension. */
export const useMaySuspend = (account: ModeratedAccount | undefined): boolean => {
  const viewer = isAdmin(useOwnAccount().data) ? "admin" : "moderator"
  return account !== undefined && Roles.maySetSuspended(viewer, roleOf(account), account.suspendedAt === null)
}
