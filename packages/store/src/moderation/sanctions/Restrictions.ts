/** SQL conditions about the sanctions that are in force. `account` is an expression with an account's id. */
import { hasRow } from "../../db/Lookups.ts"

const has = (column: string) => (account: string): string =>
  `EXISTS (SELECT FROM restrictions restricted WHERE restricted.account = ${account} AND restricted.${column})`

export const isLimited = has("limited")

/** Suspended, or being deleted. `account` must name its table if `authors` has a column of that name. */
export const isSuspended = (account: string): string =>
  hasRow("authors suspended", `suspended.account = ${account} AND suspended.disabled`)

export const isFrozen = has("frozen")

/** Suspended or frozen, and not being deleted. */
export const isLockedOut = (
  account: string
): string => `((${isFrozen(account)} OR ${has("suspended_at IS NOT NULL")(account)})
    AND NOT EXISTS (SELECT FROM account_removals removal WHERE removal.account = ${account}))`

/** Limited, or marked as sensitive. */
export const isKeptOutOfTrends = (account: string): string => `(${isLimited(account)} OR ${has("sensitized")(account)})`
