/**
 * Three people's first day on an empty server, in three browsers, with Back at every step. Each step continues where
 * the one before ended.
 */
import { afterEach, assert, describe, it } from "@effect/vitest"
import type { BrowserContextOptions, Locator, Page } from "playwright-core"
import sharp from "sharp"
import { seriousProblems } from "./Accessibility.ts"
import { openSearch } from "./PageSteps.ts"
import { portrait } from "./Pictures.ts"
import { makeCall, password } from "./Seed.ts"
import { hasTitle, postWith, soon, until, useSite, type Visit, visit, withWorker } from "./Site.ts"

const site = useSite({ isEmpty: true, isStory: true })

const phone = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }

const button = (page: Locator | Page, name: string | RegExp) => page.getByRole("button", { name, exact: true })
const mainMenu = (page: Page) => page.getByRole("navigation", { name: "Main menu" })
const goTo = (page: Page, name: string) => mainMenu(page).getByRole("link", { name }).click()
const overlays = (page: Page) => page.locator("dialog[open], [role=dialog], [role=menu]")
const shown = (page: Page, selector: string) => page.locator(`main ${selector}:visible`)
const isAt = (page: Page, path: string) => soon(() => assert.strictEqual(new URL(page.url()).pathname, path))

/** Waits until the browser has left the entries of closed overlays. People are slower than that. */
const rests = (page: Page) => until(page, "(history.state.depth ?? 0) === 0")

/** Presses Back. The page at `path` must follow, with nothing above it, and take clicks. */
const back = async (page: Page, path: string): Promise<void> => {
  await page.goBack()
  await isAt(page, path)
  await soon(async () => assert.strictEqual(await overlays(page).count(), 0))
  await rests(page)
  await mainMenu(page).getByRole("link", { name: "Messages" }).click({ trial: true })
}

/** Opens an overlay, and closes it with Back. */
const peek = async (page: Page, opener: Locator): Promise<void> => {
  const { pathname } = new URL(page.url())
  await opener.click()
  await overlays(page).first().waitFor()
  await back(page, pathname)
}

