/** Tests that nothing that somebody has typed is lost. */
import { assert, beforeAll, describe, it } from "@effect/vitest"
import { accountsKey } from "@rookery/web/StorageKeys"
import type { Locator, Page } from "playwright-core"
import { choose, follow, press, sees, seesSaved, setHidden, textBox } from "./PageSteps.ts"
import { landscape } from "./Pictures.ts"
import { appTokenOf, makeCall, password } from "./Seed.ts"
import { callAs, postWith, runSql, soon, useSite, visitAs } from "./Site.ts"

const site = useSite()

const millisMax = 120_000
const person = (name: string) => site().seeded.people.get(name)!

/** Only a login of the web app has the staff's scopes. */
const asOwner = async (method: string, path: string, body: object) => {
  const { close, page } = await visitAs(site(), "ada", "/about")
  const token = await page.evaluate<string>(`JSON.parse(localStorage["${accountsKey}"]).accounts[0].token`)
  await makeCall(site().url)(method, `/api/x/admin/${path}`, token, body)
  await close()
}

beforeAll(() => runSql(site(), (sql) => sql`UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'ada'`))

const holds = (field: Locator, text: string) => soon(async () => assert.strictEqual(await field.inputValue(), text))
const shown = (page: Page, selector: string) => page.locator(selector).filter({ visible: true })
const stored = (page: Page) =>
  page.evaluate<Record<string, string>>(
    "Object.fromEntries(Object.entries(localStorage).filter(([key]) => /^rookery-(form|draft):/.test(key)))"
  )
const hasNothingStored = (page: Page) => soon(async () => assert.deepStrictEqual(await stored(page), {}))

/** Holds back the next request to `url`. The returned function lets it go on, or fail. */
const holdNext = async (page: Page, url: string) => {
  const { promise, resolve } = Promise.withResolvers<"abort" | "continue">()
  await page.route(url, async (route) => route[await promise](), { times: 1 })
  return resolve
}

