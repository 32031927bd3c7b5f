/** Offers the first steps on Home to a new member who went straight to their group. */
import { type ReactNode, useSyncExternalStore } from "react"
import { useMe } from "../auth/Accounts.ts"
import { onNavigation } from "../navigation/History.ts"
import { Icon } from "../parts/Icon.tsx"
import { postponedKey } from "../StorageKeys.ts"
import { useWords } from "../words/Words.ts"

export const setPostponed = (account: string, isPostponed: boolean): void =>
  isPostponed ? localStorage.setItem(postponedKey, account) : localStorage.removeItem(postponedKey)

export const Postponed = (): ReactNode => {
  const texts = useWords().setup
  // Home stays in memory while the steps are open.
  const account = useSyncExternalStore(onNavigation, () => localStorage.getItem(postponedKey))
  return account === useMe()!.id && (
    <a className="line-link" href="/welcome">
      <Icon name="user" />
      <bdi>{texts.completeProfile}</bdi>
      <Icon name="caretRight" />
    </a>
  )
}
