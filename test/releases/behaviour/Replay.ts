/** Sends the scenarios to a server, and records its answers without what differs from run to run. */
import { vi } from "@effect/vitest"
import { makeBrowser } from "@rookery/testkit/Browser"
import { pathIn, type ReceivedMail } from "@rookery/testkit/servers/SmtpSink"
import { Effect } from "effect"
import { allScopes, makeOwner } from "../Credentials.ts"
import type { Receiver } from "../Receiver.ts"

/** Sends "METHOD path", and records the answer as `step`. Without a step, the request only prepares another. */
// oxlint-disable-next-line typescript/no-explicit-any -- an answer of any release
type Send = (step: string | undefined, request: string, body?: object) => Promise<any>

interface Surroundings {
  /** Begins each username. Put it into all names that two runs on one database must not share. */
  readonly word: string
  /** The URL of a site whose pages have a title. */
  readonly site: string
  readonly receiver: Receiver
}

interface Server extends Surroundings {
  readonly url: string
  readonly databaseUrl: string
  readonly mails: Array<ReceivedMail>
}

interface Session extends Surroundings {
  readonly ada: Send
  readonly bob: Send
  readonly nobody: Send
  readonly owner: Send
  readonly as: (token: string) => Send
  /** Makes one more member, whose name and address begin with `word`. A redirect URI selects a phone app. */
  readonly signUp: (name: string, redirectUri?: string) => Promise<Send>
  /** Waits for a mail to the address, takes it away, and returns the path of its link. */
  readonly mailedPath: (address: string) => Promise<string>
  /** Records JSON that the server sent by itself. */
  readonly record: (step: string, json: string) => void
}

export type Scenario = (session: Session) => Promise<unknown>

/** Counters follow in the background. */
const isUnsteady = (key: string) => key.endsWith("_count") && !key.startsWith("vote") || key === "last_status_at"

const normalised = (text: string, word: string): unknown =>
  JSON.parse(text.replaceAll(word, "run"), (key, value) => {
    if (isUnsteady(key)) return undefined
    if (key === "created_at" || key === "application_id") return typeof value
    // Both runs use up one allowance of invitations.
    if (key === "left_today") return typeof value
    if (typeof value !== "string") return value
    // Default avatars depend on the id.
    if (value.includes("/avatars/")) return "DEFAULT AVATAR"
    if (value.includes("/media/")) {
      return value.replace(/\/[0-9a-f]{2}\/\d{10,20}-[0-9a-f]{32}/, "/KEY")
        .replace(/\?expires=[\d.]+&signature=[\w-]+/, "?expires=TIME&signature=SECRET")
    }
    if (key === "secret" || key === "code" || value.includes("/invite/")) return "SECRET"
    if (key === "id" || key === "access_token" || key === "group_key") return "ID"
    return /^\d{4}-\d\d-\d\dT/.test(value) ? "TIME" : value.replaceAll(/\d{10,20}/g, "ID")
  })

/** Runs the scenarios, and returns the answers by "scenario/step". */
export const replay = async (
  server: Server,
  scenarios: Readonly<Record<string, Scenario>>
): Promise<Record<string, unknown>> => {
  const { databaseUrl, mails, url, word } = server
  const answers: Record<string, unknown> = {}
  let scenario = "sign-up"
  const as = (token?: string): Send => async (step, request, body) => {
    const [method, path] = request.split(" ") as [string, string]
    const isJson = body !== undefined && !(body instanceof FormData)
    const response = await fetch(new URL(path, `${url}/api/`), {
      method,
      headers: {
        ...token && { authorization: `Bearer ${token}` },
        ...isJson && { "content-type": "application/json" }
      },
      ...body && { body: isJson ? JSON.stringify(body) : body }
    })
    const text = await response.text()
    if (step === undefined && !response.ok) throw new Error(`${request}: ${text}`)
    // The words of an error may improve.
    const recorded = { status: response.status, ...response.ok && { body: normalised(text, word) } }
    const code = response.headers.get("x-rookery-error")
    if (step !== undefined) answers[`${scenario}/${step}`] = { ...recorded, ...code !== null && { code } }
    return JSON.parse(text)
  }

  const scope = allScopes
  const registerApp = async (redirect_uris: string) => {
    const app = { client_name: "test", redirect_uris, scopes: scope }
    const { client_id, client_secret } = await as()(undefined, "POST v1/apps", app)
    const grant = { grant_type: "client_credentials", client_id, client_secret, scope }
    return as((await as()("token", "POST /oauth/token", grant)).access_token)
  }
  const usualApp = await registerApp("urn:ietf:wg:oauth:2.0:oob")
  const mailedPath = async (address: string) => {
    const mail = await vi.waitUntil(() => mails.find(({ to }) => to.includes(address)), { timeout: 60_000 })
    mails.splice(mails.indexOf(mail), 1)
    return pathIn(mail)
  }
  const signUp = async (name: string, redirectUri?: string) => {
    const app = redirectUri === undefined ? usualApp : await registerApp(redirectUri)
    const username = word + name
    const form = { username, email: `${username}@example.org`, password: "correct horse battery", agreement: true }
    const send = as((await app(name, "POST v1/accounts", { ...form, locale: "en" })).access_token)
    if (name === "owner") await makeOwner(databaseUrl, username)
    if ("error" in await send(`${name} reads at once`, "GET v1/timelines/home")) {
      const browser = makeBrowser(url)
      const path = await mailedPath(form.email)
      await Effect.runPromise(Effect.flatMap(browser.visit(path), (page) => browser.submit(page, {})))
    }
    return send
  }
  const [ada, bob] = [await signUp("ada"), await signUp("bob")]
  const record = (step: string, json: string) => void (answers[`${scenario}/${step}`] = normalised(json, word))
  const owner = await signUp("owner")
  const session = { ...server, ada, bob, nobody: as(), owner, as, signUp, mailedPath, record }
  for (const [name, run] of Object.entries(scenarios)) {
    scenario = name
    await run(session)
  }
  return answers
}
