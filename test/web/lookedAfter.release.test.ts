/** An admin invites a class from Excel's file, and lets in somebody whose confirmation is missing. */
import { assert, it } from "@effect/vitest"
import { readFile } from "node:fs/promises"
import type { Locator, Page } from "playwright-core"
import { seriousProblems } from "./Accessibility.ts"
import { makeLooks } from "./Looks.ts"
import { makeCall, password } from "./Seed.ts"
import { runSql, useSite, visit, visitAs } from "./Site.ts"

const site = useSite()
const { finish, look } = makeLooks()

const press = (within: Locator | Page, name: string) => within.getByRole("button", { name, exact: true }).click()

const list = `Nachname;Vorname;E-Mail;Klasse;Geburtstag\r
Müller;Jürgen;juergen@school.example;Class 5b;1.2.2015\r
;=1+1;formula@school.example;;\r
Lund;Bob;bob.school.example;Class 5b;\r
Öz;Cem;cem@school.example;Class 9z;\r
`

it("a list becomes links, and an unconfirmed person is let in", async () => {
  await runSql(site(), (sql) => sql`UPDATE accounts SET admin = true WHERE username = 'ada'`)
  const group = { username: "class5b", display_name: "Class 5b", visibility: "private" }
  await makeCall(site().url)("POST", "/api/x/groups", site().seeded.people.get("ada")!.token, group)
  const { page, problems } = await visitAs(site(), "ada", "/admin/invitations")
  await page.getByRole("main").getByRole("link", { name: "Invite from a list" }).last().click()
  const choose = async (on: Page) => {
    const file = { name: "5b.csv", mimeType: "text/csv", buffer: Buffer.from(list, "latin1") }
    await on.locator("input[type=file]").setInputFiles(file)
    await on.locator(".invitee-title").waitFor()
  }
  await choose(page)
  await page.getByRole("row", { name: "Cem Öz" }).getByText("No such group: Class 9z").waitFor()
  await page.getByRole("row", { name: "Bob Lund" }).getByText("No valid email address").waitFor()
  await page.getByText("Columns that aren’t used: Geburtstag").waitFor()
  assert.deepStrictEqual(await seriousProblems(page), [])
  await look(page, "preview", choose)

  await press(page, "Invite 2 people")
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "Download links (CSV)")])
  const [, first = "", second] = (await readFile(await download.path(), "utf8")).split("\n")
  assert.include(second, "formula@school.example,'=1+1,http")
  await look(page, "invited")
  await press(page, "Check list")
  await page.getByRole("heading", { name: "To invite: 0" }).waitFor()
  assert.strictEqual(await page.getByText(/no heading row|groups stay as they were/).count(), 0)

  // What a server with mail says after its mail server has refused the address.
  await page.route("**/personal_invitations/preview", async (route) => {
    const json = await (await route.fetch()).json()
    json.people[0].invitation.undelivered = true
    await route.fulfill({ json })
  })
  await page.getByLabel("People, one on each line").fill("formula@school.example, Fay, Class 5b")
  await press(page, "Check list")
  await page.getByText("This list has no heading row").waitFor()
  const fay = page.getByRole("row", { name: "Fay" })
  await fay.getByText("The groups stay as they were").waitFor()
  await fay.getByText("Email not delivered").waitFor()
  await page.getByRole("button", { name: "Download links (CSV)" }).waitFor()
  await look(page, "again")

  const { page: pupil } = await visit(site(), new URL(first.split(",")[2]!).pathname)
  await pupil.getByText("Your profile will show the name Jürgen Müller.").waitFor()
  assert.strictEqual(await pupil.getByLabel("Email address").inputValue(), "juergen@school.example")
  await look(pupil, "sign-up")
  await pupil.getByLabel("Username").fill("juergen")
  await pupil.getByLabel("Password").fill(password)
  await pupil.getByRole("checkbox").last().check()
  await press(pupil, "Create account")
  await pupil.waitForURL(({ pathname }) => pathname !== "/sign-up")

  // This server sends no mail, so nobody would wait by themselves.
  await runSql(site(), (sql) => sql`UPDATE sign_ups SET confirmed = false WHERE username = 'juergen'`)
  await page.goto("/admin/people")
  await page.getByLabel("Only unconfirmed").check()
  await look(page, "people")
  await page.getByRole("row", { name: "Email not confirmed" }).getByRole("link").click()
  await page.getByText("can’t log in yet").waitFor()
  await look(page, "person")
  await press(page, "Confirm address")
  await page.getByRole("dialog").getByText("juergen@school.example").waitFor()
  await press(page.getByRole("dialog"), "Confirm address")
  await page.getByText("@ada confirmed the email address of").waitFor()
  assert.deepStrictEqual(problems, [])
  await press(page, "Send password link")
  await press(page.getByRole("dialog"), "Send password link")
  await page.getByText("This server can’t send email.").waitFor()
  await finish()
}, 240_000)

it("a log-in whose last step is refused says how long to wait, and goes on without the password", async () => {
  const { page } = await visit(site(), "/log-in")
  const refusal = { status: 429, headers: { "retry-after": "130" }, json: { error: "Too many requests" } }
  await page.route("**/log-in/token", (route) => route.fulfill(refusal), { times: 1 })
  await page.getByLabel("Username").fill("ada")
  await page.getByLabel("Password").fill(password)
  await press(page, "Log in")
  await page.getByText("You can try again in 3 minutes.").waitFor()
  await press(page, "Try again")
  await page.waitForURL(({ pathname }) => pathname !== "/signed-in")
  assert.strictEqual(new URL(page.url()).pathname, "/")
}, 60_000)
