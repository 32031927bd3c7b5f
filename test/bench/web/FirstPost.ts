/** Measures how soon a phone with an empty cache shows the first post, on the pages where visits begin. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { basename, join } from "node:path"
import { fileURLToPath } from "node:url"
import type { Browser } from "playwright-core"
import * as Program from "../../cluster/Program.ts"
import { logIn, startBrowser } from "../../web/Browser.ts"
import { makeCall, seed } from "../../web/Seed.ts"
import * as Words from "../archive/Words.ts"
import { say } from "../cluster/BenchCluster.ts"
import { median } from "../compare/Report.ts"
import { type BenchOptions, type Report, whole } from "../harness/Bench.ts"
import { otherCheckout } from "../neighbours/Server.ts"
import { type Load, load, phone } from "./SlowLoad.ts"

export const loadsDefault = 3
const shownMillisMax = 1_500

/** With these, the first page of home is full, and has replies to posts that are not on it. */
const morePosts = 26

const post = "main .post"
const memberHome = "member: home"

/** Fills a server, and returns the pages to open. The member has read home up to its newest post. */
const prepare = async (browser: Browser, url: string, random: Seeded.Seeded) => {
  const { people, posts } = await seed(url)
  const authors = [...people.values()]
  for (let i = 0; i < morePosts; i++) {
    await makeCall(url)("POST", "/api/v1/statuses", random.pick(authors).token, { status: Words.text(random) })
  }
  const page = await browser.newPage(phone)
  await page.goto(`${url}/log-in`)
  const marked = page.waitForResponse((answer) => answer.url().endsWith("/markers"), { timeout: 120_000 })
  await logIn(page, "ada")
  await marked
  const member = { storageState: await page.context().storageState() }
  await page.close()
  return [
    { name: memberHome, profile: member, path: "/", selector: post },
    { name: "member: notifications", profile: member, path: "/notifications", selector: "main .notification" },
    { name: "member: a thread", profile: member, path: `/@marta/${posts[0]}`, selector: post },
    { name: "member: a profile", profile: member, path: "/@kenji", selector: post },
    { name: "visitor: start page", profile: {}, path: "/", selector: post }
  ].map((one) => ({ ...one, url: url + one.path, loads: [] as Array<Load> }))
}

const start = Effect.fnUntraced(function*(browser: Browser, name: string, checkout: string, options: BenchOptions) {
  yield* say(`starting ${name}`)
  const env = { DATA_DIR: yield* Program.folder, PORT: "0", RATE_LIMITS: "off" }
  const program = join(checkout, "cluster/src/singleProcess.ts")
  const one = yield* Program.startCommand(process.execPath, [program], env, { cwd: checkout })
  const [, url] = yield* one.says(/is running at (http:\S+)/, 300_000)
  return { name, pages: yield* Effect.promise(() => prepare(browser, url!, Seeded.make(options.seed))) }
})

/** The counts are of what had arrived when the page reacted, except those of the API, which are of the whole load. */
const figuresOf = ({ reacts, shown, transfers }: Load) => {
  const before = transfers.filter(({ end }) => end <= reacts)
  const asked = transfers.map(({ address }) => address).filter((address) => address.startsWith("/api/"))
  return {
    shownMillis: shown,
    reactsMillis: reacts,
    requests: before.length,
    scripts: before.filter(({ address }) => address.endsWith(".js")).length,
    kilobytes: before.reduce((sum, { bytes }) => sum + bytes, 0) / 1_000,
    homeRequests: asked.filter((address) => address.startsWith("/api/v1/timelines/home")).length,
    repeatedRequests: asked.length - new Set(asked).size
  }
}

type Figures = ReturnType<typeof figuresOf>

const columns: ReadonlyArray<readonly [keyof Figures, string]> = [
  ["shownMillis", "on screen, ms"],
  ["reactsMillis", "reacts, ms"],
  ["requests", "requests by then"],
  ["scripts", "scripts"],
  ["kilobytes", "kB"],
  ["homeRequests", "requests for home"],
  ["repeatedRequests", "repeated API requests"]
]

const mediansOf = (loads: ReadonlyArray<Load>): Figures =>
  Object.fromEntries(columns.map(([key]) => [key, median(loads.map((one) => figuresOf(one)[key]))])) as Figures

export const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const browser = yield* startBrowser
  const other = otherCheckout(options)
  const servers = [
    yield* start(browser, "this checkout", fileURLToPath(new URL("../../..", import.meta.url)), options),
    ...other === undefined ? [] : [yield* start(browser, basename(other), other, options)]
  ]
  for (let round = 0; round < Math.max(1, whole(options, "loads", loadsDefault)); round++) {
    for (const { name, pages } of round % 2 === 0 ? servers : servers.toReversed()) {
      yield* say(`round ${round + 1}: ${name}`)
      for (const { loads, profile, selector, url } of pages) {
        loads.push(yield* Effect.promise(() => load(browser, profile, url, selector)))
      }
    }
  }
  const results = servers.flatMap(({ name: checkout, pages }) =>
    pages.map(({ loads, name: page }) => ({ checkout, page, ...mediansOf(loads), loads }))
  )
  const { shownMillis } = results.find(({ page }) => page === memberHome)!
  return {
    tables: [{
      title: "The first post with an empty cache, at 1.6 Mbit/s and 150 ms (medians)",
      columns: ["checkout", "page", ...columns.map(([, title]) => title)],
      rows: results.map((one) => [one.checkout, one.page, ...columns.map(([key]) => Math.round(one[key]))])
    }],
    charts: [],
    goals: [{
      what: "a member's first post on screen",
      goal: `≤ ${shownMillisMax / 1_000} s`,
      measured: `${(shownMillis / 1_000).toFixed(2)} s`,
      isMet: shownMillis <= shownMillisMax
    }],
    data: { firstPost: results }
  } satisfies Report
}, Effect.scoped)
