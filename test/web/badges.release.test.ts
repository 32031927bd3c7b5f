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

const removeConversations = async (name) => {
  for (const { id } of await callAs(site(), name, "GET", "conversations?limit=40")) {
    await callAs(site(), name, "DELETE", `conversations/${id}`)
  }
}

const unreadOf = (name) => callAs(site(), name, "GET", "conversations?only_unread=true")

const losesBadge = (page) => page.locator('.menu [href="/conversations"] .badge').waitFor({ state: "detached" })

it("counts the unread chats beyond the first page", async () => {
  const others = [...site().seeded.people.keys()].filter((name) => name !== "kenji" && name !== "lena").slice(0, 5)
  assert.lengthOf(others, 5)
  await removeConversations("kenji")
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

/** Leaves the person with one unread thread from Ada, below a first page of chats that are read. */
const buryThread = async (name) => {
  await removeConversations(name)
  await callAs(site(), name, "POST", "notifications/clear")
  await message("ada", [name])
  const others = [...site().seeded.people.keys()].filter((one) => ![name, "lena", "ada"].includes(one)).slice(0, 5)
  for (let set = 0; set < 20; set++) await message("lena", [name, ...others.filter((_, i) => set >> i & 1)])
  for (const { id } of await callAs(site(), name, "GET", "conversations")) {
    await callAs(site(), name, "POST", `conversations/${id}/read`)
  }
}

it("marks a chat below the first page as read when it is opened by its address", async () => {
  await buryThread("omar")
  const page = await open("omar", "/about")
  await hasBadge(page, "/conversations", "1")
  await page.goto("/conversations/@ada")
  await soon(async () => assert.isEmpty(await unreadOf("omar")))
  await losesBadge(page)
}, 180_000)

it("marks a chat's threads below the first page with one command in the list", async () => {
  await buryThread("omar")
  const page = await open("omar", "/about")
  // Keeps the second page from loading.
  await page.route(/conversations\?.*max_id/, () => {})
  await page.goto("/conversations")
  await hasBadge(page, "/conversations", "1")
  await page.locator(".conversation").first().waitFor()
  assert.strictEqual(await page.locator(".conversation-unread").count(), 0, "the list shows only its loaded pages")
  await message("ada", ["omar"])
  await page.locator(".conversation-unread").getByRole("button").click()
  await page.getByRole("menuitem", { name: "Mark as read" }).click()
  await soon(async () => assert.isEmpty(await unreadOf("omar")))
  await losesBadge(page)
}, 180_000)

it("marks a chat's notifications as read once its badge is gone, even if the list still reloads", async () => {
  await buryThread("omar")
  const page = await open("omar", "/about")
  await hasBadge(page, "/conversations", "1")
  await message("ada", ["omar"])
  await page.route(/conversations\?.*max_id/, () => {})
  await page.locator('.menu [href="/conversations"]').click()
  await page.locator(".conversation-unread").waitFor()
  await page.route((url) => url.pathname === "/api/v1/conversations" && !url.search.includes("only_unread"), () => {})
  await page.locator(".conversation-unread .conversation-link").click()
  await losesBadge(page)
  await page.goBack()
  await soon(async () =>
    assert.strictEqual((await callAs(site(), "omar", "GET", "notifications/unread_count")).count, 0)
  )
}, 180_000)

it("marks an older thread at the next message if the first request failed", async () => {
  await removeConversations("omar")
  // One more than the chat shows.
  for (let thread = 0; thread < 41; thread++) await message("ada", ["omar"])
  const oldest = (await callAs(site(), "omar", "GET", "conversations?only_unread=true&limit=100")).at(-1)
  const page = await open("omar", "/about")
  const path = `**/conversations/${oldest.id}/read`
  await page.route(path, (route) => route.fulfill({ status: 503, json: { error: "Try again" } }), { times: 1 })
  const refused = page.waitForResponse(path)
  await page.goto("/conversations/@ada")
  await refused
  await message("ada", ["omar"])
  await soon(async () => assert.isEmpty(await unreadOf("omar")))
  await losesBadge(page)
}, 180_000)

it("leaves the rest of a very long backlog of threads unread until the next visit", async () => {
  await removeConversations("omar")
  for (let thread = 0; thread < 290; thread++) await message("ada", ["omar"])
  const page = await open("omar", "/about")
  let requests = 0
  page.on("response", (response) => void (requests += Number(/conversations\/\d+\/read$/.test(response.url()))))
  const marks = async (threads) => {
    await soon(async () => assert.isAtLeast(requests, threads))
    // Time for a round too many.
    await setTimeout(2_000)
    assert.strictEqual(requests, threads)
  }
  // The list has one row, so it loads all its pages.
  await page.goto("/conversations")
  await page.getByText("You’ve reached the end").waitFor()
  await page.locator(".conversation-link").click()
  // The chat shows 40 messages.
  await marks(140)

  const { id } = await message("ada", ["omar"])
  await soon(async () => {
    const [newest] = await callAs(site(), "omar", "GET", "conversations")
    assert.deepStrictEqual([newest.last_status.id, newest.unread], [id, false])
  })
  await page.goto("/about")
  requests = 0
  await page.goto("/conversations/@ada")
  await marks(100)
  await page.goto("/conversations/@ada")
  await soon(async () => assert.isEmpty(await unreadOf("omar")))
  await losesBadge(page)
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
