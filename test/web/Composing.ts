/** Tests the composer with real clipboards, small screens, odd browsers and a changing server, on another file's site. */
import { assert, describe, it } from "@effect/vitest"
import { accountsKey } from "@rookery/web/StorageKeys"
import type { Locator, Page } from "playwright-core"
import { logIn } from "./Browser.ts"
import { openTools } from "./PageSteps.ts"
import { landscape } from "./Pictures.ts"
import { makeCall } from "./Seed.ts"
import { runSql, type Site, soon, visitAs } from "./Site.ts"

const field = (page: Page) => page.getByLabel("Text of the post")
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true })

/** Waits until nothing covers or cuts off the middle of an element. */
const isInSight = (locator: Locator): Promise<void> =>
  soon(async () =>
    assert.isTrue(
      await locator.evaluate((element) => {
        const { height, width, x, y } = element.getBoundingClientRect()
        return element.contains(element.ownerDocument.elementFromPoint(x + width / 2, y + height / 2))
      })
    )
  )

/** Pastes these formats together with a picture. */
const paste = async (page: Page, formats: Record<string, string>): Promise<void> => {
  await page.evaluate(`{
    const canvas = new OffscreenCanvas(60, 40)
    canvas.getContext("2d").fillRect(0, 0, 30, 40)
    navigator.clipboard.write([new ClipboardItem({ ...${
      JSON.stringify(formats)
    }, "image/png": canvas.convertToBlob() })])
  }`)
  await page.keyboard.press("Control+V")
}

const fromWord = { "text/plain": "The minutes", "text/html": "<p class=MsoNormal>The minutes</p>" }
const withClipboard = { permissions: ["clipboard-read", "clipboard-write"] }

