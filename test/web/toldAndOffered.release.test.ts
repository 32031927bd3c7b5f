/** Pages tell people of the staff's decisions, offer only what works, and say why something is missing. */
import { assert, it } from "@effect/vitest"
import { confirm, follow, press, sees, send, textBox, useTool } from "./PageSteps.ts"
import { addPasskey, byName } from "./Passkeys.ts"
import { landscape } from "./Pictures.ts"
import { callAs, runSql, useSite, visitAs } from "./Site.ts"

const site = useSite()

const idOf = (name: string): string => site().seeded.people.get(name)!.id

it("a deleted post is appealed, and a moderator is not offered the owner's posts", async () => {
  await runSql(
    site(),
    (sql) => sql`INSERT INTO account_roles VALUES (${idOf("ada")}, 'owner'), (${idOf("lena")}, 'moderator')`
  )
  await callAs(site(), "omar", "POST", "statuses", { status: "Rude words" })
  await callAs(site(), "ada", "POST", "statuses", { status: "The owner speaks" })
  const lena = await visitAs(site(), "lena", `/admin/people/${idOf("omar")}`)
  await lena.page.locator(".post", { hasText: "Rude words" }).getByRole("button", { name: "Delete post" }).click()
  await confirm(lena.page, "Delete post")

  const omar = await visitAs(site(), "omar", "/notifications")
  await follow(omar.page, "You have a message from the moderators about your account")
  await sees(omar.page, "Post deleted")
  await omar.page.getByLabel("Why should this be lifted?").fill("It was a quotation")
  await press(omar.page, "Send appeal")
  await sees(omar.page, "The appeal is waiting")

  await lena.page.goto("/notifications")
  await lena.page.getByRole("link", { name: /omar.*has appealed/ }).click()
  await lena.page.locator(".sanction", { hasText: "Rude words" }).waitFor()
  await press(lena.page, "Approve appeal")
  await confirm(lena.page, "Approve appeal")
  await sees(lena.page, "No open appeals")
  await omar.page.goto("/notifications")
  await sees(omar.page, "Your post was deleted by mistake")

  await lena.page.goto(`/admin/people/${idOf("ada")}`)
  await sees(lena.page, "The owner speaks")
  assert.strictEqual(await lena.page.getByRole("button", { name: "Delete post" }).count(), 0)
  await Promise.all([lena.close(), omar.close()])
})

it("a rejected batch shows its people", async () => {
  await runSql(site(), (sql) => sql`
    WITH batch AS (
      INSERT INTO account_batches (accounts, size, action, actor, role, reason)
      VALUES ('{7}', 1, 'reject', ${idOf("ada")}, 'owner', '') RETURNING id
    ) INSERT INTO rejected_applicants SELECT id, 7, 'ida', 'ida@post.example', 'I keep bees' FROM batch`)
  const { close, page } = await visitAs(site(), "lena", "/admin/batches")
  await press(page, "Show accounts")
  assert.match(await page.getByRole("dialog").locator(".entry").innerText(), /@ida.*I keep bees.*ida@post\.example/s)
  await close()
})

it("the log tells the server's own actions from those of an operator", async () => {
  await runSql(site(), (sql) => sql`
    INSERT INTO moderation_log (action, reason) VALUES ('change_settings', 'The receiver answered 410 Gone'),
      ('block_email', '@ida deleted their account while it was suspended or frozen'), ('unblock_email', 'A mistake')`)
  const { close, page } = await visitAs(site(), "ada", "/admin/log")
  await sees(page, "An operator (command line) unblocked an email address")
  assert.match(
    await page.getByRole("table").innerText(),
    /The server blocked an email.*The server changed the settings/s
  )
  await close()
})

it("recovery codes survive a click beside their dialog", async () => {
  const { close, page } = await visitAs(byName(site()), "kenji", "/")
  assert.isNotEmpty(await addPasskey(page))
  await close()
})

it("the welcome page crops the picture", async () => {
  const { close, page } = await visitAs(site(), "sam", "/welcome?step=2")
  const file = { name: "a.jpg", mimeType: "image/jpeg", buffer: await landscape(0) }
  await page.locator("input[type=file]").setInputFiles(file)
  await page.locator(".crop-area:focus").waitFor()
  const [saved] = await Promise.all([
    page.waitForResponse((one) => one.request().method() === "PATCH"),
    page.keyboard.press("Enter")
  ])
  assert.strictEqual(saved.status(), 200)
  const { avatar } = await saved.json()
  await page.locator(`.first-step img[src="${avatar}"]`).waitFor()
  await close()
})

it("a poll says that it needs a question", async () => {
  const { close, page } = await visitAs(site(), "sam", "/write")
  await useTool(page, "Add a poll")
  for (const n of [1, 2]) await page.getByLabel(`Option ${n}`, { exact: true }).fill(`Answer ${n}`)
  const hint = page.getByText("Write your question as the text of the post")
  await hint.waitFor()
  await textBox(page).fill("Which?")
  await hint.waitFor({ state: "detached" })
  assert.isTrue(await send(page).isEnabled())
  await close()
})

it("a profile whose posts are hidden does not say that there are none", async () => {
  const { close, page } = await visitAs(site(), "sam", "/about")
  await page.route("**/api/v1/accounts/*/statuses*", (route) => route.fulfill({ json: [] }))
  await page.goto("/@ada")
  await page.getByText("No posts to show").waitFor()
  assert.strictEqual(await page.getByText("posted yet").count(), 0)
  await close()
})
