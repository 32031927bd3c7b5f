/** Paths of posts and people in the app. They are also the paths of the addresses that the API returns. */
import { withoutEmoji } from "@rookery/domain/community/CustomEmoji"
import type { Account } from "../api/Api.ts"

export const pathOfAccount = ({ acct }: Pick<Account, "acct">): string => `/@${acct}`

export const pathOfPost = ({ account, id }: { readonly account: Pick<Account, "acct">; readonly id: string }): string =>
  `/@${account.acct}/${id}`

/** The log-in page, which leads back to `path` afterwards. */
export const logInPath = (path: string): string => `/log-in?${new URLSearchParams({ next: path })}`

/** The name as plain text, without the shortcodes of its emoji. `Name` shows those. */
export const nameOf = (
  { acct, displayName, emojis }: Pick<Account, "acct" | "displayName"> & Partial<Pick<Account, "emojis">>
): string => withoutEmoji(displayName, emojis) || acct
