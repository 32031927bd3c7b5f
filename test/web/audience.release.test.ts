/** A story in a real browser about who reads what: replies, comments, narrowed posts, and chats that lose a member. */
import { assert, it } from "@effect/vitest"
import type { Page } from "playwright-core"
import {
  audienceIs,
  choose,
  confirm,
  follow,
  isAccessible,
  openAudience,
  press,
  sees,
  send,
  textBox
} from "./PageSteps.ts"
import { phone } from "./Phone.ts"
import { arriveInHome, callAs, postWith, runSql, soon, useSite, visitAs } from "./Site.ts"

// Marta, Sam and Noor follow Ada, and Noor follows Marta.
const site = useSite()

const write = async (name: string, status: string, more: object = {}): Promise<string> =>
  (await callAs(site(), name, "POST", "statuses", { status, ...more }))["id"]!

const read = (name: string, id: string) => callAs(site(), name, "GET", `statuses/${id}`)

const publish = async (page: Page, text: string) => {
  await textBox(page).fill(text)
  return await (await Promise.all([page.waitForResponse("**/api/v1/statuses"), send(page).click()]))[0].json()
}

const openMenu = (page: Page, text: string) =>
  postWith(page, text).getByRole("button", { name: "More", exact: true }).last().click()

const shown = (page: Page, text: string, count: number) =>
  soon(async () => assert.strictEqual(await postWith(page, text).count(), count, text))

it("replies to one post are one notification, and each is under Mentions", async () => {
  const id = await write("kenji", "Which bird is this?")
  for (const [name, text] of [["sam", "A crow"], ["marta", "A raven"], ["sam", "No, a rook"]]) {
    await write(name, text, { in_reply_to_id: id })
  }
  const { close, page, problems } = await visitAs(site(), "kenji", "/notifications")
  await shown(page, "No, a rook", 1)
  await shown(page, "A raven", 0)
  assert.strictEqual(await page.locator(".notification-replies .faces a").count(), 2)
  await isAccessible(page)
  await follow(page, "3 replies to your post")
  await shown(page, "A raven", 1)
  await page.goto("/notifications?show=mentions")
  for (const text of ["A crow", "A raven", "No, a rook"]) await shown(page, text, 1)
  assert.deepStrictEqual(problems, [])
  await close()
})

it("an answer to a followers-only post is a comment, and says so", async () => {
  const root = await write("ada", "I am moving in May", { visibility: "private" })
  const ada = await visitAs(site(), "ada", `/@ada/${root}`)
  const { close, page, problems } = await visitAs(site(), "marta", `/write?reply=${root}`)
  const readers = "Everyone who can see Ada Birk’s post can see this: their followers, and the people it mentions."
  await audienceIs(page, readers)
  const setting = page.getByLabel("Send my followers-only replies from other apps as comments")
  await Promise.all([page.waitForResponse("**/update_credentials"), setting.click()])
  await isAccessible(page)
  const comment = await publish(page, "I will carry boxes")
  assert.include(comment, { audience: "comment", comment_on: root })
  await shown(ada.page, "I will carry boxes", 1)
  assert.include(await read("sam", root), { replies_count: 1 })
  assert.include(
    await read("marta", await write("marta", "From my phone", { in_reply_to_id: root, visibility: "private" })),
    {
      audience: "comment"
    }
  )

  // The offer comes once, and "Followers" means one's own followers despite the setting.
  await page.goto(`/write?reply=${comment.id}`)
  await audienceIs(page, readers)
  assert.strictEqual(await setting.count(), 0)
  await openAudience(page)
  await page.locator(".audience-choices select").selectOption("private")
  await audienceIs(page, "Only your followers and the people you mention can see this.")
  assert.notProperty(await publish(page, "For my own followers"), "audience")

  await page.goto(`/write?edit=${comment.id}`)
  await textBox(page).fill("I will carry two boxes")
  await press(page, "Save")
  await shown(ada.page, "I will carry two boxes", 1)

  await page.goto("/@ada")
  await postWith(page, "I am moving").getByText("I am moving").click()
  await postWith(page, "two boxes").getByRole("img", { name: "Readers of the original post" }).waitFor()
  assert.strictEqual(await postWith(page, "two boxes").locator(".action-repost").count(), 0)
  await openMenu(page, "two boxes")
  await page.getByRole("menuitem", { name: "Delete and redraft" }).waitFor()
  assert.strictEqual(await page.getByRole("menuitem", { name: /Pin|Limit/ }).count(), 0)
  await choose(page, "Delete and redraft")
  await confirm(page, "Delete and redraft")
  await soon(async () => assert.strictEqual(await page.locator(".composer .audience:visible").textContent(), readers))
  assert.deepStrictEqual([...problems, ...ada.problems], [])
  await Promise.all([close(), ada.close()])
})

