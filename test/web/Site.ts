/** A server with the people of `People.ts`, and a real browser, for all tests of one file. */
import { PgClient } from "@effect/sql-pg"
import { afterAll, assert, beforeAll, inject, onTestFailed, TestRunner } from "@effect/vitest"
import { soon } from "@rookery/testkit/runner/Waiting"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { accountsKey } from "@rookery/web/StorageKeys"
import { Effect, Exit, Redacted, Scope } from "effect"
import { setTimeout } from "node:timers/promises"
import type { Browser, BrowserContext, BrowserContextOptions, Locator, Page } from "playwright-core"
import { startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { logIn, startTestBrowser } from "./Browser.ts"
import { makeCall, type Seeded } from "./Seed.ts"
import * as SeededData from "./SeededData.ts"

export interface Site {
  readonly url: string
  readonly databaseUrl: string
  readonly seeded: Seeded
  readonly browser: Browser
  /** The login of each person's last visit. */
  readonly logins?: Map<string, Login>
}

type Login = Awaited<ReturnType<BrowserContext["storageState"]>>

/**
 * Tests of single features write and reload far faster than people, so they have no rate limits. They also get trends at
 * once, and webhooks to loopback. At the lowest priority, other tests would leave conversions no CPU time.
 */
const forFeatures = {
  RATE_LIMITS: "off",
  SEARCH_INDEX_MILLIS: "1000",
  TRENDS_MILLIS: "1000",
  TRENDS_ACCOUNTS_MIN: "2",
  VIDEO_NICENESS: "0",
  WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1"
}

const nobody: Seeded = { people: new Map(), posts: [] }

interface Options {
  /** A story about people has the default limits, and they log in at each visit. */
  readonly isStory?: boolean
  readonly isEmpty?: boolean
  /** Default: Chromium. */
  readonly browser?: Effect.Effect<Browser, unknown, Scope.Scope>
  readonly more?: Effect.Effect<Readonly<Record<string, string>>, unknown, Scope.Scope>
}

const start = Effect.fnUntraced(
  function*({ browser = startTestBrowser, isEmpty, isStory, more = Effect.succeed({}) }: Options) {
    const dataDir = yield* Program.folder
    const data = isEmpty
      ? { databaseUrl: yield* TestCluster.database(inject("postgresUrl")), seeded: nobody }
      : yield* SeededData.copyTo(dataDir)
    const env = { INSTANCE_TITLE: "Testville", ...!isStory && forFeatures, ...yield* more }
    const { url } = yield* startOne(dataDir, { ...env, DATABASE_URL: data.databaseUrl })
    const site: Site = { ...data, url, browser: yield* browser, ...!isStory && { logins: new Map() } }
    return site
  }
)

const startMillisMax = 240_000

/**
 * Starts the server and the browser before the first test of the file, and stops them after the last. Call it outside
 * of tests.
 */
export const useSite = (options: Options = {}): () => Site => {
  const scope = Scope.makeUnsafe()
  let site: Site | undefined
  beforeAll(async () => {
    site = await Effect.runPromise(Scope.provide(start(options), scope))
  }, startMillisMax)
  afterAll(() => Effect.runPromise(Scope.close(scope, Exit.void)))
  return () => site!
}

export interface Visit {
  readonly page: Page
  /**
   * Errors in the console, uncaught errors, and requests that failed. Requests that the page itself cancelled do not
   * count.
   */
  readonly problems: Array<string>
  readonly close: () => Promise<void>
}

const watch = (page: Page, problems: Array<string>): void => {
  page.on(
    "console",
    (message) => message.type() === "error" && problems.push(`console: ${message.text()} ${message.location().url}`)
  )
  page.on("pageerror", (error) => problems.push(`error: ${error.message}`))
  page.on("requestfailed", (request) => {
    const reason = request.failure()?.errorText ?? ""
    if (reason !== "net::ERR_ABORTED" && reason !== "NS_BINDING_ABORTED") {
      problems.push(`request: ${request.url()} ${reason}`)
    }
  })
}

/** A step that timed out says only what it missed. This adds where each page was, and what it showed if it is open. */
const describeOnFailure = (page: Page, problems: ReadonlyArray<string>): void => {
  if (TestRunner.getCurrentTest() === undefined) return
  onTestFailed(async () => {
    const shown = page.isClosed() ? "" : await page.locator("main").ariaSnapshot({ timeout: 2_000 }).catch(String)
    console.log([`The page was at ${page.url()}`, ...problems, shown.slice(0, 2_000)].join("\n"))
  })
}

/**
 * The service worker copies every response, which costs the browser CPU time. So only the journeys and its own tests
 * run with it.
 */
export const withWorker = { serviceWorkers: "allow" } as const

/**
 * Until the app starts, a member sees the page that the server made for visitors, which ignores keys and buttons. This
 * removes it while it is parsed, so that locators wait for the app. Hiding is not enough, since `innerText` and `focus`
 * accept hidden elements. The start page hides it by itself, which `FirstVisit.ts` tests.
 */
const removeServersPage = `{
  const remove = () => document.querySelector('[data-member]:not([data-member="/"]) #app')?.replaceChildren()
  const observer = new MutationObserver(remove)
  observer.observe(document, { childList: true, subtree: true })
  document.addEventListener("readystatechange", () => {
    observer.disconnect()
    remove()
  }, { once: true })
}`

/** Makes scripts and the API late, so that a step that does not wait for them fails on a fast machine too. */
const delayMillis = Number(process.env["ROOKERY_BROWSER_DELAY_MILLIS"] ?? 0)

/** Opens a page in a new browser profile. */
export const visit = async (
  { browser, url }: Pick<Site, "browser" | "url">,
  path: string,
  options: BrowserContextOptions = {}
): Promise<Visit> => {
  const context = await browser.newContext({
    baseURL: url,
    viewport: { width: 1280, height: 900 },
    locale: "en-GB",
    reducedMotion: "reduce",
    serviceWorkers: "block",
    ...options
  })
  await context.addInitScript(removeServersPage)
  // With intercepted requests, Firefox gets no page from the service worker while it is offline.
  if (delayMillis > 0 && browser.browserType().name() === "chromium") {
    await context.route(/\/api\/|\.js$/, (route) => setTimeout(delayMillis).then(() => route.continue()))
  }
  const page = await context.newPage()
  const problems: Array<string> = []
  watch(page, problems)
  describeOnFailure(page, problems)
  await page.goto(path)
  return { page, problems, close: () => context.close() }
}

/** Leaves out drafts, places and choices. */
const loginOf = async (page: Page): Promise<Login> => {
  await until(page, `localStorage.getItem("${accountsKey}") !== null`)
  const value = await page.evaluate<string>(`localStorage.getItem("${accountsKey}")`)
  const origins = [{ origin: new URL(page.url()).origin, localStorage: [{ name: accountsKey, value }] }]
  return { cookies: await page.context().cookies(), origins }
}

/** Opens a page as a person of `People.ts`, who logs in first unless the site has kept their login. */
export const visitAs = async (
  site: Site,
  name: string,
  path: string,
  options?: BrowserContextOptions
): Promise<Visit> => {
  const storageState = site.logins?.get(name)
  if (storageState !== undefined) return visit(site, path, { ...options, storageState })
  const visited = await visit(site, `/log-in?${new URLSearchParams({ next: path }).toString()}`, options)
  await logIn(visited.page, name)
  site.logins?.set(name, await loginOf(visited.page))
  return visited
}

/** Calls the API below `/api/v1/` as a person of `People.ts`. */
export const callAs = ({ seeded, url }: Site, name: string, method: string, path: string, body?: object) =>
  makeCall(url)(method, `/api/v1/${path}`, seeded.people.get(name)!.token, body)

/** Runs a statement in the server's database, for a state that the API cannot make. */
export const runSql = (
  { databaseUrl }: Site,
  statement: (sql: PgClient.PgClient) => Effect.Effect<unknown, unknown>
): Promise<unknown> =>
  PgClient.PgClient.use(statement).pipe(
    Effect.provide(PgClient.layer({ url: Redacted.make(databaseUrl) })),
    Effect.runPromise
  )

/** Finds posts on the open page. Earlier pages stay in the document, hidden. */
export const postWith = (page: Page, text: string): Locator => page.locator("main .post:visible", { hasText: text })

export { soon }

/** Waits until the first page of a person's home has all these posts. Those of different authors arrive in any order. */
export const arriveInHome = (site: Site, name: string, ids: ReadonlyArray<string>): Promise<void> =>
  soon(async () => {
    const home = JSON.stringify(await callAs(site, name, "GET", "timelines/home"))
    assert.deepStrictEqual(ids.filter((id) => !home.includes(`"id":"${id}"`)), [], "missing posts")
  })

/** Waits until the browser's tab has this title. */
export const hasTitle = (page: Page, title: RegExp): Promise<void> =>
  soon(async () => assert.match(await page.title(), title))

/**
 * Waits until an expression is true in the page. `waitForFunction` repeats with `eval`, which the app's
 * Content-Security-Policy forbids.
 */
export const until = (page: Page, expression: string): Promise<void> =>
  soon(async () => assert.isTrue(await page.evaluate(expression), expression))
