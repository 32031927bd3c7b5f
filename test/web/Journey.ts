/**
 * Two new people use the web app in two browsers, from the sign-up to the log-out. Each step continues where the one
 * before ended.
 */
import { afterEach, assert, describe, it } from "@effect/vitest"
import type { Locator, Page } from "playwright-core"
import { openSearch } from "./PageSteps.ts"
import { landscape } from "./Pictures.ts"
import { password } from "./Seed.ts"
import { hasTitle, postWith, type Site, until, type Visit, visit, withWorker } from "./Site.ts"

export const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true })
const field = (page: Page) => page.getByLabel("Text of the post")
const goTo = (page: Page, name: string) =>
  page.getByRole("navigation", { name: "Main menu" }).getByRole("link", { name }).click()

const isChromium = (page: Page): boolean => page.context().browser()!.browserType().name() === "chromium"

/** In Firefox, Playwright's `fill` assigns the value, which React does not take for input. */
const enter = async (input: Locator, text: string): Promise<void> => {
  if (isChromium(input.page())) return input.fill(text)
  await input.page().bringToFront()
  await input.clear()
  await input.pressSequentially(text)
}

/** Firefox reports this for each request that the service worker was answering when its page ended. */
const cutOff = /^error: Failed to load .* A ServiceWorker intercepted the request and encountered an unexpected error/

/**
 * Runs a step that replaces the document. The requests that it cuts off are no problems. Do not use it offline, where
 * the same error can mean that the worker lacks a file.
 */
const leavePage = async ({ problems }: Visit, step: () => Promise<unknown>): Promise<void> => {
  const before = problems.length
  await step()
  problems.push(...problems.splice(before).filter((problem) => !cutOff.test(problem)))
}

export const chooseOwn = async (page: Page, name: string): Promise<void> => {
  await button(page, /your pages and accounts$/).click()
  await page.getByRole("menuitem", { name }).click()
}

const chooseForPost = async (page: Page, text: string, name: string): Promise<void> => {
  await postWith(page, text).getByRole("button", { name: "More" }).click()
  await page.getByRole("menuitem", { name, exact: true }).click()
}

const send = async (page: Page, text: string, label = "Post"): Promise<void> => {
  await enter(field(page), text)
  await button(page, label).click()
  await field(page).waitFor({ state: "detached" })
}

export const writeDraft = async (page: Page): Promise<void> => {
  await goTo(page, "Write")
  await enter(field(page), "My secret")
  await page.keyboard.press("Escape")
  await field(page).waitFor({ state: "detached" })
}

export const hasDraft = (page: Page): Promise<boolean> =>
  page.evaluate("JSON.stringify(localStorage).includes('My secret')")

const signUp = async ({ page }: Visit, name: string): Promise<void> => {
  await page.getByRole("link", { name: "Create account" }).click()
  await enter(page.getByLabel("Username"), name)
  await enter(page.getByLabel("Email address"), `${name}@rookery.example`)
  await enter(page.getByLabel("Password"), password)
  await page.getByRole("checkbox").check()
  await button(page, "Create account").click()
  await button(page, "Skip").click()
  await page.getByText("Your timeline is empty").waitFor()
}

const follow = async ({ page }: Visit, name: string): Promise<void> => {
  await openSearch(page)
  await enter(page.getByRole("main").getByRole("searchbox"), name)
  await page.keyboard.press("Enter")
  await page.getByRole("heading", { name: "People" }).waitFor()
  const followed = page.waitForResponse("**/follow")
  await page.locator("main .person:visible", { hasText: `@${name}` }).getByRole("button", {
    name: "Follow",
    exact: true
  }).click()
  await followed
  await goTo(page, "Home")
}

