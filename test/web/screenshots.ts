/**
 * `npm run screenshots [-- FOLDER [admin]]`: takes pictures of the main pages with the people of `People.ts`. By default it
 * makes those of the documentation, in `docs/screenshots/`. With a folder, it takes every page at three widths, in both
 * themes, to judge a change. With `admin`, it takes the pages of the administration area instead, at two widths, and
 * puts them on contact sheets. The README's two pictures show the demo, and `--readme` takes only those.
 *
 * For all scripts, install fonts first: `apt-get install fonts-noto-core fonts-noto-cjk fonts-noto-color-emoji`.
 */
import * as NodeRuntime from "@effect/platform-node/NodeRuntime"
import { Effect } from "effect"
import { mkdir, readFile } from "node:fs/promises"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import type { Browser, Page } from "playwright-core"
import sharp from "sharp"
import * as Program from "../cluster/Program.ts"
import { seedAdmin } from "./AdminSeed.ts"
import { logIn, startBrowser } from "./Browser.ts"
import { writeSheets } from "./ContactSheets.ts"
import { landscape } from "./Pictures.ts"
import { makeCall, seed, type Seeded } from "./Seed.ts"

const docs = fileURLToPath(new URL("../../docs/screenshots", import.meta.url))

type View = readonly [width: number, theme: "dark" | "light"]

interface Shot {
  readonly name: string
  readonly path: string
  /** Who looks at it. Undefined for a visitor. */
  readonly person?: string
  /** How the documentation shows it, if it does. */
  readonly view?: View
  readonly prepare?: ((page: Page) => Promise<void>) | undefined
}

const isAdmin = process.argv[3] === "admin"

const allViews = (isAdmin ? [390, 1_440] : [390, 820, 1_440]).flatMap((
  width
): Array<View> => [[width, "light"], [width, "dark"]])

const write = async (page: Page): Promise<void> => {
  await page.getByLabel("Text of the post").fill("First light over the river. The rooks were up before me, as always.")
  await page.locator("input[type=file]").setInputFiles({
    name: "river.jpg",
    mimeType: "image/jpeg",
    buffer: await landscape(0)
  })
  await page.getByRole("button", { name: "Describe" }).waitFor()
}

/** Opens home as if the reader had left at this post, hours ago. */
const returnTo = (post: string) => async (page: Page): Promise<void> => {
  const json = { home: { last_read_id: post, updated_at: new Date(Date.now() - 7_200_000).toISOString() } }
  await page.route("**/markers?*", (route) => route.fulfill({ json }), { times: 1 })
  await page.goto("/", { waitUntil: "networkidle" })
}

const showNew = (page: Page): Promise<void> => page.keyboard.press(".")

const inArabic = async (page: Page): Promise<void> => {
  await page.evaluate("localStorage.setItem('rookery-language', 'ar')")
  await page.reload({ waitUntil: "networkidle" })
}

/** The shots of one person share a browser, in this order. `orphan` is a reply to a deleted post. */
const shotsOf = ({ posts }: Seeded, orphan: string): ReadonlyArray<Shot> => [
  { name: "away", path: "/about", person: "ada", view: [390, "light"], prepare: returnTo(posts[0]!) },
  { name: "home", path: "/", person: "ada", prepare: showNew },
  { name: "thread", path: `/@marta/${posts[0]}`, person: "ada", view: [1_440, "dark"] },
  { name: "deleted-parent", path: `/@sam/${orphan}`, person: "ada" },
  { name: "notifications", path: "/notifications", person: "ada", view: [390, "dark"] },
  { name: "settings", path: "/settings/account", person: "ada" },
  { name: "write", path: "/write", person: "ada", view: [390, "light"], prepare: write },
  { name: "profile", path: "/@ada", person: "lena", view: [820, "light"] },
  { name: "search", path: "/search", person: "lena", view: [390, "dark"] },
  { name: "explore", path: "/explore", person: "lena" },
  { name: "arabic", path: "/@noor", person: "lena", view: [390, "light"], prepare: inArabic },
  { name: "welcome", path: "/", view: [390, "light"] }
]

const press = (name: string) => async (page: Page): Promise<void> => {
  await page.getByRole("button", { name }).first().click()
  await page.getByRole("dialog").locator("img, form").first().waitFor()
}

const addEmoji = async (page: Page): Promise<void> => {
  const files = ["Sunrise.jpg", "Old Mill.jpg", "marta.jpg"].map(async (name, i) => ({
    name,
    mimeType: "image/jpeg",
    buffer: await landscape(i)
  }))
  await page.locator("input[type=file]").setInputFiles(await Promise.all(files))
}

