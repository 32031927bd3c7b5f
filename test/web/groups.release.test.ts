/** Groups in a real browser: a private class, a public club with its moderator's tools, and the server's staff. */
import { assert, describe, it } from "@effect/vitest"
import * as GroupSteps from "./GroupSteps.ts"
import {
  audienceIs,
  choose,
  confirm,
  follow,
  isAccessible,
  openAudience,
  press,
  sees,
  seesSaved,
  send,
  textBox
} from "./PageSteps.ts"
import { makeCall } from "./Seed.ts"
import { callAs, postWith, runSql, soon, useSite, visit, visitAs } from "./Site.ts"

const site = useSite({ isStory: true })

const phone = { viewport: { width: 390, height: 800 }, isMobile: true, hasTouch: true } as const

const callX = (name: string, method: string, path: string, body?: object) =>
  makeCall(site().url)(method, `/api/x/${path}`, site().seeded.people.get(name)!.token, body)

describe("a group", () => {
  it("is a private class: the teacher invites two pupils, they talk, and one is removed", async () => {
    const onlyMembers = "Only members of Class 5b can see this."
    const teacher = await visitAs(site(), "ada", "/groups")
    const { page } = teacher
    await follow(page, "New group")
    await GroupSteps.triesTakenName(page)
    teacher.problems.length = 0
    await page.getByLabel("Username").fill("class5b")
    await press(page, "Create group")

    await follow(page, "Invite people")
    for (const name of ["marta", "sam"]) {
      await page.getByLabel("Search for people to invite").fill(name)
      await page.locator("main .person:visible", { hasText: `@${name}` }).getByRole("button", { name: "Invite" })
        .click()
      await page.locator("main .person:visible", { hasText: `@${name}` }).getByText("Withdraw").waitFor()
    }
    await follow(page, "Class 5b")
    await page.getByRole("textbox", { name: "Write to the group" }).click()
    await audienceIs(page, onlyMembers)
    await textBox(page).fill("Read chapter three")
    await isAccessible(page)
    await send(page).click()
    await postWith(page, "Read chapter three").waitFor()

    // One pupil replies from the group's page. A link to its account leads there.
    const sam = await visitAs(site(), "sam", "/@class5b", phone)
    await sees(sam.page, "This group is private")
    await isAccessible(sam.page)
    await sam.page.locator(".menu a[href='/groups'] .badge").waitFor({ state: "attached" })
    await press(sam.page, "Accept")
    assert.match(await postWith(sam.page, "Read chapter three").locator("time").innerText(), /^(now|\d+[sm])$/)
    await postWith(sam.page, "Read chapter three").getByRole("link", { name: "Reply" }).click()
    await audienceIs(sam.page, onlyMembers)
    await textBox(sam.page).fill("@ada All of it?")
    await isAccessible(sam.page)
    await send(sam.page).click()
    await postWith(page, "All of it?").waitFor()

    // The other begins an ordinary post with the group's name, and edits it.
    const marta = await visitAs(site(), "marta", "/groups")
    await sees(marta.page, "You’re invited")
    await press(marta.page, "Accept")
    await marta.page.getByText("You’re invited").waitFor({ state: "detached" })
    await follow(marta.page, "Write")
    await openAudience(marta.page)
    assert.strictEqual(await marta.page.getByLabel("Who can see it").inputValue(), "public")
    await textBox(marta.page).fill("@Class5b I lost my book")
    await audienceIs(marta.page, onlyMembers)
    await send(marta.page).click()
    await postWith(page, "I lost my book").waitFor()
    await follow(marta.page, "Home")
    const own = postWith(marta.page, "I lost my book")
    await own.getByRole("link", { name: "Class 5b" }).waitFor()
    assert.strictEqual(await own.getByRole("button", { name: "Repost" }).count(), 0)
    await isAccessible(marta.page)
    await own.getByRole("button", { name: "More" }).click()
    await choose(marta.page, "Edit")
    await audienceIs(marta.page, onlyMembers)
    await textBox(marta.page).fill("I found my book")
    await press(marta.page, "Save")
    await postWith(sam.page, "I found my book").waitFor()
    await isAccessible(sam.page)

    await postWith(page, "Read chapter three").getByRole("button", { name: "More" }).click()
    await choose(page, "Pin in group")
    await page.locator(".pinned:visible", { hasText: "Read chapter three" }).waitFor()
    await follow(page, "Members")
    await page.locator("main .person:visible", { hasText: "@sam" }).getByRole("button").click()
    await choose(page, "Remove from group")
    await confirm(page, "Remove from group")
    await sees(page, "2 members")
    await isAccessible(page)

    // Sam's page is still open. It gets nothing new, and closes.
    await callAs(site(), "ada", "POST", "statuses", { status: "@class5b The test is on Monday" })
    await sees(sam.page, "This group is private")
    assert.strictEqual(await sam.page.locator(".post", { hasText: /chapter three|my book|on Monday/ }).count(), 0)

    await follow(marta.page, "Groups")
    await marta.page.getByRole("img", { name: /unread post/ }).waitFor()
    await isAccessible(marta.page)
    await marta.page.locator("main .group-row:visible").click()
    await postWith(marta.page, "The test is on Monday").waitFor()
    await marta.page.locator(".menu a[href='/groups'] .badge").waitFor({ state: "detached" })

    await GroupSteps.findsOnly(marta.page, "chapter", "Read chapter three")

    const html = await (await fetch(`${site().url}/@class5b`)).text()
    assert.include(html, "This group is private")
    assert.notInclude(html, "chapter three")
    assert.notInclude(await (await fetch(`${site().url}/@marta/following`)).text(), "class5b")
    for (const one of [teacher, marta, sam]) {
      assert.deepStrictEqual(one.problems, [])
      await one.close()
    }
  }, 180_000)

  it("is the audience of every way to write from its pages", async () => {
    const onlyMembers = "Only members of Band can see this."
    const anyone = "Anyone can see this."
    const { id } = await callX("omar", "POST", "groups", {
      username: "band",
      display_name: "Band",
      visibility: "private"
    })
    const first = await callAs(site(), "omar", "POST", "statuses", { status: "Rehearsal at six", group_id: id })
    const thread = `/@omar/${first["id"]}`
    const { close, page, problems } = await visitAs(site(), "omar", "/groups/@band")
    const cancel = async (): Promise<void> => {
      await page.keyboard.press("Escape")
      await page.getByRole("dialog").waitFor({ state: "detached" })
    }
    const startsWith = async (text: string): Promise<void> => {
      await audienceIs(page, text)
      const [note, box] = [await page.locator(".audience:visible").boundingBox(), await textBox(page).boundingBox()]
      assert.isAtMost(note!.y + note!.height, box!.y)
    }

    await follow(page, "Write")
    await startsWith(onlyMembers)
    await textBox(page).fill("Bring the drums")
    await page.reload()
    await startsWith(onlyMembers)
    await send(page).click()
    await sees(page, "Posted")
    const [drums] = await callX("omar", "GET", `groups/${id}/timeline`)
    assert.include(drums.content, "Bring the drums")

    for (const path of [
      "/groups/@band?show=members",
      "/groups/@band/manage",
      "/@band/followers",
      `${thread}/likes`,
      thread
    ]) {
      await page.goto(path)
      await page.locator("main h1:visible").first().waitFor()
      await page.keyboard.press("n")
      await startsWith(onlyMembers)
    }
    await cancel()
    await page.locator(".reply-start input:visible").click()
    await startsWith(onlyMembers)

    // The text is the author's own in an edit and in a redraft, which stays in the group even without that text.
    await page.goto(`/write?edit=${drums.id}`)
    await startsWith(onlyMembers)
    assert.strictEqual(await textBox(page).inputValue(), "Bring the drums")
    await page.goto("/groups/@band")
    await postWith(page, "Bring the drums").getByRole("button", { name: "More" }).click()
    await choose(page, "Delete and redraft")
    await confirm(page, "Delete and redraft")
    await startsWith(onlyMembers)
    assert.strictEqual(await textBox(page).inputValue(), "Bring the drums")
    await page.locator(".restored button").click()
    await startsWith(onlyMembers)

    await page.goto(`/write?quote=${first["id"]}`)
    await page.locator(".draft-quote button").click()
    await page.locator(".draft-quote").waitFor({ state: "detached" })
    await startsWith(onlyMembers)
    await page.goto(`/write?group=${id}&text=Shared`)
    await startsWith(onlyMembers)
    await page.goto("/conversations")
    await follow(page, "Write")
    await startsWith("Only the people you mention can see this.")

    // Home suggests no group. The composer reads names as the server does.
    await page.goto("/")
    await page.locator(".reply-start input:visible").click()
    await startsWith(anyone)
    await textBox(page).fill("\u200f＠Band Louder")
    await startsWith(onlyMembers)
    await textBox(page).fill("@ada @band Louder")
    await audienceIs(page, "@band is a private group. To post there, begin with its name. Otherwise, remove the @.")
    assert.isTrue(await send(page).isDisabled())
    await textBox(page).fill("")

    // A draft keeps its audience when the author's preference changes.
    const prefer = (privacy: string) =>
      callAs(site(), "omar", "PATCH", "accounts/update_credentials", { source: { privacy } })
    const followers = "Only your followers and the people you mention can see this."
    await prefer("private")
    await page.goto("/write")
    await startsWith(followers)
    await textBox(page).fill("For my friends")
    await prefer("public")
    await page.reload()
    await startsWith(followers)
    await page.locator(".restored button").click()
    await startsWith(anyone)

    const small = await visitAs(site(), "omar", thread, phone)
    await follow(small.page, "Write")
    await audienceIs(small.page, onlyMembers)
    await textBox(small.page).fill("Who has the key?")
    await isAccessible(small.page)
    // The server makes the page of a post for visitors, so that of a private one has the status 404.
    assert.deepStrictEqual(problems.filter((one) => !(one.includes("404") && one.includes(thread))), [])
    await small.page.goto("/drafts")
    await audienceIs(small.page, onlyMembers)
    await callX("omar", "DELETE", `groups/${id}`)
    await small.page.reload()
    await audienceIs(small.page, "This group isn’t available.")
    await small.page.goto(`/write?group=${id}`)
    await audienceIs(small.page, "This group isn’t available.")
    assert.isTrue(await send(small.page).isDisabled())
    await openAudience(small.page)
    const menus = await small.page.locator(".audience-choices:visible option:checked").allTextContents()
    assert.deepStrictEqual(menus, ["Unavailable group"])
    await Promise.all([close(), small.close()])
  }, 180_000)

  it("is a public club: people find it and ask to join, and its owner looks after it", async () => {
    const { id } = await callX("lena", "POST", "groups", {
      username: "cyclists",
      display_name: "Cyclists",
      note: "Rides on Sundays.",
      visibility: "public",
      joining: "approval"
    })
    await callAs(site(), "lena", "POST", "statuses", { status: "We meet at nine", group_id: id })
    const visitor = await visit(site(), "/groups/@cyclists", { javaScriptEnabled: false })
    await postWith(visitor.page, "We meet at nine").waitFor()
    await visitor.close()

    const omar = await visitAs(site(), "omar", "/groups?show=all", phone)
    await omar.page.getByLabel("Search for groups").fill("sundays")
    await press(omar.page, "Ask to join")
    await sees(omar.page, "Waiting for approval")
    await isAccessible(omar.page)
    const { close, page, problems } = await visitAs(site(), "lena", "/groups/@cyclists", phone)
    await GroupSteps.opensRequests(page, "Cyclists")
    await page.goto("/groups/@cyclists")
    await follow(page, "People are asking to join")
    await sees(page, "@omar")
    await isAccessible(page)
    await press(page, "Approve")
    await sees(page, "No one is waiting to join")

    await omar.page.goto("/notifications")
    await sees(omar.page, "Your request to join Cyclists was approved")
    await follow(omar.page, "Cyclists")
    await press(omar.page, "Your settings")
    await omar.page.getByLabel("Show its posts in Home").uncheck()
    await omar.page.getByLabel("Notify me of new posts").check()
    await soon(async () =>
      assert.include((await callX("omar", "GET", `groups/${id}`))["membership"], { home: false, notify: true })
    )
    await omar.page.goto("/write")
    await openAudience(omar.page)
    await omar.page.getByLabel("Who can see it").selectOption({ label: "Cyclists" })
    await audienceIs(omar.page, "Posting in Cyclists. Anyone can see this.")
    await textBox(omar.page).fill("Buy my saddles")
    await send(omar.page).click()
    await sees(omar.page, "Posted")
    const [spam] = await callX("lena", "GET", `groups/${id}/timeline`)
    await callAs(site(), "noor", "POST", "reports", {
      account_id: spam.account.id,
      status_ids: [spam.id],
      comment: "An advert"
    })

    await follow(page, "Reports")
    await sees(page, "Buy my saddles")
    await isAccessible(page)
    await press(page, "Delete from group")
    await confirm(page, "Delete from group")
    await sees(page, "The reported posts have been deleted.")
    await press(page, "Mark as resolved")
    await sees(page, "No open reports")
    await follow(page, "Members")
    const options = page.locator("main .person:visible", { hasText: "@omar" }).getByRole("button")
    await options.click()
    await choose(page, "Make moderator")
    await sees(page, "Moderator")
    await options.click()
    await choose(page, "Ban")
    await confirm(page, "Ban")
    await options.waitFor({ state: "detached" })
    await follow(page, "Bans")
    await press(page, "Lift ban")
    await sees(page, "No one is banned")
    await page.locator("main").getByRole("link", { name: "Settings" }).click()
    await page.getByLabel("Anyone can join").check()
    await press(page, "Save")
    await seesSaved(page)
    await isAccessible(page)
    assert.include(await callX("omar", "GET", `groups/${id}`), { joining: "open", note_source: "Rides on Sundays." })

    // Whoever wants to write in an open group can join it on the spot.
    const [meeting] = await callX("lena", "GET", `groups/${id}/timeline`)
    await omar.page.goto(`/write?reply=${meeting.id}`)
    await sees(omar.page, "Only members can post in Cyclists.")
    await press(omar.page, "Join")
    await audienceIs(omar.page, "Posting in Cyclists. Anyone can see this.")
    // An open page of the group would read it again after the deletion, and get 404.
    await omar.close()

    await GroupSteps.deleteGroup(page, "Cyclists")
    await sees(page, "You’re not in any groups yet")
    assert.deepStrictEqual([...problems, ...omar.problems], [])
    await close()
  }, 180_000)

  it("tells a banned person why they cannot act, and can be blocked", async () => {
    const { id } = await callX("ada", "POST", "groups", {
      username: "rowers",
      display_name: "Rowers",
      visibility: "public"
    })
    await callX("omar", "POST", `groups/${id}/join`)
    const own = await callAs(site(), "omar", "POST", "statuses", { status: "Rowing at dawn", group_id: id })
    await callX("ada", "POST", `groups/${id}/bans`, { account_id: site().seeded.people.get("omar")!.id })
    const poll = { options: ["Fetch them", "Leave them"], expires_in: 3_600 }
    const oars = await callAs(site(), "ada", "POST", "statuses", { status: "Oars are in the shed", group_id: id, poll })
    await callX("sam", "POST", `groups/${id}/join`)
    for (const status of ["Which shed?", "Found them"]) {
      await callAs(site(), "sam", "POST", "statuses", { status, in_reply_to_id: oars["id"] })
    }
    const { close, page, problems } = await visitAs(site(), "omar", `/write?edit=${own["id"]}`)
    await textBox(page).fill("Rowing at noon")
    await press(page, "Save")
    await sees(page, "You are banned from this group")

    // The second reply does not stand under its post, and mentions nobody.
    await page.goto("/groups/@rowers?show=replies")
    await postWith(page, "Found them").getByRole("link", { name: "Reply to an earlier post" }).click()
    await audienceIs(page, "You’re banned from this group")
    await page.locator(".post-main:visible .poll-option", { hasText: "Fetch them" }).waitFor()
    assert.strictEqual(await page.locator(".reply-start:visible, .post-main form:visible").count(), 0)

    await page.goto("/groups/@rowers")
    const post = postWith(page, "Oars are in the shed")
    await post.getByRole("button", { name: /^Like/ }).click()
    await sees(page, "You are banned from this group.")
    await GroupSteps.blockGroup(page, "Rowers")
    await post.waitFor({ state: "detached" })
    await sees(page, "Rowers is blocked")
    await page.reload()
    await press(page, "Options for Rowers")
    await choose(page, "Unblock Rowers")
    await post.waitFor()
    assert.deepStrictEqual(problems.filter((one) => !one.includes("403")), [])
    await close()
  }, 180_000)

  it("is open to the staff, who learn that the log shows it, and can be part of an invitation", async () => {
    await runSql(site(), (sql) => sql`UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'kenji'`)
    const secret = await callX("noor", "POST", "groups", { username: "choir", visibility: "private" })
    await callAs(site(), "noor", "POST", "statuses", { status: "A song for the mayor", group_id: secret["id"] })
    const crew = await callX("kenji", "POST", "groups", { username: "crew", visibility: "private" })
    const { close, page, problems } = await visitAs(site(), "kenji", "/admin/groups")
    await page.getByLabel("Who can create groups").selectOption("moderator")
    await soon(async () =>
      assert.deepStrictEqual<unknown>(await callX("noor", "GET", "groups/permission"), { allowed: false })
    )
    await isAccessible(page)
    await GroupSteps.readsAsStaff(page, "choir", "A song for the mayor")

    await page.goto("/admin/invitations")
    await page.getByRole("checkbox", { name: "crew" }).check()
    await page.locator("form.form").getByRole("button").click()
    await sees(page, "Copy link")
    await isAccessible(page)
    const [invitation] = await callX("kenji", "GET", "invitations")
    assert.deepStrictEqual(invitation.group_ids, [crew["id"]])
    await GroupSteps.staffMenuFits(page)
    assert.deepStrictEqual(problems, [])
    await close()
  }, 180_000)
})