it("a narrowed post stays with followers, and leaves their open tabs once it is only for its author", async () => {
  const id = await write("ada", "A hasty word")
  await arriveInHome(site(), "sam", [id])
  const sam = await visitAs(site(), "sam", "/")
  const { close, page, problems } = await visitAs(site(), "ada", "/public")
  await shown(sam.page, "A hasty word", 1)
  const narrow = async (to: RegExp) => {
    await openMenu(page, "A hasty word")
    await choose(page, "Limit who can see this")
    await sees(page, "This can’t be undone.")
    await page.getByRole("radio", { name: to }).check()
    await isAccessible(page)
    await confirm(page, "Limit")
    await page.getByRole("dialog").waitFor({ state: "detached" })
  }
  await narrow(/^Followers/)
  await shown(page, "A hasty word", 0)
  await postWith(sam.page, "A hasty word").getByRole("img", { name: "Followers" }).waitFor()

  const comment = await write("marta", "Too late", { in_reply_to_id: id })
  await page.goto("/@ada")
  await narrow(/^Only me/)
  await postWith(page, "A hasty word").getByRole("img", { name: "Only me" }).waitFor()
  await shown(sam.page, "A hasty word", 0)

  // Marta would never see an answer to her comment.
  await page.goto(`/write?reply=${comment}`)
  await audienceIs(page, "Only you can see this.")

  await page.goto("/write")
  await openAudience(page)
  await page.locator(".audience-choices select").first().selectOption("only_me")
  await audienceIs(page, "Only you can see this.")
  assert.include(await publish(page, "A note for @sam that he never sees"), { audience: "only_me" })
  await page.goto("/@ada")
  await shown(page, "A note for", 1)
  assert.deepStrictEqual([...problems, ...sam.problems], [])
  await Promise.all([close(), sam.close()])
})

it("past posts are limited at once, with a locked account and a new default", async () => {
  const id = await write("omar", "An old opinion")
  const { close, page, problems } = await visitAs(site(), "omar", "/settings/privacy")
  await press(page, "Limit past posts")
  await page.getByRole("dialog").getByRole("radio", { name: /^Followers/ }).check()
  await sees(page, "Otherwise anyone can follow you")
  await isAccessible(page)
  await confirm(page, "Limit")
  await page.getByText(/^Finished: [1-9]/).waitFor()
  assert.include(await read("omar", id), { visibility: "private" })
  const { locked, source } = await callAs(site(), "omar", "GET", "accounts/verify_credentials")
  assert.deepStrictEqual([locked, source["privacy"]], [true, "private"])
  assert.deepStrictEqual(problems, [])
  await close()
})

it("a chat can be left, and stays apart when a member is suspended", async () => {
  const message = (name: string, text: string) => write(name, text, { visibility: "direct" })
  const bubbles = (page: Page, texts: ReadonlyArray<string>) =>
    soon(async () => assert.deepStrictEqual(await page.locator(".bubble:visible .post-text").allTextContents(), texts))
  await message("marta", "@noor Just us")
  await message("marta", "@noor @lena Picnic?")
  const { close, page, problems } = await visitAs(site(), "noor", "/conversations/@lena,marta", phone)
  await press(page, "Options")
  await choose(page, "Leave conversation")
  await confirm(page, "Leave conversation")
  await sees(page, "Write a message to join it again")
  await message("lena", "@noor @marta She has left")
  await page.getByRole("textbox", { name: "Write a message" }).fill("Back")
  await press(page, "Send")
  const history = ["Picnic?", "I have left this conversation.", "Back"]
  await bubbles(page, history)
  await page.getByText("Write a message to join it again").waitFor({ state: "detached" })

  const lena = site().seeded.people.get("lena")!.id
  await runSql(site(), (sql) => sql`UPDATE accounts SET disabled_at = now() WHERE id = ${lena}`)
  await soon(async () => {
    await page.goto("/conversations")
    await page.getByText("1 unavailable account").first().waitFor({ timeout: 3_000 })
  })
  await sees(page, "Just us")
  await page.getByText("1 unavailable account").first().click()
  await bubbles(page, history)
  assert.strictEqual(await page.getByRole("textbox", { name: "Write a message" }).count(), 0)
  await isAccessible(page)
  await follow(page, "Continue with the others")
  await bubbles(page, ["Just us"])
  assert.deepStrictEqual(problems, [])
  await close()
})