describe("a chat", () => {
  const line = (page: Page) => page.getByRole("textbox", { name: "Write a message" })
  const type = async (page: Page, ...texts: Array<string>) => {
    await line(page).focus()
    await page.keyboard.type(texts.join("\n"))
  }

  it("sends what is typed during a slow request as messages of their own, and gives failed ones back", async () => {
    const { close, page } = await visitAs(site(), "marta", "/conversations/@ada")
    const bubbles = (texts: ReadonlyArray<string>) =>
      soon(async () => assert.deepStrictEqual(await page.locator(".bubble .post-text").allTextContents(), texts))
    let release = await holdNext(page, "**/api/v1/statuses")
    await type(page, "two", "three", "four", "fi")
    release("continue")
    await bubbles(["two", "three", "four"])
    await holds(line(page), "fi")
    const [four, three] = await callAs(site(), "marta", "GET", "timelines/direct")
    assert.strictEqual(four.in_reply_to_id, three.id)

    release = await holdNext(page, "**/api/v1/statuses")
    await type(page, "ve", "six", "sev")
    release("abort")
    await sees(page, "Drafts: five · six")
    await holds(line(page), "sev")
    await page.reload()
    await holds(line(page), "sev")
    await line(page).fill("")
    await press(page, "Continue")
    await holds(line(page), "five")
    await line(page).press("Enter")
    await bubbles(["two", "three", "four", "five", "six"])
    await hasNothingStored(page)
    await close()
  }, millisMax)

  it("keeps a draft of 0.11, also when the other person is renamed", async () => {
    const { close, page } = await visitAs(site(), "marta", "/about")
    const old = JSON.stringify({ draft: { text: "Half a", pictures: [], visibility: "direct" }, at: 1 })
    await page.evaluate(`localStorage["rookery-draft:${person("marta").id}:to=noor"] = ${JSON.stringify(old)}`)
    await page.goto("/conversations/@noor")
    await holds(line(page), "Half a")
    await line(page).fill("Half a message")
    await asOwner("POST", `accounts/${person("noor").id}/rename`, { username: "nura", redirect: false })
    await page.reload()
    await page.waitForURL(`**/@nura?people=${person("noor").id}`)
    await holds(line(page), "Half a message")
    await page.goto("/drafts")
    await follow(page, "Continue")
    await holds(line(page), "Half a message")
    assert.match(page.url(), /@nura\b/)

    // The name has a new id: after a move the former account still exists, and after a deletion it does not.
    await page.goto(`/conversations/@nura?people=${person("marta").id}`)
    await page.waitForURL(`**/@nura?people=${person("noor").id}`)
    await page.goto("/conversations/@nura?people=4194304")
    await page.getByText(/This page doesn.t exist/).waitFor()
    await close()
  }, millisMax)

  /** Returns to the tab after its data has become stale. */
  const returnLater = async (page: Page) => {
    await setHidden(page, true)
    await page.clock.setSystemTime(await page.evaluate<number>("Date.now()") + 60_000)
    await setHidden(page, false)
  }
  const signUp = async (username: string) => {
    const call = makeCall(site().url)
    const fields = { username, email: `${crypto.randomUUID()}@rookery.example`, password, agreement: true }
    const { access_token: token } = await call("POST", "/api/v1/accounts", await appTokenOf(call), fields)
    return { token, id: (await call("GET", "/api/v1/accounts/verify_credentials", token)).id }
  }
  const openChat = async (name: string) => {
    const { id, token } = await signUp(name)
    const visited = await visitAs(site(), "marta", `/conversations/@${name}`)
    await visited.page.waitForURL(`**/@${name}?people=${id}`)
    await line(visited.page).fill("A secret")
    return { ...visited, id, token }
  }

  it("follows a rename while it is open", async () => {
    const { close, id, page } = await openChat("pia")
    await asOwner("POST", `accounts/${id}/rename`, { username: "pina", redirect: false })
    await returnLater(page)
    await page.waitForURL(`**/@pina?people=${id}`)
    assert.strictEqual(await line(page).inputValue(), "A secret")
    await close()
  }, millisMax)

  /** Lets the lookup of `name` find another account, as after a move or a deletion. */
  const giveName = async (page: Page, name: string, id: string) => {
    const account = await callAs(site(), "marta", "GET", `accounts/${id}`)
    await page.route(`**/lookup?acct=${name}`, (route) => route.fulfill({ json: { ...account, acct: name } }))
  }

  it("does not switch to a stranger who takes the name while it is open", async () => {
    const { close, id, page } = await openChat("eva")
    await giveName(page, "eva", person("sam").id)
    await page.route((url) => url.searchParams.get("id[]") === id, (route) => route.fulfill({ json: [] }))
    await returnLater(page)
    await page.getByText(/This page doesn.t exist/).waitFor()
    assert.include(page.url(), `?people=${id}`)
    await close()
  }, millisMax)

  it("leaves its draft with the account that it was written for, whatever a link or a profile says", async () => {
    const { close, id, page, token } = await openChat("ann_east")
    const other = await signUp("ann")
    await makeCall(site().url)("PATCH", "/api/v1/accounts/update_credentials", token, { note: "Moved to @ann" })
    await page.goto(`/conversations/@ann?people=${id}`)
    await page.waitForURL(`**/@ann?people=${other.id}`)
    await holds(line(page), "")
    await page.goto("/drafts")
    await follow(page, "Continue")
    await page.waitForURL(`**/@ann_east?people=${id}`)
    await holds(line(page), "A secret")
    assert.hasAllKeys(await stored(page), [`rookery-draft:${person("marta").id}:chat=${id}`])
    await close()
  }, millisMax)

  it("parts what is typed during an upload", async () => {
    const { close, page } = await visitAs(site(), "marta", "/conversations/@sam")
    await holdNext(page, "**/api/v2/media")
    const uploading = page.waitForRequest("**/api/v2/media")
    const file = { name: "a.jpg", mimeType: "image/jpeg", buffer: await landscape(0) }
    await page.locator(".message-form input[type=file]").setInputFiles(file)
    await uploading
    await type(page, "three", "four", "")
    assert.strictEqual(await line(page).inputValue(), "three\nfour\n")
    await close()
  }, millisMax)

  it("gives all failed messages back when the storage is full, and sends each once", async () => {
    const { close, page } = await visitAs(site(), "marta", "/conversations/@lena")
    const release = await holdNext(page, "**/api/v1/statuses")
    await type(page, "one", "")
    await page.evaluate(`Storage.prototype.setItem = () => { throw new DOMException("", "QuotaExceededError") }; 0`)
    await type(page, "two", "thr")
    release("abort")
    await holds(line(page), "one\ntwo\nthr")
    await line(page).press("Enter")
    await soon(async () =>
      assert.deepStrictEqual(await page.locator(".bubble .post-text").allInnerTexts(), ["one\ntwo\nthr"])
    )
    await close()
  }, millisMax)
})

