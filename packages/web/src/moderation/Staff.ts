/** What the moderation pages show for members of the staff. */
import type { ModeratedAccount } from "../api/Admin.ts"
import { roleOf } from "../auth/Roles.ts"
import type { Words } from "../words/Words.ts"

/** Undefined for ordinary members. */
export const roleLabel = (account: Pick<ModeratedAccount, "role">, words: Words): string | undefined => {
  const role = roleOf(account.role)
  return role === "none" ? undefined : words.setup.roles[role]
}
