/** What a class sees on a phone. With ROOKERY_SCREENSHOT_FOLDER, it saves each step to look at. */
import { assert, it } from "@effect/vitest"
import type { Locator, Page } from "playwright-core"
import { choose, isAccessible, press, sees } from "./PageSteps.ts"
import { makeCall } from "./Seed.ts"
import { arriveInHome, callAs, postWith, soon, useSite, visit, visitAs } from "./Site.ts"

const site = useSite()

const phone = { viewport: { width: 390, height: 800 }, isMobile: true, hasTouch: true } as const

const callX = (name: string, method: string, path: string, body?: object) =>
  makeCall(site().url)(method, `/api/x/${path}`, site().seeded.people.get(name)!.token, body)

const write = async (name: string, status: string, more: object): Promise<string> =>
  (await callAs(site(), name, "POST", "statuses", { status, ...more }))["id"]!

const makeClass = async (username: string, teacher: string, ...pupils: ReadonlyArray<string>): Promise<string> => {
  const { id } = await callX(teacher, "POST", "groups", { username, visibility: "private", joining: "open" })
  for (const name of pupils) await callX(name, "POST", `groups/${id}/join`)
  return id!
}

const check = async (page: Page, step: string): Promise<void> => {
  await isAccessible(page)
  const folder = process.env["ROOKERY_SCREENSHOT_FOLDER"]
  if (folder !== undefined) await page.screenshot({ path: `${folder}/${step}.png` })
}

const beginsWith = (page: Page, ...texts: ReadonlyArray<string>): Promise<void> =>
  soon(async () => {
    const shown = await page.locator("main .post-text:visible, main .more-replies:visible").allInnerTexts()
    assert.deepStrictEqual(shown.slice(0, texts.length).map((text) => text.trim()), texts)
  })

it("Home leaves out a hidden reply and those below it, at once and after a reload", async () => {
  const quiz = await write("kenji", "Quiz", { group_id: await makeClass("quiz", "kenji", "marta", "sam") })
  const guesses: Array<string> = []
  for (let i = 1; i <= 5; i++) guesses.push(await write("sam", `Guess ${i}`, { in_reply_to_id: quiz }))
  guesses.push(await write("sam", "Really", { in_reply_to_id: guesses[4] }))
  for (const name of ["kenji", "marta"]) await arriveInHome(site(), name, guesses)
  const [teacher, pupil] = [await visitAs(site(), "kenji", "/", phone), await visitAs(site(), "marta", "/", phone)]
  const all = ["Quiz", "Show 4 more replies", "Guess 5", "Really"]
  for (const { page } of [teacher, pupil]) await beginsWith(page, ...all)
  await postWith(teacher.page, "Guess 5").getByRole("button", { name: "More" }).click()
  await choose(teacher.page, "Hide reply from my thread")
  const left = ["Quiz", "Show 2 more replies", "Guess 3", "Guess 4"]
  for (const { page } of [teacher, pupil]) {
    await beginsWith(page, ...left)
    await page.reload()
    await beginsWith(page, ...left)
  }
  assert.strictEqual(await pupil.page.getByRole("button", { name: "Newer posts" }).count(), 0)
  await check(pupil.page, "home-hidden")
  await callX("kenji", "DELETE", `statuses/${guesses[4]}/hidden`)
  await beginsWith(pupil.page, ...all)
  for (const one of [teacher, pupil]) await one.close()
}, 120_000)

it("a thread has one number of replies, wherever it has one", async () => {
  const id = await makeClass("counted", "ada", "noor")
  const post = await write("ada", "Homework", { group_id: id })
  const first = await write("noor", "Done", { in_reply_to_id: post })
  await write("ada", "Thanks", { in_reply_to_id: first })
  await callX("ada", "PUT", `groups/${id}/important/${post}`)
  const { close, page } = await visitAs(site(), "noor", "/groups/@counted", phone)
  const labelsAre = (...labels: ReadonlyArray<string>) =>
    soon(async () => {
      const buttons = await postWith(page, "Homework").locator(".action-reply").all()
      assert.deepStrictEqual(await Promise.all(buttons.map((one) => one.getAttribute("aria-label"))), labels)
    })
  await labelsAre("Reply, 2")
  await check(page, "counts")
  await page.goto(`/@ada/${post}`)
  await labelsAre("Reply, 2")
  await page.goto("/")
  await labelsAre("Reply")

  // The list's first page no longer has the thread.
  for (let i = 1; i <= 20; i++) await write("ada", `Lesson ${i}`, { group_id: id })
  await page.goto("/groups/@counted")
  await labelsAre("Reply, 2")
  await write("ada", "Anybody else?", { in_reply_to_id: first })
  await labelsAre("Reply, 3")
  await close()
}, 120_000)