/** A screenshot of a long chat. */
const tallPicture = (): Promise<Buffer> => {
  const lines = Array.from(
    { length: 100 },
    (_, i) =>
      `<rect x="${40 + (i % 2) * 300}" y="${20 + i * 90}" width="700" height="60" rx="20" fill="hsl(${
        i * 3
      } 60% 60%)"/>`
  )
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="1080" height="9000">${lines.join("")}</svg>`
  return sharp(Buffer.from(svg)).flatten({ background: "white" }).jpeg().toBuffer()
}

const picture = (page: Page) => page.getByRole("dialog").getByRole("img", { name: "Our chat" })
const widthOf = async (page: Page) => (await picture(page).boundingBox())!.width
const hasWidth = (page: Page, width: number) => soon(async () => assert.closeTo(await widthOf(page), width, 2))

describe("the first day of three people", () => {
  const visits: Array<Visit> = []
  let ada: Page
  let bo: Page
  let cleo: Page

  afterEach(() => assert.deepStrictEqual(visits.flatMap(({ problems }) => problems.splice(0)), []))

  /** Signs up, and stops at the last of the first steps. */
  const signUp = async (username: string, name: string, options?: BrowserContextOptions): Promise<Page> => {
    const visited = await visit(site(), "/", { ...withWorker, ...options })
    visits.push(visited)
    const { page } = visited
    await page.getByRole("link", { name: "Create account" }).first().click()
    await page.getByLabel("Username").fill(username)
    await page.getByLabel("Email address").fill(`${username}@rookery.example`)
    await page.getByLabel("Password").fill(password)
    await page.getByRole("checkbox").check()
    await button(page, "Create account").click()
    await page.getByRole("textbox", { name: "Name", exact: true }).fill(name)
    await button(page, "Next").click()
    await page.getByText("Step 2 of 3").waitFor()
    await back(page, "/welcome")
    assert.strictEqual(await page.getByRole("textbox", { name: "Name", exact: true }).inputValue(), name)
    await page.goForward()
    await page.getByRole("heading", { name: "Add a picture" }).waitFor()
    await button(page, "Next").click()
    await page.getByRole("heading", { name: "Follow a few people" }).waitFor()
    return page
  }

  it("Ada signs up", async () => {
    ada = await signUp("ada", "Ada")
    await button(ada, "Done").click()
    await isAt(ada, "/")
    assert.lengthOf(await button(ada, "Ada: your pages and accounts").all(), 1)
  })

  it("Bo and Cleo sign up", async () => {
    ;[bo, cleo] = await Promise.all([signUp("bo", "Bo", phone), signUp("cleo", "Cleo")])
    for (const page of [bo, cleo]) await button(page, "Done").click()
    for (const page of [ada, bo, cleo]) await page.getByText("Your timeline is empty").waitFor()
    assert.lengthOf(await button(bo, "Bo: your pages and accounts").all(), 1)
  })

  it("each finds and follows the others", async () => {
    const follow = async (page: Page, ...names: ReadonlyArray<string>): Promise<void> => {
      for (const name of names) {
        await openSearch(page)
        await page.getByRole("main").getByRole("searchbox").fill(name)
        await page.keyboard.press("Enter")
        await page.getByRole("heading", { name: "People" }).waitFor()
        await shown(page, `.person a[href="/@${name}"]`).last().click()
        const followed = page.waitForResponse("**/follow")
        await button(shown(page, ".profile"), "Follow").click()
        await followed
        await back(page, "/search")
        await button(shown(page, ".person").filter({ hasText: `@${name}` }), "Following").waitFor()
        await back(page, page === bo ? "/explore" : "/search")
        await back(page, "/")
      }
    }
    await Promise.all([follow(ada, "bo", "cleo"), follow(bo, "ada", "cleo"), follow(cleo, "ada", "bo")])
    await soon(async () => assert.strictEqual(await ada.title(), "(1) Home", "both follows are one notification"))
  })

  it("Ada posts a tall and a wide picture, and Back keeps her draft", async () => {
    await goTo(ada, "Write")
    await ada.getByLabel("Text of the post").fill("How it all began")
    await back(ada, "/")
    await ada.goForward()
    assert.strictEqual(await ada.getByLabel("Text of the post").inputValue(), "How it all began")
    const tall = await tallPicture()
    const files = [tall, await sharp(tall).rotate(-90).toBuffer()]
      .map((buffer, i) => ({ name: `${i}.jpg`, mimeType: "image/jpeg", buffer }))
    await ada.getByRole("dialog").locator("input[type=file]").setInputFiles(files)
    await button(ada, "Describe (picture 2)").waitFor()
    await button(ada, "Describe (picture 1)").press("Enter")
    await ada.getByLabel("What’s in the picture?").fill("Our chat")
    await button(ada.getByRole("dialog"), "Done").click()
    await button(ada, "Post").click()
    await isAt(ada, "/")
    await postWith(ada, "How it all began").waitFor()
    await Promise.all([bo, cleo].map((page) => postWith(page, "How it all began").waitFor()))
  })

  it("Cleo reads it at a desk, and leaves the viewer in every way", async () => {
    await goTo(cleo, "Explore")
    await cleo.locator(".tabs:visible a[href='/public']").click()
    await postWith(cleo, "How it all began").locator(".post-author").click()
    await isAt(cleo, "/@ada")
    const preview = shown(cleo, ".picture").first()
    await preview.getByText("Long picture").waitFor()
    const open = async (): Promise<void> => {
      await preview.click()
      await hasWidth(cleo, 720)
    }
    await open()
    assert.deepStrictEqual(await seriousProblems(cleo), [])
    await cleo.keyboard.press("PageDown")
    await until(cleo, "document.querySelector('.viewer-frame').scrollTop > 500")
    await button(cleo, "Zoom in").click()
    await hasWidth(cleo, 1_080)
    await cleo.keyboard.press("-")
    await hasWidth(cleo, 720)
    await cleo.mouse.move(640, 400)
    await cleo.keyboard.down("Control")
    await cleo.mouse.wheel(0, -100)
    await cleo.keyboard.up("Control")
    await soon(async () => assert.isAbove(await widthOf(cleo), 800))
    await button(cleo, "Next").click()
    await cleo.getByText("2 of 2").waitFor()
    const panorama = cleo.locator(".viewer img").last()
    await soon(async () => assert.include(await panorama.boundingBox(), { x: 0, height: 720 }))
    await cleo.mouse.move(640, 400)
    await cleo.mouse.wheel(0, 300)
    await until(cleo, "document.querySelectorAll('.viewer-frame')[1].scrollLeft === 300")
    await cleo.mouse.down()
    await cleo.mouse.move(540, 400)
    await cleo.mouse.up()
    await until(cleo, "document.querySelectorAll('.viewer-frame')[1].scrollLeft === 400")
    await back(cleo, "/@ada")
    assert.isTrue(await preview.evaluate((link) => link.matches(":focus")), "the focus returns")

    await cleo.evaluate("new Promise((done) => (addEventListener('popstate', () => done()), history.forward()))")
    await rests(cleo)
    await open()
    await cleo.keyboard.press("Escape")
    await rests(cleo)
    await open()
    await cleo.reload()
    await rests(cleo)
    await open()
    await cleo.evaluate("history.go(-2)")
    await isAt(cleo, "/public")
    await back(cleo, "/explore")
    await back(cleo, "/")
  })

  it("Bo reads it on a phone, and zooms with two fingers", async () => {
    await shown(bo, ".picture").first().tap()
    await hasWidth(bo, 390)
    const browser = await bo.context().newCDPSession(bo)
    for (const [type, spread] of [["touchStart", 50], ["touchMove", 75], ["touchMove", 100]] as const) {
      const touchPoints = [{ x: 195 - spread, y: 400, id: 0 }, { x: 195 + spread, y: 400, id: 1 }]
      await browser.send("Input.dispatchTouchEvent", { type, touchPoints })
    }
    await browser.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] })
    await hasWidth(bo, 780)
    assert.strictEqual(await bo.evaluate("visualViewport.scale"), 1, "only the picture has grown")
    await back(bo, "/")
  })

  it("menus and dialogs close with Back, and leave no step behind", async () => {
    await postWith(bo, "How it all began").locator(".post-author").click()
    await peek(bo, button(bo, "Options for Ada"))
    await button(bo, "Options for Ada").click()
    await peek(bo, bo.getByRole("menuitem", { name: /^Mute/ }))
    await button(bo, /your pages and accounts$/).click()
    await bo.getByRole("menuitem", { name: "Bookmarks" }).click()
    await isAt(bo, "/bookmarks")
    await back(bo, "/@ada")
    await back(bo, "/")
    await peek(bo, button(postWith(bo, "How it all began"), "More"))
    await button(bo, /your pages and accounts$/).click()
    await bo.getByRole("menuitem", { name: "Add an account" }).click()
    await bo.getByLabel("Password").waitFor()
    await back(bo, "/")
    assert.strictEqual(await postWith(bo, "How it all began").count(), 1)
  })

  it("Bo and Cleo like it, Bo reposts it, and Cleo replies", async () => {
    for (const page of [bo, cleo]) await button(postWith(page, "How it all began"), /^Like/).click()
    await peek(bo, button(postWith(bo, "How it all began"), "Repost"))
    await button(postWith(bo, "How it all began"), "Repost").click()
    await bo.getByRole("menuitem", { name: "Repost" }).click()
    const reply = postWith(cleo, "How it all began").getByRole("link", { name: "Reply" })
    await peek(cleo, reply)
    await reply.click()
    await cleo.getByLabel("Text of the post").fill("@ada I remember that day")
    await button(cleo, "Add an emoji").click()
    await cleo.getByLabel("Search emoji").waitFor()
    await cleo.goBack()
    await cleo.getByLabel("Search emoji").waitFor({ state: "detached" })
    assert.strictEqual(await cleo.getByLabel("Text of the post").inputValue(), "@ada I remember that day")
    await button(cleo.getByRole("dialog"), /^(Reply|Post)$/).click()
    await isAt(cleo, "/")
  })

  it("Ada is told of each thing once, and reacts", async () => {
    await hasTitle(ada, /^\(4\) Home$/)
    await button(postWith(ada, "How it all began"), "Like, 2").waitFor()
    await goTo(ada, "Notifications")
    await ada.getByText("Bo reposted your post").waitFor()
    await postWith(ada, "I remember that day").waitFor()
    const lines = await shown(ada, ".notification p").allInnerTexts()
    assert.sameMembers(lines.map((line) => line.replace(/^(Bo|Cleo) and/, "Somebody and")), [
      "Somebody and 1 other followed you",
      "Somebody and 1 other liked your post",
      "Bo reposted your post"
    ])
    await button(postWith(ada, "I remember that day"), "Like").click()
    await postWith(ada, "I remember that day").locator(".post-time").click()
    await shown(ada, ".post-main").getByRole("button", { name: "Unlike, 1" }).waitFor()
    await postWith(ada, "How it all began").waitFor()
    await back(ada, "/notifications")
    await back(ada, "/")
    await goTo(cleo, "Notifications")
    await cleo.getByText("Ada liked your post").waitFor()
    await back(cleo, "/")
  })

  it("Bo writes to Ada about Cleo, who never sees it", async () => {
    await postWith(bo, "How it all began").first().locator(".post-author").click()
    await bo.getByRole("link", { name: "Message Ada" }).click()
    const line = (page: Page) => page.getByRole("textbox", { name: "Write a message" })
    await line(bo).fill("A surprise party for @cleo?")
    await back(bo, "/@ada")
    await bo.goForward()
    assert.strictEqual(await line(bo).inputValue(), "A surprise party for @cleo?")
    await button(bo, "Send").click()
    await button(bo, "Send without @cleo").click()
    const refusals = visits.find(({ page }) => page === bo)!.problems.splice(0)
    assert.match(refusals.join("\n"), /^.*422.*$/, "the server has refused the first attempt")

    await goTo(ada, "Messages")
    await shown(ada, "a").filter({ hasText: "A surprise party" }).click()
    await line(ada).fill("On Saturday")
    await button(ada, "Send").click()
    await bo.getByText("On Saturday").waitFor()
    await back(ada, "/conversations")
    await back(ada, "/")
    await back(bo, "/@ada")
    await back(bo, "/")
    await goTo(cleo, "Messages")
    await cleo.getByText("No messages yet").waitFor()
    await back(cleo, "/")
    for (const page of [ada, bo, cleo]) assert.strictEqual(await postWith(page, "surprise").count(), 0)
  })

  it("Ada changes her name and picture in another app, and everybody sees them", async () => {
    const token = await ada.evaluate<string>('/"token":"([^"]+)"/.exec(Object.values(localStorage).join())[1]')
    const form = new FormData()
    form.set("display_name", "Ada Birk")
    form.set("avatar", new Blob([new Uint8Array((await portrait("ada"))!)], { type: "image/png" }), "ada.png")
    const { avatar } = await makeCall(site().url)("PATCH", "/api/v1/accounts/update_credentials", token, form)
    await ada.reload()
    await button(ada, /^Ada Birk: your pages/).locator(`img[src="${avatar}"]`).waitFor()
    await postWith(cleo, "How it all began").first().locator(".post-time").first().click()
    await shown(cleo, ".post-main").getByText("Ada Birk").waitFor()
    await back(cleo, "/")
    const author = postWith(cleo, "How it all began").first().locator(".name")
    await soon(async () => assert.strictEqual(await author.innerText(), "Ada Birk"))
  })
})
