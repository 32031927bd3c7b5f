/** Each thing is on the screen once, and stays usable with forced colours, zoom and a keyboard. */
import { assert, it } from "@effect/vitest"
import type { Page } from "playwright-core"
import { audienceIs, choose, confirm, follow, isAccessible, press, sees } from "./PageSteps.ts"
import { phone } from "./Phone.ts"
import { appTokenOf, makeCall, password } from "./Seed.ts"
import { arriveInHome, callAs, postWith, soon, until, useSite, visitAs } from "./Site.ts"

const site = useSite()

const post = async (name, status, more = {}) => (await callAs(site(), name, "POST", "statuses", { status, ...more })).id
const callX = (name, method, path, body?) =>
  makeCall(site().url)(method, `/api/x/${path}`, site().seeded.people.get(name).token, body)
const shows = (page: Page, selector, texts) =>
  soon(async () => assert.deepStrictEqual(await page.locator(`${selector}:visible`).allInnerTexts(), texts))
const styleOf = (page: Page, selector, property, pseudo = "") =>
  page.evaluate(`getComputedStyle(document.querySelector("${selector}"), "${pseudo}").${property}`)

it("forced colours show a switch and its state", async () => {
  const { close, page } = await visitAs(site(), "ada", "/settings/privacy", { forcedColors: "active" })
  const switches = [".switch input:checked", ".switch input:not(:checked)"]
  for (const one of switches) await page.locator(one).first().waitFor()
  const [tracks, knobs] = await Promise.all(
    ["", "::before"].map((part) => Promise.all(switches.map((one) => styleOf(page, one, "backgroundColor", part))))
  )
  assert.notStrictEqual(tracks[0], tracks[1])
  for (const i of [0, 1]) assert.notStrictEqual(tracks[i], knobs[i])
  await close()
}, 120_000)

it("at 400 % zoom, most of a chat is its messages", async () => {
  const { close, page } = await visitAs(site(), "ada", "/conversations/@lena", {
    viewport: { width: 320, height: 256 }
  })
  await page.locator(".message-form").waitFor()
  assert.isAtLeast((await page.locator(".chat-list").boundingBox()).height, 160)
  await press(page, "Back")
  await page.locator(".menu").waitFor()
  await close()
}, 120_000)

it("after a deletion, the focus is on the neighbouring post or message", async () => {
  for (const text of ["Stays", "Goes"]) {
    await post("sam", text)
    await post("sam", `@ada ${text} too`, { visibility: "direct" })
  }
  const { close, page, problems } = await visitAs(site(), "sam", "/about")
  await page.addInitScript("navigator.setAppBadge = async () => { window.hasExtras = true }")
  for (const path of ["/conversations/@ada", "/@sam"]) {
    await page.goto(path)
    await until(page, "window.hasExtras")
    await page.locator("article", { hasText: "Goes" }).getByRole("button", { name: "More" }).press("Enter")
    await choose(page, "Delete")
    await confirm(page, "Delete")
    await page.locator("article:focus", { hasText: "Stays" }).waitFor()
  }
  assert.isEmpty(problems)
  await close()
}, 120_000)

it("the focus does not hop from post to post while a list unloads them", async () => {
  for (let n = 0; n < 20; n++) await post("marta", `Note ${n}${"\n.".repeat(8)}`)
  const { close, page, problems } = await visitAs(site(), "sam", "/about")
  await page.addInitScript("navigator.setAppBadge = async () => { window.hasExtras = true }")
  await page.goto("/@marta")
  await until(page, "window.hasExtras")
  await postWith(page, "Note 19").focus()
  await page.evaluate("scrollTo(0, 2500)")
  await page.locator("main:focus").waitFor()
  assert.isEmpty(problems)
  await close()
}, 120_000)

it("a reply names its parent's author once, and a message all its recipients", async () => {
  const id = await post("noor", "Tea or coffee?")
  const reply = await post("omar", "@noor @ada Coffee", { in_reply_to_id: id })
  await post("marta", "@noor Tea", { in_reply_to_id: id, visibility: "direct" })
  const { close, page } = await visitAs(site(), "noor", `/@noor/${id}`)
  await shows(page, ".replies .post-text", ["@ada Coffee", "@noor Tea"])
  await follow(page, /^Notifications/)
  const row = page.locator(".notification-with-post", { hasText: "@ada Coffee" })
  await row.getByText("Tea or coffee?").waitFor()
  assert.notInclude(await row.innerText(), "@noor")
  await page.goto(`/@omar/${reply}`)
  await shows(page, ".post-text", ["Tea or coffee?", "@noor @ada Coffee"])
  await callAs(site(), "noor", "DELETE", `statuses/${id}`)
  await page.goto(`/@omar/${reply}`)
  await shows(page, ".post-text", ["@noor @ada Coffee"])
  await close()
}, 120_000)