describe("the composer", () => {
  it.each(["closed", "opened again"])("gets a picture whose upload ends when it is %s", async (state) => {
    const { close, page } = await visitAs(site(), "sam", "/about")
    const open = () => follow(page, "Write")
    await open()
    await textBox(page).fill("A river")
    const release = await holdNext(page, "**/api/v2/media")
    const file = { name: "a.jpg", mimeType: "image/jpeg", buffer: await landscape(0) }
    await page.locator("dialog input[type=file]").setInputFiles(file)
    await press(page, "Close")
    await textBox(page).waitFor({ state: "detached" })
    if (state === "closed") {
      release("continue")
      await soon(async () => assert.include(Object.values(await stored(page)).join(), "focus"))
    }
    await open()
    await textBox(page).press("End")
    await page.keyboard.type(" at dawn")
    release("continue")
    await page.getByRole("button", { name: "Describe (picture 1)" }).waitFor()
    await holds(textBox(page), "A river at dawn")
    await close()
  }, millisMax)

  it.each(["the edit", "an upload"])("leaves a scheduled post at the time that it got during %s", async (during) => {
    const scheduled_at = new Date(Date.now() + 86_400_000).toISOString()
    const { id } = await callAs(site(), "lena", "POST", "statuses", { status: "Later 1", scheduled_at })
    const read = () => callAs(site(), "lena", "GET", `scheduled_statuses/${id}`)
    const { close, page } = await visitAs(site(), "lena", "/drafts", { timezoneId: "UTC" })
    await follow(page, "Edit")
    await textBox(page).fill("Later 2")
    const release = await holdNext(page, "**/api/v2/media")
    if (during === "an upload") {
      const file = { name: "a.jpg", mimeType: "image/jpeg", buffer: await landscape(0) }
      await page.locator("dialog input[type=file]").setInputFiles(file)
    }
    await press(page, "Close")
    await press(page, "Change time")
    const later = new Date(Date.now() + 5 * 86_400_000).toISOString().slice(0, 16)
    await shown(page, "[type=datetime-local]").fill(later)
    await press(page, "Save")
    if (during === "an upload") {
      await follow(page, "Edit")
      await holds(textBox(page), "Later 2")
      await press(page, "Close")
      await textBox(page).waitFor({ state: "detached" })
      release("continue")
      await soon(async () => assert.include(Object.values(await stored(page)).join(), "focus"))
    }
    await follow(page, "Edit")
    await holds(textBox(page), "Later 2")
    await press(page, "Schedule")
    await soon(async () => assert.strictEqual((await read()).params.text, "Later 2"))
    assert.strictEqual((await read()).scheduled_at, `${later}:00.000Z`)
    await callAs(site(), "lena", "DELETE", `scheduled_statuses/${id}`)
    await close()
  }, millisMax)
})

