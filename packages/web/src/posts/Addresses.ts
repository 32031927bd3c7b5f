/** Paths of posts and people in the app. They are also the paths of the addresses that the API returns. */
import type { Account } from "../api/Api.ts"

export const pathOfAccount = ({ acct }: Pick<Account, "acct">): string => `/@${acct}`

export const pathOfPost = ({ account, id }: { readonly account: Pick<Account, "acct">; readonly id: string }): string =>
  `/@${account.acct}/${id}`

/** The log-in page, which leads back to `path` afterwards. */
export const logInPath = (path: string): string => `/log-in?${new URLSearchParams({ next: path })}`

export const nameOf = ({ acct, displayName }: Pick<Account, "acct" | "displayName">): string =>
  displayName === "" ? acct : displayName
