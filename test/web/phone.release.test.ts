/** Tests the web app on a phone. Chromium imitates what iOS does differently. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import type { Locator, Page } from "playwright-core"
import { makeClips } from "../video/MakeClips.ts"
import { choose, isAccessible, openAudience, openTools, press, sees, send, textBox, useTool } from "./PageSteps.ts"
import { openKeyboard, phone, withoutPushService } from "./Phone.ts"
import { callAs, postWith, soon, until, useSite, visitAs, withWorker } from "./Site.ts"

const site = useSite()

const write = async (name: string, status: string, more = {}) =>
  (await callAs(site(), name, "POST", "statuses", { status, ...more }))["id"]!

const open = async (name: string, path: string, script = "", options = {}) => {
  const visited = await visitAs(site(), name, "/about", { ...phone, ...options })
  await visited.page.addInitScript(`navigator.setAppBadge = async (count) => { window.badge = count }; ${script}`)
  await visited.page.goto(path)
  return visited
}

/** The badge is among the parts of the app that load late. */
const isComplete = (page: Page) => until(page, "window.badge !== undefined")

const isBetween = (top: number, bottom: number, locator: Locator) =>
  soon(async () => {
    const { height, y } = (await locator.boundingBox())!
    assert.isAtLeast(y, top - 1)
    assert.isAtMost(y + height, bottom + 1)
  })

describe("a keyboard", () => {
  it("leaves the composer, its tools and the emoji in sight", async () => {
    const { close, page } = await open("ada", "/write")
    await textBox(page).fill("A line\n".repeat(20))
    await openKeyboard(page, 60)
    await isBetween(60, 604, page.getByRole("button", { name: "Add a poll" }))
    await isBetween(-1_000, 560, textBox(page))
    assert.isTrue(await textBox(page).evaluate((one) => one.matches(":focus")))
    await openAudience(page)
    await isBetween(60, 604, page.getByLabel("Who can quote"))
    await openTools(page)
    for (const one of [send(page), page.getByLabel("Language"), page.locator(".main-tools")]) {
      await isBetween(60, 604, one)
    }
    await press(page, "Add an emoji")
    await isBetween(60, 604, page.locator(".emoji-picker"))
    await close()
  })

  it("leaves room for the text, since a panel closes when the writer moves on", async () => {
    const { close, page } = await open("ada", "/write")
    const choices = () => Promise.all(["Who can quote", "Language"].map((name) => page.getByLabel(name).count()))
    await openAudience(page)
    await openTools(page)
    assert.deepStrictEqual(await choices(), [0, 1])
    await openAudience(page)
    await page.getByLabel("Who can reply").selectOption("followers")
    assert.deepStrictEqual(await choices(), [1, 0])
    await textBox(page).tap()
    assert.deepStrictEqual(await choices(), [0, 0])
    await openTools(page)
    await textBox(page).pressSequentially("Hello")
    assert.deepStrictEqual([await choices(), await textBox(page).inputValue()], [[0, 0], "Hello"])
    await close()
  })

  it("does not hide the field that a tool adds", async () => {
    const { close, page } = await open("ada", "/write")
    await textBox(page).fill("A line\n".repeat(30))
    await openKeyboard(page)
    await press(page, "Add a poll")
    await isBetween(100, 500, page.locator(".draft-option").first())
    await useTool(page, "Add a content warning")
    await isBetween(100, 500, page.getByRole("textbox", { name: "Content warning" }))
    await useTool(page, "Post later")
    await isBetween(100, 500, page.locator(".time-field input"))
    assert.strictEqual(await page.locator(".time-field:focus-within").count(), 1)
    await close()
  })

  it("leaves a chat, a dialog and a reply's tools in sight", async () => {
    const { close, page } = await open("ada", "/conversations/@kenji")
    await page.getByLabel("Write a message").focus()
    await openKeyboard(page, 100)
    await isBetween(100, 644, page.locator(".chat"))
    assert.isTrue(await page.getByLabel("Write a message").isVisible())

    const id = await write("kenji", "A line\n".repeat(11))
    for (const text of ["One", "Two", "Three"]) await write("sam", text, { in_reply_to_id: id })
    await page.goto(`/@kenji/${id}`)
    await postWith(page, "Three").waitFor()
    await page.getByLabel("Write your reply").focus()
    await until(page, "document.activeElement.matches('textarea')")
    await openKeyboard(page)
    await isBetween(0, 544, send(page))
    await page.locator(".post-main").getByRole("button", { name: "More", exact: true }).click()
    await page.getByRole("menuitem", { name: /^Report/ }).click()
    await isBetween(0, 544, page.locator(".dialog:not(.sheet)"))
    await close()
  })

  it("finds no field so small that iOS would zoom", async () => {
    const { close, page } = await open("ada", "/about", `localStorage["rookery-text-size"] = "small"`)
    for (const path of ["/search", "/settings/profile", "/conversations/@kenji", "/write"]) {
      await page.goto(path)
      await page.locator("main :is(input, textarea):visible").first().waitFor()
      if (path === "/write") await press(page, "Add a poll").then(() => openAudience(page))
      const sizes = await page.evaluate<Array<number>>(
        `[...document.querySelectorAll("input, select, textarea")].map((one) => parseFloat(getComputedStyle(one).fontSize))`
      )
      assert.isAtLeast(Math.min(...sizes), 16, path)
    }
    await close()
  })

  it("picks nothing with the Enter that ends Japanese input in Safari", async () => {
    const { close, page } = await open("ada", "/write")
    const endInput = (field: Locator) => field.dispatchEvent("keydown", { key: "Enter", keyCode: 229 })
    await textBox(page).pressSequentially("@ken")
    await page.getByRole("option", { name: "@kenji" }).waitFor()
    await endInput(textBox(page))
    await press(page, "Add an emoji")
    await page.getByLabel("Search emoji").fill("penguin")
    await page.getByRole("button", { name: "penguin" }).waitFor()
    await endInput(page.getByLabel("Search emoji"))
    assert.strictEqual(await textBox(page).inputValue(), "@ken")
    await close()
  })
})

