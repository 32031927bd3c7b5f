/** Tests keyword rules that hold or refuse a post, as a moderator and an author see them. */
import { assert, it } from "@effect/vitest"
import { confirm, follow, isAccessible, press, sees, send, textBox, useTool } from "./PageSteps.ts"
import { callAs, postWith, runSql, useSite, visitAs } from "./Site.ts"

const site = useSite()

it("a moderator adds rules, and decides about the posts that they hold", async () => {
  await runSql(site(), (sql) => sql`UPDATE accounts SET role = 'moderator' WHERE username = 'marta'`)
  const marta = await visitAs(site(), "marta", "/admin/keywords")
  for (const [keyword, action] of [["casino", "Hold"], ["pills", "Refuse"]] as const) {
    await marta.page.getByLabel("Keyword or phrase").fill(keyword)
    await marta.page.getByRole("radio", { name: new RegExp(`^${action}`) }).check()
    await press(marta.page, "Add keyword")
    await marta.page.locator(".line", { hasText: keyword }).getByText(action).waitFor()
  }
  await marta.page.getByLabel("Keyword or phrase").fill("casino")
  await press(marta.page, "Add keyword")
  await sees(marta.page, "remove it and add the keyword again")

  const { close, page } = await visitAs(site(), "sam", "/write")
  await textBox(page).fill("Cheap pills")
  await send(page).click()
  await sees(page, 'do not allow "pills"')
  await textBox(page).fill("Rooks nest on the casino")
  await send(page).click()
  await sees(page, "will appear once a moderator approves it")
  await press(page, "Show")
  await sees(page, "Waiting for approval")
  await sees(page, "No drafts")
  assert.strictEqual(await page.getByRole("button", { name: "Change time" }).count(), 0)
  const held = page.locator("section", { has: page.getByRole("heading", { name: "Held posts" }) }).locator(".draft-row")
  assert.strictEqual((await held.locator("h3").innerText()).trim(), "Waiting for approval")
  assert.notInclude(await held.innerText(), "Anyone can see")

  await page.goto("/write")
  await textBox(page).fill("Visit my casino")
  await useTool(page, "Add another post")
  await textBox(page).last().fill("It opens at nine")
  await press(page, "Post all")
  await sees(page, "The later posts are in your drafts")
  await press(page, "Show")
  await sees(page, "It opens at nine")

  const parent = await callAs(site(), "marta", "POST", "statuses", { status: "Where?" })
  await page.goto(`/write?reply=${parent.id}`)
  await textBox(page).fill("Behind the casino")
  await page.locator(".composer:visible").getByRole("button", { name: /^(Post|Reply)$/ }).click()
  await sees(page, "will appear once a moderator approves it")
  await callAs(site(), "marta", "DELETE", `statuses/${parent.id}`)

  await marta.page.goto("/admin")
  await follow(marta.page, /^Held posts 3/)
  await sees(marta.page, "Visit my casino")
  await isAccessible(marta.page)
  for (const [text, name] of [["Behind the", "Approve"], ["Rooks nest", "Approve"], ["Visit my", "Reject"]] as const) {
    const card = marta.page.locator("article", { hasText: text })
    await card.getByRole("button", { name }).click()
    await confirm(marta.page, name)
    await card.waitFor({ state: "detached" })
  }
  await sees(marta.page, "No posts are waiting")

  await marta.page.goto("/admin/log")
  await sees(marta.page, 'rejected a held post by @sam · Held for: "casino"')

  await page.goto("/drafts")
  const failed = held.filter({ hasText: "Behind the casino" })
  await failed.getByText("Not published").waitFor()
  assert.deepStrictEqual(await failed.getByRole("button").allInnerTexts(), ["Delete"])

  await page.goto("/notifications")
  for (
    const [title, text] of [
      ["A moderator rejected your post", "Visit my casino"],
      ["Your post was not published", "Behind the casino"],
      ["Your post was not published", "The post that it replies to was deleted."],
      ["A moderator approved your post", "Rooks nest on the casino"]
    ] as const
  ) await page.locator(".notification", { hasText: title }).getByText(text).waitFor()
  assert.strictEqual(await page.getByText("A moderator approved your post").count(), 1)
  await follow(page, "A moderator approved your post")
  await page.waitForURL(/\/@sam\/\d+$/)
  await postWith(page, "Rooks nest on the casino").waitFor()
  await Promise.all([close(), marta.close()])
}, 180_000)

it(
  "the open list of held posts follows a change that leaves their count, and loads a parent only on request",
  async () => {
    await runSql(site(), (sql) => sql`UPDATE accounts SET role = 'moderator' WHERE username = 'lena'`)
    const { close, page } = await visitAs(site(), "lena", "/admin/keywords")
    await page.getByLabel("Keyword or phrase").fill("lottery")
    await page.getByRole("radio", { name: /^Hold/ }).check()
    await press(page, "Add keyword")
    await page.locator(".line", { hasText: "lottery" }).waitFor()
    const parent = await callAs(site(), "noor", "POST", "statuses", { status: "Who has won?" })
    const hold = (status: string) =>
      callAs(site(), "kenji", "POST", "statuses", { status, in_reply_to_id: parent.id }).catch(String)
    await hold("First lottery")
    await page.clock.install()
    await page.goto("/admin/held")
    await sees(page, "First lottery")
    await page.waitForLoadState("networkidle")
    assert.strictEqual(await page.getByText("Who has won?").count(), 0)
    await page.getByText("The post it replies to").click()
    await sees(page, "Who has won?")

    // The mock changes the row without a live event, and without a moment with another count.
    await page.route("**/held_posts?*", async (route) => {
      const response = await route.fetch()
      await route.fulfill({ response, body: (await response.text()).replace("First lottery", "Second lottery") })
    })
    await page.clock.runFor(61_000)
    await sees(page, "Second lottery")
    await close()
  },
  120_000
)
