/** Counts what a browser loads before its first post. The bench `web` measures how long that takes. */
import { assert } from "@effect/vitest"
import type { Page } from "playwright-core"
import { arriveInHome, callAs, type Site, visit, visitAs } from "./Site.ts"

/** Most compressed bytes of JavaScript that the first visit of a post loads. */
const scriptBytesMax = 130_000

/** Returns the problems of the page, as does `asMember`. */
export const asVisitor = async (site: Site): Promise<ReadonlyArray<string>> => {
  const { close, page, problems } = await visit(site, "about:blank")
  const sizes: Array<Promise<number>> = []
  page.on(
    "response",
    (response) =>
      response.url().endsWith(".js") &&
      sizes.push(response.request().sizes().then(({ responseBodySize }) => responseBodySize))
  )
  await page.goto(`/@marta/${site.seeded.posts[0]}`)
  await page.locator(".post-main .action-like").waitFor()
  await page.waitForLoadState("networkidle")
  const bytes = (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0)
  console.log(`first visit: ${(bytes / 1_000).toFixed(1)} kB of compressed JavaScript`)
  assert.isAtMost(bytes, scriptBytesMax)
  assert.strictEqual(await page.getByText("Does anybody know what is nesting").count(), 1)
  await close()
  return problems
}

/** What the app does after seconds would come earlier or later, depending on the machine. */
export const stopLongTimers = (page: Page): Promise<unknown> =>
  page.addInitScript(`{
    const set = setTimeout
    setTimeout = (run, millis, ...more) => millis >= 2000 ? 0 : set(run, millis, ...more)
  }`)

export const asMember = async (site: Site): Promise<ReadonlyArray<string>> => {
  const { close, page, problems } = await visitAs(site, "omar", "/about", { viewport: { width: 390, height: 844 } })
  await page.goto("about:blank")
  await stopLongTimers(page)
  const asked: Array<string> = []
  page.on("request", (request) => asked.push(request.url().slice(site.url.length)))
  const held = Promise.withResolvers<void>()
  await page.route("**/assets/app-*.js", (route) => held.promise.then(() => route.continue()))
  const firstPage = "/api/v1/timelines/home?limit=40"
  await Promise.all([page.waitForResponse(site.url + firstPage), page.goto("/", { waitUntil: "commit" })])
  const { id } = await callAs(site, "lena", "POST", "statuses", { status: "While the app loads" })
  await arriveInHome(site, "omar", [id!])
  // A slow machine lays out the menu before it has parsed the rest.
  await page.locator(".welcome").waitFor({ state: "attached" })
  await page.evaluate(`document.body.offsetHeight
    document.querySelector("main").replaceChildren()
    document.body.offsetHeight
    Promise.all([...document.fonts].map((font) => font.status === "loading" && font.loaded)).then(() => {})`)
  assert.deepStrictEqual(asked.filter((address) => address.includes("/media/") || address.endsWith(".woff2")), [])
  await page.getByRole("link", { name: "About" }).first().waitFor()
  assert.strictEqual(await page.getByRole("link", { name: "Log in" }).count(), 0)
  const badges = ["notifications/unread_count", "conversations"].map((path) => page.waitForResponse(new RegExp(path)))
  held.resolve()
  await Promise.all([page.getByRole("button", { name: "1 new post" }).waitFor(), ...badges])
  await page.locator("main .post:visible").first().waitFor()

  assert.lengthOf(asked.filter((address) => address.endsWith(".js")), 3, asked.join())
  assert.deepStrictEqual(asked.filter((one, i) => one.startsWith("/api/") && asked.indexOf(one) < i), [])
  const ofHome = asked.filter((address) => address.startsWith(firstPage)).map((address) => address.split("=", 2)[1])
  assert.deepStrictEqual(ofHome, ["40", "40&since_id"])
  await close()
  return problems
}
