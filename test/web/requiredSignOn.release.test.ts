/** An owner requires single sign-on in a real browser, a member links her account, and an operator ends it. */
import { assert, it } from "@effect/vitest"
import { models, startModel } from "@rookery/testkit/servers/ProviderModels"
import { Effect } from "effect"
import type { Page } from "playwright-core"
import * as Program from "../cluster/Program.ts"
import { seriousProblems } from "./Accessibility.ts"
import { runSql, soon, useSite, visit } from "./Site.ts"

let provider: Effect.Success<ReturnType<typeof startModel>>

const site = useSite({
  isEmpty: true,
  more: Effect.gen(function*() {
    provider = yield* startModel(models.google, { "1": { username: "Olga Lind" }, "2": { username: "Ann Ray" } })
    return {}
  })
})

const password = "staple-battery"

const accounts = (...args: Array<string>) =>
  Effect.runPromise(Program.run("rookery", ["accounts", ...args], { DATABASE_URL: site().databaseUrl }))

const logIn = async (page: Page, name: string) => {
  await page.locator("#name").fill(name)
  await page.locator("#password").fill(password)
  await page.getByRole("button", { name: "Log in", exact: true }).click()
}

it("says who would be locked out, leads a password to linking, and ends by a command", async () => {
  for (const name of ["olga", "ann"]) {
    await accounts("create", name, "--email", `${name}@example.org`, "--password", password)
  }
  await accounts("role", "olga", "owner")
  const { client_id, client_secret, issuer, name } = provider.settings
  await runSql(site(), (sql) => sql`
    INSERT INTO sso_provider (name, issuer, client_id, client_secret, admits_everybody)
    VALUES (${name}, ${issuer}, ${client_id}, ${client_secret}, false)`)
  const logInPage = async () => (await fetch(`${site().url}/log-in`)).text()
  await soon(async () => assert.include(await logInPage(), "Log in with Google"))

  const { page } = await visit(site(), "/log-in?next=/admin/log-in")
  const dialog = page.getByRole("dialog")
  const required = page.getByRole("checkbox", { name: "Require single sign-on" })
  await logIn(page, "olga")
  await page.getByText("Link your own account first").waitFor()
  assert.isTrue(await required.isDisabled())
  await page.getByRole("link", { name: "Link Google" }).click()
  await page.getByRole("button", { name: "Link Google" }).click()
  await dialog.locator("input[type=password]").fill(password)
  await dialog.getByRole("button", { name: "Continue" }).click()
  await page.getByRole("link", { name: "Olga Lind" }).click()
  await page.waitForURL("**/settings/security")

  // A front of 0.11 sends neither field.
  await page.route("**/api/x/account/log-in*", async (route) => {
    const json = await (await route.fetch()).json()
    await route.fulfill({ json: { ...json, linked: undefined, password_use: undefined } })
  })
  await page.goto("/settings/security")
  await page.getByRole("button", { name: "Remove: Google" }).waitFor()
  assert.strictEqual(await page.getByRole("button", { name: "Link Google" }).count(), 0)
  await page.unrouteAll()

  await page.goto("/admin/log-in")
  await required.click()
  await dialog.getByText("Not linked yet: 1.").waitFor()
  await dialog.getByText("@ann").waitFor()
  assert.deepStrictEqual(await seriousProblems(page), [])
  await dialog.getByRole("button", { name: "Require single sign-on" }).click()
  await soon(async () => assert.isTrue(await required.isChecked()))

  const ann = (await visit(site(), "/log-in")).page
  await ann.getByText("isn’t linked to Google yet").click()
  assert.deepStrictEqual(await seriousProblems(ann), [])
  await logIn(ann, "ann")
  await ann.getByRole("heading", { name: "Link Google" }).waitFor()
  await ann.getByRole("link", { name: "Log in with Google" }).click()
  await ann.getByRole("link", { name: "Ann Ray" }).click()
  await ann.waitForURL(`${site().url}/`)
  await ann.goto("/settings/account")
  await ann.getByRole("button", { name: "Confirm with Google" }).first().waitFor()
  assert.strictEqual(await ann.locator("input[type=password]").count(), 0)

  await runSql(site(), (sql) => sql`UPDATE accounts SET password_hash = NULL WHERE username = 'ann'`)
  const save = page.getByRole("button", { name: "Save" })
  await page.getByLabel("Issuer URL").fill(`${issuer}/`)
  await page.getByLabel("Client secret").fill("mistyped")
  await save.click()
  await page.getByText("refuses this client id or secret").waitFor()
  Object.assign(provider.model, { checksCodeFirst: true })
  await save.click()
  await dialog.getByText("couldn’t confirm the new secret").waitFor()
  await dialog.getByRole("button", { name: "Cancel" }).click()

  await page.getByLabel("Issuer URL").fill("http://127.0.0.1/other")
  await save.click()
  await dialog.getByText("Locked out: 1.").waitFor()
  await dialog.getByText("passwords work again").waitFor()
  await dialog.getByRole("button", { name: "Cancel" }).click()

  assert.include((await accounts("password", "olga")).output, "must log in through single sign-on")
  assert.include((await accounts("password", "ann", "--password", password)).output, "only leads to linking")
  assert.include((await accounts("allow-passwords")).output, "no longer required. Passwords work within")
  await soon(async () => assert.notInclude(await logInPage(), "<details"))
  const olga = (await visit(site(), "/log-in")).page
  await logIn(olga, "olga")
  await olga.waitForURL(`${site().url}/`)
}, 180_000)