it("an important post can be acknowledged on its own page and in Home, and no other post asks about that", async () => {
  const id = await makeClass("trip", "lena", "omar")
  const [trip, form] = [await write("lena", "Trip", { group_id: id }), await write("lena", "Form", { group_id: id })]
  await arriveInHome(site(), "omar", [trip, form])
  const { close, page, problems } = await visitAs(site(), "omar", "/about", phone)
  const asked: Array<string> = []
  page.on("request", (request) => asked.push(request.url()))
  await Promise.all([page.waitForResponse("**/groups/mine*"), page.goto(`/@lena/${trip}`)])
  await postWith(page, "Trip").waitFor()
  await page.goto("/")
  await postWith(page, "Form").waitFor()
  assert.isEmpty(asked.filter((address) => address.includes(`${id}/important`)))

  const acknowledge = async (text: string, step: string): Promise<void> => {
    const gotIt = postWith(page, text).getByRole("button", { name: "Got it" })
    await gotIt.waitFor()
    await check(page, step)
    await gotIt.click()
    await gotIt.waitFor({ state: "detached" })
    await postWith(page, text).getByText("Important post").waitFor()
  }
  await callX("lena", "PUT", `groups/${id}/important/${form}`)
  await acknowledge("Form", "important-home")
  assert.strictEqual(new URL(page.url()).pathname, "/")
  await callX("lena", "PUT", `groups/${id}/important/${trip}`)
  await page.goto("/notifications")
  await postWith(page, "Trip").getByText("Trip", { exact: true }).click()
  await page.locator(".post-main").waitFor()
  await acknowledge("Trip", "important-page")
  assert.propertyVal(await callX("lena", "GET", `groups/${id}/important/${trip}/waiting`), "waiting_count", 0)
  // The server renders pages without a token, and so has none for a private post.
  assert.deepStrictEqual(problems.filter((one) => !one.endsWith(`/@lena/${trip}`)), [])
  await close()
}, 120_000)

/** The field has the focus, and its label is below the page's title. */
const isInView = (page: Page, field: Locator): Promise<void> =>
  soon(async () => {
    assert.strictEqual(await field.and(page.locator(":focus")).count(), 1)
    const header = (await page.locator(".page-header:visible").boundingBox())!
    assert.isAtLeast((await field.locator("..").boundingBox())!.y, header.y + header.height)
  })

const withKeyboard = { ...phone, viewport: { width: 390, height: 500 } }

it("a form shows the field that the browser refuses", async () => {
  const { close, page } = await visitAs(site(), "sam", "/groups/new", withKeyboard)
  const name = page.getByLabel("Name", { exact: true })
  await name.waitFor()
  // The field is on the screen, but under the title.
  await page.evaluate(`scrollTo(0, ${(await name.boundingBox())!.y})
    document.querySelector("main form").requestSubmit()`)
  await isInView(page, name)
  await name.fill("Chess")
  await press(page, "Create group")
  await isInView(page, page.getByLabel("Username"))
  assert.strictEqual(await name.inputValue(), "Chess")
  await check(page, "form-empty")
  await close()
}, 120_000)

it("the form for a new group says at the username that it is taken", async () => {
  const { close, page } = await visitAs(site(), "sam", "/groups/new", withKeyboard)
  await page.getByLabel("Name", { exact: true }).fill("Chess")
  const username = page.getByLabel("Username")
  await username.fill("ada")
  await press(page, "Create group")
  await username.locator("..").getByRole("alert").getByText("already taken").waitFor()
  await isInView(page, username)
  assert.strictEqual(await page.getByRole("alert").count(), 1)
  await check(page, "form-taken")
  await username.fill("chess")
  await press(page, "Create group")
  await page.waitForURL("**/groups/@chess")
  await close()
}, 120_000)

it("a read that gets 429 says how long to wait, and another failure does not", async () => {
  const first = await visitAs(site(), "sam", "/about")
  const storageState = await first.page.context().storageState()
  await first.close()
  const texts = {
    en: ["Too many requests. Try again in 2 minutes.", "This couldn’t be loaded."],
    de: ["Zu viele Anfragen. Versuch es in 2 Minuten noch einmal.", "Das konnte nicht geladen werden."]
  } as const
  for (const [locale, [tooMany, notLoaded]] of Object.entries(texts)) {
    const { close, page } = await visit(site(), "/robots.txt", { ...phone, locale, storageState })
    let status = 429
    await page.route(
      "**/api/v1/timelines/home*",
      (route) => route.fulfill({ status, headers: { "retry-after": "100" }, json: { error: "Too many requests" } })
    )
    await page.goto("/")
    await sees(page, tooMany)
    await check(page, `too-many-${locale}`)
    status = 500
    await page.getByRole("alert").getByRole("button").click()
    await sees(page, notLoaded)
    assert.notInclude(await page.getByRole("alert").innerText(), tooMany)
    await close()
  }
}, 120_000)
