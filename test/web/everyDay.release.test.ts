/** Search, the bell and pins in a real browser. With ROOKERY_SCREENSHOT_FOLDER, it saves each to look at. */
import { assert, it } from "@effect/vitest"
import { setTimeout } from "node:timers/promises"
import { follow, isAccessible, sees } from "./PageSteps.ts"
import { makeCall } from "./Seed.ts"
import { callAs, postWith, runSql, soon, useSite, visitAs } from "./Site.ts"

const site = useSite()
const phone = { viewport: { width: 390, height: 1100 } }
const millisMax = 180_000

const call = (name, method, path, body?) => callAs(site(), name, method, path, body)
const callX = (name, method, path, body?) =>
  makeCall(site().url)(method, `/api/x/${path}`, site().seeded.people.get(name).token, body)
const post = async (name, status, more = {}) => (await call(name, "POST", "statuses", { status, ...more })).id
const shows = (page, selector, texts) =>
  soon(async () => assert.deepStrictEqual(await page.locator(`${selector}:visible`).allInnerTexts(), texts))
const look = async (page, step) => {
  await isAccessible(page)
  const folder = process.env["ROOKERY_SCREENSHOT_FOLDER"]
  if (folder !== undefined) await page.screenshot({ path: `${folder}/day-${step}.png` })
}

it("marks other forms of a word, also in a group's search", async () => {
  const { id } = await callX("ada", "POST", "groups", { username: "corvids", visibility: "private" })
  await post("ada", "Two <b>Magpies</b> & a jay", { group_id: id })
  await post("lena", "One magpie")
  await soon(async () => assert.lengthOf((await call("ada", "GET", "../v2/search?q=magpie")).statuses, 1))
  const { close, page, problems } = await visitAs(site(), "ada", "/search?q=magpie", phone)
  await shows(page, "mark", ["magpie", "Magpies"])
  await sees(page, "Two <b>Magpies</b> & a jay")
  await look(page, "search")
  await page.goto('/search?q="magpie"')
  await shows(page, ".post-text", ["One magpie"])
  await page.goto("/groups/@corvids?show=search&q=magpie")
  await shows(page, "mark", ["Magpies"])
  assert.isEmpty(problems)
  await close()
}, millisMax)

it("marks matches in a content warning and in a poll", async () => {
  const poll = { options: ["<i>Grey</i> herons", "No birds"], expires_in: 600 }
  await post("lena", "Which?", { spoiler_text: "Heron's nest", poll })
  await soon(async () => assert.lengthOf((await call("ada", "GET", "../v2/search?q=heron")).statuses, 1))
  const { close, page } = await visitAs(site(), "ada", "/search?q=heron", phone)
  await page.locator(".post-warning summary").click()
  await shows(page, "mark", ["Heron", "herons"])
  await sees(page, "<i>Grey</i> herons")
  await look(page, "poll")
  await close()
}, millisMax)

it("counts a chat only in Messages, shows what a reply answers, and opens no outdated list", async () => {
  const [bell, messages] = ["notifications", "conversations"].map((path) => `a[href='/${path}'] .badge`)
  const chat = (text) => post("lena", `@omar ${text}`, { visibility: "direct" })
  await call("omar", "POST", "notifications/clear")
  const question = await post("omar", "Who brings the ladder?")
  const reply = (text) => post("lena", `@omar ${text}`, { in_reply_to_id: question })
  const first = await reply("I will")
  // More than the API counts by default.
  for (let i = 0; i < 101; i++) await chat(`line ${i}`)
  const { close, page } = await visitAs(site(), "omar", "/about", phone)
  // The app reads only the newest unread threads, so it cannot know whether an older chat is unread too.
  await shows(page, messages, ["1+"])
  await shows(page, bell, ["1"])
  await follow(page, /^Notifications/)
  await shows(page, ".post-text", ["I will"])
  await shows(page, ".notification-parent", ["Who brings the ladder?"])
  await shows(page, bell, [])
  await look(page, "bell")

  await chat("one more")
  await follow(page, /^Messages/)
  await page.getByText("one more").click()
  await shows(page, messages, [])
  await page.goBack()
  await soon(async () => assert.strictEqual((await call("omar", "GET", "notifications/unread_count")).count, 0))

  await call("lena", "DELETE", `statuses/${first}`)
  await reply("Sam will")
  await shows(page, bell, ["1"])
  await page.route("**/api/v2/notifications?limit=30*", (route) => setTimeout(2_000).then(() => route.continue()))
  await follow(page, /^Notifications/)
  await shows(page, ".post-text", ["Sam will"])
  await shows(page, bell, [])
  await reply("Or Noor")
  await shows(page, bell, ["1"])
  await follow(page, /^Notifications/)
  await shows(page, ".post-text", ["Or Noor"])
  await close()
}, millisMax)

it("shows a pinned or important post once", async () => {
  const { id } = await callX("ada", "POST", "groups", { username: "class", visibility: "private", joining: "open" })
  await callX("omar", "POST", `groups/${id}/join`)
  const [trip, rules] = [await post("ada", "Trip", { group_id: id }), await post("ada", "Rules", { group_id: id })]
  await post("omar", "Agreed", { in_reply_to_id: rules })
  await post("ada", "Hello", { group_id: id })
  await callX("ada", "PUT", `groups/${id}/pins/${rules}`)
  await callX("ada", "PUT", `groups/${id}/important/${trip}`)
  const teacher = await visitAs(site(), "ada", "/groups/@class", phone)
  await shows(teacher.page, ".post-text", ["Trip", "Rules", "Agreed", "Hello"])
  await look(teacher.page, "moderator")
  await teacher.close()
  const { close, page } = await visitAs(site(), "omar", "/groups/@class", phone)
  await shows(page, ".post-text", ["Trip", "Rules", "Agreed", "Hello"])
  await page.getByRole("button", { name: "Got it" }).click()
  await shows(page, ".post-text", ["Rules", "Agreed", "Hello", "Trip"])
  await look(page, "member")
  await follow(page, "With replies")
  await shows(page, ".post-text", ["Rules", "Hello", "Agreed", "Trip"])

  await post("sam", "An ordinary day")
  await call("sam", "POST", `statuses/${await post("sam", "About me")}/pin`)
  await page.goto("/@sam")
  await shows(page, ".pinned .post-text", ["About me"])
  await postWith(page, "An ordinary day").waitFor()
  assert.strictEqual(await postWith(page, "About me").count(), 1)
  await close()
}, millisMax)

it("has a switch for presence, and says why a scheduled post failed", async () => {
  const parent = await post("omar", "Gone soon")
  const later = new Date(Date.now() + 86_400_000).toISOString()
  await post("lena", "An answer", { in_reply_to_id: parent, scheduled_at: later })
  await call("omar", "DELETE", `statuses/${parent}`)
  await runSql(site(), (sql) => sql`UPDATE scheduled_posts SET attempt_at = now()`)

  const { close, page } = await visitAs(site(), "lena", "/settings/privacy", phone)
  const presence = page.getByLabel("Show when I’m online")
  assert.isFalse(await presence.isChecked())
  await presence.click()
  await soon(async () => assert.isTrue((await callX("lena", "GET", "presence")).visible))
  await page.goto("/notifications")
  await page.getByRole("link", { name: "Your post was not published" }).click()
  await page.locator(".draft-row").getByText("The post that it replies to was deleted.").waitFor()
  await look(page, "failed-post")
  await close()
}, millisMax)
