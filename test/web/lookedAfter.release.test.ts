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
    await on.getByRole("alert").getByText("UTF-8").waitFor()
    await on.locator("select:has([value=shift_jis])").selectOption("windows-1252")
    await on.locator(".invitee-title").waitFor()
  }
  await choose(page)
  await page.getByRole("row", { name: "Cem Öz" }).getByText("No such group: Class 9z").waitFor()
  await page.getByRole("row", { name: "Bob Lund" }).getByText("No valid email address").waitFor()
  assert.strictEqual(await page.getByLabel("Geburtstag").inputValue(), "ignored")
  assert.deepStrictEqual(await seriousProblems(page), [])
  await look(page, "preview", choose)

  await press(page, "Invite 2 people")
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "Download links (CSV)")])
  const [, first = "", second] = (await readFile(await download.path(), "utf8")).split("\n")
  assert.include(second, "formula@school.example,'=1+1,http")
  await look(page, "invited")
  await press(page, "Check list")
  await page.getByRole("heading", { name: "To invite: 0" }).waitFor()
  assert.strictEqual(await page.getByText(/groups stay as they were/).count(), 0)

  // What a server with mail says after its mail server has refused the address.
  await page.route("**/personal_invitations/preview", async (route) => {
    const json = await (await route.fetch()).json()
    json.people[0].invitation.undelivered = true
    await route.fulfill({ json })
  })
  await page.getByLabel("People, one on each line").fill("formula@school.example, Fay, Class 5b")
  await press(page, "Check list")
  assert.strictEqual(await page.getByLabel("Column 3").inputValue(), "groups")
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

it("an admin chooses columns and groups, and a link on a shared tablet waits for its person", async () => {
  const [ada, sister] = site().seeded.people.keys()
  await runSql(site(), (sql) => sql`UPDATE accounts SET admin = true WHERE username = ${ada}`)
  const address = "lea@school.example"
  await runSql(
    site(),
    (sql) => sql`UPDATE accounts SET email = ${address}, proven_email = ${address} WHERE username = ${sister}`
  )
  const group = { username: "choir", display_name: "Choir", visibility: "private" }
  await makeCall(site().url)("POST", "/api/x/groups", site().seeded.people.get(ada)!.token, group)
  const { page, problems } = await visitAs(site(), ada, "/admin/invitations")
  await page.getByRole("main").getByRole("link", { name: "Invite from a list" }).last().click()
  // A list renders only what is on the screen.
  await page.setViewportSize({ width: 1_280, height: 2_000 })
  const sent: Array<string | null> = []
  page.on("request", (request) => sent.push(request.postData()))
  const rows = ["Tom", "Ida", "Lea"].map((name) => `${name} Birk,Tiger42,${name}@school.example,${name}@home.example`)
  const choose = async (on: Page) => {
    await on.locator("main textarea").fill(["Naam,Password,School,Home", ...rows].join("\n"))
    await on.locator("main .button-main:visible").click()
    await on.locator("main .field-error").waitFor()
    await on.getByLabel("School", { exact: true }).selectOption("email")
    await on.getByLabel("Naam", { exact: true }).selectOption("name")
    await on.getByLabel("@choir").check()
    await on.locator(".form > .choice input").check()
    await on.getByRole("row", { name: "Lea Birk" }).getByText("@choir").waitFor()
  }
  await choose(page)
  assert.deepStrictEqual(await seriousProblems(page), [])
  await look(page, "choices", choose)
  await page.locator("table + *").getByRole("button", { name: "Invite 3 people" }).click()
  await page.getByRole("heading", { name: "Invited: 3" }).waitFor()
  const entry = (name: string) => page.locator(".entry", { hasText: name })
  const linkOf = async (name: string) => new URL(await entry(name).locator(".entry-link").innerText()).pathname
  const [toms, idas] = [await linkOf("Tom Birk"), await linkOf("Ida Birk")]
  assert.notMatch(sent.join(), /Tiger42|home\.example/)

  const { page: tablet } = await visitAs(site(), sister, "/")
  await tablet.goto(idas)
  await tablet.getByText("This invitation is for Ida Birk").waitFor()
  assert.notInclude(await tablet.content(), "ida@")
  await look(tablet, "tablet")
  await press(tablet, `It’s for me: join as @${sister}`)
  await press(tablet.getByRole("dialog"), "Join")
  await tablet.waitForURL("**/groups/@choir")
  await page.reload()
  await entry("Ida Birk").getByText(`Used by @${sister}`).waitFor()
  await look(page, "used")
  await press(page, "Invite again")
  assert.notStrictEqual(await linkOf("Ida Birk"), idas)

  // She is in the group by now, and must not be led there in his place.
  await tablet.goto(toms)
  await press(tablet, "Log out and continue")
  await tablet.getByText("Your profile will show the name Tom Birk.").waitFor()
  assert.deepStrictEqual(problems, [])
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