export const describeJourney = (site: () => Site) => describe("two people, one at a desk and one with a phone", () => {
  let ines: Visit
  let theo: Visit

  afterEach(() => assert.deepStrictEqual([...ines.problems.splice(0), ...theo.problems.splice(0)], []))

  it("sign up, and are not alone", async () => {
    ines = await visit(site(), "/", withWorker)
    theo = await visit(site(), "/", {
      ...withWorker,
      viewport: { width: 390, height: 844 },
      isMobile: true,
      hasTouch: true
    })
    await Promise.all([signUp(ines, "ines"), signUp(theo, "theo")])
    await theo.page.getByRole("heading", { name: "Who to follow" }).waitFor()
    // Which posts are popular depends on when the trends were computed.
    await theo.page.locator("main .post:visible").first().waitFor()
    assert.strictEqual(await theo.page.getByRole("heading", { name: "Popular in your community" }).count(), 0)
  })

  it("follow each other, and see a post with a picture arrive", async () => {
    await Promise.all([follow(ines, "theo"), follow(theo, "ines")])
    await goTo(ines.page, "Write")
    await ines.page.locator("input[type=file]").setInputFiles({
      name: "river.jpg",
      mimeType: "image/jpeg",
      buffer: await landscape(0)
    })
    // In Firefox, keys press buttons only in the active window.
    await ines.page.bringToFront()
    await button(ines.page, "Describe (picture 1)").press("Enter")
    await enter(ines.page.getByLabel("What’s in the picture?"), "A river")
    await button(ines.page, "Done").click()
    await send(ines.page, "A heron by the river")
    await until(theo.page, "document.querySelector('img[alt=\"A river\"]')?.naturalWidth > 0")
    assert.strictEqual(await button(theo.page, "1 new post").count(), 0, "an empty Home fills at once")
  })

  it("reply, like, and get notified", async () => {
    const post = postWith(theo.page, "A heron")
    await post.getByRole("link", { name: "Reply" }).click()
    await send(theo.page, "@ines I saw it too")
    await post.getByRole("button", { name: "Like" }).click()
    assert.strictEqual(await post.getByRole("button", { name: "Unlike, 1" }).getAttribute("aria-pressed"), "true")
    await hasTitle(ines.page, /^\(3\) Home$/)
    await goTo(ines.page, "Notifications")
    await ines.page.getByText("theo liked your post").waitFor()
    await postWith(ines.page, "I saw it too").waitFor()
    await hasTitle(ines.page, /^Notifications$/)
    await goTo(ines.page, "Home")
  })

  it("edit and delete, which the other sees at once", async () => {
    await chooseForPost(ines.page, "A heron", "Edit")
    await send(ines.page, "Two herons by the river", "Save")
    await postWith(theo.page, "Two herons").waitFor()
    assert.strictEqual(await postWith(theo.page, "A heron").count(), 0)
    await postWith(ines.page, "I saw it too").waitFor()
    await chooseForPost(theo.page, "I saw it too", "Delete")
    const deletion = theo.page.waitForRequest((request) => request.method() === "DELETE")
    await button(theo.page, "Delete").click()
    const request = await deletion
    // Playwright gets no request bodies from Firefox.
    if (isChromium(theo.page)) assert.deepStrictEqual(request.postDataJSON(), { delete_media: true })
    await postWith(ines.page, "I saw it too").waitFor({ state: "detached" })
  })

  it("vote", async () => {
    await goTo(ines.page, "Write")
    await button(ines.page, "Add a poll").click()
    await enter(ines.page.getByLabel("Option 1"), "Saturday")
    await enter(ines.page.getByLabel("Option 2"), "Sunday")
    await send(ines.page, "When do we go?")
    await theo.page.getByLabel("Sunday").check()
    await button(theo.page, "Vote").click()
    assert.match(await theo.page.locator(".poll-option", { hasText: "Sunday" }).innerText(), /✓\s+100%/)
  })

  it("make a list, which is still there after a reload", async () => {
    const { page } = ines
    await goTo(page, "Lists")
    await button(page, "New list").last().click()
    await enter(page.getByRole("dialog").getByLabel("Name"), "Birds")
    await page.getByRole("dialog").getByRole("button", { name: "New list" }).click()
    await enter(page.getByLabel("Search for people to add"), "kenji")
    await button(page, "Add").click()
    await enter(page.getByLabel("Search for people to add"), "")
    await button(page, "Remove").waitFor()
    await goTo(page, "Lists")
    await page.getByRole("main").getByRole("link", { name: "Birds" }).click()
    await postWith(page, "朝の鴨川").waitFor()
    await leavePage(ines, () => page.reload())
    await postWith(page, "朝の鴨川").waitFor()
    assert.strictEqual(await postWith(page, "herons").count(), 0)
  })

  it("read on offline, and get what they missed when they are back", async () => {
    const { page, problems } = theo
    await page.context().setOffline(true)
    await page.reload()
    await page.getByText("Offline. Showing what was loaded.").waitFor()
    await postWith(page, "When do we go?").waitFor()
    assert.strictEqual(await page.getByRole("alert").count(), 0)
    await goTo(ines.page, "Write")
    await send(ines.page, "Sunday it is")
    // The returning network loses the first read. The offline copy must not take its place.
    await page.context().route(/timelines\/home/, (route) => route.abort("internetdisconnected"), { times: 1 })
    await page.context().setOffline(false)
    await postWith(page, "Sunday it is").waitFor()
    assert.deepStrictEqual(
      problems.splice(0).filter((problem) =>
        !/net::ERR_(?:FAILED|INTERNET_DISCONNECTED)|NS_ERROR_(?:ABORT|OFFLINE)/.test(problem)
      ),
      []
    )
    assert.strictEqual(await page.getByText("Offline.").count(), 0)
  })

  it("log out, and leave no timeline and no draft in the browser", async () => {
    const copies =
      "caches.open('answers').then((cache) => cache.keys()).then((keys) => keys.map(({ url }) => url).join())"
    for (const person of [ines, theo]) {
      const { close, page } = person
      assert.include(await page.evaluate<string>(copies), "timelines/home")
      await writeDraft(page)
      await leavePage(person, async () => {
        await chooseOwn(page, "Log out")
        await page.getByRole("heading", { name: "Welcome to Testville" }).waitFor()
      })
      assert.notInclude(await page.evaluate<string>(copies), "timelines/home")
      assert.isFalse(await hasDraft(page))
      await close()
    }
  })
})
