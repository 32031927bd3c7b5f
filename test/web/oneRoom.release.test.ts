/**
 * A school behind one address, with default limits. One pupil uses a real browser. The others repeat its requests
 * with their own forms, mails and tokens, and begin with an empty cache.
 */
import { assert, inject, it } from "@effect/vitest"
import { makeBrowser, type Page as Answer } from "@rookery/testkit/Browser"
import { type ReceivedMail, smtpSink } from "@rookery/testkit/servers/SmtpSink"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import type { Page } from "playwright-core"
import { makeToken, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { logIn, startTestBrowser } from "./Browser.ts"
import { appTokenOf, makeCall, password } from "./Seed.ts"
import { postWith, type Site, soon, visit } from "./Site.ts"

interface School extends Pick<Site, "browser" | "url"> {
  readonly mails: ReadonlyArray<ReceivedMail>
  readonly owner: string
  /** Files and reads that failed. The story goes on without them, as the app does. */
  readonly failed: Array<string>
}

interface Step {
  readonly method: string
  readonly path: string
  readonly isPage: boolean
  readonly hasToken: boolean
}

const pathOf = (link: string): string => new URL(link).pathname + new URL(link).search
const emailOf = (name: string): string => `${name}@school.example`
const range = (count: number) => Array.from({ length: count }, (_, n) => n)

const linkFor = async ({ mails }: School, name: string): Promise<string> => {
  const mail = () => mails.find(({ to }) => to === emailOf(name))
  await soon(() => assert.isDefined(mail(), name))
  return pathOf(mail()!.text.split("\n").find((line) => line.startsWith("http"))!)
}

/** Returns what the browser requests until it shows the teacher's post. */
const record = async (school: School, path: string, act: (page: Page) => Promise<void>) => {
  const { close, page } = await visit(school, "about:blank")
  const steps: Array<Step> = []
  page.on("request", (request) => {
    if (!request.url().startsWith(school.url)) return
    const [isPage, hasToken] = [request.isNavigationRequest(), "authorization" in request.headers()]
    const path = pathOf(request.url())
    const isCached = path.startsWith("/assets/") && steps.some((step) => step.path === path)
    if (!isCached) steps.push({ method: request.method(), path, isPage, hasToken })
  })
  await page.goto(path, { waitUntil: "commit" })
  await act(page)
  await postWith(page, "Read chapter three").waitFor()
  await close()
  return steps
}

/** Returns the person's token. */
const repeat = async (school: School, steps: ReadonlyArray<Step>, name: string, mistypes = false): Promise<string> => {
  const browser = makeBrowser(school.url, { origin: school.url })
  const run = async (request: Effect.Effect<Answer>, expected?: number) => {
    const answer = await Effect.runPromise(request)
    assert.isTrue(expected ? answer.status === expected : answer.status < 400, `${name}: ${answer.status}`)
    return answer
  }
  let token = ""
  let shown: Answer
  const load = async ({ hasToken, path }: Step) => {
    const headers = hasToken ? { authorization: `Bearer ${token}` } : {}
    const answer = await fetch(school.url + path, { headers })
    const { body, ok, status } = answer
    const text = ok ? "" : await answer.text()
    if (ok) await (path.includes("/stream") ? body?.cancel() : body?.pipeTo(new WritableStream()))
    if (status === 429 || status >= 500) school.failed.push(`${status} ${path} ${text}`)
  }
  const loading: Array<Step> = []
  // As many connections as a browser opens.
  const finishLoading = () =>
    Promise.all(
      range(6).map(async () => {
        while (loading.length > 0) await load(loading.shift()!)
      })
    )
  for (const step of steps) {
    const { isPage, method, path } = step
    if (method === "GET" && !isPage) loading.push(step)
    if (!isPage && path !== "/log-in/token") continue
    await finishLoading()
    if (path === "/log-in/token") {
      token = JSON.parse((await run(browser.visit(path, new URLSearchParams()))).text).access_token
    } else if (method === "POST") {
      const typed = { username: name, email: emailOf(name), password, agreement: "1" }
      if (mistypes) shown = await run(browser.submit(shown!, { ...typed, password: "correct hose battery" }), 422)
      shown = await run(browser.submit(shown!, typed), 303)
    } else if (path.startsWith("/confirm-email")) shown = await run(browser.visit(await linkFor(school, name)))
    else shown = await run(browser.visit(path.startsWith("/sign-up/status") ? shown!.location! : path))
  }
  await finishLoading()
  return token
}

/** Lets some people act at a time, without pauses, and prints how long all took. */
const inClasses = async <A>(what: string, count: number, act: (n: number) => Promise<A>, concurrency = 10) => {
  const since = performance.now()
  const all = await Effect.runPromise(
    Effect.forEach(range(count), (n) => Effect.promise(() => act(n)), { concurrency })
  )
  console.log(`${count} ${what} in ${((performance.now() - since) / 1_000).toFixed(1)} s`)
  return all
}

const story = async (school: School): Promise<void> => {
  const { owner, url } = school
  const call = makeCall(url)
  const group = await call("POST", "/api/x/groups", owner, {
    username: "class5b",
    display_name: "Class 5b",
    visibility: "private"
  })
  await call("POST", "/api/v1/statuses", owner, { status: "Read chapter three", group_id: group["id"] })
  const { link } = await call("POST", `/api/x/groups/${group["id"]}/link`, owner, {}) as never as {
    link: { url: string }
  }

  const joining = await record(school, pathOf(link.url), async (page) => {
    await page.getByLabel("Username").fill("ada")
    await page.getByLabel("Email address").fill(emailOf("ada"))
    await page.getByLabel("Password").fill(password)
    await page.getByRole("checkbox").last().check()
    await page.getByRole("button", { name: "Create account" }).click()
    await page.getByText("Check your inbox").waitFor()
    await page.goto(await linkFor(school, "ada"), { waitUntil: "commit" })
  })
  const loggingIn = await record(school, "/", async (page) => {
    await page.getByRole("link", { name: "Log in" }).filter({ visible: true }).first().click()
    await logIn(page, "ada")
  })
  console.log(`requests: ${joining.length} to join, ${loggingIn.length} to log in`)
  await inClasses("joined", 100, (n) => repeat(school, joining, `pupil${n}`))

  // The other classes come with apps, and with an ordinary invitation.
  await call("PATCH", "/api/x/admin/settings", owner, { confirm_emails: false })
  const { code } = await call("POST", "/api/x/invitations", owner, {})
  const headers = { authorization: `Bearer ${await appTokenOf(call)}` }
  const apply = async (username: string, invite_code = "") => {
    const body = new URLSearchParams({ username, email: emailOf(username), password, agreement: "1", invite_code })
    const answer = await fetch(`${url}/api/v1/accounts`, { method: "POST", headers, body })
    return { status: answer.status, text: await answer.text() }
  }
  const signUp = async (n: number) => {
    const { status, text } = await apply(`pupil${100 + n}`, code)
    assert.strictEqual(status, 200, `pupil${100 + n}: ${text}`)
  }
  // A front hashes one new password at a time, so more at once would only wait. Beside other tests a hash can take
  // 1.5 s, and ten of them exceed a request's time limit.
  await inClasses("signed up in apps", 200, signUp, 3)

  const tokens = await inClasses("logged in", 300, (n) => repeat(school, loggingIn, `pupil${n}`, n % 10 === 0))

  const guesses: Array<number> = []
  const guesser = makeBrowser(url)
  const form = await Effect.runPromise(guesser.visit("/log-in"))
  while (guesses.at(-1) !== 429 && guesses.length < 60) {
    const guess = guesser.submit(form, { username: `pupil${guesses.length}`, password: "guess" })
    guesses.push((await Effect.runPromise(guess)).status)
  }
  console.log(`guesses until the refusal: ${guesses.length - 1}`)
  assert.isAtMost(guesses.length - 1, 50)
  const strangers: Array<number> = []
  for (const n of range(6)) strangers.push((await apply(`stranger${n}`)).status)
  assert.deepStrictEqual(strangers, [200, 200, 200, 200, 200, 429])

  const homework = new Blob(["%PDF-1.4\n", Buffer.alloc(25_000_000, "x"), "\n%%EOF\n"])
  await inClasses("handed in 25 MB", 30, async (n) => {
    const body = new FormData()
    body.set("file", homework, "homework.pdf")
    const { id } = await call("POST", "/api/v2/media", tokens[n], body)
    await call("POST", "/api/v1/statuses", tokens[n], { status: "My homework", media_ids: [id], group_id: group["id"] })
  }, 30)
  assert.deepStrictEqual(school.failed, [])
}

it.live(
  "100 people join by a link, 300 log in and 30 hand in a file from one address, and strangers are still stopped",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const { mails, url: smtpUrl } = yield* smtpSink
      const env = {
        DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")),
        SMTP_URL: smtpUrl,
        SMTP_FROM: "office@school.example"
      }
      const { url } = yield* startOne(yield* Program.folder, env)
      const owner = yield* makeToken(env, "okoye", "--admin")
      assert.strictEqual((yield* Program.run("rookery", ["accounts", "role", "okoye", "owner"], env)).code, 0)
      const school = { url, mails, owner, failed: [], browser: yield* startTestBrowser }
      yield* Effect.promise(() => story(school))
    })),
  1_200_000
)
