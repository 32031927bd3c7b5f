/** Ends a log-in on the server, and forgets it in this browser. */
import { remove, type SignedIn } from "../auth/Accounts.ts"
import { stopMarkers } from "../timelines/Place.ts"
import { removeAll } from "../unsent/Stored.ts"
import { deleteCookie } from "./RenewalCookies.ts"

const unauthorized = 401
const requestMillisMax = 10_000

/**
 * Forgets an account that leaves on purpose, so that the next person finds nothing that it has typed. If the server
 * ends a log-in, all that stays.
 */
export const removeWithDrafts = (id: string): void => {
  removeAll(localStorage, id)
  remove(id)
  deleteCookie(id)
}

/**
 * Returns whether it worked. If the server cannot be reached the account stays, since its token would still be valid.
 */
export const logOut = async ({ id, token }: SignedIn): Promise<boolean> => {
  await stopMarkers(id)
  const answer = await fetch("/log-out", {
    method: "POST",
    headers: { authorization: `Bearer ${token}` },
    signal: AbortSignal.timeout(requestMillisMax)
  }).catch(() => undefined)
  if (answer === undefined || (!answer.ok && answer.status !== unauthorized)) return false
  removeWithDrafts(id)
  return true
}
