/** Real refusals in the German app. With ROOKERY_SCREENSHOT_FOLDER, it saves each to look at. */
import { afterAll, assert, beforeAll, it, onTestFinished } from "@effect/vitest"
import { healthPath } from "@rookery/web/offline/Health"
import { accountsKey } from "@rookery/web/StorageKeys"
import { de } from "@rookery/web/words/de"
import { groups } from "@rookery/web/words/de/community/groups"
import { Effect } from "effect"
import type { Page } from "playwright-core"
import { choose, confirm, press, textBox } from "./PageSteps.ts"
import { makeCall } from "./Seed.ts"
import { callAs, runSql, soon, useSite, visit, visitAs } from "./Site.ts"

// One reader loads far more pages here than a person would.
const site = useSite({ isStory: true, more: Effect.succeed({ RATE_LIMITS: "app=off" }) })
let page: Page

beforeAll(async () => {
  const english = await visitAs(site(), "omar", "/about")
  const storageState = await english.page.context().storageState()
  await english.close()
  page =
    (await visit(site(), "about:blank", { locale: "de", viewport: { width: 390, height: 560 }, storageState })).page
  // Live events would take away the buttons that are to be refused.
  await page.routeWebSocket("**/streaming**", () => {})
}, 120_000)
afterAll(() => page.context().close())

const idOf = (name) => site().seeded.people.get(name).id
const call = (name, method, path, body?) => callAs(site(), name, method, path, body)
const callX = (name, method, path, body?) =>
  makeCall(site().url)(method, `/api/x/${path}`, site().seeded.people.get(name).token, body)
const post = async (name, more = {}) => (await call(name, "POST", "statuses", { status: "Guten Morgen", ...more })).id
const times = async (count, step) => {
  for (let i = 0; i < count; i++) await step(i)
}
const open = async (name, more = {}) => {
  const id = await post(name, more)
  await page.goto(`/@${name}/${id}`)
  await page.locator(".post-main").waitFor()
  return id
}
const like = () => page.locator(".post-main .action-like").click()
const fromMenu = async (item) => {
  await page.locator(".post-main").getByRole("button", { name: de.more, exact: true }).click()
  await choose(page, item)
}
const write = async (query, text = "Bis morgen") => {
  await page.goto(`/write?${query}`)
  await textBox(page).fill(text)
}
const send = () => page.locator(".composer:visible .button-main").click()
const submit = () => page.locator("form:visible .button-main").last().click()
const createGroup = async (username) => {
  await page.goto("/groups/new")
  await page.getByLabel(groups.name).first().fill("Neu")
  await page.locator("[name=username]").fill(username)
  await submit()
}
const joinGroup = async (username) => {
  const { id } = await callX("ada", "POST", "groups", { username, visibility: "public", joining: "open" })
  await callX("omar", "POST", `groups/${id}/join`)
  return id
}
const writeIn = async (username) => {
  const id = await joinGroup(username)
  await write(`group=${id}`)
  await page.locator(".audience:visible", { hasText: username }).waitFor()
  return id
}
const voteAfter = async (change) => {
  await change(await open("lena", { poll: { options: ["Ja", "Nein"], expires_in: 600 } }))
  await page.getByLabel("Nein").check()
  await press(page, de.vote)
}

const refuses = (name: string, expected: string, provoke: () => Promise<unknown>) =>
  it(`explains ${name}`, async () => {
    await provoke()
    const shown = page.locator(".message, .notice, .field-error")
    await soon(async () => assert.include((await shown.allInnerTexts()).join("\n"), expected))
    const folder = process.env["ROOKERY_SCREENSHOT_FOLDER"]
    if (folder !== undefined) await page.screenshot({ path: `${folder}/refusal-${name.replaceAll(" ", "-")}.png` })
  }, 120_000)

const gone = "Das ist nicht mehr verfügbar. Vielleicht wurde es gelöscht."

