/** The web app while the server refuses reads with 503 and `Retry-After`. */
import { assert, it } from "@effect/vitest"
import type { Page } from "playwright-core"
import { isAccessible, openWithMockSockets, sees } from "./PageSteps.ts"
import { arriveInHome, callAs, postWith, soon, until, useSite, visitAs, withWorker } from "./Site.ts"

const site = useSite()
const phone = { viewport: { width: 390, height: 700 } }
const [old, waiting] = ["The server is busy. Showing what was loaded.", "This will load by itself shortly."]
const retrySeconds = 3

/** Refuses the reads of a path while `isBusy`, also those of the service worker. Notes when each came. */
const refuse = async (page: Page, path: string) => {
  const server = { isBusy: true, times: [] }
  await page.context().route(({ pathname }) => pathname === path, (route) => {
    server.times.push(performance.now())
    const refusal = { status: 503, headers: { "retry-after": String(retrySeconds) }, json: { error: "Overloaded" } }
    return server.isBusy ? route.fulfill(refusal) : route.continue()
  })
  return server
}

const waitedForRetryAfter = ({ times }) => assert.isAtLeast(times.at(-1) - times.at(-2), 1_000 * retrySeconds)

const write = async (status: string) => {
  const { id } = await callAs(site(), "lena", "POST", "statuses", { status })
  await arriveInHome(site(), "kenji", [id])
}

it("keeps its socket and its posts when home is refused after a reconnection, and catches up later", async () => {
  const { close, page } = await visitAs(site(), "kenji", "/about", phone)
  const sockets = await openWithMockSockets(page, "/")
  await postWith(page, "").first().waitFor()
  const server = await refuse(page, "/api/v1/timelines/home")
  await write("Missed in the surge")
  await sockets[0].close()
  await sees(page, old)
  assert.isAbove(await postWith(page, "").count(), 0)
  await isAccessible(page)
  server.isBusy = false
  await page.getByRole("button", { name: "1 new post" }).waitFor()
  await page.getByText(old).waitFor({ state: "detached" })
  waitedForRetryAfter(server)
  assert.lengthOf(sockets, 2)
  await close()
}, 120_000)

it("says calmly that a page has to wait, and loads it by itself", async () => {
  const { close, page } = await visitAs(site(), "kenji", "/about", phone)
  const server = await refuse(page, "/api/v1/bookmarks")
  await page.goto("/bookmarks")
  await sees(page, waiting)
  assert.strictEqual(await page.getByRole("alert").filter({ hasText: /\S/ }).count(), 0)
  const answered = page.waitForResponse((one) => one.url().includes("/api/v1/bookmarks") && one.ok())
  server.isBusy = false
  await answered
  await page.getByText(waiting).waitFor({ state: "detached" })
  waitedForRetryAfter(server)
  await close()
}, 120_000)

it("starts with its copy of home when home is refused", async () => {
  await write("Read before the surge")
  const { close, page } = await visitAs(site(), "kenji", "/", { ...phone, ...withWorker })
  await until(page, "navigator.serviceWorker.controller !== null")
  const copies = `caches.open("answers").then((cache) => cache.keys()).then((all) => all.map(({ url }) => url).join())`
  await soon(async () => assert.include(await page.evaluate(copies), "timelines/home?limit=40&account="))
  const server = await refuse(page, "/api/v1/timelines/home")
  await page.reload()
  await sees(page, old)
  await postWith(page, "").first().waitFor()
  server.isBusy = false
  await page.getByText(old).waitFor({ state: "detached" })
  await close()
}, 120_000)

it("says that a refused post is saved, and how long to wait", async () => {
  const { close, page } = await visitAs(site(), "kenji", "/write", phone)
  await refuse(page, "/api/v1/statuses")
  await page.getByLabel("Text of the post").fill("Written in the surge")
  await page.keyboard.press("Control+Enter")
  await page.getByText(/^The server is busy\. Your text is saved\. Try again in /).waitFor()
  assert.strictEqual(await page.getByLabel("Text of the post").inputValue(), "Written in the surge")
  await close()
}, 120_000)

it("covers nothing with its note on a wide screen", async () => {
  const { close, page } = await visitAs(site(), "kenji", "/about", { viewport: { width: 1_280, height: 800 } })
  const sockets = await openWithMockSockets(page, "/")
  await refuse(page, "/api/v1/timelines/home")
  await sockets[0].close()
  await sees(page, old)
  const note = await page.getByText(old).boundingBox()
  for (const part of [".menu", ".aside", ".page-header"]) {
    const { height, y } = await page.locator(part).boundingBox()
    assert.isAtLeast(y, note.height, part)
    assert.isAtMost(y + height, 800, part)
  }
  await close()
}, 120_000)
