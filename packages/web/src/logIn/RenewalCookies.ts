/** Keeps the server's renewal cookies and the stored accounts in step. Mostly they are, and nothing is loaded or sent. */
import { markersIn } from "@rookery/domain/accounts/LoginMarkers"
import { currentAccount, has } from "../auth/Accounts.ts"

/** Cookies last 400 days, and are set again at this age. */
const refreshMillis = 30 * 86_400_000

const markerOf = (id: string) => markersIn(document.cookie).find(({ account }) => account === id)

/** Also has missing cookies set, and unbound ones replaced. After a failure, the next start tries again. */
export const refreshCookie = async (id: string, token: string): Promise<void> => {
  const areBound = markersIn(document.cookie).every(({ isBound }) => isBound)
  if (areBound && (markerOf(id)?.setAt ?? 0) > Date.now() - refreshMillis) return
  await fetch("/log-in/remember", { method: "POST", headers: { authorization: `Bearer ${token}` } })
}

/** For a token that has ended. After a failure, the refused renewal of the next start deletes the cookie. */
export const deleteCookie = (id: string): void => {
  if (markerOf(id) === undefined) return
  fetch("/log-in/forget", { method: "POST", body: new URLSearchParams({ account_id: id }), keepalive: true }).catch(
    reportError
  )
}

/** Restores the accounts that have only their cookie left. Returns a promise if the start should wait for that. */
export const renewLostLogins = (): Promise<void> | undefined => {
  const lost = markersIn(document.cookie).map(({ account }) => account).filter((id) => !has(id))
  // That page would log in a second time if an account appeared.
  if (lost.length === 0 || location.pathname === "/signed-in") return undefined
  const renewal = import("./Renewal.ts").then(({ renewAll }) => renewAll(lost)).catch(reportError)
  return currentAccount() === undefined ? renewal : undefined
}