const announce = async (page: Page): Promise<void> => {
  await page.getByLabel("Announcement", { exact: true }).fill(
    "**New rules** from May :kenji:\nRead [them](/about) first."
  )
  await page.locator(".markdown-preview strong").waitFor()
}

/** Shows the overview as if a job failed. */
const failJob = async (page: Page): Promise<void> => {
  const failing_jobs = [{ name: "archive", reason: "no space left on device", succeeded_at: new Date().toISOString() }]
  await page.route(
    "**/admin/overview?*",
    (route) => route.fulfill({ json: { reports: 0, held_posts: 0, applications: 0, appeals: 0, failing_jobs } })
  )
  await page.reload({ waitUntil: "networkidle" })
}

/** Node cannot import the list of sections, since it leads to JSX. */
const adminShotsOf = async ({ people }: Seeded, report: string): Promise<ReadonlyArray<Shot>> => {
  const source = await readFile(new URL("../../packages/web/src/admin/Sections.ts", import.meta.url), "utf8")
  const steps: Record<string, Shot["prepare"]> = {
    emoji: addEmoji,
    announcements: announce,
    status: (page) => page.locator(".figure strong").first().getByText(/\d/).waitFor()
  }
  const sections = Array.from(source.matchAll(/name: "([\w-]+)"/g), ([, name]) => name!)
  const ofOwner = [
    { name: "overview", path: "/admin" },
    ...sections.map((name) => ({ name, path: `/admin/${name}`, prepare: steps[name] })),
    { name: "report", path: `/admin/reports/${report}` },
    { name: "person", path: `/admin/people/${people.get("sam")!.id}` },
    { name: "warning", path: `/admin/reports/${report}`, prepare: press("Warn or restrict") },
    { name: "qr-code", path: "/admin/invitations", prepare: press("QR code") },
    { name: "failing-job", path: "/admin", prepare: failJob }
  ]
  return [
    ...ofOwner.map((shot) => ({ ...shot, person: "ada" })),
    { name: "moderator-arabic", path: "/admin/people", person: "marta", prepare: inArabic },
    { name: "warned", path: "/settings/sanctions", person: "sam" }
  ]
}

const writeOrphan = async (url: string, { people }: Seeded): Promise<string> => {
  const call = makeCall(url)
  const { token } = people.get("sam")!
  const parent = await call("POST", "/api/v1/statuses", token, { status: "The 7:14 is late." })
  const reply = await call("POST", "/api/v1/statuses", token, {
    status: "My mistake. It was the clock.",
    in_reply_to_id: parent["id"]
  })
  await call("DELETE", `/api/v1/statuses/${parent["id"]}`, token)
  return reply["id"]!
}

const store = async (picture: Buffer, file: string): Promise<void> => {
  await sharp(picture).webp({ quality: 82 }).toFile(file)
  console.log(file)
}

const save = async (page: Page, [width, colorScheme]: View, file: string): Promise<void> => {
  await page.setViewportSize({ width, height: 860 })
  await page.emulateMedia({ colorScheme })
  await page.evaluate(
    "Promise.all([...document.images].filter((image) => image.checkVisibility() && image.y < innerHeight && image.y > 0).map((image) => image.decode()))"
  )
  await store(await page.screenshot({ scale: width < 700 ? "device" : "css" }), file)
}

const fileOf = (folder: string, name: string, view: View): string => join(folder, `${name}-${view.join("-")}.webp`)

const take = async (page: Page, { name, path, prepare, view }: Shot, folder: string | undefined): Promise<void> => {
  await page.goto(path, { waitUntil: "networkidle" })
  await page.locator(".skeleton:visible").first().waitFor({ state: "hidden" })
  await prepare?.(page)
  if (folder !== undefined) {
    for (const one of allViews) await save(page, one, fileOf(folder, name, one))
  } else if (view !== undefined) await save(page, view, join(docs, `${name}.webp`))
}

/** On mobile devices, scroll bars take no room. */
const newPage = (browser: Browser, baseURL: string): Promise<Page> =>
  browser.newPage({
    baseURL,
    isMobile: true,
    hasTouch: !isAdmin,
    deviceScaleFactor: isAdmin ? 1 : 2,
    reducedMotion: "reduce",
    locale: "en-GB",
    serviceWorkers: "block"
  })

