/**
 * An owner and two invited members get from an empty server to a full Home without a reload. The owner and one member
 * use only the keyboard, the other member a phone.
 */
import { assert, inject, it } from "@effect/vitest"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import type { Locator, Page } from "playwright-core"
import { startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { seriousProblems } from "./Accessibility.ts"
import { startTestBrowser } from "./Browser.ts"
import { password } from "./Seed.ts"
import { postWith, type Site, soon, until, visit } from "./Site.ts"

const desk = { viewport: { width: 1440, height: 900 } }
const phone = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }
const serverName = "The Ornithological Society of Donaudampfschifffahrtshafen"

const button = (page: Locator | Page, name: string) => page.getByRole("button", { name, exact: true })
const link = (page: Page, name: string) => page.getByRole("link", { name, exact: true })
const checklist = (page: Page) => page.getByRole("region", { name: "Set up your server" })

const tabsMax = 80

const tabTo = async (target: Locator): Promise<void> => {
  const found = await target.elementHandle()
  // The box on Home gives way to the composer when it gets the focus.
  for (let tabs = 0; await found.evaluate((element) => element.isConnected && !element.matches(":focus")); tabs++) {
    assert.isBelow(tabs, tabsMax, `Tab does not reach ${target.toString()}`)
    await target.page().keyboard.press("Tab")
  }
}

const press = async (target: Locator, key = "Enter"): Promise<void> => {
  await target.waitFor()
  await tabTo(target)
  await target.page().keyboard.press(key)
}

const type = async (field: Locator, text: string): Promise<void> => {
  await press(field, "Control+a")
  await field.page().keyboard.insertText(text)
}

const typeAccount = async (page: Page, name: string): Promise<void> => {
  await type(page.getByLabel("Username"), name)
  await type(page.getByLabel("Email address"), `${name}@rookery.example`)
  await type(page.getByLabel("Password"), password)
}

/** Leaves the first steps. A reload from here on would lose the mark. */
const enter = async (page: Page): Promise<void> => {
  await press(button(page, "Skip"))
  await page.getByRole("heading", { name: "Home" }).waitFor()
  await page.evaluate("window.mark = true")
}

/** Writes in the box on Home. */
const write = async (page: Page, text: string): Promise<void> => {
  await type(page.getByRole("textbox", { name: "What’s on your mind?" }), text)
  await page.keyboard.press("Control+Enter")
  await postWith(page, text).waitFor()
}

const setUp = async (page: Page): Promise<string> => {
  await typeAccount(page, "pat")
  await type(page.getByLabel("Server name"), serverName)
  await type(page.getByLabel("Contact email"), "office@rookery.example")
  await press(page.getByRole("radio", { name: /^Open/ }), "ArrowDown")
  await page.keyboard.press("ArrowDown")
  await press(button(page, "Finish setup"))
  await enter(page)
  await checklist(page).getByText("0 of 7 done").waitFor()
  await page.locator(".state").getByRole("link", { name: "Invite people" }).waitFor()
  assert.strictEqual(await link(page, "Find people").count(), 0)
  assert.deepStrictEqual(await seriousProblems(page), [])
  const title = page.locator(".menu-title bdi")
  assert.isTrue(await title.evaluate((name) => name.scrollWidth <= name.clientWidth), "the server's name fits")
  await write(page, "Welcome, everybody")
  await link(page, "Publish your first post (Done)").waitFor()
  await press(button(page, "Make a backup"))
  await page.getByRole("dialog").getByText("npm run rookery -- backup rookery.backup").waitFor()
  await page.goBack()
  await press(checklist(page).getByRole("link", { name: "Invite people" }))
  await type(page.getByLabel("Number of uses"), "2")
  await press(button(page, "Create link"))
  const invitation = await page.getByText("/invite/").innerText()
  assert.strictEqual(await page.getByText("You’ve reached the end").count(), 0)
  await page.goBack()
  await checklist(page).getByText("2 of 7 done").waitFor()
  await press(page.getByRole("navigation", { name: "Main menu" }).getByRole("link", { name: /^Administration/ }))
  await press(page.getByRole("link", { name: /^New members/ }).first())
  await press(button(page, "Add my account"))
  await button(page, "Remove").waitFor()
  await page.goBack()
  await page.goBack()
  return new URL(invitation).pathname
}