describe("while one reads", () => {
  const topOf = async (locator: Locator) => {
    await locator.page().evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")
    return (await locator.boundingBox())!.y
  }
  const scrollTo = (locator: Locator) => locator.evaluate((one) => one.scrollIntoView()).then(() => topOf(locator))

  it("a new message moves a chat only at its end", async () => {
    const message = (text: string) => write("omar", `@ada ${text}\n.\n.\n.\n.`, { visibility: "direct" })
    for (let i = 0; i < 10; i++) await message(`Message ${i}`)
    const { close, page } = await open("ada", "/conversations/@omar")
    const list = page.locator(".chat-list")
    // As in Safari.
    await page.evaluate(`document.styleSheets[0].insertRule("* { overflow-anchor: none }")`)
    const before = await scrollTo(list.getByText("Message 2"))
    await message("Meanwhile")
    await sees(page, "Meanwhile")
    assert.closeTo(await topOf(list.getByText("Message 2")), before, 1)
    await list.evaluate((one) => one.scrollTo(0, 0))
    await message("At the end")
    await isBetween(0, 740, list.getByText("At the end"))
    await close()
  })

  it("a new message pushes no old one out of a long chat", async () => {
    const message = (i: number) => write("lena", `@kenji Line ${i}.`, { visibility: "direct" })
    const ids: Array<string> = []
    while (ids.length < 43) ids.push(await message(ids.length))
    const { close, page } = await open("kenji", "/conversations/@lena")
    const line = (i: number) => page.getByRole("log").getByText(`Line ${i}.`)
    for (const read of [line(4), line(15)]) {
      const before = await scrollTo(read)
      ids.push(await message(ids.length))
      await line(ids.length - 1).waitFor()
      assert.closeTo(await topOf(read), before, 1)
    }
    assert.strictEqual(await line(3).count(), 1)
    await callAs(site(), "lena", "DELETE", `statuses/${ids[3]}`)
    await line(3).waitFor({ state: "detached" })
    await press(page, "Show earlier messages")
    await line(0).waitFor()
    assert.strictEqual(await page.getByRole("log").getByText(/Line \d/).count(), 44)
    await close()
  }, 120_000)

  it("a chat shows both a new message and the earlier ones, whichever was asked for first", async () => {
    const message = (text: string) => write("omar", `@kenji ${text}.`, { visibility: "direct" })
    for (let i = 0; i < 41; i++) await message(`Old ${i}`)
    for (const isEarlierFirst of [true, false]) {
      const { close, page } = await open("kenji", "/conversations/@omar", "", { serviceWorkers: "block" })
      const line = (text: string) => page.getByRole("log").getByText(`${text}.`)
      await line("Old 40").waitFor()
      await isComplete(page)
      await page.waitForLoadState("networkidle")
      const held = Promise.withResolvers<void>()
      await page.route(/conversations\/statuses/, (route) => held.promise.then(() => route.continue()))
      const steps = [() => press(page, "Show earlier messages"), () => message(`New ${isEarlierFirst}`)]
      const [first, second] = isEarlierFirst ? steps : steps.toReversed()
      await Promise.all([page.waitForRequest(/conversations\/statuses/), first()])
      await second()
      // The second request would come within this time, and replace the first.
      await page.waitForTimeout(1_000)
      held.resolve()
      await Promise.all([line("Old 0").waitFor(), line(`New ${isEarlierFirst}`).waitFor()])
      assert.strictEqual(await page.getByRole("log").getByText(/Old \d/).count(), 41)
      await close()
    }
  }, 120_000)

  it("a reply that comes or goes above moves no thread", async () => {
    const id = await write("ada", "Which bird?")
    const replies: Array<string> = []
    for (let i = 0; i < 9; i++) replies.push(await write("lena", `Guess ${i}\n.\n.\n.\n.`, { in_reply_to_id: id }))
    const { close, page } = await open("ada", `/@ada/${id}`)
    await isComplete(page)
    // The second one is at the end of the page, where the browser scrolls too.
    for (const read of [postWith(page, "Guess 3"), postWith(page, "Guess 8")]) {
      const before = await scrollTo(read)
      const live = await write("kenji", "@ada Surely not", { in_reply_to_id: replies[0] })
      await postWith(page, "Surely not").waitFor()
      assert.closeTo(await topOf(read), before, 1)
      await callAs(site(), "kenji", "DELETE", `statuses/${live}`)
      await postWith(page, "Surely not").waitFor({ state: "detached" })
      assert.closeTo(await topOf(read), before, 1)
    }
    await close()
  })

  it("a block that grows above Home moves no post", async () => {
    const { close, page } = await open("noor", "/")
    await isComplete(page)
    const href = await page.locator("main .post").nth(3).getAttribute("data-href")
    const read = page.locator(`.post[data-href="${href}"]`).first()
    const before = await scrollTo(read)
    await page.locator("main .page-header").evaluate(({ style }) => style.setProperty("margin-bottom", "120px"))
    assert.closeTo(await topOf(read), before, 1)
    await close()
  })

  it("a video pauses out of view", async () => {
    const buffer = await Effect.runPromise(Effect.scoped(Effect.flatMap(makeClips, (clips) => clips.made("plain.mp4"))))
    const { close, page } = await open("ada", "/write")
    await page.locator("input[type=file]").setInputFiles({ name: "flag.mp4", mimeType: "video/mp4", buffer })
    await send(page).click()
    const video = page.locator("main .post video")
    await isBetween(0, 844, video)
    await video.evaluate((one) => Object.assign(one, { loop: true }).play())
    assert.isFalse(await video.evaluate((one) => one.paused))
    await video.evaluate((one) => one.ownerDocument.defaultView.scrollBy(0, one.getBoundingClientRect().bottom + 50))
    await until(page, "document.querySelector('main .post video').paused")
    await close()
  })

  it("a poll ends, and shows its final totals", async () => {
    const id = await write("lena", "Tea?", { poll: { options: ["Yes", "No"], expires_in: 300 } })
    const { close, page } = await open("sam", `/@lena/${id}`)
    await page.getByRole("button", { name: "Vote" }).waitFor()
    const { poll } = await callAs(site(), "ada", "GET", `statuses/${id}`)
    await callAs(site(), "ada", "POST", `polls/${poll.id}/votes`, { choices: [0] })
    await page.clock.setSystemTime(Date.now() + 540_000)
    await soon(async () => {
      await page.evaluate(`document.dispatchEvent(new Event("visibilitychange"))`)
      assert.match(await page.locator(".post-poll").innerText(), /100%[^·]*· Final results/)
    })
    assert.strictEqual(await page.getByRole("button", { name: "Vote" }).count(), 0)
    await close()
  })
})