export const describeComposing = (site: () => Site) => describe("the composer", () => {
  it("takes the text of a paste from Word, and the picture of one from a browser", async () => {
    const { close, page } = await visitAs(site(), "ada", "/write", withClipboard)
    await field(page).focus()
    await paste(page, fromWord)
    await paste(page, { "text/plain": `${site().url}/icon-192.png`, "text/html": '<img src="/icon-192.png">' })
    await button(page, "Describe (picture 1)").waitFor()
    assert.deepStrictEqual(
      [await field(page).inputValue(), await page.locator(".draft-picture").count()],
      ["The minutes", 1]
    )

    await page.goto("/conversations/@kenji")
    const message = page.getByLabel("Write a message")
    await message.focus()
    await paste(page, fromWord)
    assert.deepStrictEqual(
      [await message.inputValue(), await page.locator(".draft-picture").count()],
      ["The minutes", 0]
    )
    await close()
  })

  it("undoes and redoes a completed name and an emoji", async () => {
    const { close, page } = await visitAs(site(), "ada", "/write")
    await field(page).pressSequentially("Hi @ken")
    await page.getByRole("option", { name: "@kenji" }).click()
    await button(page, "Add an emoji").click()
    await button(page, "grinning face").click()
    const after = async (keys: string) => (await page.keyboard.press(keys), field(page).inputValue())
    const texts = [await field(page).inputValue()]
    while (texts.at(-1) !== "" && texts.length < 12) texts.push(await after("Control+Z"))
    assert.includeMembers(texts, ["Hi @kenji 😀", "Hi @ken", ""])
    for (const text of texts.toReversed().slice(1)) assert.strictEqual(await after("Control+Shift+Z"), text)
    await close()
  })

  it("keeps attachments and suggestions in sight", async () => {
    const { close, page } = await visitAs(site(), "ada", "/write", { viewport: { width: 1280, height: 800 } })
    await field(page).fill(`**Bring**${"\n- boots".repeat(6)}\n\n`)
    await page.locator("dialog input[type=file]").setInputFiles({
      name: "a.jpg",
      mimeType: "image/jpeg",
      buffer: await landscape(0)
    })
    await page.getByRole("region", { name: "Preview" }).waitFor()
    await isInSight(button(page, "Describe (picture 1)"))
    // The same window at 200 %.
    await page.setViewportSize({ width: 640, height: 400 })
    for (const place of ["Control+End", "Control+Home"]) {
      await field(page).press(place)
      await page.keyboard.type("@ken")
      await isInSight(page.getByRole("option", { name: "@kenji", selected: true }))
      await page.keyboard.press("Enter")
    }
    assert.match(await field(page).inputValue(), /^@kenji \*\*Bring[^@]*@kenji $/)

    // A resting pointer must not look like the choice that Enter takes.
    const hashtags = [{ name: "heron" }, { name: "herring" }]
    await page.route("**/api/v2/search?*", (route) => route.fulfill({ json: { hashtags } }))
    await page.keyboard.type("#her")
    const option = (name: string) => page.getByRole("option", { name })
    const colorOf = (name: string) =>
      option(name).evaluate((one) => one.ownerDocument.defaultView!.getComputedStyle(one).backgroundColor)
    await option("#herring").hover()
    assert.notStrictEqual(await colorOf("#herring"), await colorOf("#heron"))
    await close()
  })

  it("works in a browser with the language C, which calls itself offline and lacks field-sizing", async () => {
    const { close, page, problems } = await visitAs(site(), "ada", "/about")
    await page.addInitScript(
      `for (const [name, value] of [["language", "C"], ["languages", ["C"]], ["onLine", false]]) {
      Object.defineProperty(navigator, name, { value })
    }`
    )
    await Promise.all([page.waitForEvent("websocket"), page.goto("/conversations/@kenji")])
    const message = page.getByLabel("Write a message")
    await message.evaluate(({ style }) => style.setProperty("field-sizing", "fixed"))
    const heightWith = async (text: string) => (await message.fill(text), (await message.boundingBox())!.height)
    const low = await heightWith("One")
    assert.isAbove(await heightWith("One\ntwo\nthree"), low + 40)
    assert.strictEqual(await heightWith(""), low)
    assert.strictEqual(await page.getByText("Offline.").count(), 0)
    await page.getByRole("link", { name: "Write", exact: true }).click()
    await openTools(page)
    assert.strictEqual(await page.getByRole("combobox", { name: "Language" }).inputValue(), "en")
    assert.deepStrictEqual(problems, [])
    await close()
  })

  it("offers to reload if its code is gone or fails, and keeps the draft and the app", async () => {
    const { close, page } = await visitAs(site(), "ada", "/about")
    const upgrade = (part: string) => page.route(`**/assets/${part}-*.js`, (route) => route.fulfill({ status: 404 }))
    const reload = async () => {
      await isInSight(button(page, "Reload"))
      await page.unrouteAll()
      await Promise.all([page.waitForEvent("load"), button(page, "Reload").click()])
    }
    const write = page.getByRole("link", { name: "Write", exact: true })
    await upgrade("WritePage")
    await page.reload()
    await write.click()
    await reload()
    await field(page).fill("Still here")
    await upgrade("EmojiPicker")
    await button(page, "Add an emoji").click()
    await reload()
    assert.strictEqual(await field(page).inputValue(), "Still here")

    await openTools(page)
    await field(page).focus()
    await page.evaluate("delete Intl.DisplayNames")
    await page.keyboard.type("!")
    await page.getByRole("dialog", { name: "This couldn’t be loaded." }).getByRole("button", { name: "Close" }).click()
    await isInSight(write)
    await close()
  })

  it("names the members of a members-only server as readers, and leads through a new log-in", async () => {
    await runSql(site(), (sql) => sql`UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'ada'`)
    const { close, page } = await visitAs({ ...site(), logins: new Map() }, "ada", "/about")
    const setMembersOnly = async (members_only: boolean) => {
      const token = await page.evaluate<string>(`JSON.parse(localStorage["${accountsKey}"]).accounts[0].token`)
      await makeCall(site().url)("PATCH", "/api/x/admin/settings", token, { members_only, sign_up: "open" })
    }
    await setMembersOnly(true)
    await page.route("**/api/v1/statuses", (route) => route.fulfill({ status: 401, json: { error: "Expired" } }))
    await page.goto("/write")
    await page.getByRole("dialog").getByText("All members of this server can see this.").waitFor()
    await field(page).fill("After the break")
    await page.context().clearCookies()
    await page.keyboard.press("Control+Enter")
    await page.getByRole("alert").getByRole("link", { name: "Log in" }).click()
    await logIn(page, "ada")
    assert.strictEqual(await field(page).inputValue(), "After the break")
    await setMembersOnly(false)
    await close()
  })
})
