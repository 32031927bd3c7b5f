/** The journey of two new people, and the care of an account, in Chromium. */
import { assert, describe, it } from "@effect/vitest"
import { codeOf } from "@rookery/testkit/Totp"
import { readFile } from "node:fs/promises"
import { seriousProblems } from "./Accessibility.ts"
import { logIn } from "./Browser.ts"
import { button, chooseOwn, describeJourney, hasDraft, writeDraft } from "./Journey.ts"
import { addPasskey, byName } from "./Passkeys.ts"
import { password } from "./Seed.ts"
import { postWith, until, useSite, visitAs, withWorker } from "./Site.ts"

const site = useSite({ isStory: true })

describeJourney(site)

describe("one's account", () => {
  it("gets a passkey and an authenticator app, and then needs one of them to log in", async () => {
    const { close, page } = await visitAs(byName(site()), "marta", "/about")
    assert.lengthOf(await addPasskey(page), 10)
    await button(page, "Add an app").click()
    await page.getByLabel("Your password").fill(password)
    await button(page, "Continue").click()
    const secret = (await page.locator("p.secret").textContent())!.replaceAll(" ", "")
    await page.getByLabel("Code from the app").fill(codeOf(secret))
    await button(page, "Turn on").click()
    await button(page, "Use another app").waitFor()

    const logInAgain = async (byPassword: boolean, finish: () => Promise<void>): Promise<void> => {
      await page.context().clearCookies()
      await page.goto("/log-in?next=/settings")
      if (byPassword) {
        await logIn(page, "marta")
        const headers = { origin: byName(site()).url }
        assert.strictEqual((await page.request.post("/log-in/token", { headers })).status(), 401)
      }
      await finish()
      await page.waitForURL(({ pathname }) => pathname === "/settings")
    }
    await logInAgain(true, () => button(page, "Use a passkey").click())
    await logInAgain(true, async () => {
      assert.deepStrictEqual(await seriousProblems(page), [])
      await page.getByLabel("Code").fill(codeOf(secret, 30_000))
      await button(page, "Log in").click()
    })
    await logInAgain(false, () => page.getByRole("link", { name: "Log in with a passkey" }).click())
    await close()
  })

  it("shares a browser with another, gets a new password that ends other log-ins, is downloaded and deleted", async () => {
    const other = await visitAs(site(), "sam", "/about", withWorker)
    const { close, page } = await visitAs(site(), "sam", "/about", withWorker)
    await chooseOwn(page, "Add an account")
    await logIn(page, "noor")
    await postWith(page, "Moved the workshop").waitFor()
    await chooseOwn(page, "Switch to sam")
    await button(page, /^sam: /).waitFor()
    await postWith(page, "eleven years").waitFor()
    assert.strictEqual(await postWith(page, "Moved the workshop").count(), 0)

    await Promise.all([page, other.page].map(writeDraft))
    await page.goto("/settings/account")
    await button(page, "Log out: Seed").click()
    await button(page, "Log out: Seed").waitFor({ state: "detached" })
    await page.getByLabel("Your password").fill(password)
    await page.getByLabel("New password").fill("seven trains before noon")
    await button(page, "Change password").click()
    await page.getByText("Password changed").waitFor()
    await other.page.reload()
    await other.page.getByRole("link", { name: "Log in" }).waitFor()
    await until(other.page, "!localStorage.getItem('rookery-accounts').includes('sam')")
    assert.isTrue(await hasDraft(other.page))
    await other.close()

    const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download").click()])
    assert.strictEqual((await readFile(await download.path())).toString("latin1", 0, 2), "PK")
    await button(page, "Delete account").click()
    await page.getByLabel("Your password").last().fill("seven trains before noon")
    await button(page, "Delete permanently").click()
    await button(page, /^Noor .*: /).waitFor()
    assert.isFalse(await hasDraft(page))
    assert.strictEqual((await fetch(`${site().url}/api/v1/statuses/${site().seeded.posts[9]}`)).status, 404)
    await close()
  })
})