const takeHome = Effect.scoped(Effect.gen(function*() {
  const browser = yield* startBrowser
  const demo = yield* Program.start("rookery", ["demo"], { PORT: "0" })
  const [, url = ""] = yield* demo.says(/is running at (http:\S+)/, 300_000)
  yield* Effect.promise(async () => {
    const page = await newPage(browser, url)
    await page.setViewportSize({ width: 1_440, height: 860 })
    await page.goto("/log-in")
    await page.getByRole("button", { name: "Try it as a member" }).click()
    await page.locator("article").first().waitFor()
    await page.reload({ waitUntil: "networkidle" })
    await save(page, [1_440, "light"], join(docs, "home.webp"))
  })
}))

/** Shows the page for the cluster down to its actors, just after shards have moved to a third runner. */
const takeCluster = Effect.scoped(Effect.gen(function*() {
  const browser = yield* startBrowser
  const demo = yield* Program.start("rookery", ["demo", "--cells", "3"], { PORT: "0" })
  const [, url = ""] = yield* demo.says(/cluster at (http:\S+)\/admin\/cluster/, 480_000)
  const page = yield* Effect.promise(async () => {
    const opened = await newPage(browser, url)
    await opened.setViewportSize({ width: 1_280, height: 1_600 })
    await opened.goto("/log-in?next=/admin/cluster")
    await opened.getByRole("button", { name: "Try it as the owner" }).click()
    await opened.locator(".cluster-map").waitFor()
    return opened
  })
  for (const runner of [2, 3]) {
    demo.tell("east add runner")
    yield* demo.says(new RegExp(`runner ${runner} +pid`), 90_000)
  }
  yield* Effect.promise(async () => {
    const owners =
      `new Set([...document.querySelectorAll(".cluster-map [data-runner]")].map((one) => one.dataset.runner))`
    const says = (selector: string, text: string) =>
      `document.querySelector("${selector}").innerText.includes("${text}")`
    const isReady = [
      `${owners}.size === 3`,
      says(".cluster-map", "Just moved"),
      says(".cluster-verdict", "Everything works")
    ]
    for (let polls = 0; await page.evaluate(isReady.join(" && ")) !== true; polls++) {
      if (polls === 240) throw new Error("the page did not show three healthy runners within a minute")
      await page.waitForTimeout(250)
    }
    const main = (await page.locator("main").boundingBox())!
    const actors = (await page.locator(".cluster-jobs").boundingBox())!
    const picture = await page.screenshot({
      clip: { ...main, height: actors.y + actors.height - main.y },
      scale: "css"
    })
    await store(picture, join(docs, "cluster.webp"))
  })
}))

const takeOthers = Effect.fnUntraced(function*(folder: string | undefined) {
  const env = { DATA_DIR: yield* Program.folder }
  const one = yield* Program.start("one", [], {
    ...env,
    PORT: "0",
    RATE_LIMITS: "off",
    TRENDS_MILLIS: "1000",
    TRENDS_ACCOUNTS_MIN: "2"
  })
  const [, url = ""] = yield* one.says(/is running at (http:\S+)/, 120_000)
  const browser = yield* startBrowser
  const seeded = yield* Effect.promise(() => seed(url))
  // Without an owner, the start page shows a note on the setup. The other pictures show what a plain member sees.
  yield* Program.run("rookery", ["accounts", "role", isAdmin ? "ada" : "sam", "owner"], env)
  const owner = isAdmin ? (yield* Program.run("rookery", ["accounts", "token", "ada"], env)).stdout.trim() : undefined
  yield* Effect.promise(async () => {
    const all = owner === undefined
      ? shotsOf(seeded, await writeOrphan(url, seeded))
      : await adminShotsOf(seeded, await seedAdmin(url, seeded, owner))
    await mkdir(folder ?? docs, { recursive: true })
    for (const [person, shots] of Map.groupBy(all, (shot) => shot.person)) {
      const page = await newPage(browser, url)
      if (person !== undefined) await page.goto("/log-in?next=/about").then(() => logIn(page, person))
      for (const shot of shots) await take(page, shot, folder)
      await page.close()
    }
    if (isAdmin) await writeSheets(folder!, all.map(({ name }) => allViews.map((view) => fileOf(folder!, name, view))))
  })
})

const main = Effect.gen(function*() {
  const given = process.argv[2]
  if (given === undefined || given === "--readme") yield* Effect.andThen(takeHome, takeCluster)
  if (given !== "--readme") yield* takeOthers(given)
})

NodeRuntime.runMain(Effect.scoped(main))
