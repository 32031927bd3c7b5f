/** An important post in a real browser, on a phone. With ROOKERY_SCREENSHOT_FOLDER, it saves each step to look at. */
import { assert, it } from "@effect/vitest"
import type { Page } from "playwright-core"
import { choose, confirm, isAccessible, press, sees } from "./PageSteps.ts"
import { makeCall } from "./Seed.ts"
import { callAs, postWith, runSql, useSite, visit, visitAs } from "./Site.ts"

const site = useSite({ isStory: true })

const phone = { viewport: { width: 390, height: 800 }, isMobile: true, hasTouch: true } as const

const callX = (name: string, method: string, path: string, body?: object) =>
  makeCall(site().url)(method, `/api/x/${path}`, site().seeded.people.get(name)!.token, body)

const check = async (page: Page, step: string) => {
  await isAccessible(page)
  const folder = process.env["ROOKERY_SCREENSHOT_FOLDER"]
  if (folder !== undefined) await page.screenshot({ path: `${folder}/${step}.png` })
}

const gotIt = (page: Page) => page.getByRole("button", { name: "Got it The moderators see that you confirmed" })

it("a teacher marks a post, pupils acknowledge it, and she sees who has not", async () => {
  const { id } = await callX("ada", "POST", "groups", {
    username: "class5b",
    display_name: "Class 5b",
    note: "Homework, trips and questions.",
    visibility: "private",
    joining: "open"
  })
  for (const name of ["marta", "sam", "omar"]) await callX(name, "POST", `groups/${id}/join`)
  const text = "The trip is on Monday. Bring a raincoat and the signed form."
  for (const status of [text, "Good morning"]) await callAs(site(), "ada", "POST", "statuses", { status, group_id: id })
  const sam = await visitAs(site(), "sam", "/groups/@class5b", phone)
  await postWith(sam.page, text).waitFor()

  const teacher = await visitAs(site(), "ada", "/groups/@class5b", phone)
  const { page } = teacher
  const mark = async (post: string) => {
    await postWith(page, post).getByRole("button", { name: "More" }).click()
    await choose(page, "Mark as important")
    await sees(page, "All members are notified")
    await check(page, "question")
    await confirm(page, "Notify all members")
  }
  await mark(text)
  await sees(page, "Not confirmed yet: 3 of 3")

  // It appears on a page that is open, and not among the pins as well.
  await gotIt(sam.page).waitFor()
  await check(sam.page, "on-top")
  await sam.page.reload()
  await gotIt(sam.page).click()
  await sees(sam.page, "Important posts (1)")
  assert.strictEqual(await sam.page.locator(".important .post, .pinned .post").count(), 0)
  await check(sam.page, "acknowledged")

  const marta = await visitAs(site(), "marta", "/notifications", phone)
  await gotIt(marta.page).waitFor()
  await check(marta.page, "notification")
  await gotIt(marta.page).click()
  await sees(marta.page, "Confirmed")

  await page.reload()
  await sees(page, "Not confirmed yet: 1 of 3")
  await check(page, "moderator")
  await press(page, "Not confirmed yet: 1 of 3")
  await page.getByRole("dialog").getByText("@omar").waitFor()
  assert.strictEqual(await page.getByRole("dialog").locator(".person").count(), 1)
  await check(page, "waiting")
  await press(page, "Close")

  const omar = await visitAs(site(), "omar", "/groups/@class5b", phone)
  const storageState = await omar.page.context().storageState()
  const arabic = await visit(site(), "/groups/@class5b", { ...phone, locale: "ar", storageState })
  await sees(arabic.page, "فهمت")
  await check(arabic.page, "arabic")
  await arabic.close()
  for (const one of [teacher, sam, marta, omar]) assert.deepStrictEqual(one.problems, [])

  await runSql(site(), (sql) => sql`UPDATE authors SET followers = 1001 WHERE account = ${BigInt(id)}`)
  await mark("Good morning")
  await sees(page, "Only groups with up to 1000 members can have important posts.")
  for (const one of [teacher, sam, marta, omar]) await one.close()
}, 240_000)