refuses("a sixth pin", "Du kannst 5 Beiträge anheften.", async () => {
  await times(5, async () => call("omar", "POST", `statuses/${await post("omar")}/pin`))
  await open("omar")
  await fromMenu(de.write.pin)
})
refuses("a second vote", "schon abgestimmt", async () => {
  await voteAfter((id) => call("omar", "POST", `polls/${id}/votes`, { choices: [0] }))
  await page.getByRole("button", { name: de.vote }).waitFor({ state: "detached" })
})
refuses(
  "a late vote",
  "Umfrage ist beendet",
  () => voteAfter(() => runSql(site(), (sql) => sql`UPDATE polls SET expires_at = now()`))
)
refuses("a like of a deleted post", gone, async () => {
  await call("lena", "DELETE", `statuses/${await open("lena")}`)
  await like()
})
refuses("a like after a block as if the post were deleted", gone, async () => {
  await open("sam")
  await call("sam", "POST", `accounts/${idOf("omar")}/block`)
  await like()
})
refuses("a follow after a block", "Du kannst diesem Konto nicht folgen.", async () => {
  await call("omar", "POST", `accounts/${idOf("noor")}/unfollow`)
  await page.goto("/@noor")
  const button = page.locator("main").getByRole("button", { name: de.follow })
  await button.click({ trial: true })
  await call("noor", "POST", `accounts/${idOf("omar")}/block`)
  await button.click()
})
refuses("a closed thread", de.replyRules.nobody, async () => {
  const id = await post("lena")
  await write(`reply=${id}`)
  await call("lena", "PUT", `statuses/${id}/interaction_policy`, { reply_policy: "nobody" })
  await send()
})
refuses("a forbidden quote", "nicht zitieren", async () => {
  const id = await post("lena")
  await write(`quote=${id}`)
  await call("lena", "PUT", `statuses/${id}/interaction_policy`, { quote_approval_policy: "nobody" })
  await send()
})
refuses("a locked thread", de.replyRules.locked, async () => {
  const group = await joinGroup("chor")
  const id = await post("ada", { group_id: group })
  await write(`reply=${id}`)
  await callX("ada", "PUT", `groups/${group}/locks/${id}`)
  await send()
})
refuses("a ban", "aus dieser Gruppe ausgeschlossen", async () => {
  await callX("ada", "POST", `groups/${await writeIn("schach")}/bans`, { account_id: idOf("omar") })
  await send()
})
refuses("a former member", "nur Mitglieder dieser Gruppe", async () => {
  await callX("omar", "POST", `groups/${await writeIn("garten")}/leave`)
  await send()
})
refuses("a group for announcements", de.replyRules.onlyModerators, async () => {
  await callX("ada", "PATCH", `groups/${await writeIn("aushang")}`, { posting: "moderators" })
  await send()
})
refuses("a taken name", "Benutzername ist schon vergeben", () => createGroup("lena"))
refuses("a reserved name", "Name ist reserviert", () => createGroup("admin"))
refuses("a long name", "höchstens 30 Zeichen", () => createGroup("a".repeat(31)))
refuses("equal options of a poll", "keine darf doppelt sein", async () => {
  await write(`reply=${await post("lena")}`)
  await press(page, de.write.addPoll)
  for (const number of [1, 2]) await page.getByRole("textbox", { name: de.write.option(number) }).fill("Ja")
})
refuses("one list too many", "Du kannst 50 Listen haben.", async () => {
  await page.goto("/lists")
  await page.getByRole("button", { name: de.areas.lists.create }).first().click()
  await page.locator("#list-title").fill("Noch eine")
  await times(50, (i) => call("omar", "POST", "lists", { title: `Liste ${i}` }))
  await submit()
  // The dialog does not cover it.
  await page.locator(".message").hover()
})
refuses("one edit too many", "höchstens 25-mal", async () => {
  const id = await post("omar")
  await times(25, (i) => call("omar", "PUT", `statuses/${id}`, { status: `Fassung ${i}` }))
  await write(`edit=${id}`)
  await send()
})
refuses("one group too many", "Dir gehören schon 50 Gruppen.", async () => {
  await page.goto("/groups/new")
  await page.getByLabel(groups.name).first().fill("Noch eine")
  await page.locator("[name=username]").fill("letzte")
  await times(50, (i) => callX("omar", "POST", "groups", { username: `kurs${i}`, visibility: "private" }))
  await submit()
})
refuses("a damaged picture", "Die Datei ist beschädigt", async () => {
  await write("")
  const buffer = Buffer.from("ffd8ffe000104a46494600010100000100010000", "hex")
  await page.locator(".composer input[type=file]").first().setInputFiles({
    name: "Foto.jpg",
    mimeType: "image/jpeg",
    buffer
  })
})
refuses("too many mentions", "höchstens 50 Personen", async () => {
  await write(
    `reply=${await post("omar", { visibility: "private" })}`,
    Array.from({ length: 51 }, (_, i) => `@p${i} `).join("")
  )
  await send()
})
refuses("a rate limit", "zu oft gemacht. Versuch es in 30 Minuten noch einmal.", async () => {
  await open("omar")
  await times(30, async () => call("omar", "DELETE", `statuses/${await post("omar")}`))
  await fromMenu(de.write.delete)
  await confirm(page, de.write.delete)
})
refuses("a lost network", "Du bist offline.", async () => {
  await open("lena")
  // The offline event can precede the emulated cut, and the app would believe a health check that gets through.
  await page.route(healthPath, (route) => route.abort())
  onTestFinished(() => page.unroute(healthPath))
  await page.context().setOffline(true)
  await like()
  await page.locator(".message").waitFor()
  await page.context().setOffline(false)
})
refuses("a frozen account", "Dein Konto ist eingefroren oder gesperrt.", async () => {
  await runSql(site(), (sql) => sql`UPDATE accounts SET role = 'owner' WHERE username = 'marta'`)
  const staff = await visitAs(site(), "marta", "/about")
  const token = await staff.page.evaluate<string>(`JSON.parse(localStorage["${accountsKey}"]).accounts[0].token`)
  await staff.close()
  // A refused read would lead away from the form, so the app gets no answer to it.
  await page.route("**/api/**", async (route) => {
    if (route.request().method() !== "GET") return route.fallback()
    const response = await route.fetch()
    if (response.status() !== 403) await route.fulfill({ response })
  })
  onTestFinished(() => page.unrouteAll({ behavior: "ignoreErrors" }))
  await write("")
  await makeCall(site().url)("POST", `/api/v1/admin/accounts/${idOf("omar")}/action`, token, { type: "disable" })
  await send()
})
