/** A closed school on phones: from the setup to a class whose pupils come with its QR code, or ask to join. */
import { assert, inject, it } from "@effect/vitest"
import { type ReceivedMail, smtpSink } from "@rookery/testkit/servers/SmtpSink"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { codeOf } from "@rookery/testkit/Totp"
import { Effect } from "effect"
import type { Locator, Page } from "playwright-core"
import { startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { seriousProblems } from "./Accessibility.ts"
import { logIn, startTestBrowser } from "./Browser.ts"
import { makeLooks } from "./Looks.ts"
import { makeCall, password } from "./Seed.ts"
import { postWith, type Site, soon, visit } from "./Site.ts"

interface School extends Pick<Site, "browser" | "url"> {
  readonly mailPort: string
  readonly mails: ReadonlyArray<ReceivedMail>
}

const phone = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true } as const
const classPath = "/groups/@class5b"
const { finish, look } = makeLooks()

const press = (within: Locator | Page, name: string) => within.getByRole("button", { name, exact: true }).last().tap()
const follow = (page: Page, name: string) => page.getByRole("link", { name, exact: true }).last().tap()
const sees = (page: Page, text: string) => page.getByText(text).filter({ visible: true }).first().waitFor()
const isAt = (page: Page, path: string) => page.waitForURL(({ pathname }) => pathname === path)
const isAccessible = async (page: Page) => assert.deepStrictEqual(await seriousProblems(page), [], page.url())

/** Links begin with `PUBLIC_URL`, which lacks the port that the server has chosen. */
const pathOf = (link: string): string => new URL(link).pathname + new URL(link).search

/** Calls a route below `/api/x/` as the person who is logged in on the page. */
const callAs = async ({ url }: School, page: Page, method: string, path: string, body?: object) => {
  const stored = await page.evaluate<string>("localStorage.getItem('rookery-accounts')")
  return makeCall(url)(method, `/api/x/${path}`, stored.split('"token":"')[1]!.split('"')[0], body)
}

const fillAccount = async (page: Page, name: string): Promise<void> => {
  await page.getByLabel("Username").fill(name)
  await page.getByLabel("Email address").fill(`${name}@school.example`)
  await page.getByLabel("Password").fill(password)
}

/** Sends the sign-up form, and returns the link in the mail. */
const signUp = async ({ mails }: School, page: Page, name: string): Promise<string> => {
  await fillAccount(page, name)
  await page.getByRole("checkbox").last().check()
  await press(page, "Create account")
  await sees(page, "Check your inbox")
  const mail = () => mails.find(({ to }) => to === `${name}@school.example`)
  await soon(() => assert.isDefined(mail()))
  return pathOf(mail()!.text.split("\n").find((line) => line.startsWith("http"))!)
}

const write = async (page: Page, text: string): Promise<void> => {
  await page.getByRole("textbox", { name: "Write to the group" }).tap()
  await page.locator(".composer textarea:visible").fill(text)
  await press(page.locator(".composer:visible"), "Post")
  await postWith(page, text).waitFor()
}

const setUp = async (school: School, page: Page): Promise<void> => {
  await fillAccount(page, "okoye")
  await page.getByLabel("Server name").fill("Rook School")
  await page.getByLabel("Contact email").fill("office@school.example")
  await page.getByRole("radio", { name: /^Everybody/, checked: true }).waitFor()
  await page.getByRole("radio", { name: /^By invitation/ }).check()
  await page.getByRole("radio", { name: /^Members only/, checked: true }).waitFor()
  await look(page, "setup", (copy) => copy.locator("[value=invitation]").check())
  await press(page, "Finish setup")
  await press(page, "Skip")
  await page.getByRole("region", { name: "Set up your server" }).getByRole("link", { name: "Members only" }).waitFor()
  await look(page, "checklist")

  await follow(page, "Set up email")
  await page.getByLabel("Host").fill("127.0.0.1")
  await page.getByLabel("Port", { exact: true }).fill(school.mailPort)
  await page.getByLabel("Sender address").fill("office@school.example")
  await press(page, "Save")
  await sees(page, "New accounts now have to confirm their email address.")
}