it("has a calm composer, in which every choice that differs from the default stays visible", async () => {
  const { close, page, problems } = await open("marta", "/write")
  const tools = () => page.locator(".composer-footer button").evaluateAll((all) => all.map((one) => one.ariaLabel))
  await textBox(page).fill("Hallo")
  assert.deepStrictEqual((await tools()).slice(1), ["Add a poll", "Add an emoji", "More"])
  assert.strictEqual(await page.getByRole("combobox").count(), 0)
  await openAudience(page)
  await page.getByLabel("Who can see it").selectOption("unlisted")
  await page.getByLabel("Who can reply").selectOption("followers")
  await page.getByLabel("Who can quote").selectOption("nobody")
  await useTool(page, "Add a content warning")
  await openTools(page)
  await page.getByLabel("Language").selectOption("de")
  await isAccessible(page)
  await page.reload()
  await sees(page, "Followers can reply · No quotes")
  assert.include(await tools(), "Remove content warning")
  assert.strictEqual(await page.getByRole("combobox").inputValue(), "de")
  const [answer] = await Promise.all([page.waitForResponse("**/api/v1/statuses"), send(page).click()])
  assert.include(await answer.json(), { visibility: "unlisted", reply_policy: "followers", language: "de" })
  assert.deepStrictEqual(problems, [])
  await close()
}, 120_000)

