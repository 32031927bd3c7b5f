/** A phone with a network that half works, and a browser that clears its storage. */
import { assert, it, onTestFinished } from "@effect/vitest"
import { startBadNetwork } from "./BadNetwork.ts"
import { logIn } from "./Browser.ts"
import { button, chooseOwn } from "./Journey.ts"
import { sees } from "./PageSteps.ts"
import { arriveInHome, callAs, postWith, soon, until, useSite, visitAs, withWorker } from "./Site.ts"

const site = useSite()
const offline = "Offline. Showing what was loaded."

const write = async (status) => {
  const { id } = await callAs(site(), "lena", "POST", "statuses", { status })
  await arriveInHome(site(), "kenji", [id])
  return id
}

const open = async (name, path, options = {}) => {
  const network = await startBadNetwork(site().url)
  const through = { ...site(), url: network.url, logins: undefined }
  const { close, page } = await visitAs(through, name, path, { viewport: { width: 390, height: 700 }, ...options })
  onTestFinished(() => close().then(network.close))
  return { network, page }
}

const hasCopy = (page, cache, part) =>
  until(
    page,
    `caches.open("${cache}").then((cache) => cache.keys()).then((all) => all.some(({ url }) => url.includes("${part}")))`
  )

const openWithCopies = async (path) => {
  const { network, page } = await open("kenji", path, withWorker)
  await until(page, "navigator.serviceWorker.controller !== null")
  for (const file of ["boot-", "app-", ".css"]) await hasCopy(page, "files", file)
  return { network, page }
}

it.each(["hangs", "gives 502", "hangs in the body"])(
  "shows the stored home if the network %s, and recovers",
  async (fault) => {
    const { network, page } = await openWithCopies("/")
    await hasCopy(page, "answers", "timelines/home?limit=40&account=")
    network.fail(fault)
    const start = Date.now()
    await page.reload({ waitUntil: "commit" })
    await sees(page, offline)
    await postWith(page, "").first().waitFor()
    console.log(`${fault}: the stored home after ${Date.now() - start} ms`)
    assert.strictEqual(await page.getByRole("alert").filter({ hasText: /\S/ }).count(), 0)
    const id = await write(`While it ${fault}`)
    network.fail(undefined)
    await page.locator(".offline").waitFor({ state: "detached", timeout: 60_000 })
    await button(page, "1 new post").click()
    await postWith(page, `While it ${fault}`).waitFor()
    await callAs(site(), "lena", "DELETE", `statuses/${id}`)
  },
  180_000
)

it("replaces the copy of a post when the network is back", async () => {
  const id = await write("At noon")
  const { network, page } = await openWithCopies(`/@lena/${id}`)
  await page.reload()
  await hasCopy(page, "answers", `statuses/${id}/context`)
  await postWith(page, "At noon").waitFor()
  // Behind the proxy, pictures have another origin, as with `MEDIA_URL`.
  await until(page, `document.querySelector("main .post img[src*='/media/']")?.naturalWidth > 0`)
  network.fail("hangs")
  await callAs(site(), "lena", "PUT", `statuses/${id}`, { status: "At one" })
  await page.reload({ waitUntil: "commit" })
  await sees(page, offline)
  await postWith(page, "At noon").waitFor()
  network.fail(undefined)
  await postWith(page, "At one").waitFor({ timeout: 60_000 })
  assert.strictEqual(await postWith(page, "At noon").count(), 0)
}, 180_000)

it("gets a reply to the ping of a quiet socket", async () => {
  const socket = new WebSocket(`${site().url}/api/v1/streaming`, site().seeded.people.get("noor").token)
  socket.addEventListener("open", () => socket.send('{"type":"ping"}'))
  const { data } = await new Promise((resolve) => socket.addEventListener("message", resolve))
  socket.close()
  assert.deepStrictEqual(JSON.parse(data), { event: "pong" })
})

const hasCookies = (page, count) =>
  soon(async () =>
    assert.lengthOf((await page.context().cookies()).filter(({ name }) => name.includes("renewal")), count)
  )

/** Gives the browser the cookies of 0.8, with which every path gets the token. */
const replacesUnboundCookie = async (page) => {
  const [context, url] = [page.context(), new URL("/", page.url()).href]
  const { name, value } = (await context.cookies()).find((cookie) => cookie.name.includes("renewal"))
  await context.clearCookies()
  await context.addCookies([
    { url, name: name.replace("bound_", ""), value, httpOnly: true },
    { url, name: name.replace("bound_renewal", "account"), value: String(Date.now()) }
  ])
  await page.reload()
  await soon(async () => assert.notInclude((await context.cookies(url)).map((cookie) => cookie.value), value))
}

const returnAfterAWeek = async (page) => {
  await page.goto("/robots.txt")
  await page.evaluate("localStorage.clear()")
  await page.context().clearCookies({ name: "rookery_authorize" })
  await page.goto("/")
}

it("says so when logging out hangs", async () => {
  const { page } = await open("sam", "/about")
  await page.route("**/log-out", () => {})
  await chooseOwn(page, "Log out")
  await page.getByText("That didn’t work. Try again.").waitFor()
  assert.isTrue(await button(page, /^sam: /).isVisible())
})

it("keeps two logins through a week away, and none after logging out", async () => {
  const { page } = await open("sam", "/about")
  // A login of an earlier release has no cookie.
  await page.context().clearCookies()
  await page.reload()
  await hasCookies(page, 1)
  await replacesUnboundCookie(page)
  await chooseOwn(page, "Add an account")
  await logIn(page, "noor")
  await returnAfterAWeek(page)
  await button(page, /^Noor .*: /).waitFor()
  await chooseOwn(page, "Log out")
  await button(page, /^sam: /).waitFor()
  await hasCookies(page, 1)

  await page.route("**/log-in/renew", (route) => route.fulfill({ status: 502 }), { times: 1 })
  await returnAfterAWeek(page)
  await page.route("**/log-out", (route) => route.fulfill({ status: 401, json: { error: "Ended" } }))
  await chooseOwn(page, "Log out")
  await hasCookies(page, 0)
  const writes = []
  page.on("request", (request) => request.method() === "POST" && writes.push(request.url()))
  await returnAfterAWeek(page)
  await page.getByRole("heading", { name: "Welcome to Testville" }).waitFor()
  await page.waitForLoadState("networkidle")
  assert.deepStrictEqual(writes, [])
}, 180_000)

it("keeps copies for a page that has loaded without the active worker", async () => {
  const { page } = await openWithCopies("/about")
  // A hard reload bypasses the worker, as does a navigation during the worker's first activation.
  const tools = await page.context().newCDPSession(page)
  await Promise.all([page.waitForEvent("load"), tools.send("Page.reload", { ignoreCache: true })])
  await soon(async () => assert.isTrue(await page.evaluate("navigator.serviceWorker.controller !== null")))
  await page.getByRole("link", { name: "Notifications" }).first().click()
  await hasCopy(page, "answers", "notifications?")
})
