/**
 * Measures the web app in a real browser: the first post on a slow network, Lighthouse's scores of a public post, and
 * the memory of a tab after a long scroll.
 */
import { requireServer } from "@rookery/cluster/servers/Debian"
import { Effect } from "effect"
import type { Browser, CDPSession } from "playwright-core"
import * as Program from "../../cluster/Program.ts"
import { logIn, startBrowser } from "../../web/Browser.ts"
import { seed, type Seeded } from "../../web/Seed.ts"
import { say } from "../cluster/BenchCluster.ts"
import { type Bench, type BenchOptions, partsOf, type Report, whole } from "../harness/Bench.ts"
import * as FirstPost from "./FirstPost.ts"
import { type Audit, audit, categories } from "./Lighthouse.ts"

const postsDefault = 5_000
const goals = { performance: 95, accessibility: 100, "best-practices": 100, seo: 100 } as const
const heapGrowthMax = 40
const scriptBytesMax = 130_000

/** Posts at the same time. */
const writersAtOnce = 16

const addPosts = async (url: string, { people }: Seeded, count: number): Promise<void> => {
  const { token } = people.get("lena")!
  let next = 0
  const write = async (): Promise<void> => {
    while (next < count) {
      const status =
        `Note ${++next} from the planning office: the trees along the tram line are doing well, and somebody counted ${next} benches. #stadtplanung`
      const answer = await fetch(`${url}/api/v1/statuses`, {
        method: "POST",
        headers: { authorization: `Bearer ${token}` },
        body: new URLSearchParams({ status })
      })
      if (!answer.ok) throw new Error(`a post failed: ${answer.status}`)
    }
  }
  await Promise.all(Array.from({ length: writersAtOnce }, write))
}

/** Megabytes of the JavaScript heap after a garbage collection. */
const heapOf = async (session: CDPSession): Promise<number> => {
  await session.send("HeapProfiler.collectGarbage")
  const { usedSize } = await session.send("Runtime.getHeapUsage")
  return usedSize / 1e6
}

/** Scrolls to the end of the timeline. Returns how many different posts the page has rendered. */
const scrollThrough = `(async () => {
  const seen = new Set()
  while (document.querySelector(".list-end")?.textContent !== "You’ve reached the end" || scrollY + innerHeight < document.body.scrollHeight - 2) {
    if (document.querySelector("[role=alert]")) throw new Error("a page did not load")
    scrollBy(0, innerHeight)
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
    for (const post of document.querySelectorAll(".post")) seen.add(post.dataset.href)
  }
  return seen.size
})()`

const measureMemory = async (browser: Browser, url: string) => {
  const page = await browser.newPage({ viewport: { width: 820, height: 1_180 }, locale: "en-GB" })
  await page.goto(`${url}/log-in`)
  await logIn(page, "ada")
  await page.locator("main .post").first().waitFor()
  const session = await page.context().newCDPSession(page)
  const before = await heapOf(session)
  const posts = await page.evaluate<number>(scrollThrough)
  return { before, after: await heapOf(session), posts }
}

const report = ({ failed, scores, scriptBytes }: Audit, heap: Awaited<ReturnType<typeof measureMemory>>): Report => ({
  tables: [
    {
      title: "Lighthouse, a public post",
      columns: ["category", "score"],
      rows: categories.map((name) => [name, scores[name]])
    },
    {
      title: `JavaScript heap of the tab, in MB, before and after ${heap.posts} posts`,
      columns: ["before", "after", "growth"],
      rows: [[heap.before, heap.after, heap.after - heap.before]]
    }
  ],
  charts: [],
  goals: [
    {
      what: "compressed JavaScript of the first load",
      goal: `≤ ${scriptBytesMax / 1_000} kB`,
      measured: `${Math.round(scriptBytes / 1_000)} kB`,
      isMet: scriptBytes <= scriptBytesMax
    },
    ...categories.map((name) => ({
      what: `Lighthouse: ${name}`,
      goal: `≥ ${goals[name]}`,
      measured: String(scores[name]),
      isMet: scores[name] >= goals[name]
    })),
    {
      what: "growth of the heap",
      goal: `< ${heapGrowthMax} MB`,
      measured: `${(heap.after - heap.before).toFixed(1)} MB`,
      isMet: heap.after - heap.before < heapGrowthMax
    }
  ],
  data: { scores, failed, scriptBytes, heap }
})

const measureApp = Effect.fnUntraced(function*(options: BenchOptions) {
  const posts = whole(options, "posts", postsDefault)
  const one = yield* Program.start("one", [], { DATA_DIR: yield* Program.folder, PORT: "0", RATE_LIMITS: "off" })
  const [, url] = yield* one.says(/is running at (http:\S+)/, 120_000)
  const { env, file } = yield* requireServer("chromium")
  const seeded = yield* Effect.promise(() => seed(url!))
  yield* say("running Lighthouse")
  const audited = yield* Effect.promise(() => audit(`${url}/@marta/${seeded.posts[0]}`, file, env))
  for (const title of audited.failed) yield* say(`not passed: ${title}`)
  yield* say(`writing ${posts} posts`)
  yield* Effect.promise(() => addPosts(url!, seeded, posts))
  yield* say("scrolling through them")
  const browser = yield* startBrowser
  return report(audited, yield* Effect.promise(() => measureMemory(browser, url!)))
}, Effect.scoped)

const parts = ["first-post", "app"] as const

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const reports: Array<Report> = []
  for (const part of partsOf(options, parts)) {
    reports.push(yield* part === "app" ? measureApp(options) : FirstPost.measure(options))
  }
  return {
    tables: reports.flatMap((one) => one.tables),
    charts: [],
    goals: reports.flatMap((one) => one.goals),
    data: Object.assign({}, ...reports.map((one) => one.data))
  } satisfies Report
})

export const web: Bench = {
  name: "web",
  about: "the web app in Chromium: the first post on a slow network, Lighthouse's scores, memory after a long scroll",
  options: {
    parts: "first-post, or app: Lighthouse and memory (both)",
    checkout: "folder of an earlier checkout, whose first post is measured too, in alternating runs",
    loads: `loads of each page for the first post (${FirstPost.loadsDefault})`,
    posts: `posts to scroll through (${postsDefault})`
  },
  run: measure
}
