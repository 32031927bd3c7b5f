/** 200 accounts sign up to advertise, with two real people among them. The staff cleans up in the browser. */
import { assert, it, vi } from "@effect/vitest"
import { Effect } from "effect"
import type { Locator } from "playwright-core"
import { makeLooks } from "./Looks.ts"
import { confirm, follow, isAccessible, press, sees, seesSaved } from "./PageSteps.ts"
import { makeCall, password } from "./Seed.ts"
import { callAs, runSql, soon, useSite, visitAs } from "./Site.ts"

const site = useSite({ isStory: true, more: Effect.succeed({ TRUSTED_PROXIES: "127.0.0.1" }) })
const { finish, look } = makeLooks()

/** Each account comes from another network. The first 50 get in. */
const sendWave = async (popular: string) => {
  const call = makeCall(site().url)
  const scope = "read write"
  const app = { client_name: "Deals", redirect_uris: "urn:ietf:wg:oauth:2.0:oob", scopes: scope }
  const { client_id, client_secret } = await call("POST", "/api/v1/apps", undefined, app)
  const grant = { client_id, client_secret, scope, grant_type: "client_credentials" }
  const client = await call("POST", "/oauth/token", undefined, grant)
  for (let n = 0; n < 202; n++) {
    const username = { 47: "nina", 199: "paul" }[n] ?? `deals${n}`
    const response = await fetch(`${site().url}/api/v1/accounts`, {
      method: "POST",
      headers: { authorization: `Bearer ${client.access_token}`, "x-forwarded-for": `10.0.${n}.1` },
      body: new URLSearchParams({ username, email: `${username}@post.example`, password, agreement: "true" })
    })
    const { access_token: token, error } = await response.json()
    assert.isUndefined(error)
    if (n >= 50) continue
    const status = username === "nina"
      ? "Hello! I am new here, and I keep bees."
      : "Cheap pills at pills.example #deals"
    const { account } = await call("POST", "/api/v1/statuses", token, { status, in_reply_to_id: popular })
    await call("POST", `/api/v1/statuses/${popular}/favourite`, token)
    if (n % 20 === 0) await callAs(site(), "lena", "POST", "reports", { account_id: account.id })
  }
}

it("a wave is cleaned up in 12 clicks, and that is undone in 3", async () => {
  await runSql(site(), (sql) => sql`UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'ada'`)
  await runSql(site(), (sql) => sql`UPDATE sign_ups SET created_at = now() - interval '30 days'`)
  const { page, problems } = await visitAs(site(), "ada", "/admin")
  await follow(page, "Spam protection")
  await page.getByLabel("Spam protection").click()
  await seesSaved(page)
  const popular = await callAs(site(), "kenji", "POST", "statuses", { status: "The rooks are back" })
  await sendWave(popular.id)
  const hasReplies = (count: number) =>
    soon(async () => {
      const { descendants } = await callAs(site(), "kenji", "GET", `statuses/${popular.id}/context`)
      assert.lengthOf(descendants, count)
      assert.include(JSON.stringify(descendants), "I keep bees")
    })

  let clicks = 0
  const click = (target: Locator) => (clicks++, target.click())
  const button = (name: string) => page.getByRole("button", { name, exact: true })
  const section = (name: string) => page.locator(`.admin-nav:visible a[href="/admin/${name}"]`)
  const act = async (name: string, result: string) => {
    await click(button(name))
    await click(page.getByRole("dialog").getByRole("button", { name }))
    await sees(page, result)
  }
  const selectAllBut = async (name: string) => {
    await click(button("Select all matches"))
    await click(page.getByRole("checkbox", { name: `Select @${name}`, checked: true }))
    await isAccessible(page)
  }

  await page.goto("/admin")
  await sees(page, "A surge of sign-ups began")
  await look(page, "overview")
  await click(page.getByRole("link", { name: "Review new accounts" }))
  await page.getByRole("row", { name: "@nina" }).getByText("I keep bees").waitFor()
  await selectAllBut("nina")
  const selectAll = async (on) => {
    await on.locator(".batch-tools .button").click()
    await on.locator(".batch-tools .button-danger").waitFor()
  }
  await look(page, "people", selectAll)
  await act("Suspend 49 accounts", "49 accounts suspended")
  await click(section("applications"))
  await selectAllBut("paul")
  await look(page, "applications", selectAll)
  await act("Reject 151 accounts", "151 accounts rejected")
  await isAccessible(page)
  await look(page, "batches")
  assert.isAtMost(clicks, 12)
  await hasReplies(1)
  await section("applications").getByText("1", { exact: true }).waitFor()
  await section("reports").locator(".admin-count").waitFor({ state: "detached" })

  await page.goto("/admin")
  clicks = 0
  await click(section("batches"))
  await act("Undo", "49 suspensions lifted")
  assert.isAtMost(clicks, 3)
  await hasReplies(50)
  await section("reports").getByText("3", { exact: true }).waitFor()

  // A member who warns of the link is found too, but not selected.
  await callAs(site(), "omar", "POST", "statuses", { status: "Do not open pills.example" })
  await section("people").click()
  await page.getByText("More filters").click()
  const filtered = page.waitForResponse(/posted=pills/)
  await page.getByLabel("Word or link in a post").fill("pills.example")
  await filtered
  await press(page, "Select all matches")
  await sees(page, "Established accounts and group owners left out: 1")
  await act("Suspend 49 accounts", "49 accounts suspended")
  await press(page, "Delete accounts")
  await confirm(page, "Delete accounts")
  await sees(page, "49 accounts deleted")
  // Accounts that still await their removal would fill the first page.
  await page.goto("/admin/people?status=active")
  await page.getByRole("checkbox", { name: "Select @nina" }).check()
  await act("Vouch for 1 account", "Vouched for 1 account")
  await press(page, "End the hold")
  await button("End the hold").waitFor({ state: "detached" })
  await vi.waitFor(async () => {
    const post = await callAs(site(), "kenji", "GET", `statuses/${popular.id}`)
    assert.include(post, { favourites_count: 1, replies_count: 1 })
  }, { timeout: 180_000, interval: 2_000 })

  const { id: sam } = await callAs(site(), "sam", "GET", "accounts/verify_credentials")
  for (const name of ["lena", "omar"]) await callAs(site(), name, "POST", "reports", { account_id: sam })
  await page.goto(`/admin/people/${sam}`)
  await section("reports").getByText("2", { exact: true }).waitFor()
  await page.getByRole("button", { name: "Warn or restrict" }).click()
  await page.getByRole("radio", { name: /^Suspend/ }).check()
  await confirm(page, "Suspend")
  await section("reports").locator(".admin-count").waitFor({ state: "detached" })
  assert.deepStrictEqual(problems, [])
  await finish()
}, 600_000)
