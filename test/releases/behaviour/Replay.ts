/** Sends the scenarios to a server, and records its answers without what differs from run to run. */
import { vi } from "@effect/vitest"
import { makeBrowser } from "@rookery/testkit/internal/Browser"
import { pathIn, type ReceivedMail } from "@rookery/testkit/internal/servers/SmtpSink"
import { Effect } from "effect"

/** Sends "METHOD path", and records the answer as `step`. Without a step, the request only prepares another. */
// oxlint-disable-next-line typescript/no-explicit-any -- an answer of any release
type Send = (step: string | undefined, request: string, body?: object) => Promise<any>

export interface Session {
  readonly ada: Send
  readonly bob: Send
  readonly nobody: Send
  /** Begins each username. Put it into all names that two runs on one database must not share. */
  readonly word: string
}

/** Counters follow in the background. */
const isUnsteady = (key: string) => key.endsWith("_count") && !key.startsWith("vote") || key === "last_status_at"

const normalised = (text: string, word: string): unknown =>
  JSON.parse(text.replaceAll(word, "run"), (key, value) => {
    if (isUnsteady(key)) return undefined
    if (key === "created_at" || key === "application_id") return typeof value
    if (typeof value !== "string") return value
    // Default avatars depend on the id.
    if (value.includes("/avatars/")) return "DEFAULT AVATAR"
    if (key === "id" || key === "access_token" || key === "group_key") return "ID"
    return /^\d{4}-\d\d-\d\dT/.test(value) ? "TIME" : value.replaceAll(/\d{10,20}/g, "ID")
  })

/** Returns the answers by "scenario/step". */
export const replay = async (
  server: { readonly url: string; readonly word: string; readonly mails: Array<ReceivedMail> },
  scenarios: ReadonlyArray<readonly [string, (session: Session) => Promise<unknown>]>
): Promise<Record<string, unknown>> => {
  const { mails, url, word } = server
  const answers: Record<string, unknown> = {}
  let scenario = "sign-up"
  const as = (token?: string): Send => async (step, request, body) => {
    const [method, path] = request.split(" ") as [string, string]
    const response = await fetch(new URL(path, `${url}/api/`), {
      method,
      headers: { ...token && { authorization: `Bearer ${token}` }, ...body && { "content-type": "application/json" } },
      ...body && { body: JSON.stringify(body) }
    })
    const text = await response.text()
    if (step === undefined && !response.ok) throw new Error(`${request}: ${text}`)
    // The words of an error may improve.
    const recorded = { status: response.status, ...response.ok && { body: normalised(text, word) } }
    if (step !== undefined) answers[`${scenario}/${step}`] = recorded
    return JSON.parse(text)
  }

  const scope = "read write follow"
  const app = { client_name: "test", redirect_uris: "urn:ietf:wg:oauth:2.0:oob", scopes: scope }
  const { client_id, client_secret } = await as()(undefined, "POST v1/apps", app)
  const grant = { grant_type: "client_credentials", client_id, client_secret, scope }
  const { access_token } = await as()("token", "POST /oauth/token", grant)
  const signUp = async (name: string) => {
    const username = word + name
    const form = { username, email: `${username}@example.org`, password: "correct horse battery", agreement: true }
    const send = as((await as(access_token)(name, "POST v1/accounts", { ...form, locale: "en" })).access_token)
    if ("error" in await send(`${name} reads at once`, "GET v1/timelines/home")) {
      const browser = makeBrowser(url)
      const mail = await vi.waitUntil(() => mails.shift(), { timeout: 60_000 })
      await Effect.runPromise(Effect.flatMap(browser.visit(pathIn(mail)), (page) => browser.submit(page, {})))
    }
    return send
  }
  const session = { ada: await signUp("ada"), bob: await signUp("bob"), nobody: as(), word }
  for (const [name, run] of scenarios) {
    scenario = name
    await run(session)
  }
  return answers
}