it("opens a post's menu as a sheet that begins with Share, Edit and Delete", async () => {
  const path = `/@sam/${await write("sam", "Mind the gap")}`
  const { close, page, problems } = await open(
    "sam",
    path,
    "navigator.share = async ({ url }) => { window.shared = url }"
  )
  const items = page.getByRole("menuitem")
  await press(page, "More")
  await soon(async () => assert.deepStrictEqual((await items.allInnerTexts()).slice(0, 3), ["Share", "Edit", "Delete"]))
  await isBetween(780, 844, page.getByRole("button", { name: "Cancel" }))
  await isAccessible(page)
  await page.goBack()
  await press(page, "More")
  await choose(page, "Share")
  assert.strictEqual(await page.evaluate("shared"), site().url + path)
  await press(page, "More")
  await choose(page, "Delete")
  await press(page, "Delete")
  await sees(page, "Deleted")
  assert.deepStrictEqual(problems.filter((one) => !one.includes("404")), [])
  await close()
}, 120_000)

it("offers the Home Screen and push once, on the third day", async () => {
  const unasked = `Object.defineProperty(Notification, "permission", { value: "default" })
    Notification.requestPermission = async () => "granted"; ${withoutPushService}`
  const { close, page } = await open("marta", "/", unasked, withWorker)
  const offersOn = async (day: number) => {
    await page.clock.setSystemTime(Date.now() + day * 86_400_000)
    await page.reload()
    await isComplete(page)
    return page.getByRole("region", { name: "Add this app to your Home Screen" }).count()
  }
  await isComplete(page)
  assert.deepStrictEqual([await offersOn(2), await offersOn(4)], [0, 1])
  await isAccessible(page)
  await press(page, "Notify me on this device")
  await sees(page, "Push notifications are on")
  assert.strictEqual(await offersOn(6), 0)
  await close()
}, 120_000)

it("counts what is unread on its icon, also while it is closed", async () => {
  const { close, page } = await open("noor", "/about", "", withWorker)
  await isComplete(page)
  await until(page, "navigator.serviceWorker.controller !== null")
  const count = await page.evaluate<number>("badge") + 2
  await write("ada", "@noor In public")
  await write("omar", "@noor In private", { visibility: "direct" })
  await until(page, `badge === ${count}`)
  await until(page, `caches.match("/badge").then((saved) => saved?.json()).then((saved) => saved?.count === ${count})`)
  const worker = page.context().serviceWorkers()[0]!
  await page.goto("about:blank")
  const pushes = [["noor", 1], ["noor", 1], ["ada", 2], ["noor", 3]]
    .map(([name, notification_id]) => ({ account_id: site().seeded.people.get(name)!.id, notification_id }))
  // Chromium's headless shell shows no notifications.
  const badges = await worker.evaluate(`(async () => {
    const [shown, badges] = [[], []]
    registration.showNotification = async (_, { tag }) => shown.push(tag)
    registration.getNotifications = async ({ tag }) => shown.filter((one) => one === tag)
    navigator.setAppBadge = async (count) => badges.push(count)
    for (const message of ${JSON.stringify(pushes)}) {
      await new Promise((waitUntil) => dispatchEvent(Object.assign(new Event("push"), { data: { json: () => message }, waitUntil })))
    }
    return badges
  })()`)
  assert.deepStrictEqual(badges, [count + 1, count + 2])
  await close()
})
