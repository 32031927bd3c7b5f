/** SQL conditions about the sanctions that are in force. `account` is an expression with an account's id. */

const has = (column: string) => (account: string): string =>
  `EXISTS (SELECT FROM restrictions restricted WHERE restricted.account = ${account} AND restricted.${column})`

export const isLimited = has("limited")

/** For `NOT IN`, which reads them once for a statement. */
export const suspendedAccounts = "SELECT account FROM authors WHERE disabled"

export const isFrozen = has("frozen")

/** Suspended or frozen, and not being deleted. */
export const isLockedOut = (
  account: string
): string => `((${isFrozen(account)} OR ${has("suspended_at IS NOT NULL")(account)})
    AND NOT EXISTS (SELECT FROM account_removals removal WHERE removal.account = ${account}))`

/** Limited, or marked as sensitive. */
export const isKeptOutOfTrends = (account: string): string => `(${isLimited(account)} OR ${has("sensitized")(account)})`
