/** The first day of a closed community on an empty server, for its owner, a moderator and a member. */
import { assert, inject, it } from "@effect/vitest"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { importPKCS8, SignJWT } from "jose"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import type { Page } from "playwright-core"
import sharp from "sharp"
import { startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { seriousProblems } from "./Accessibility.ts"
import { logIn, startTestBrowser } from "./Browser.ts"
import { addPasskey, byName } from "./Passkeys.ts"
import { password } from "./Seed.ts"
import { postWith, type Site, soon, until, visit } from "./Site.ts"

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last()

const openSection = async (page: Page, name: RegExp): Promise<void> => {
  await page.getByRole("navigation").getByRole("link", { name: /^Administration/ }).click()
  await page.getByRole("navigation", { name: "Administration" }).getByRole("link", { name }).click()
}

/** Opens the path of a printed or copied link, and fills in the new account. */
const begin = async (site: Site, link: string, name: string): Promise<Page> => {
  const { pathname, search } = new URL(link)
  const { page } = await visit(site, pathname + search)
  await page.getByLabel("Username").fill(name)
  await page.getByLabel("Email address").fill(`${name}@rookery.example`)
  await page.getByLabel("Password").fill(password)
  return page
}

const join = async (site: Site, invitation: string, name: string): Promise<Page> => {
  const page = await begin(site, invitation, name)
  await page.getByText("No advertising").waitFor()
  await page.getByRole("checkbox").last().check()
  await button(page, "Create account").click()
  await button(page, "Skip").click()
  return page
}

const fromMenu = async (page: Page, text: string, item: string): Promise<void> => {
  await postWith(page, text).getByRole("button", { name: "More" }).click()
  await page.getByRole("menuitem", { name: item, exact: true }).click()
}

/** Returns the owner's page, and an invitation for two. */
const found = async (site: Site, setupLink: string) => {
  const page = await begin(site, setupLink, "pat")
  await page.getByLabel("Server name").fill("Rook School")
  await page.getByLabel("Contact email").fill("office@rookery.example")
  await button(page, "Finish setup").click()
  await button(page, "Skip").click()
  await openSection(page, /^Rules/)
  await page.getByLabel("Rule", { exact: true }).fill("No advertising")
  await button(page, "Add rule").click()
  await page.getByRole("listitem").getByText("No advertising").waitFor()
  await openSection(page, /^Server$/)
  await page.getByRole("checkbox", { name: /^Members only/ }).click()
  await page.getByText("New members now need approval").waitFor()
  await page.getByRole("checkbox", { name: /^Members only/, checked: true }).waitFor()
  await openSection(page, /^Sign-up$/)
  await page.getByRole("radio", { name: /^By approval/, checked: true }).waitFor()
  await page.getByRole("radio", { name: /^By invitation/ }).click()
  await page.getByRole("radio", { name: /^By invitation/, checked: true }).waitFor()
  await openSection(page, /^Invitations/)
  await page.getByLabel("Number of uses").fill("2")
  await button(page, "Create link").click()
  return { owner: page, invitation: await page.getByText("/invite/").innerText() }
}

/** Visitors, chat programs and feed readers learn nothing about the post, not even whether it exists. */
const assertClosed = async (site: Site, postPath: string): Promise<void> => {
  const read = async (path: string) => {
    const answer = await fetch(site.url + path, { headers: { accept: "text/html" } })
    return { status: answer.status, text: await answer.text() }
  }
  for (const path of ["/", "/explore", "/public", "/search?q=Cheap", "/tags/sale", "/@sam", postPath, "/@nobody/1"]) {
    const { status, text } = await read(path)
    assert.deepStrictEqual(
      [status, text.includes("for members only"), text.includes("seeds")],
      [200, true, false],
      path
    )
  }
  for (const path of ["/@sam.rss", "/tags/sale.rss"]) assert.strictEqual((await read(path)).status, 404)
}

/** Runs in a page of another origin. Posts while a stream is open, and leaves the stream's end in the title. */
const postAndHear = async ([url, token]: ReadonlyArray<string>): Promise<string> => {
  const socket = new WebSocket(`${url!.replace("http", "ws")}/api/v1/streaming?stream=user`, token)
  socket.addEventListener("close", ({ code }) => document.title = `closed ${code}`)
  const next = (type: string) => new Promise<Event>((resolve) => socket.addEventListener(type, resolve))
  await next("open")
  const heard = next("message")
  await fetch(`${url}/api/v1/statuses`, {
    method: "POST",
    headers: { "authorization": `Bearer ${token}`, "content-type": "application/json" },
    body: JSON.stringify({ status: "Soup" })
  })
  return JSON.parse(JSON.parse((await heard as MessageEvent).data).payload).account.username
}

/** The owner makes a key, with which another site lets its user into the closed server, and revokes it. */
const lendKey = async (site: Site, owner: Page): Promise<void> => {
  await owner.goto("/admin/apps")
  await owner.getByLabel("Name of the app").fill("Recipes")
  await button(owner, "Add app").click()
  await owner.getByRole("checkbox", { name: /^Spread new accounts/ }).click()
  await owner.getByRole("checkbox", { name: /^Spread new accounts/, checked: true }).waitFor()
  await button(owner, "Create key").click()
  const dialog = owner.getByRole("dialog")
  await dialog.getByRole("radio", { name: /^Signing key/ }).check()
  await dialog.getByLabel("Days until it expires").fill("30")
  await dialog.getByLabel("Scopes").fill("admin:read")
  await button(owner, "Create key").click()
  await dialog.getByText("A key cannot have").waitFor()
  await dialog.getByLabel("Scopes").fill("read write")
  await button(owner, "Create key").click()
  await dialog.getByText("It will not be shown again").waitFor()
  assert.deepStrictEqual(await seriousProblems(owner), [])
  const [kid, secret] = await dialog.getByRole("definition").allInnerTexts()
  await button(owner, "Done").click()
  await owner.getByRole("region", { name: "Recipes" }).getByText(kid!).waitFor()
  await soon(async () => assert.notInclude(await owner.content(), "PRIVATE KEY"))

  const publicUrl = site.url.replace("localhost", "127.0.0.1")
  const token = await new SignJWT({ preferred_username: "cook" }).setProtectedHeader({ alg: "ES256", kid: kid! })
    .setSubject("17").setAudience(publicUrl).setIssuedAt().setExpirationTime("15m")
    .sign(await importPKCS8(secret!, "ES256"))
  const other = createServer((_, response) => response.setHeader("content-type", "text/html").end("<p>Recipes"))
  await once(other.listen(0, "127.0.0.1").unref(), "listening")
  const { close, page } = await visit(site, `http://127.0.0.1:${(other.address() as AddressInfo).port}/`)
  other.close()
  assert.strictEqual(await page.evaluate(postAndHear, [site.url, token]), "cook")

  await button(owner, "Revoke").click()
  await dialog.getByRole("button", { name: "Revoke" }).click()
  await owner.getByText("No keys yet").waitFor()
  await until(page, "document.title === 'closed 1008'")
  await close()
}

const firstDay = async (site: Site, setupLink: string): Promise<void> => {
  const { invitation, owner } = await found(site, setupLink)
  await join(site, invitation, "mona")
  await openSection(owner, /^Roles/)
  await owner.getByLabel("Username").fill("mona")
  await button(owner, "Set role").click()
  await owner.locator(".person", { hasText: "@mona" }).getByText("Moderator").waitFor()

  const sam = await join(site, invitation, "sam")
  for (const path of [new URL(invitation).pathname, "/sign-up"]) {
    assert.notInclude(await (await fetch(site.url + path)).text(), 'name="username"', path)
  }
  await addPasskey(sam)
  await sam.goto("/write")
  await sam.getByLabel("Text of the post").fill("Cheap seeds #sale")
  const buffer = await sharp({ create: { width: 60, height: 40, channels: 3, background: "teal" } }).png().toBuffer()
  await sam.getByRole("dialog").locator("input[type=file]").setInputFiles({
    name: "a.png",
    mimeType: "image/png",
    buffer
  })
  await sam.getByRole("dialog").locator("img[src^='blob:'], img[src*='/media/']").first().waitFor()
  const published = sam.waitForResponse((answer) => answer.url().endsWith("/api/v1/statuses"))
  await button(sam, "Post").click()
  const postPath = `/@sam/${(await (await published).json()).id}`
  await assertClosed(site, postPath)

  const picture = owner.waitForResponse((answer) => answer.url().includes("signature=") && answer.ok())
  await owner.goto(postPath)
  await picture
  // With reduced motion, a picture that might move is drawn on a canvas.
  await until(owner, "document.querySelector('main canvas[role=img]')?.width === 60")
  await fromMenu(owner, "Cheap seeds", "Report sam")
  await owner.getByRole("radio", { name: "It breaks the server’s rules" }).check()
  await owner.getByRole("checkbox", { name: "No advertising" }).check()
  await button(owner, "Next").click()
  await button(owner, "Next").click()
  await button(owner, "Send report").click()
  await owner.getByText("A moderator will review your report").waitFor()
  await sam.goto(postPath)
  await fromMenu(sam, "Cheap seeds", "Delete")
  await button(sam, "Delete").click()
  await sam.getByText("Deleted", { exact: true }).waitFor()

  // A link to a page leads visitors through the log-in to that page.
  const { page: mona, problems } = await visit(site, "/explore")
  await mona.getByRole("main").getByRole("link", { name: "Log in" }).click()
  await logIn(mona, "mona")
  await mona.locator(".menu").getByLabel("1 waiting").waitFor()
  await mona.getByRole("navigation").getByRole("link", { name: "Notifications" }).click()
  await mona.getByRole("link", { name: /New report about/ }).click()
  await mona.locator(".kept", { hasText: "Cheap seeds" }).getByText("Deleted since").waitFor()
  await until(mona, "[...document.querySelectorAll('.kept canvas')].some((picture) => picture.width === 60)")
  await button(mona, "Warn or restrict").click()
  await mona.getByLabel("Message to the person").fill("Please do not sell here")
  assert.strictEqual(await mona.getByLabel("Duration").count(), 0)
  await mona.setViewportSize({ width: 1_280, height: 800 })
  await mona.getByRole("radio", { name: /^Suspend/ }).check()
  await mona.getByLabel("Duration").waitFor()
  assert.strictEqual(await mona.locator(".dialog").evaluate((one) => one.scrollHeight - one.clientHeight), 0)
  await mona.getByRole("radio", { name: /^Warn/ }).check()
  await button(mona, "Warn").click()
  await mona.getByText("@sam will be told").waitFor()

  await sam.goto("/notifications")
  await sam.getByRole("link", { name: /message from the moderators/ }).click()
  await sam.getByText("Please do not sell here").waitFor()
  await sam.getByText("No advertising").waitFor()
  await sam.getByText(/^Post of .* Deleted$/).waitFor()
  await sam.getByLabel("Why should this be lifted?").fill("They are for the school garden")
  await button(sam, "Send appeal").click()
  await sam.getByText("The appeal is waiting").waitFor()
  // A moderator has only the sections of their role, and the overview leads to what waits.
  await mona.goto("/admin/rules")
  await mona.getByText("Your role does not allow this page").waitFor()
  assert.strictEqual(await mona.getByRole("link", { name: "Rules", exact: true }).count(), 0)
  await mona.getByRole("link", { name: "Overview" }).click()
  await mona.getByRole("link", { name: "Appeals 1 Review" }).click()
  await mona.getByText("They are for the school garden").waitFor()
  assert.deepStrictEqual(problems, [])

  await owner.goto("/admin/log")
  for (const entry of ['sign_up = "invitation"', "members_only = true", "@mona warned"]) {
    await owner.getByText(entry).waitFor()
  }
  await owner.goto("/admin/analytics")
  await owner.getByRole("figure", { name: "Members" }).getByText("3", { exact: true }).waitFor()

  await lendKey(site, owner)

  // people.release.test.ts checks the sections of members.
  await owner.goto("/admin")
  const staffLinks = owner.locator(".admin-nav li a:visible")
  await staffLinks.last().waitFor()
  await owner.getByText("Last complete backup").waitFor()
  for (let at = 0; at < await staffLinks.count(); at++) {
    await staffLinks.nth(at).click()
    await owner.locator(".admin-page :is(.setting, section, form, .state, table, .figures, .sanction):visible").first()
      .waitFor()
    await soon(async () => assert.strictEqual(await owner.locator(".skeleton:visible").count(), 0))
    assert.deepStrictEqual(await seriousProblems(owner), [], owner.url())
    await owner.goBack()
    await staffLinks.last().waitFor()
  }
}

it.live(
  "an owner invites people, and a moderator warns one of them on the evidence of a deleted post",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const DATABASE_URL = yield* TestCluster.database(inject("postgresUrl"))
      const { one, url } = yield* startOne(yield* Program.folder, { DATABASE_URL })
      const [link] = yield* one.says(/http:\S+\/setup\?key=\S+/)
      const site = byName({ url, browser: yield* startTestBrowser }) as Site
      yield* Effect.promise(() => firstDay(site, link))
    })),
  // Alone, it keeps a slow core busy for two minutes. Each step has its own limit of 30 s.
  600_000
)
