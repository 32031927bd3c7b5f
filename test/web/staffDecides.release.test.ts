/** Before a decision, the pages show what it is about and whom it hits. */
import { assert, it } from "@effect/vitest"
import { choose, confirm, follow, isAccessible, press, sees } from "./PageSteps.ts"
import { callAs, runSql, useSite, visitAs } from "./Site.ts"

const site = useSite()

const idOf = (name: string): string => site().seeded.people.get(name)!.id

it("a batch spares the invited, its appeal clears the bell, and its undo keeps both reasons", async () => {
  await runSql(site(), (sql) => sql`
    WITH staff AS (INSERT INTO account_roles VALUES (${idOf("ada")}, 'owner'), (${idOf("lena")}, 'moderator'))
    INSERT INTO sign_ups (account, approved, confirmed, username, invited_by)
    VALUES (${idOf("marta")}, true, true, 'marta', ${idOf("ada")}), (${idOf("kenji")}, true, true, 'kenji', NULL)
    ON CONFLICT (account) DO UPDATE SET invited_by = excluded.invited_by, vouched = false`)
  const ada = await visitAs(site(), "ada", "/admin/people")
  for (const name of ["marta", "kenji"]) await ada.page.getByRole("checkbox", { name: `Select @${name}` }).check()
  await sees(ada.page, "Invited or approved among the selected: 1")
  await isAccessible(ada.page)
  await press(ada.page, "Leave them out")
  await press(ada.page, "Suspend 1 account")
  await ada.page.getByLabel("Reason (saved in the log)").fill("A wave")
  await confirm(ada.page, "Suspend 1 account")
  await sees(ada.page, "1 account suspended")

  await runSql(
    site(),
    (sql) => sql`INSERT INTO appeals (sanction, text) SELECT id, 'I am real' FROM sanctions WHERE batch IS NOT NULL`
  )
  const { close, page } = await visitAs(site(), "lena", "/notifications")
  await page.getByRole("link", { name: /kenji.*has appealed/ }).click()
  await page.locator(".sanction", { hasText: /@ada.*A wave.*I am real/s }).waitFor()
  const unread = "notifications/unread_count?types[]=admin.appeal"
  assert.deepStrictEqual(await callAs(site(), "lena", "GET", unread), { count: 0 })
  await follow(page, "Imposed by a batch")
  await press(page, "Undo")
  await page.getByLabel("Reason (saved in the log)").fill("A mistake")
  await confirm(page, "Undo")
  await sees(page, "1 suspension lifted")
  await follow(page, "Batches with this account")
  await page.getByRole("heading", { name: "Batches with this account" }).waitFor()
  await page.locator(".entry:visible", { hasText: /A mistake.*@lena.*Suspended on.*@ada.*A wave/s }).waitFor()
  await isAccessible(page)
  await Promise.all([close(), ada.close()])
})

it("an undo that skipped somebody is not offered again, and a deleted private post says why it has no text", async () => {
  await runSql(site(), (sql) => sql`UPDATE account_batch_progress SET changed = 0`)
  const { close, page } = await visitAs(site(), "lena", "/admin/batches")
  await sees(page, "1 skipped")
  assert.strictEqual(await page.getByRole("button", { name: "Undo" }).count(), 0)

  const { id } = await callAs(site(), "sam", "POST", "statuses", { status: "Rude", visibility: "private" })
  await runSql(site(), (sql) => sql`
    INSERT INTO sanctions (account, kind, actor, posts)
    VALUES (${idOf("sam")}, 'delete_statuses', ${idOf("ada")}, ARRAY[${id}::bigint])`)
  await callAs(site(), "sam", "DELETE", `statuses/${id}`)
  await page.goto(`/admin/people/${idOf("sam")}`)
  await sees(page, "kept only for public and unlisted posts")
  await close()
})

it("the overview lists only the reports that its count includes", async () => {
  const reportAbout = (name: string) => callAs(site(), "omar", "POST", "reports", { account_id: idOf(name) })
  const [ofMember, ofOwner] = [await reportAbout("sam"), await reportAbout("ada")]
  await runSql(site(), (sql) => sql`
    INSERT INTO account_roles VALUES (${idOf("ada")}, 'owner'), (${idOf("lena")}, 'moderator') ON CONFLICT DO NOTHING`)
  const { close, page } = await visitAs(site(), "lena", "/admin")
  const linkTo = (id: string) => page.locator(`.admin-block a[href="/admin/reports/${id}"]`)
  await linkTo(ofMember.id).first().waitFor({ state: "attached" })
  assert.strictEqual(await linkTo(ofOwner.id).count(), 0)
  await close()
})

it("a founder is warned that her join link ends with her role, and the new owner is told", async () => {
  const json = { username: "choir", display_name: "Choir", visibility: "public", joining: "open" }
  const { id } = await callAs(site(), "marta", "POST", "../x/groups", json)
  await callAs(site(), "omar", "POST", `../x/groups/${id}/join`)
  await callAs(site(), "marta", "POST", `../x/groups/${id}/link`)
  await callAs(site(), "marta", "PUT", `../x/groups/${id}/members/${idOf("omar")}`, { role: "owner" })
  const { close, page } = await visitAs(site(), "marta", "/groups/@choir/manage?show=invitations")
  await sees(page, "It works only while @marta is a moderator or an owner")
  await follow(page, "Members")
  await page.getByRole("button", { name: /^Options for Marta/ }).click()
  await choose(page, "Make a regular member")
  await sees(page, "join link and its QR code then stop working")
  for (const step of ["Leave group", "Block Choir"]) {
    await page.goto("/groups/@choir")
    await press(page, "Options for Choir")
    await choose(page, step)
    await sees(page, "join link and its QR code then stop working")
  }
  await confirm(page, "Block Choir")
  await sees(page, "it can’t invite you")
  assert.strictEqual((await callAs(site(), "marta", "GET", `../x/groups/${id}`)).membership.role, "owner")

  const omar = await visitAs(site(), "omar", "/notifications")
  await sees(omar.page, "You are now an owner of Choir")
  // A link that cannot be read does not stand in the way.
  await omar.page.route("**/link?*", (route) => route.abort())
  await omar.page.goto("/groups/@choir")
  await press(omar.page, "Options for Choir")
  await choose(omar.page, "Block Choir")
  await sees(omar.page, "it can’t invite you")
  await Promise.all([close(), omar.close()])
})
