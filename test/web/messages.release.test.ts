/** Messages in a real browser: who gets them, and how they arrive. Also a visit in Chinese on a phone. */
import { assert, describe, it } from "@effect/vitest"
import type { Page } from "playwright-core"
import { seriousProblems } from "./Accessibility.ts"
import { callAs, soon, useSite, visit, visitAs } from "./Site.ts"

const site = useSite({ isStory: true })

const phone = {
  viewport: { width: 390, height: 800 },
  isMobile: true,
  hasTouch: true
} as const

const line = (page: Page) => page.getByRole("textbox", { name: "Write a message" })

const shows = (page: Page, texts: ReadonlyArray<string>): Promise<void> =>
  soon(async () => assert.deepStrictEqual(await page.locator(".bubble:visible .post-text").allTextContents(), texts))

const receivedBy = async (name: string): Promise<number> =>
  (await callAs(site(), name, "GET", "timelines/direct") as unknown as ReadonlyArray<unknown>).length

describe("a message", () => {
  it("reaches the chosen people at once, and others only if the writer adds them", async () => {
    const { close, page, problems } = await visitAs(site(), "marta", "/conversations")
    const ada = await visitAs(site(), "ada", "/about", phone)
    const badge = ada.page.locator(".menu a[href='/conversations'] .badge")

    await page.getByRole("link", { name: "New message" }).click()
    assert.isTrue(await page.getByRole("button", { name: "Next" }).isDisabled(), "nobody is chosen")
    await page.getByLabel("To", { exact: true }).fill("ad")
    await page.locator("main").getByRole("button", { name: "Ada Birk" }).click()
    await page.getByRole("button", { name: "Next" }).click()
    await line(page).fill("Between us, @lena is annoying")
    await line(page).press("Enter")
    await page.getByRole("heading", { name: "Send this to @lena too?" }).waitFor()
    await page.keyboard.press("Enter")
    assert.deepStrictEqual([await receivedBy("ada"), await receivedBy("lena")], [0, 0])
    await page.getByRole("button", { name: "Send without @lena" }).click()
    await shows(page, ["Between us, lena is annoying"])
    assert.strictEqual(await line(page).inputValue(), "")

    await soon(async () => assert.strictEqual(await badge.textContent(), "1"))
    await badge.click()
    await ada.page.getByRole("link", { name: "lena is annoying" }).click()
    await ada.page.getByText("This is the start of your conversation").waitFor()
    await badge.waitFor({ state: "detached" })
    await line(ada.page).fill("Be kind")
    await ada.page.getByRole("button", { name: "Send", exact: true }).click()
    await shows(page, ["Between us, lena is annoying", "Be kind"])

    // Another app starts a new thread, and deletes it again before the request that marks it as read arrives.
    const deleted = Promise.withResolvers()
    const marked = []
    await page.route("**/conversations/*/read", (route) => {
      marked.push(route.request().url())
      return deleted.promise.then(() => route.continue())
    })
    const { id } = await callAs(site(), "ada", "POST", "statuses", {
      status: "@marta from elsewhere",
      visibility: "direct"
    })
    for (const one of [page, ada.page]) await shows(one, ["Between us, lena is annoying", "Be kind", "from elsewhere"])
    const [newest] = await callAs(site(), "marta", "GET", "conversations")
    const tooLate = `${site().url}/api/v1/conversations/${newest.id}/read`
    await soon(() => assert.include(marked, tooLate))
    await callAs(site(), "ada", "DELETE", `statuses/${id}`)
    for (const one of [page, ada.page]) await shows(one, ["Between us, lena is annoying", "Be kind"])
    const refusal = page.waitForResponse(tooLate)
    deleted.resolve()
    assert.strictEqual((await refusal).status(), 404)
    assert.strictEqual(await receivedBy("lena"), 0)
    assert.deepStrictEqual(await seriousProblems(ada.page), [])
    assert.strictEqual(await page.getByText("That didn’t work").count(), 0)

    await line(page).fill("Coffee with @lena?")
    await line(page).press("Enter")
    await page.getByRole("button", { name: "Add @lena and send" }).click()
    await page.waitForURL("**/conversations/@ada,lena?people=*")
    await shows(page, ["Coffee with @lena?"])
    assert.strictEqual(await receivedBy("lena"), 1)
    // The browser logs each refusal that led to the question, and that of the late request.
    const isUnexpected = (problem) => !problem.includes("422") && !problem.endsWith(`(Not Found) ${tooLate}`)
    assert.deepStrictEqual([...problems, ...ada.problems].filter(isUnexpected), [])
    await Promise.all([close(), ada.close()])
  }, 120_000)

  it("starts on a profile, keeps its draft, and is not offered to somebody who would not get it", async () => {
    const { close, page } = await visitAs(site(), "sam", "/@omar", phone)
    await page.getByRole("link", { name: "Message عمر الحداد" }).click()
    await line(page).fill("Not sent yet")
    await page.goto("/drafts")
    await page.getByRole("link", { name: "Continue" }).click()
    await page.waitForURL("**/conversations/@omar?people=*")
    assert.strictEqual(await line(page).inputValue(), "Not sent yet")
    await callAs(site(), "omar", "POST", `accounts/${site().seeded.people.get("sam")!.id}/block`)
    await page.reload()
    await page.getByText("You can’t send messages to").waitFor()
    assert.strictEqual(await line(page).count(), 0)
    await close()
  }, 60_000)
})

it("a visitor with a Chinese phone finds About, and a log-in page in the app's font", async () => {
  const { close, page, problems } = await visit(site(), "/", { ...phone, locale: "zh-CN" })
  const fonts = (): Promise<unknown> =>
    page.evaluate(
      "document.fonts.ready.then((all) => [...all].filter((one) => one.status === 'loaded').map((one) => one.family))"
    )
  await page.getByRole("link", { name: "关于" }).click()
  await page.getByText(/^Rookery \d+\.\d+\.\d+$/).waitFor()
  await page.getByText("兼容 Mastodon 4.5 API").waitFor()
  assert.strictEqual(await page.locator("html").getAttribute("lang"), "zh-CN")
  const ofApp = await fonts()
  await page.getByRole("link", { name: "登录" }).click()
  await page.getByRole("heading", { name: "登录 Testville" }).waitFor()
  await soon(async () => assert.deepStrictEqual(await fonts(), ofApp))
  assert.deepStrictEqual([ofApp, problems], [["Figtree Variable"], []])
  await close()
}, 60_000)
