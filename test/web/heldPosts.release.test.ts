/** Tests keyword rules that hold or refuse a post, as a moderator and an author see them. */
import { assert, it } from "@effect/vitest"
import { confirm, follow, isAccessible, press, sees, send, textBox, useTool } from "./PageSteps.ts"
import { postWith, runSql, useSite, visitAs } from "./Site.ts"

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

  await page.goto("/write")
  await textBox(page).fill("Visit my casino")
  await useTool(page, "Add another post")
  await textBox(page).last().fill("It opens at nine")
  await press(page, "Post all")
  await sees(page, "The later posts are in your drafts")
  await press(page, "Show")
  await sees(page, "It opens at nine")

  await marta.page.goto("/admin")
  await follow(marta.page, /^Held posts 2/)
  await sees(marta.page, "Visit my casino")
  await isAccessible(marta.page)
  for (const [text, name] of [["Rooks nest", "Approve"], ["Visit my", "Reject"]] as const) {
    const card = marta.page.locator("article", { hasText: text })
    await card.getByRole("button", { name }).click()
    await confirm(marta.page, name)
    await card.waitFor({ state: "detached" })
  }
  await sees(marta.page, "No posts are waiting")

  await page.goto("/notifications")
  await sees(page, "A moderator rejected your post")
  await follow(page, "A moderator approved your post")
  await postWith(page, "Rooks nest on the casino").waitFor()
  await Promise.all([close(), marta.close()])
}, 180_000)