/** Follows the inviter without doing anything for it. */
const joinAtDesk = async (page: Page): Promise<void> => {
  await page.getByText("@pat has invited you.").waitFor()
  await typeAccount(page, "ada")
  await press(page.getByRole("checkbox").last(), "Space")
  await press(button(page, "Create account"))
  await enter(page)
  await postWith(page, "Welcome, everybody").waitFor()
  await write(page, "Ada is here")
}

/** Declines, mistypes, and then follows people from an empty Home. */
const joinOnPhone = async (page: Page): Promise<void> => {
  await typeAccount(page, "ada")
  await page.getByLabel("Email address").fill("bo@rookery.example")
  await page.getByLabel("Follow @pat").uncheck()
  await page.getByRole("checkbox").last().check()
  await button(page, "Create account").tap()
  await page.getByText("This has already been taken.").waitFor()
  await page.getByLabel("Username").fill("bo")
  await button(page, "Create account").tap()
  await enter(page)
  await page.getByText("Your timeline is empty").waitFor()
  await page.getByRole("main").getByText("Recommended by this server").waitFor()
  for (const [name, text] of [["@pat", "Welcome, everybody"], ["@ada", "Ada is here"]] as const) {
    await button(page.locator("main .person:visible", { hasText: name }), "Follow").tap()
    await page.getByText("Your timeline is empty").waitFor({ state: "detached" })
    await postWith(page, text).waitFor()
  }
  await link(page, "Explore").tap()
  await page.getByRole("main").getByRole("searchbox").waitFor()
  await page.goBack()
  await button(postWith(page, "Ada is here"), "Repost").tap()
  await page.getByRole("menuitem", { name: "Quote" }).tap()
  await page.getByLabel("Text of the post").fill("So is Bo")
  await button(page, "Post").tap()
  await postWith(page, "So is Bo").waitFor()
}

const play = async (site: Site, setupLink: URL): Promise<void> => {
  const pat = await visit(site, setupLink.pathname + setupLink.search, desk)
  const invitation = await setUp(pat.page)
  assert.strictEqual((await fetch(`${site.url}/sign-up`)).status, 403, "the setup has chosen invitations")
  const ada = await visit(site, invitation, desk)
  await joinAtDesk(ada.page)
  const bo = await visit(site, invitation, phone)
  await joinOnPhone(bo.page)
  assert.match(bo.problems.splice(0).join("\n"), /^.*422.*$/, "only the taken name was refused")

  await press(button(pat.page, "Hide the checklist"))
  await press(button(pat.page.locator("main .person:visible", { hasText: "@ada" }), "Follow"))
  await postWith(pat.page, "Ada is here").waitFor()
  await write(pat.page, "Good to see you")
  for (const { page, problems } of [pat, ada, bo]) {
    await postWith(page, "Good to see you").waitFor()
    await soon(async () => assert.strictEqual(await page.locator(".new-posts, .checklist").count(), 0))
    await until(page, "window.mark === true")
    assert.deepStrictEqual(problems, [])
  }
}

it.live(
  "an owner and two invited members reach a full Home without a reload",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const databaseUrl = yield* TestCluster.database(inject("postgresUrl"))
      const { one, url } = yield* startOne(yield* Program.folder, { DATABASE_URL: databaseUrl })
      const [setupLink] = yield* one.says(/http:\S+\/setup\?key=\S+/)
      const site = { url, databaseUrl, browser: yield* startTestBrowser, seeded: { people: new Map(), posts: [] } }
      yield* Effect.promise(() => play(site, new URL(setupLink)))
    })),
  300_000
)
