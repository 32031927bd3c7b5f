/** What the moderation pages show for members of the staff. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { ModeratedAccount } from "../api/Admin.ts"
import { roleOf } from "../auth/Roles.ts"
import { useOwnRole } from "../sanctions/useOwnRole.ts"
import type { Words } from "../words/Words.ts"

/** Undefined for ordinary members. */
export const roleLabel = (account: ModeratedAccount, words: Words): string | undefined => {
  const role = roleOf(account.role)
  return role === "none" ? undefined : words.setup.roles[role]
}

/** Whether the viewer may suspend the account, or end its suspension. */
export const useMaySuspend = (account: ModeratedAccount | undefined): boolean =>
  Roles.maySanction(useOwnRole(), roleOf(account?.role))
