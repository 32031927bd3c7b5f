/** Gets the tokens back after the browser has cleared its storage. */
import type { Json } from "../api/Api.ts"
import * as Backoff from "../api/Backoff.ts"
import { restore } from "../auth/Accounts.ts"
import { resubscribe } from "../push/Subscription.ts"
import { preferredLanguage } from "../start/Translations.ts"

type Renewed = Json<"POST", "/log-in/renew">

const requestMillisMax = 10_000
const attemptsMax = 10
/** After so long, the app starts for a visitor, and changes when a token arrives. */
const startMillisMax = 3_000

/** Returns undefined if the login has ended. */
const request = async (id: string): Promise<Renewed | undefined> => {
  const body = new URLSearchParams({ account_id: id })
  const answer = await fetch("/log-in/renew", { method: "POST", body, signal: AbortSignal.timeout(requestMillisMax) })
  if (answer.status === 401) return undefined
  if (!answer.ok) throw new Error(`the renewal of a login got ${answer.status}`)
  return await answer.json() as Renewed
}

/** Resolves after the first attempt. Further ones follow in the background. */
const renew = (id: string, attempt: number): Promise<void> =>
  request(id).then((renewed) => {
    if (renewed === undefined) return
    const { access_token: token, acct, avatar, display_name: displayName } = renewed
    restore({ id, acct, displayName, avatar, token })
    // The subscription takes the language of the document, which the app has not set yet.
    document.documentElement.lang = preferredLanguage()
    resubscribe(token).catch(reportError)
  }, (error: unknown) => {
    if (attempt === attemptsMax) reportError(error)
    else setTimeout(() => void renew(id, attempt + 1), Backoff.millisAfter(attempt - 1))
  })

const renewInOrder = async (ids: ReadonlyArray<string>): Promise<void> => {
  for (const id of ids) await renew(id, 1)
}

/** The first account that is still logged in becomes the one in use. */
export const renewAll = (ids: ReadonlyArray<string>): Promise<void> =>
  Promise.race([renewInOrder(ids), new Promise<void>((resolve) => setTimeout(resolve, startMillisMax))])
