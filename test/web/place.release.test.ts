/** The reader keeps their place in a long list, and after Back. `random/places.release.test.ts` tries more lists. */
import { assert, it } from "@effect/vitest"
import type { Locator, Page } from "playwright-core"
import { arriveInHome, callAs, postWith, soon, until, useSite, visit, visitAs } from "./Site.ts"

const site = useSite()

const write = async (name, status) => (await callAs(site(), name, "POST", "statuses", { status })).id

const topOf = async (row: Locator) => (await row.boundingBox()).y

const scrollTo = async (page: Page, text: string, top: number): Promise<Locator> => {
  const row = postWith(page, text)
  await soon(async () => {
    if (await row.count() === 0) await page.evaluate("scrollBy(0, 600)")
    assert.strictEqual(await row.count(), 1)
  })
  await soon(async () => {
    await row.evaluate((one, wanted) => scrollBy(0, one.getBoundingClientRect().top - wanted), top)
    await page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")
    assert.closeTo(await topOf(row), top, 2)
  })
  return row
}

it("Back returns to the opened post after posts above it were deleted, on the screen and far off it", async () => {
  const ids = []
  for (let i = 0; i < 30; i++) ids.push(await write("lena", `Step ${i}.${"\nmore".repeat(i % 4)}`))
  await arriveInHome(site(), "ada", ids.slice(-20))
  const { close, page, problems } = await visitAs(site(), "ada", "/")
  await postWith(page, "Step 29.").waitFor()
  const row = await scrollTo(page, "Step 12.", 500)
  await row.getByText("Step 12.").click()
  await page.getByText("No replies yet").locator("visible=true").waitFor()
  for (const i of [28, 17, 13]) await callAs(site(), "lena", "DELETE", `statuses/${ids[i]}`)
  await page.goBack()
  await postWith(page, "Step 14.").waitFor()
  await postWith(page, "Step 13.").waitFor({ state: "detached" })
  await soon(async () => assert.closeTo(await topOf(row), 500, 2))
  assert.isEmpty(problems)
  await close()
}, 120_000)

it("the next post is at the top when all posts near the screen go at once", async () => {
  for (const name of ["marta", "kenji"]) {
    await callAs(site(), "sam", "POST", `accounts/${site().seeded.people.get(name).id}/follow`)
  }
  const ids = []
  for (let i = 0; i < 10; i++) ids.push(await write("kenji", `Calm ${i}.`))
  for (let i = 0; i < 28; i++) ids.push(await write("marta", `Flood ${i}.\nmore\nmore`))
  ids.push(await write("kenji", "Newest"))
  await arriveInHome(site(), "sam", ids.slice(-20))
  const { close, page } = await visitAs(site(), "sam", "/")
  await postWith(page, "Newest").waitFor()
  await scrollTo(page, "Flood 16.", 60)
  await callAs(site(), "sam", "POST", `accounts/${site().seeded.people.get("marta").id}/mute`)
  await soon(async () => assert.closeTo(await topOf(postWith(page, "Calm 9.")), 56, 2))
  await close()
}, 120_000)

it("a visitor keeps their place when something grows above it", async () => {
  for (let i = 0; i < 12; i++) await write("omar", `Cup ${i}.\nmore`)
  const { close, page } = await visit(site(), "/@omar")
  await until(page, "document.querySelector('.long-list') !== null")
  const row = await scrollTo(page, "Cup 7.", 60)
  await page.locator("main .page-header").evaluate(({ style }) => style.setProperty("margin-bottom", "120px"))
  await soon(async () => assert.closeTo(await topOf(row), 60, 2))
  await close()
}, 120_000)