describe("a form", () => {
  it("keeps the terms across tabs and reloads, until they are published", async () => {
    const { close, page, problems } = await visitAs(site(), "ada", "/admin/documents?show=terms")
    const text = shown(page, "textarea")
    const tab = (name: string) => shown(page, `.tabs a[href$="show=${name}"]`).click()
    await text.fill("Be **kind**")
    await tab("about")
    await holds(text, "")
    await tab("terms")
    await holds(text, "Be **kind**")
    await page.reload()
    await shown(page, ".markdown-preview strong").waitFor()
    await sees(page, "Draft restored.")
    await press(page, "Publish")
    await seesSaved(page)
    await hasNothingStored(page)
    await holds(text, "Be **kind**")
    assert.deepStrictEqual(problems, [])
    await close()
  }, millisMax)

  it("keeps a moderator's reason after a failure and after Escape, but not after Cancel", async () => {
    const { id } = await callAs(site(), "sam", "POST", "reports", { account_id: person("omar").id })
    const { close, page } = await visitAs(site(), "ada", `/admin/reports/${id}`)
    const dialog = page.getByRole("dialog")
    const open = () => press(page, "Resolve")
    await open()
    await dialog.getByRole("textbox").fill("Not spam")
    ;(await holdNext(page, "**/resolve"))("abort")
    await dialog.getByRole("button", { name: "Resolve" }).click()
    await dialog.getByRole("alert").waitFor()
    await holds(dialog.getByRole("textbox"), "Not spam")
    await page.keyboard.press("Escape")
    await dialog.waitFor({ state: "detached" })
    await open()
    await holds(dialog.getByRole("textbox"), "Not spam")
    await press(page, "Cancel")
    await hasNothingStored(page)

    // The next note begins while the first is on its way.
    const note = shown(page, "textarea[name=text]")
    await note.fill("First")
    const release = await holdNext(page, "**/notes")
    await press(page, "Add note")
    await note.press("End")
    await page.keyboard.type("Second")
    release("continue")
    await shown(page, "blockquote").getByText("First").waitFor()
    await holds(note, "Second")
    assert.include(Object.values(await stored(page)).join(), "Second")
    await close()
  }, millisMax)

  it("keeps only what was changed, and warns before it replaces another change", async () => {
    const { close, page } = await visitAs(site(), "kenji", "/settings/profile")
    const [name, note] = [page.locator("#profile-name"), page.locator("#profile-note")]
    const elsewhere = (change: object) => callAs(site(), "kenji", "PATCH", "accounts/update_credentials", change)
    const warning = page.getByText("changed elsewhere")
    await note.fill("Typed here")
    await elsewhere({ display_name: "Ken" })
    await holds(name, "Ken")
    await page.reload()
    await holds(note, "Typed here")
    assert.strictEqual(await warning.count(), 0)
    await elsewhere({ note: "From the phone" })
    await warning.waitFor()
    await holds(note, "Typed here")
    await press(page, "Start over")
    await holds(note, "From the phone")
    await hasNothingStored(page)
    await close()
  }, millisMax)

  it("brings back choices with the text, so that a private group does not become public", async () => {
    const { close, page } = await visitAs(site(), "ada", "/groups/new")
    await page.locator("[name=displayName]").fill("Choir")
    await page.locator("[name=username]").fill("choir")
    await page.locator("[value=private]").check()
    await page.locator("[value=open]").check()
    await page.locator("[name=posting]").check()
    await page.reload()
    await holds(page.locator("[name=username]"), "choir")
    const sent = page.waitForRequest((request) => request.method() === "POST" && request.url().endsWith("/groups"))
    await page.locator("[name=username]").press("Enter")
    assert.include((await sent).postDataJSON(), { visibility: "private", joining: "open", posting: "moderators" })
    await hasNothingStored(page)
    await close()
  }, millisMax)

  it('forgets choices at "Start over", so that they follow each other again', async () => {
    const { close, page } = await visitAs(site(), "ada", "/groups/new")
    const isChecked = (selector: string, isOn = true) =>
      soon(async () => assert.strictEqual(await shown(page, selector).isChecked(), isOn, selector))
    await page.locator("[value=invitation]").check()
    await page.locator("[name=discoverable]").check()
    await page.reload()
    await press(page, "Start over")
    await isChecked("[value=open]")
    await page.locator("[value=private]").check()
    await isChecked("[value=invitation]")
    await isChecked("[name=discoverable]", false)

    const { id } = await callAs(site(), "sam", "POST", "statuses", { status: "Cheap seeds" })
    const report = async () => {
      await page.goto(`/@sam/${id}`)
      await postWith(page, "Cheap seeds").getByRole("button", { name: "More" }).click()
      await choose(page, "Report sam")
    }
    await report()
    await page.locator("[value=spam]").check()
    await report()
    await isChecked("[value=spam]")
    await press(page, "Start over")
    await isChecked("[value=spam]", false)
    await close()
  }, millisMax)

  it("never stores a password, and forgets the rest at the log-out", async () => {
    const { close, page } = await visitAs({ ...site(), logins: new Map() }, "omar", "/settings/account")
    const form = page.locator("form", { has: page.locator("[name=email]") })
    await form.locator("[type=password]").fill("open sesame")
    await form.locator("[name=email]").fill("new@example.org")
    const kept = Object.values(await stored(page)).join()
    assert.include(kept, "new@example.org")
    assert.notInclude(kept, "sesame")
    await page.locator(".menu-me").click()
    await choose(page, "Log out @omar")
    await hasNothingStored(page)
    await close()
  }, millisMax)
})
