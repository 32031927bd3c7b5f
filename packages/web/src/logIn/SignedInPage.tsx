/** The page after the log-in: gets a token for the person, and opens the page that they wanted. */
import { statusPath } from "@rookery/domain/moderation/Sanctions"
import { type ReactNode, useEffect, useState } from "react"
import type { Json } from "../api/Api.ts"
import { makeApi } from "../api/ApiContext.ts"
import { requestMillisMax } from "../api/Requests.ts"
import { add } from "../auth/Accounts.ts"
import { navigate } from "../navigation/History.ts"
import type { PageProps } from "../navigation/Page.ts"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty } from "../parts/States.tsx"
import { logInPath } from "../posts/Addresses.ts"
import { useTexts } from "../words/Areas.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import { useLocale } from "../words/Words.ts"
import { nextIn } from "./Return.ts"

/** The status for a suspended or frozen person. */
const locked = 423

class TooManyLogIns extends Error {
  /** Rounded up, since whoever comes back early is refused again. */
  readonly minutes: number
  constructor({ headers }: Response) {
    super("too many log-ins")
    this.minutes = Math.ceil(Number(headers.get("retry-after")) / 60) || 1
  }
}

/** Exchanges the cookie of the log-in page for a token, and then opens the page that the person wanted. */
const finish = async (next: string): Promise<void> => {
  const answer = await fetch("/log-in/token", { method: "POST", signal: AbortSignal.timeout(requestMillisMax) })
  if (answer.status === locked) return location.replace(statusPath)
  if (answer.status === 429) throw new TooManyLogIns(answer)
  if (!answer.ok) throw new Error(`the server answered ${answer.status}`)
  const { access_token: token } = await answer.json() as Json<"POST", "/log-in/token">
  const account = await makeApi(token).v1.accounts.verifyCredentials()
  // Both at once. Otherwise this page would be shown again for the new account, and log in a second time.
  add(account, token)
  navigate(next === statusPath ? "/" : next, { replace: true })
  // The server makes that page.
  if (next === statusPath) location.replace(next)
}

export default function SignedInPage({ query }: PageProps): ReactNode {
  const { code, words } = useLocale()
  const { tooManyLogIns } = useTexts("secondFactor", secondFactor)
  const [failure, setFailure] = useState<{ readonly error: unknown }>()
  const next = nextIn(query)
  useEffect(() => {
    finish(next).catch((error: unknown) => setFailure({ error }))
  }, [next])
  if (failure === undefined) return <PageHeader title={words.signingIn} />
  const { error } = failure
  return (
    <>
      <PageHeader title={words.notSignedIn} />
      {error instanceof TooManyLogIns
        ? (
          <Empty title={tooManyLogIns(new Intl.RelativeTimeFormat(code).format(error.minutes, "minute"))}>
            <button type="button" className="button" onClick={() => location.reload()}>{words.tryAgain}</button>
          </Empty>
        )
        : (
          <Empty title={words.notSignedInHint}>
            <a className="button" href={logInPath(next)}>{words.logIn}</a>
          </Empty>
        )}
    </>
  )
}
