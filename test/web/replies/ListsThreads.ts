/** A class answers the homework. The group's page lists threads, home folds them, and one's own posts never wait. */
import { assert } from "@effect/vitest"
import type { Page } from "playwright-core"
import { choose, follow, isAccessible, press, send, textBox } from "../PageSteps.ts"
import { makeCall } from "../Seed.ts"
import { arriveInHome, callAs, postWith, type Site, soon, until, visit, visitAs } from "../Site.ts"

export const phone = { viewport: { width: 390, height: 800 }, isMobile: true, hasTouch: true } as const

export const beginsWith = (page: Page, ...texts: ReadonlyArray<string>) =>
  soon(async () => {
    const shown = await page.locator("main .post-text:visible, main .more-replies:visible").allInnerTexts()
    assert.deepStrictEqual(shown.slice(0, texts.length).map((text) => text.trim()), texts)
  })

const publish = async (page: Page, text: string): Promise<void> => {
  await textBox(page).fill(text)
  await send(page).click()
  await page.locator(".write-dialog").waitFor({ state: "detached" })
}

const writesFromBelow = async (page: Page, text: string): Promise<void> => {
  await page.evaluate("scrollTo(0, 500)")
  await page.keyboard.press("n")
  await publish(page, text)
  await beginsWith(page, text)
  await until(page, "scrollY === 0")
  assert.strictEqual(await page.locator(".new-posts:visible").count(), 0)
}

export const listsThreads = async (site: Site): Promise<ReadonlyArray<string>> => {
  const callX = (name: string, method: string, path: string, body?: object) =>
    makeCall(site.url)(method, `/api/x/${path}`, site.seeded.people.get(name)!.token, body)
  const write = async (name: string, status: string, more: object) =>
    (await callAs(site, name, "POST", "statuses", { status, ...more }))["id"]!
  const { id } = await callX("kenji", "POST", "groups", { username: "maths", visibility: "public", joining: "open" })
  for (const name of ["marta", "sam"]) await callX(name, "POST", `groups/${id}/join`)
  for (let i = 1; i <= 6; i++) await write("kenji", `Lesson ${i}`, { group_id: id })
  const homework = { in_reply_to_id: await write("kenji", "Homework", { group_id: id }) }
  await write("kenji", "Trip", { group_id: id })
  const answers: Array<string> = []
  for (let i = 1; i <= 13; i++) answers.push(await write("sam", `Answer ${i}`, homework))

  const teacher = await visitAs(site, "kenji", "/groups/@maths")
  const pupil = await visitAs(site, "marta", "/groups/@maths", phone)
  const { page } = pupil
  await beginsWith(page, "Trip", "Homework", "13 replies", "Answer 12", "Answer 13", "Lesson 6")
  await isAccessible(page)
  await soon(async () =>
    assert.nestedPropertyVal(await callX("marta", "GET", `groups/${id}`), "membership.unread_count", 0)
  )

  await postWith(teacher.page, "Answer 13").getByRole("button", { name: "More" }).click()
  await choose(teacher.page, "Hide reply from my thread")
  for (const one of [teacher.page, page]) {
    await beginsWith(one, "Trip", "Homework", "12 replies", "Answer 11", "Answer 12")
  }
  const plain = await visit(site, "/groups/@maths", { javaScriptEnabled: false })
  await beginsWith(plain.page, "Trip", "Homework", "12 replies", "Answer 11", "Answer 12")
  await follow(plain.page, "With replies")
  await postWith(plain.page, "Answer 5").waitFor()

  // Others' replies change only the number, and not at all below a hidden one.
  await write("sam", "Below the hidden one", { in_reply_to_id: answers[12] })
  const late = await write("sam", "Correction", { in_reply_to_id: answers[0] })
  await beginsWith(page, "Trip", "Homework", "13 replies", "Answer 11", "Answer 12")
  await callAs(site, "sam", "DELETE", `statuses/${late}`)
  await beginsWith(page, "Trip", "Homework", "12 replies")
  await postWith(page, "Homework").getByRole("link", { name: "Reply" }).click()
  await publish(page, "Mine")
  await beginsWith(page, "Trip", "Homework", "13 replies", "Answer 11", "Answer 12", "Mine")
  await writesFromBelow(page, "A question")

  const quiz = await write("kenji", "Quiz", { group_id: id })
  const guesses: Array<string> = []
  for (let i = 1; i <= 5; i++) guesses.push(await write("sam", `Guess ${i}`, { in_reply_to_id: quiz }))
  await arriveInHome(site, "marta", guesses)
  await page.goto("/")
  await page.locator("main .post:visible").first().waitFor()
  await writesFromBelow(page, "Good morning")
  await beginsWith(page, "Good morning", "Quiz", "Show 3 more replies", "Guess 4", "Guess 5")
  await isAccessible(page)
  await postWith(page, "Guess 5").getByRole("link", { name: "Reply", exact: false }).last().click()
  await publish(page, "I agree")
  await beginsWith(page, "Good morning", "Quiz", "Show 3 more replies", "Guess 4", "Guess 5", "I agree")
  await press(page, "Show 3 more replies")
  await beginsWith(page, "Good morning", "Quiz", "Guess 1", "Guess 2")

  for (const one of [teacher, pupil, plain]) await one.close()
  return [...teacher.problems, ...pupil.problems]
}
