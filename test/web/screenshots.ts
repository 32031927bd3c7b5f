/**
 * `npm run screenshots [-- FOLDER]`: takes pictures of the main pages with the people of `people.ts`. By default it makes those of the
 * documentation, in `docs/web/`. With a folder, it takes every page at three widths, in both themes, to judge a change.
 *
 * For all scripts, install fonts first: `apt-get install fonts-noto-core fonts-noto-cjk fonts-noto-color-emoji`.
 */
import * as NodeRuntime from "@effect/platform-node/NodeRuntime"
import { requireServer } from "@rookery/cluster/servers/debian"
import { Effect } from "effect"
import { mkdir } from "node:fs/promises"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { type Browser, chromium } from "playwright-core"
import sharp from "sharp"
import * as program from "../cluster/program.ts"
import { password, seed, type Seeded } from "./seed.ts"

const docs = fileURLToPath(new URL("../../docs/web", import.meta.url))

type Theme = "dark" | "light"

interface Shot {
  readonly name: string
  readonly path: string
  /** Who looks at it. Undefined for a visitor. */
  readonly person?: string
  readonly width: number
  readonly theme: Theme
}

const widths = [390, 820, 1_440]

/** The main pages, by the name of their pictures. */
const pagesOf = ({ posts }: Seeded): ReadonlyArray<Pick<Shot, "name" | "path" | "person">> => [
  { name: "welcome", path: "/" },
  { name: "home", path: "/", person: "ada" },
  { name: "thread", path: `/@marta/${posts[0]}`, person: "ada" },
  { name: "profile", path: "/@ada", person: "lena" },
  { name: "write", path: "/write", person: "ada" },
  { name: "notifications", path: "/notifications", person: "ada" },
  { name: "search", path: "/search?q=birds", person: "ada" },
  { name: "settings", path: "/settings", person: "ada" }
]

const everything = (seeded: Seeded): ReadonlyArray<Shot> =>
  pagesOf(seeded).flatMap((page) => widths.flatMap((width) => (["light", "dark"] as const).map((theme) => ({ ...page, name: `${page.name}-${width}-${theme}`, width, theme }))))

/** The pictures of the documentation. */
const chosen = (seeded: Seeded): ReadonlyArray<Shot> => {
  const pages = new Map(pagesOf(seeded).map((page) => [page.name, page]))
  const shot = (name: string, width: number, theme: Theme): Shot => ({ ...pages.get(name)!, width, theme })
  return [shot("home", 1_440, "light"), shot("thread", 1_440, "dark"), shot("profile", 820, "light"), shot("write", 390, "light"), shot("notifications", 390, "dark"), shot("welcome", 390, "light")]
}

/** Narrow pages are taken as a phone shows them, where scroll bars take no room. */
const deviceOf = (width: number) => width < 700
  ? { viewport: { width, height: 844 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true }
  : { viewport: { width, height: 900 }, deviceScaleFactor: 1 }

const take = async (browser: Browser, url: string, folder: string, { name, path, person, theme, width }: Shot): Promise<void> => {
  const context = await browser.newContext({ baseURL: url, ...deviceOf(width), colorScheme: theme, reducedMotion: "reduce", locale: "en-GB" })
  const page = await context.newPage()
  if (person !== undefined) {
    await page.goto("/log-in")
    await page.getByLabel("Username or e-mail address").fill(person)
    await page.getByLabel("Password").fill(password)
    await page.getByRole("button", { name: "Log in" }).click()
    await page.waitForURL(`${url}/`)
  }
  await page.goto(path)
  await page.waitForLoadState("networkidle")
  await sharp(await page.screenshot()).webp({ quality: 82 }).toFile(join(folder, `${name}.webp`))
  await context.close()
}

const main = Effect.gen(function*() {
  const folder = process.argv[2]
  const one = yield* program.start("one", [], { DATA_DIR: yield* program.folder, PORT: "0", RATE_LIMITS: "off", TRENDS_MILLIS: "1000", TRENDS_ACCOUNTS_MIN: "2" })
  const [, url] = yield* one.says(/is running at (http:\S+)/, 120_000)
  const { env, file } = yield* requireServer("chromium")
  yield* Effect.promise(async () => {
    const seeded = await seed(url!)
    const browser = await chromium.launch({ executablePath: file, env: { ...process.env, ...env }, args: ["--no-sandbox"] })
    const target = folder ?? docs
    await mkdir(target, { recursive: true })
    for (const shot of folder === undefined ? chosen(seeded) : everything(seeded)) {
      await take(browser, url!, target, shot)
      console.log(join(target, `${shot.name}.webp`))
    }
    await browser.close()
  })
})

NodeRuntime.runMain(Effect.scoped(main))