/** Returns the link of the class's QR code. */
const openClass = async (page: Page): Promise<string> => {
  await page.goto("/groups/new")
  await page.getByLabel("Name", { exact: true }).fill("Class 5b")
  await page.getByLabel("Username").fill("class5b")
  await page.getByLabel("Private group").check()
  await page.getByLabel("Moderators approve new members").check()
  await press(page, "Create group")
  await follow(page, "Invite people")
  await sees(page, "can join without asking")
  await look(page, "no-link")
  await press(page, "Create link")
  await sees(page, "and create an account for that")
  await isAccessible(page)
  await look(page, "link")
  await press(page, "QR code")
  const dialog = page.getByRole("dialog", { name: "Class 5b" })
  await dialog.getByAltText("QR code").evaluate((picture: HTMLImageElement) => picture.decode())
  const link = await dialog.getByText("/invite/").innerText()
  await page.goto(classPath)
  await write(page, "Read chapter three")
  return pathOf(link)
}

/** The form, the confirmation, the class. */
const comeWithCode = async (school: School, page: Page): Promise<void> => {
  await sees(page, "You will join Class 5b.")
  await isAccessible(page)
  await look(page, "form")
  const confirmation = await signUp(school, page, "ada")
  const scanner = await visit(school, confirmation)
  await scanner.page.getByRole("button", { name: "Confirm" }).waitFor()
  await scanner.close()
  await page.goto(confirmation)
  await postWith(page, "Read chapter three").waitFor()
  await isAt(page, classPath)
  await write(page, "Hello, I am Ada")

  await page.goBack()
  await sees(page, "Your account is ready")
  await look(page, "ready")
  await page.goto("/")
  await look(page, "home")
  await follow(page, "Add your name and a picture")
  await press(page, "Skip")
  await postWith(page, "Hello, I am Ada").waitFor()
  assert.strictEqual(await page.getByText("Add your name and a picture").count(), 0)
}

const askToJoin = async (school: School, page: Page, teacher: Page): Promise<void> => {
  await page.goto(await signUp(school, page, "ben"))
  await press(page, "Skip")
  await page.goto(classPath)
  await sees(page, "This group is private")
  await press(page, "Ask to join")
  await sees(page, "Waiting for approval")

  await teacher.getByRole("link", { name: /^Notifications/ }).tap()
  await sees(teacher, "ben asked to join Class 5b")
  await follow(teacher, "View requests")
  await press(teacher, "Approve")
  await page.getByRole("link", { name: /^Notifications/ }).tap()
  await sees(page, "Your request to join Class 5b was approved")
  await follow(page, "Class 5b")
  await postWith(page, "Hello, I am Ada").waitFor()
}

/** Somebody who is logged in has left the class, and comes back with the link until the teacher ends it. */
const comeBack = async (school: School, page: Page, teacher: Page, link: string): Promise<void> => {
  const [{ id }] = await callAs(school, page, "GET", "groups/mine")
  const leave = () => callAs(school, page, "POST", `groups/${id}/leave`, {})
  await leave()
  await page.goto(link)
  await sees(page, "Class 5b")
  await isAccessible(page)
  await look(page, "join")
  await press(page, "Join")
  await postWith(page, "Hello, I am Ada").waitFor()

  await teacher.goto(`${classPath}/manage?show=invitations`)
  await sees(teacher, "Uses: 2")
  await press(teacher, "End link")
  await press(teacher.getByRole("dialog"), "End link")
  await sees(teacher, "Create link")
  await leave()
  await page.goto(link)
  await sees(page, "This link no longer works")
  await look(page, "ended")
}