it("in Home, a reply below another reply keeps the name of its parent's author", async () => {
  const id = await post("noor", "Rain or shine?")
  const { account } = await callAs(site(), "omar", "GET", `statuses/${id}`)
  await callAs(site(), "omar", "POST", `accounts/${account.id}/follow`)
  for (const text of ["Drizzle", "Drought"]) await post("omar", `@noor ${text}`, { in_reply_to_id: id })
  const { close, page, problems } = await visitAs(site(), "omar", "/")
  await shows(page, ".post-text:has-text('Drizzle'), .post-text:has-text('Drought')", ["Drizzle", "@noor Drought"])
  assert.isEmpty(problems)
  await close()
}, 120_000)

it("an opened post has its likes in one row", async () => {
  const id = await post("ada", "A heron")
  await callX("lena", "PUT", `statuses/${id}/reaction`, { emoji: "👀" })
  const { close, page } = await visitAs(site(), "ada", `/@ada/${id}`)
  const [chip, link] = await Promise.all(
    [page.getByRole("button", { name: "👀 1" }), page.getByRole("link", { name: "1 like" })].map((one) =>
      one.boundingBox()
    )
  )
  assert.strictEqual(chip.y, link.y)
  await shows(page, ".action-like", [""])
  await close()
}, 120_000)

it("a phone's bar has five items, and leads to groups and Explore", async () => {
  const { id } = await callX("ada", "POST", "groups", { username: "choir", visibility: "public" })
  await callX("marta", "POST", `groups/${id}/join`)
  await arriveInHome(site(), "marta", [await post("ada", "We sing at six", { group_id: id })])
  const { close, page } = await visitAs(site(), "marta", "/", phone)
  await page.locator(".menu a[href='/groups'] .badge").waitFor({ state: "attached" })
  assert.strictEqual(await page.locator(".menu > :visible").count(), 5)
  assert.strictEqual(await styleOf(page, ".menu-me", "content", "::after"), '""')
  await isAccessible(page)
  await follow(page, "Explore")
  await page.getByRole("searchbox").waitFor()
  await page.locator(".menu-me").click()
  await choose(page, "Groups 1")
  await page.locator(".group-row").waitFor()
  await close()
}, 120_000)

it("Write keeps its colour while new posts wait", async () => {
  const { close, page } = await visitAs(site(), "kenji", "/", phone)
  await postWith(page, "").first().waitFor()
  const before = await styleOf(page, ".menu-write", "backgroundColor")
  await post("ada", "One more")
  await page.locator(".new-posts button").waitFor()
  assert.strictEqual(await styleOf(page, ".menu-write", "backgroundColor"), before)
  await close()
}, 120_000)

it("suggestions are short, and not beside settings or messages", async () => {
  const { close, page } = await visitAs(site(), "sam", "/about")
  const suggestions = page.locator(".aside .who-to-follow")
  for (const name of ["Settings", /^Messages/]) {
    await follow(page, "Home")
    await suggestions.getByRole("button", { name: "Follow", exact: true }).nth(2).waitFor()
    assert.isBelow((await suggestions.boundingBox()).height, 300)
    await follow(page, name)
    await suggestions.waitFor({ state: "detached" })
  }
  await close()
}, 120_000)

it("a stranger learns of a safety mode's refusal before writing", async () => {
  const id = await post("kenji", "An opinion")
  await callX("kenji", "PUT", "safety_mode", { duration: "day" })
  const { close, page, problems } = await visitAs(site(), "sam", `/@kenji/${id}`)
  await audienceIs(page, "You can’t reply to this post right now.")
  for (const [field, verb] of [["reply", "reply to"], ["quote", "quote"]]) {
    await page.goto(`/write?${field}=${id}`)
    await sees(page, `You can’t ${verb} this post right now.`)
  }
  assert.isEmpty(problems)
  await close()
}, 120_000)

it("the bell shows a safety mode from another device, until it is turned off", async () => {
  await callX("omar", "PUT", "safety_mode", { duration: "day" })
  const { close, page, problems } = await visitAs(site(), "omar", "/")
  const mark = page.locator(".menu").getByRole("img", { name: "Safety mode is on until" })
  await mark.click()
  await press(page, "Turn off")
  await mark.waitFor({ state: "detached" })
  assert.isEmpty(problems)
  await close()
}, 120_000)

it("message requests belong to Messages, are counted exactly, and lack the reader's name", async () => {
  await callX("lena", "PUT", "safety_mode", { duration: "day" })
  const call = makeCall(site().url)
  const app = await appTokenOf(call)
  const ask = async (n) => {
    const form = { username: `asker${n}`, email: `asker${n}@post.example`, password, agreement: true }
    const { access_token: token } = await call("POST", "/api/v1/accounts", app, form)
    await call("POST", "/api/v1/statuses", token, { status: `@lena Question ${n}`, visibility: "direct" })
  }
  for (let n = 1; n <= 20; n++) await ask(n)
  const { close, page, problems } = await visitAs(site(), "lena", "/conversations")
  await shows(page, ".line-link", ["Requests (20)"])
  await ask(21)
  await page.reload()
  await follow(page, "Requests (20+)")
  await page.getByText("Question 21", { exact: true }).waitFor()
  await shows(page, ".menu [aria-current]", ["Messages"])
  assert.isEmpty(problems)
  await close()
}, 120_000)
