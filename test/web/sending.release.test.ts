/** Tests that no way to send makes two posts of one, and the editing of scheduled posts. */
import { assert, describe, it } from "@effect/vitest"
import type { Page } from "playwright-core"
import { follow, press, sees, textBox, useTool } from "./PageSteps.ts"
import { landscape } from "./Pictures.ts"
import { fileForm, makeCall } from "./Seed.ts"
import { callAs, runSql, soon, useSite, visitAs } from "./Site.ts"

const site = useSite()

const millisMax = 120_000
const inDays = (days: number): string => new Date(Date.now() + days * 86_400_000).toISOString()

const read = (name: string, path: string) => callAs(site(), name, "GET", path)

/** The texts with `word` that a person has published, and those that are scheduled. */
const has = (name: string, word: string, published: ReadonlyArray<string>, scheduled: ReadonlyArray<string>) =>
  soon(async () => {
    const posts = await read(name, `accounts/${site().seeded.people.get(name)!.id}/statuses`)
    const found = [
      posts.map(({ content }) => content.replaceAll(/<[^<>]*>/g, "")),
      (await read(name, "scheduled_statuses")).map(({ params }) => params.text)
    ]
    assert.deepStrictEqual(found.map((texts) => texts.filter((text) => text.includes(word))), [published, scheduled])
  })

const loseNextResponse = (page: Page) =>
  page.route("**/api/v1/statuses", (route) => route.fetch().then(() => route.abort()), { times: 1 })

const failure = (page: Page) => page.getByRole("alert").filter({ visible: true }).first().waitFor()

const scheduleWithPicture = async (name: string, status: string): Promise<string> => {
  const form = fileForm("file", await landscape(0), "image/jpeg", { description: "A river" })
  const { id } = await makeCall(site().url)("POST", "/api/v2/media", site().seeded.people.get(name)!.token, form)
  return (await callAs(site(), name, "POST", "statuses", { status, media_ids: [id], scheduled_at: inDays(1) })).id!
}

describe("after a lost response", () => {
  it("a changed message is not sent beside the first, unless the writer asks again", async () => {
    const { close, page } = await visitAs(site(), "marta", "/conversations/@ada")
    const line = page.getByRole("textbox", { name: "Write a message" })
    const bubbles = (texts: ReadonlyArray<string>) =>
      soon(async () => assert.deepStrictEqual(await page.locator(".bubble .post-text").allTextContents(), texts))
    await loseNextResponse(page)
    await line.fill("See you at 8")
    await line.press("Enter")
    await failure(page)
    await line.fill("See you at 9")
    await line.press("Enter")
    await sees(page, "Your earlier message was sent after all")
    await bubbles(["See you at 8"])
    assert.lengthOf(await read("ada", "timelines/direct"), 1)
    await line.press("Enter")
    await bubbles(["See you at 8", "See you at 9"])
    await close()
  }, millisMax)

  it.each([
    { word: "Elm", first: "Schedule", second: "Schedule", published: [], scheduled: ["Elm 2"] },
    { word: "Oak", first: "Schedule", second: "Post", published: ["Oak 2"], scheduled: [] },
    { word: "Ash", first: "Post", second: "Schedule", published: ["Ash 1"], scheduled: [] }
  ])("$first and then $second make one post", async ({ first, published, scheduled, second, word }) => {
    const { close, page } = await visitAs(site(), "sam", "/write")
    await textBox(page).fill(`${word} 1`)
    if (first === "Schedule") await useTool(page, "Post later")
    await loseNextResponse(page)
    await press(page, first)
    await failure(page)
    await textBox(page).fill(`${word} 2`)
    if (second !== first) await useTool(page, second === "Post" ? "Post now instead" : "Post later")
    await press(page, second)
    await (first === "Post" ? sees(page, "published after all") : textBox(page).waitFor({ state: "detached" }))
    await has("sam", word, published, scheduled)
    assert.strictEqual(await textBox(page).count(), first === "Post" ? 1 : 0, "only unsent changes stay")
    await close()
  }, millisMax)
})

describe("a scheduled post with a picture", () => {
  it("is edited, and then posted at once", async () => {
    const id = await scheduleWithPicture("lena", "River 1")
    const { close, page, problems } = await visitAs(site(), "lena", "/drafts")
    await follow(page, "Edit")
    await textBox(page).fill("River 2")
    await press(page, "Schedule")
    await page.locator(".draft-row", { hasText: "River 2" }).waitFor()
    const scheduled = await read("lena", "scheduled_statuses")
    assert.deepStrictEqual(scheduled.map((one) => [one.id, one.media_attachments.length]), [[id, 1]])
    await follow(page, "Edit")
    await useTool(page, "Post now instead")
    await page.locator(".composer").getByRole("button", { name: "Post", exact: true }).click()
    await has("lena", "River", ["River 2"], [])
    assert.deepStrictEqual(problems, [])
    await close()
  }, millisMax)

  it.each(["Schedule", "Post"])("is not doubled by %s if its time passes during the edit", async (button) => {
    const id = await scheduleWithPicture("omar", `${button} 1`)
    const { close, page } = await visitAs(site(), "omar", `/write?scheduled=${id}`)
    await textBox(page).fill(`${button} 2`)
    if (button === "Post") await useTool(page, "Post now instead")
    await runSql(site(), (sql) => sql`UPDATE scheduled_posts SET attempt_at = now() WHERE id = ${BigInt(id)}`)
    await has("omar", button, [`${button} 1`], [])
    await press(page, button)
    await sees(page, "has been published or deleted")
    await has("omar", button, [`${button} 1`], [])
    assert.strictEqual(await textBox(page).inputValue(), `${button} 2`)
    await close()
  }, millisMax)
})

it("edits a scheduled post that is due in under five minutes, and keeps its time", async () => {
  const { id } = await callAs(site(), "kenji", "POST", "statuses", { status: "Soon 1", scheduled_at: inDays(1) })
  const due = new Date(Date.now() + 200_000)
  await runSql(site(), (sql) => sql`UPDATE scheduled_posts SET scheduled_at = ${due} WHERE id = ${BigInt(id)}`)
  const { close, page } = await visitAs(site(), "kenji", `/write?scheduled=${id}`)
  await textBox(page).fill("Soon 2")
  assert.strictEqual(await page.getByText("at least 5 minutes").count(), 0)
  await press(page, "Schedule")
  await has("kenji", "Soon", [], ["Soon 2"])
  assert.strictEqual((await read("kenji", `scheduled_statuses/${id}`)).scheduled_at, due.toISOString())
  await close()
}, millisMax)

it("lists more scheduled posts than one response has, the next one first", async () => {
  const texts = Array.from({ length: 45 }, (_, i) => `Day ${i + 1}`)
  for (const [i, status] of texts.entries()) {
    await callAs(site(), "noor", "POST", "statuses", { status, scheduled_at: inDays(i + 1) })
  }
  const { close, page } = await visitAs(site(), "noor", "/drafts")
  await soon(async () => assert.deepStrictEqual(await page.locator(".draft-row .post-text").allTextContents(), texts))
  await close()
}, millisMax)
