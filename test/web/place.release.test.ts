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

it("a thread keeps its place when one row comes and another goes, and after its page has left the memory", async () => {
  const id = await write("noor", "Count")
  for (let i = 0; i < 14; i++) {
    await callAs(site(), "omar", "POST", "statuses", { status: `No ${i}.`, in_reply_to_id: id })
  }
  const { close, page } = await visit(site(), "/about")
  const open = (path) =>
    page.evaluate(`document.body.appendChild(Object.assign(document.createElement("a"), { href: "${path}" })).click()`)
  await page.waitForLoadState("networkidle")
  await open(`/@noor/${id}`)
  await postWith(page, "No 13.").waitFor()
  const row = await scrollTo(page, "No 5.", 60)
  await page.evaluate(`{
    const [above, below] = [0, 1].map(() => document.createElement("div"))
    above.style.height = below.style.height = "50px"
    document.querySelector("main").append(below)
    window.swap = () => (below.remove(), document.querySelector("main").prepend(above))
    window.grow = () => above.style.height = "200px"
  }`)
  await scrollTo(page, "No 5.", 60)
  await page.evaluate("swap()")
  await soon(async () => assert.closeTo(await topOf(row), 60, 2))
  for (let i = 0; i < 9; i++) await open(`/shortcuts?${i}`)
  await page.locator(".post").first().waitFor({ state: "detached" })
  await page.evaluate("grow(), history.go(-9)")
  await soon(async () => assert.closeTo(await topOf(row), 60, 2))
  await close()
}, 120_000)

it(
  "a swipe up through rows of unknown height goes as far as the finger, and is corrected only when it rests",
  async () => {
    for (let i = 0; i < 19; i++) await write("noor", `Tall ${i}.${"\nmore".repeat(7)}`)
    const { close, page } = await visit(site(), "/@noor", {
      hasTouch: true,
      isMobile: true,
      viewport: { width: 390, height: 500 }
    })
    await until(page, "document.querySelector('.long-list .post') !== null")
    await page.evaluate("scrollTo(0, document.body.scrollHeight)")
    await page.waitForTimeout(1_000)
    const { hadSlack, moved } = await page.evaluate<{ hadSlack: boolean; moved: number }>(`(async () => {
    const list = document.querySelector(".long-list")
    const row = [...list.children].find((one) => one.getBoundingClientRect().bottom > 0)
    const before = row.getBoundingClientRect().top
    let hadSlack = false
    new MutationObserver(() => hadSlack ||= list.style.marginTop !== "").observe(list, { attributes: true })
    for (let i = 0; i < 20; i++) await new Promise((done) => requestAnimationFrame(() => done(scrollBy(0, -50))))
    await new Promise((done) => setTimeout(done, 1000))
    return { hadSlack, moved: row.getBoundingClientRect().top - before }
  })()`)
    assert.isTrue(hadSlack)
    assert.closeTo(moved, 1_000, 3)
    await close()
  },
  120_000
)
