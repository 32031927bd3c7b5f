/** A crowd follows and messages a member whose tab is open, with the default rate limits. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { makeCall, password } from "./Seed.ts"
import { callAs, soon, useSite, visitAs } from "./Site.ts"

const site = useSite({ isStory: true, more: Effect.succeed({ RATE_LIMITS: "sign-up=off" }) })

/** Returns a function that signs up one more account, and returns its token. */
const makeCrowd = async (name) => {
  const call = makeCall(site().url)
  const scope = "read write"
  const app = { client_name: "Crowd", redirect_uris: "urn:ietf:wg:oauth:2.0:oob", scopes: scope }
  const { client_id, client_secret } = await call("POST", "/api/v1/apps", undefined, app)
  const grant = { client_id, client_secret, scope, grant_type: "client_credentials" }
  const client = await call("POST", "/oauth/token", undefined, grant)
  return async (n) => {
    const form = { username: `${name}${n}`, email: `${name}${n}@post.example`, password, agreement: true }
    return (await call("POST", "/api/v1/accounts", client.access_token, form)).access_token
  }
}

it("a pile-on leaves its target the requests to turn on safety mode", async () => {
  const [call, join] = [makeCall(site().url), await makeCrowd("crowd")]
  const lena = await callAs(site(), "lena", "GET", "accounts/verify_credentials")
  const { page, problems } = await visitAs(site(), "lena", "/notifications/requests")
  const refused = []
  page.on("response", (response) => response.status() === 429 && refused.push(response.url()))

  for (let n = 0; n < 120; n++) {
    const token = await join(n)
    await call("POST", `/api/v1/accounts/${lena.id}/follow`, token)
    await call("POST", "/api/v1/statuses", token, { status: "@lena You are wrong", visibility: "direct" })
  }
  assert.isEmpty(refused)
  await page.getByRole("button", { name: /a day/ }).click()
  await soon(async () =>
    assert.notInclude(JSON.stringify(await callAs(site(), "lena", "GET", "conversations")), "wrong")
  )
  await page.getByText("@crowd119").first().waitFor()
  assert.isEmpty([...refused, ...problems])
}, 300_000)

it("safety mode moves read messages to the requests in Messages, where a selection is accepted", async () => {
  for (const name of ["marta", "lena"]) {
    const { id } = await callAs(site(), name, "GET", "accounts/verify_credentials")
    await callAs(site(), "ada", "POST", `accounts/${id}/unfollow`)
    await callAs(site(), name, "POST", "statuses", { status: "@ada A question", visibility: "direct" })
  }
  const [newest] = await callAs(site(), "ada", "GET", "notifications")
  await callAs(site(), "ada", "POST", "markers", { notifications: { last_read_id: newest.id } })
  const { page, problems } = await visitAs(site(), "ada", "/settings/notifications")
  await page.getByRole("button", { name: /a day/ }).click()
  await page.getByRole("button", { name: "Turn off" }).waitFor()
  await page.locator(".menu").getByRole("img", { name: "Safety mode is on until" }).click()
  await page.getByRole("link", { name: "Mentions" }).waitFor()
  await page.getByText("Safety mode is on until").filter({ visible: true }).waitFor()
  await page.locator(".menu a[href='/conversations']").click()
  await page.getByRole("link", { name: "Requests (2)" }).click()
  await page.getByRole("checkbox", { name: "@marta" }).check()
  await page.getByRole("button", { name: "Accept (1)" }).click()
  await page.getByRole("checkbox", { name: "@marta" }).waitFor({ state: "detached" })
  await page.goBack()
  await page.getByRole("link", { name: "Requests (1)" }).waitFor()
  await page.getByRole("link", { name: "A question" }).waitFor()
  await page.getByRole("link", { name: "Requests (1)" }).click()
  await page.getByRole("button", { name: "Accept", exact: true }).click()
  await page.getByRole("checkbox", { name: "@lena" }).waitFor({ state: "detached" })
  assert.strictEqual(await page.getByText("now get notifications").count(), 0)
  assert.isEmpty(problems)
}, 120_000)

it("other people's messages leave a member the requests for an open chat", async () => {
  const [call, join] = [makeCall(site().url), await makeCrowd("pupil")]
  const [friend, ...others] = await Promise.all([0, 1, 2, 3, 4].map(join))
  const message = (token, text) =>
    call("POST", "/api/v1/statuses", token, { status: `@kenji ${text}`, visibility: "direct" })
  await message(friend, "Are you there?")
  const { page } = await visitAs(site(), "kenji", "/conversations")
  const chat = page.getByRole("link", { name: "Are you there?" })
  await chat.waitFor()
  const [reloads, refused] = [[], []]
  // On a slow network, each reload of the list cancels the one before.
  const flood = Promise.withResolvers()
  await page.route(({ pathname }) => pathname === "/api/v1/conversations", (route) => {
    // A reload goes on with the list's further pages.
    if (!route.request().url().includes("max_id")) reloads.push(route.request())
    return flood.promise.then(() => route.fallback())
  })
  page.on("response", (response) => response.status() === 429 && refused.push(response.url()))
  await Promise.all([page.waitForResponse(/conversations\/\d+\/read/), chat.click()])
  const began = Date.now()
  for (let n = 0; n < 60; n++) await message(others[n % others.length], `Question ${n}`)
  flood.resolve()
  await message(friend, "Still there?")
  await page.getByText("Still there?").filter({ visible: true }).first().waitFor()
  assert.isNotEmpty(reloads)
  assert.isAtMost(reloads.length, 26 + (Date.now() - began) / 15_000)
  assert.isEmpty(refused)
}, 180_000)
