/** A badge shows the true number, or ends in "+". */
import { assert, it, onTestFinished } from "@effect/vitest"
import { setTimeout } from "node:timers/promises"
import { sees } from "./PageSteps.ts"
import { makeCall } from "./Seed.ts"
import { callAs, hasTitle, soon, useSite, visitAs } from "./Site.ts"

const site = useSite()

const message = (from, names) =>
  callAs(site(), from, "POST", "statuses", { status: `@${names.join(" @")} Hello`, visibility: "direct" })

const open = async (name, path) => {
  const { close, page } = await visitAs(site(), name, path)
  onTestFinished(close)
  return page
}

const hasBadge = (page, path, text) =>
  soon(async () =>
    assert.deepStrictEqual(await page.locator(`.menu [href="${path}"] .badge`).allTextContents(), [text])
  )

it("counts the unread chats beyond the first page", async () => {
  const others = [...site().seeded.people.keys()].filter((name) => name !== "kenji" && name !== "lena").slice(0, 5)
  assert.lengthOf(others, 5)
  for (const { id } of await callAs(site(), "kenji", "GET", "conversations")) {
    await callAs(site(), "kenji", "DELETE", `conversations/${id}`)
  }
  await callAs(site(), "kenji", "POST", "notifications/clear")
  // Each set of people is a chat.
  for (let set = 0; set < 25; set++) await message("lena", ["kenji", ...others.filter((_, i) => set >> i & 1)])
  const page = await open("kenji", "/about")
  await hasBadge(page, "/conversations", "25")
  await hasTitle(page, /^\(25\)/)

  for (const { id } of await callAs(site(), "kenji", "GET", "conversations")) {
    await callAs(site(), "kenji", "POST", `conversations/${id}/read`)
  }
  await page.reload()
  await hasBadge(page, "/conversations", "5")
  await message("lena", ["kenji", ...others])
  await hasBadge(page, "/conversations", "6")

  for (let thread = 0; thread < 100; thread++) await message("lena", ["kenji"])
  await page.reload()
  await hasBadge(page, "/conversations", "1+")
  await hasTitle(page, /^\(\d+\+\)/)
}, 180_000)

it("leaves the rest of a very long backlog of threads unread until the next visit", async () => {
  for (const { id } of await callAs(site(), "omar", "GET", "conversations")) {
    await callAs(site(), "omar", "DELETE", `conversations/${id}`)
  }
  for (let thread = 0; thread < 290; thread++) await message("ada", ["omar"])
  const marked = new Set()
  const page = await open("omar", "/about")
  page.on("response", (response) => /conversations\/\d+\/read$/.test(response.url()) && marked.add(response.url()))
  for (let visit = 0; visit < 2; visit++) {
    marked.clear()
    await page.goto("/conversations/@ada")
    await soon(async () => assert.isAtLeast(marked.size, 100))
    // Time for a round too many.
    await setTimeout(2_000)
    assert.isAtMost(marked.size, 120)
    await page.goto("/conversations")
    await page.locator(".conversation-unread").waitFor()
  }
  await page.goto("/conversations/@ada")
  await soon(async () => assert.isEmpty(await callAs(site(), "omar", "GET", "conversations?only_unread=true")))
  await page.locator('.menu [href="/conversations"] .badge').waitFor({ state: "detached" })
}, 180_000)

it("ends the bell and the title in a plus where the count stops", async () => {
  const page = await open("sam", "/about")
  await page.route(/unread_count/, (route) => route.fulfill({ json: { count: 1_000 } }))
  await page.reload()
  await hasBadge(page, "/notifications", "99+")
  await hasTitle(page, /^\(99\+\)/)
  assert.strictEqual(
    await page.locator('.menu [href="/notifications"] .badge').getAttribute("aria-label"),
    "99+ unread"
  )
}, 120_000)

it("counts new requests while their page is open", async () => {
  const { seeded, url } = site()
  const policy = { for_not_following: "filter", for_private_mentions: "filter" }
  await makeCall(url)("PUT", "/api/v2/notifications/policy", seeded.people.get("ada")!.token, policy)
  for (const name of ["kenji", "sam"]) {
    const { id } = await callAs(site(), name, "GET", "accounts/verify_credentials")
    await callAs(site(), "ada", "POST", `accounts/${id}/unfollow`)
  }
  await message("kenji", ["ada"])
  const [messages, notifications] = [await open("ada", "/conversations"), await open("ada", "/notifications")]
  await sees(messages, "Requests (1)")
  await sees(notifications, "From 1 person")
  for (const page of [messages, notifications]) await page.waitForLoadState("networkidle")
  await message("sam", ["ada"])
  await sees(messages, "Requests (2)")
  await sees(notifications, "From 2 people")
  assert.strictEqual(await messages.getByText("Requests (1)").count(), 0)
}, 120_000)
