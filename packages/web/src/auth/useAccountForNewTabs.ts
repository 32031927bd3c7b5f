/** A link that opens in a new tab has no session storage. That tab starts with the account of the last focused one. */
import { useEffect } from "react"
import { switchTo, useMe } from "./Accounts.ts"

export const useAccountForNewTabs = (): void => {
  const id = useMe()?.id
  useEffect(() => {
    if (id === undefined) return
    const note = (): void => switchTo(id)
    window.addEventListener("focus", note)
    return () => window.removeEventListener("focus", note)
  }, [id])
}
