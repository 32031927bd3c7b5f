/** Somebody starts an empty server, becomes its owner, renames it, and lets people in. */
import { assert, inject, it } from "@effect/vitest"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import type { Browser, Page } from "playwright-core"
import sharp from "sharp"
import { makeToken, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { seriousProblems } from "./Accessibility.ts"
import { admitPeople } from "./Admission.ts"
import { startTestBrowser } from "./Browser.ts"
import { password } from "./Seed.ts"

const logoOf = (page: Page) => page.evaluate("getComputedStyle(document.querySelector('.logo')).backgroundImage")

/** Drops or pastes pictures on the page's field for them. */
const giveFiles = async (page: Page, how: "drop" | "paste", png: Buffer, names: Array<string>): Promise<void> => {
  await page.locator(".picture-field:visible").waitFor()
  await page.evaluate(`{
    const data = new DataTransfer()
    const bytes = new Uint8Array(${JSON.stringify([...png])})
    for (const name of ${JSON.stringify(names)}) data.items.add(new File([bytes], name, { type: "image/png" }))
    const field = [...document.querySelectorAll(".picture-field")].find((one) => one.checkVisibility())
    ${how === "drop"}
      ? field.dispatchEvent(new DragEvent("drop", { dataTransfer: data, bubbles: true }))
      : document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true }))
  }`)
}

/** The owner gives the server a look, a rule, an about page, an emoji and an announcement, and then uses them. */
const dressUp = async (page: Page): Promise<void> => {
  const main = page.getByRole("main")
  const field = (name: string) => main.getByLabel(name, { exact: true })
  const press = (name: string) => main.getByRole("button", { name, exact: true }).first().click()
  const open = async (name: RegExp) => {
    await page.getByRole("navigation").getByRole("link", { name: /^Administration/ }).click()
    await page.getByRole("navigation", { name: "Administration" }).getByRole("link", { name }).click()
  }
  const buffer = await sharp({ create: { width: 64, height: 64, channels: 3, background: "teal" } }).png().toBuffer()
  const file = { name: "rook.png", mimeType: "image/png", buffer }

  await open(/^Logo/)
  await giveFiles(page, "drop", buffer, ["rook.png"])
  await main.getByRole("button", { name: "Remove logo" }).waitFor()
  await main.getByRole("radio", { name: "Teal" }).check()
  assert.strictEqual(await field("Colour code").inputValue(), "#00796b")
  await field("Colour code").fill("FC0")
  await press("Save")
  await main.getByRole("button", { name: "Use the default colour" }).waitFor()
  await open(/^Rules/)
  await field("Rule").fill("Be <kind>")
  await press("Add rule")
  await main.getByRole("listitem").getByText("Be <kind>").waitFor()
  await open(/^About, privacy/)
  await field("About page").fill("We are **rooks**.")
  await press("Publish")
  await main.getByRole("link", { name: /^Version of/ }).waitFor()
  await open(/^Custom emoji/)
  await field("Pictures").setInputFiles([file, { ...file, name: "broken.png", buffer: Buffer.from("no picture") }])
  await giveFiles(page, "paste", buffer, ["Old Mill.png"])
  await press("Add emoji (3)")
  await main.getByText(":rook:").waitFor()
  await main.getByText(":old_mill:").waitFor()
  await main.locator(".new-emoji li").getByRole("alert").waitFor()
  assert.strictEqual(await main.locator(".new-emoji input").inputValue(), "broken")
  await open(/^Announcements/)
  await field("Announcement").fill("**Party** :rook:")
  await main.locator(".markdown-preview:visible strong", { hasText: "Party" }).waitFor()
  await press("Add announcement")
  await main.getByRole("listitem").getByText("Party").waitFor()
  await main.getByText("What you write appears here").locator("visible=true").waitFor()

  // The browser's copy of /write is from before the logo.
  await page.goto("/write?text=Look")
  await page.getByRole("dialog").locator("textarea").fill("Look :ro")
  await page.getByRole("option", { name: ":rook:" }).click()
  await page.getByRole("button", { name: "Post", exact: true }).click()
  await page.locator("main .post:visible", { hasText: "Look" }).getByAltText(":rook:").waitFor()
  await page.locator(".announcement strong", { hasText: "Party" }).waitFor()
  await press("Add a reaction")
  await page.getByRole("dialog").getByRole("button", { name: "Custom emoji" }).click()
  await page.getByRole("dialog").getByRole("button", { name: "rook", exact: true }).click()
  await main.getByRole("button", { name: ":rook: 1", pressed: true }).waitFor()
  assert.deepStrictEqual(await seriousProblems(page), [])
  assert.include(await logoOf(page), "/logo/")
  await press("Dismiss")
  await page.locator(".announcement").waitFor({ state: "detached" })
  await page.goto("/terms-of-service")
  assert.include(await logoOf(page), "/logo/")
}

const setUp = async (browser: Browser, url: string, link: string): Promise<void> => {
  const page = await browser.newPage({
    baseURL: url,
    locale: "en-GB",
    reducedMotion: "reduce",
    serviceWorkers: "block"
  })
  const press = (name: string) => page.getByRole("main").getByRole("button", { name, exact: true }).click()
  const assertDescriptionIsLocked = async () => {
    await page.getByText("The environment variable INSTANCE_DESCRIPTION sets this.").waitFor()
    assert.isTrue(await page.getByLabel("Description").isDisabled())
    assert.deepStrictEqual(await seriousProblems(page), [])
  }

  await page.goto(link)
  await assertDescriptionIsLocked()
  await page.getByLabel("Username").fill("pat")
  await page.getByLabel("Email address").fill("pat@rookery.example")
  await page.getByLabel("Password").fill(password)
  await page.getByLabel("Server name").fill("Rook Wood")
  await page.getByLabel("Contact email").fill("hello@rookery.example")
  await press("Finish setup")
  await page.getByRole("link", { name: "Rook Wood" }).waitFor()
  await press("Skip")

  // Nobody has followers yet. Home suggests the only other person, also after an own post, until they are followed.
  await page.goto("/write")
  await page.getByRole("dialog").locator("textarea").fill("Anybody here?")
  await page.getByRole("button", { name: "Post", exact: true }).click()
  await page.locator("main .post:visible", { hasText: "Anybody here?" }).waitFor()
  await page.locator("main .person:visible", { hasText: "@ann" }).getByRole("button", { name: "Follow", exact: true })
    .click()
  await page.getByRole("main").getByRole("heading", { name: "Who to follow" }).waitFor({ state: "detached" })

  await page.goto("/admin")
  await page.getByLabel("Find a page").fill("contact email")
  await page.keyboard.press("Enter")
  await assertDescriptionIsLocked()
  await page.getByLabel("Server name").fill("Crow Hill")
  await page.getByLabel("Contact email").fill("office@rookery.example")
  await press("Save")
  await page.getByRole("link", { name: "Crow Hill" }).waitFor()
  await dressUp(page)
  await admitPeople(page, await browser.newPage({ baseURL: url, locale: "en-GB", serviceWorkers: "block" }))
}

it.live(
  "the printed link makes an owner, who renames the server and customises it in the web app",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const env = { DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")), INSTANCE_DESCRIPTION: "Fixed" }
      const { one, url } = yield* startOne(yield* Program.folder, env)
      const [link] = yield* one.says(/http:\S+\/setup\?key=\S+/)
      yield* makeToken(env, "ann")
      const browser = yield* startTestBrowser
      yield* Effect.promise(() => setUp(browser, url, link))

      const read = (path: string) => Effect.promise(async () => (await fetch(url + path)).text())
      const { contact, description, title } = JSON.parse(yield* read("/api/v2/instance"))
      assert.deepStrictEqual([title, description, contact.email], ["Crow Hill", "Fixed", "office@rookery.example"])
      for (const path of ["/", "/log-in", "/manifest.webmanifest"]) assert.include(yield* read(path), "Crow Hill", path)
      const about = yield* read("/about")
      for (
        const part of ["<strong>rooks</strong>", "Be &lt;kind&gt;", "/theme.css?v=ffcc00", 'rel="icon" href="/logo/']
      ) assert.include(about, part)
      assert.include(yield* read("/manifest.webmanifest"), '"src":"/logo/')
    })),
  360_000
)
