/** An open tab follows what others undo, what its own writes change elsewhere, and what the account's other windows do. */
import { assert, it, onTestFinished } from "@effect/vitest"
import { accountsKey } from "@rookery/web/StorageKeys"
import { confirm, follow, press, sees, seesSaved } from "./PageSteps.ts"
import { makeCall } from "./Seed.ts"
import { arriveInHome, callAs, postWith, soon, useSite, visitAs } from "./Site.ts"

const site = useSite()

const call = (name, method, path, body?) => callAs(site(), name, method, path, body)
const write = (name, status, more = {}) => call(name, "POST", "statuses", { status, ...more })
const idOf = (name) => site().seeded.people.get(name).id
const lacks = (page, text) => page.getByText(text).filter({ visible: true }).waitFor({ state: "detached" })
/** `page.clock` can skip a minute. Its animation frames are timers, so the tests of the reader's place do without it. */
const open = async (name, path, { hasClock = false } = {}) => {
  const { close, page } = await visitAs(site(), name, "/about")
  onTestFinished(close)
  if (hasClock) await page.clock.install()
  await Promise.all([page.waitForResponse(/\/Extras-/), page.goto(path)])
  await page.waitForLoadState("networkidle")
  return page
}

const hasBadge = (page, path, ...texts) =>
  soon(async () => assert.deepStrictEqual(await page.locator(`.menu [href="${path}"] .badge`).allTextContents(), texts))

const hasCount = (post, kind, count) =>
  soon(async () => assert.strictEqual(Number((await post.locator(`.action-${kind}`).innerText()).trim()), count, kind))

it("takes back the bell, the counts and the rows of what somebody has undone", async () => {
  await call("kenji", "POST", "notifications/clear")
  const { id } = await write("kenji", "Herons today")
  const page = await open("kenji", "/@kenji")
  const list = await open("kenji", "/notifications?show=mentions")
  const post = postWith(page, "Herons today")
  const reply = await write("ada", "@kenji Soon regretted", { in_reply_to_id: id })
  for (const action of ["favourite", "reblog"]) await call("ada", "POST", `statuses/${id}/${action}`)
  const quote = await write("ada", "Look at this", { quoted_status_id: id })
  await hasBadge(page, "/notifications", "4")
  for (const kind of ["reply", "like"]) await hasCount(post, kind, 1)
  await list.locator(".new-posts button").click()
  await sees(list, "Soon regretted")

  for (const one of [reply, quote]) await call("ada", "DELETE", `statuses/${one.id}`)
  for (const action of ["unfavourite", "unreblog"]) await call("ada", "POST", `statuses/${id}/${action}`)
  await hasBadge(page, "/notifications")
  for (const kind of ["reply", "like", "repost"]) await hasCount(post, kind, 0)
  for (const text of ["Soon regretted", "Look at this"]) await lacks(list, text)
  assert.strictEqual(await list.locator(".new-posts").count(), 0)
}, 120_000)

it("rings the bell again after another app has saved a post's id as the marker of notifications", async () => {
  const { id } = await write("ada", "@sam First")
  await call("sam", "POST", "markers", { notifications: { last_read_id: id } })
  await soon(async () => assert.strictEqual((await call("sam", "GET", "notifications"))[0]?.status?.id, id))
  const page = await open("sam", "/notifications")
  await sees(page, "First")
  await follow(page, "Home")
  await write("ada", "@sam Second")
  await hasBadge(page, "/notifications", "1")
}, 120_000)

it("shows votes, replies and a block within a minute", async () => {
  const hidden = await write("marta", "For followers", { visibility: "private" })
  const { id, poll } = await write("lena", "Oak or ash?", { poll: { options: ["Oak", "Ash"], expires_in: 3_600 } })
  await arriveInHome(site(), "ada", [id, hidden.id])
  const page = await open("ada", "/", { hasClock: true })
  await sees(page, "For followers")
  await call("omar", "POST", `polls/${poll.id}/votes`, { choices: [0] })
  await write("omar", "Oak", { in_reply_to_id: id })
  await call("marta", "POST", `accounts/${idOf("ada")}/block`)
  onTestFinished(() => call("marta", "POST", `accounts/${idOf("ada")}/unblock`))
  await soon(async () => assert.strictEqual((await call("ada", "GET", `statuses/${id}`)).replies_count, 1))
  await page.clock.fastForward(60_000)
  const post = postWith(page, "Oak or ash?").first()
  await post.getByText("1 vote").waitFor()
  await hasCount(post, "reply", 1)
  await lacks(page, "For followers")
}, 120_000)