/** Opens a page for a visitor, and returns its text. */
const shownAt = async (page: Page, path: string, expected: string): Promise<string> => {
  // The server's page has the text too. The app replaces it, and is empty until it has asked the API.
  await page.goto(path, { waitUntil: "networkidle" })
  await sees(page, expected)
  assert.notMatch(await page.content(), /I am Ada|chapter three/, path)
  return page.getByRole("main").innerText()
}

/** A visitor learns nothing, also on a server that anybody may read. A login leads back to the post. */
const lookIn = async (school: School, teacher: Page, postPath: string): Promise<void> => {
  const outsider = await visit(school, "about:blank", phone)
  for (const path of ["/", "/groups", classPath, "/@ada", postPath]) {
    assert.notInclude(await shownAt(outsider.page, path, "This server is for members only"), "Class 5b", path)
  }
  await outsider.close()

  const [{ id }] = await callAs(school, teacher, "GET", "groups/mine")
  const { code } = (await callAs(school, teacher, "POST", `groups/${id}/link`, {})).link
  await callAs(school, teacher, "PATCH", "admin/settings", { members_only: false, sign_up: "closed" })
  const { page } = await visit(school, "about:blank", phone)
  await shownAt(page, `/invite/${code}`, "This link doesn’t create accounts")
  await look(page, "log-in-to-join")
  const missing = await shownAt(page, "/@ada/1", "Log in to see")
  assert.strictEqual(await shownAt(page, postPath, "Log in to see"), missing)
  await look(page, "hidden-post")

  const { secret } = await callAs(school, teacher, "POST", "account/log-in/totp/new", { password })
  await callAs(school, teacher, "POST", "account/log-in/totp", { otp: codeOf(secret, 0) })
  await page.getByRole("main").getByRole("link", { name: "Log in" }).tap()
  await logIn(page, "okoye")
  await page.getByLabel("Code").fill(codeOf(secret, 30_000))
  await press(page, "Log in")
  await isAt(page, postPath)
  await postWith(page, "Hello, I am Ada").waitFor()
  await page.goBack()
  await page.getByRole("heading", { name: "Home" }).waitFor()

  // Pages of the server are returned to as well, and addresses with a host are not.
  await page.goto("/signed-in?next=/account-status")
  await sees(page, "No warnings or sanctions")
  await page.goto(`/signed-in?next=//${new URL(school.url).host}/about`)
  await page.getByRole("heading", { name: "Home" }).waitFor()
}

const firstWeek = async (school: School, setupLink: string): Promise<void> => {
  const teacher = await visit(school, pathOf(setupLink), phone)
  await setUp(school, teacher.page)
  const link = await openClass(teacher.page)
  const ada = await visit(school, link, phone)
  await comeWithCode(school, ada.page)
  const post = postWith(teacher.page, "Hello, I am Ada")
  const postPath = (await post.locator("a[href^='/@ada/']").first().getAttribute("href"))!

  const ben = await visit(school, pathOf((await callAs(school, teacher.page, "POST", "invitations", {})).url), phone)
  await askToJoin(school, ben.page, teacher.page)
  for (const { problems } of [teacher, ada, ben]) assert.deepStrictEqual(problems, [])
  await ada.close()
  await comeBack(school, ben.page, teacher.page, link)
  await ben.close()
  await lookIn(school, teacher.page, postPath)
}

it.live(
  "an owner sets up a closed school, and pupils join their class by its QR code and by asking",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const { mails, url: smtpUrl } = yield* smtpSink
      const { one, url } = yield* startOne(yield* Program.folder, {
        DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")),
        // The owner's mail server is on loopback.
        WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1"
      })
      const [setupLink] = yield* one.says(/http:\S+\/setup\?key=\S+/)
      const school = { url, mails, mailPort: new URL(smtpUrl).port, browser: yield* startTestBrowser }
      yield* Effect.promise(() => firstWeek(school, setupLink)).pipe(Effect.ensuring(Effect.promise(finish)))
    })),
  600_000
)