it("takes a list's people out of home and brings them back, around the reader's place", async () => {
  const ids = []
  for (let i = 0; i < 24; i++) ids.push((await write(i % 2 ? "ada" : "omar", `Entry ${i}.`)).id)
  await arriveInHome(site(), "noor", ids.slice(-20))
  const list = await call("noor", "POST", "lists", { title: "Apart" })
  await call("noor", "POST", `lists/${list.id}/accounts`, { account_ids: [idOf("omar")] })
  const page = await open("noor", "/")
  const reading = postWith(page, "Entry 17.")
  await reading.evaluate((post) => scrollBy(0, post.getBoundingClientRect().top - 60))
  await soon(async () => assert.closeTo((await reading.boundingBox()).y, 60, 2))
  const other = await page.context().newPage()
  await other.goto(`/lists/${list.id}/edit?show=settings`)
  await other.getByLabel("Hide these posts from Home").check()
  await press(other, "Save")
  await seesSaved(other)
  for (const text of ["Entry 16.", "Entry 18."]) await lacks(page, text)
  await soon(async () => assert.closeTo((await reading.boundingBox()).y, 60, 2))

  await follow(other, "Home")
  await sees(other, "Entry 17.")
  await other.goBack()
  await press(other, "Delete list")
  await confirm(other, "Delete list")
  await other.waitForURL("**/lists")
  await follow(other, "Home")
  for (const tab of [other, page]) await sees(tab, "Entry 16.")
  await sees(page, "Entry 18.")
  await soon(async () => assert.closeTo((await reading.boundingBox()).y, 60, 2))
}, 120_000)

it("keeps the reader's place when somebody's posts go from above it, from below it and from the top", async () => {
  await call("sam", "POST", `accounts/${idOf("lena")}/follow`)
  await call("sam", "POST", `accounts/${idOf("marta")}/follow`)
  const ids = []
  for (let i = 0; i < 30; i++) ids.push((await write(i % 3 ? "lena" : "marta", `Note ${i}.`)).id)
  await arriveInHome(site(), "sam", ids.slice(-20))
  const page = await open("sam", "/")
  const isAtTop = (text) => soon(async () => assert.closeTo((await postWith(page, text).boundingBox()).y, 60, 2))
  await postWith(page, "Note 21.").evaluate((post) => scrollBy(0, post.getBoundingClientRect().top - 60))
  await isAtTop("Note 21.")
  await call("sam", "POST", `accounts/${idOf("marta")}/unfollow`)
  await lacks(page, "Note 24.")
  await isAtTop("Note 20.")
}, 120_000)

it("shows the unfollows, mutes and lists of another device", async () => {
  const others = [await write("sam", "Last train"), await write("omar", "Last coffee")]
  await arriveInHome(site(), "lena", others.map(({ id }) => id))
  const page = await open("lena", "/")
  for (const [name, action, undo, text] of [
    ["sam", "unfollow", "follow", "Last train"],
    ["omar", "mute", "unmute", "Last coffee"]
  ]) {
    await sees(page, text)
    await call("lena", "POST", `accounts/${idOf(name)}/${action}`)
    onTestFinished(() => call("lena", "POST", `accounts/${idOf(name)}/${undo}`))
    await lacks(page, text)
  }

  const lists = await open("lena", "/lists")
  await call("lena", "POST", "lists", { title: "Made elsewhere" })
  await soon(async () => assert.include(await lists.locator("main").innerText(), "Made elsewhere"))
}, 120_000)

it("shows the bookmarks and pins of another device", async () => {
  const own = await write("lena", "Worth keeping")
  const bookmarks = await open("lena", "/bookmarks")
  await call("lena", "POST", `statuses/${own.id}/bookmark`)
  await sees(bookmarks, "Worth keeping")
  await call("lena", "POST", `statuses/${own.id}/unbookmark`)
  await lacks(bookmarks, "Worth keeping")

  const profile = await open("lena", "/@lena")
  await call("lena", "POST", `statuses/${own.id}/pin`)
  await soon(async () => assert.include(await profile.locator(".pinned").innerText(), "Worth keeping"))
}, 120_000)

it("shows the likes and scheduled posts of another device", async () => {
  const { id } = await write("omar", "Liked on the train")
  const [profile, likes, drafts] = [
    await open("lena", "/@omar"),
    await open("lena", "/favourites"),
    await open("lena", "/drafts")
  ]
  await call("lena", "POST", `statuses/${id}/favourite`)
  await hasCount(postWith(profile, "Liked on the train"), "like", 1)
  await sees(likes, "Liked on the train")
  await write("lena", "Planned on the train", { scheduled_at: new Date(Date.now() + 3_600_000).toISOString() })
  await soon(async () => assert.include(await drafts.locator("main").innerText(), "Planned on the train"))
}, 120_000)

it("shows somebody else's new bio and pins, and those of a group", async () => {
  const { token } = site().seeded.people.get("omar")
  const send = (method, path, body?) => makeCall(site().url)(method, `/api/x/groups${path}`, token, body)
  const own = await write("omar", "My best post")
  const profile = await open("lena", "/@omar")
  await call("omar", "PATCH", "accounts/update_credentials", { note: "Now in Lisbon" })
  await sees(profile, "Now in Lisbon")
  await call("omar", "POST", `statuses/${own.id}/pin`)
  await profile.locator(".pinned").getByText("My best post").waitFor()

  const group = await send("POST", "", { username: "lisbon", visibility: "public" })
  const rules = await write("omar", "Be on time", { group_id: group.id })
  const page = await open("lena", "/groups/@lisbon")
  await send("PUT", `/${group.id}/pins/${rules.id}`)
  await soon(async () => assert.include(await page.locator(".pinned").innerText(), "Be on time"))
}, 120_000)

it("applies another device's keyword filters around the reader's place", async () => {
  await call("kenji", "POST", `accounts/${idOf("omar")}/follow`)
  const ids = []
  for (let i = 0; i < 24; i++) {
    const fruit = { 16: " Banana", 18: " Banana", 20: " Cherry" }[i] ?? ""
    ids.push((await write("omar", `Fruit ${i}.${fruit}`)).id)
  }
  await arriveInHome(site(), "kenji", ids.slice(-20))
  const page = await open("kenji", "/")
  const reading = postWith(page, "Fruit 17.")
  await reading.evaluate((post) => scrollBy(0, post.getBoundingClientRect().top - 60))
  const holdsStill = () => soon(async () => assert.closeTo((await reading.boundingBox()).y, 60, 2))
  await holdsStill()
  const send = (method, path, body?) =>
    makeCall(site().url)(method, `/api/v2/${path}`, site().seeded.people.get("kenji").token, body)
  const filter = (keyword, action) =>
    send("POST", "filters", {
      title: `No ${keyword}`,
      context: ["home"],
      filter_action: action,
      keywords_attributes: [{ keyword }]
    })
  const filters = [await filter("banana", "hide"), await filter("cherry", "warn")]
  await lacks(page, "Fruit 16.")
  await lacks(page, "Fruit 18.")
  await holdsStill()
  await sees(page, "No cherry")
  for (const { id } of filters) await send("DELETE", `filters/${id}`)
  await lacks(page, "No cherry")
  for (const text of ["Fruit 16.", "Fruit 18."]) await sees(page, text)
  await holdsStill()
}, 120_000)

it("shows an accepted message in another window, and on another device", async () => {
  const { token } = site().seeded.people.get("sam")
  await makeCall(site().url)("PATCH", "/api/v2/notifications/policy", token, { for_not_following: "filter" })
  await write("kenji", "@sam May I?", { visibility: "direct" })
  const [page, device] = [await open("sam", "/conversations/requests"), await open("sam", "/about")]
  const window = await page.context().newPage()
  await window.goto("/about", { waitUntil: "networkidle" })
  await hasBadge(window, "/conversations")
  await page.locator(".request").getByRole("button", { name: "Accept" }).click()
  for (const tab of [page, window, device]) await hasBadge(tab, "/conversations", "1")
  await soon(async () => assert.strictEqual(await page.locator(".request").count(), 0))
}, 120_000)

it("keeps the row of an unmuted person, without the end of the old mute", async () => {
  await call("lena", "POST", `accounts/${idOf("marta")}/mute`, { duration: 3_600 })
  const page = await open("lena", "/settings/mutes")
  await sees(page, "Until ")
  for (const name of ["Unmute", "Mute"]) {
    await Promise.all([page.waitForResponse(/\/v1\/mutes/), press(page, name)])
    await lacks(page, "Until ")
  }
  assert.strictEqual(await page.getByRole("button", { name: "Unmute" }).count(), 1)
}, 120_000)

it("says that the login has ended elsewhere", async () => {
  const tabs = []
  for (const path of ["/", "/about"]) {
    const { close, page } = await visitAs({ ...site(), logins: undefined }, "marta", path)
    onTestFinished(close)
    tabs.push(page)
  }
  await postWith(tabs[0], "").first().waitFor()
  const { accounts } = JSON.parse(await tabs[1].evaluate(`localStorage.getItem("${accountsKey}")`))
  await makeCall(site().url)("DELETE", "/api/x/account/logins", accounts[0].token)
  await sees(tabs[0], "@marta was logged out")
  assert.strictEqual(await tabs[0].locator('.menu [href="/notifications"]').count(), 0)
}, 120_000)
