/** Reports and sanctions. The reporter, the reported and the staff are in different cells. */
import { assert, vi } from "@effect/vitest"
import { formOf } from "@rookery/testkit/files/Documents"
import { SqlClient } from "effect/sql"
import type { Json } from "../Answers.ts"
import { patience } from "../Background.ts"
import { paging, refused } from "../Stage.ts"
import { type Cast, emailOf, idOf, password, post, upload } from "./Cast.ts"

export const reports = async (
  { ann, bob, cat, fay, max, members, mona, olga, servers, settle, staff, visitors }: Cast
) => {
  const picture = await fay("POST v2/media", upload(["file"]))
  const file = await fay("POST v2/media", formOf("prices.txt", Buffer.from("Two for one")))
  const bad = await post(fay, "Cheap feathers", { media_ids: [picture.id, file.id] })
  const [rule] = await ann("GET v1/instance/rules")
  const report = { account_id: idOf(fay), status_ids: [bad.id] }
  const first = await ann("POST v1/reports", { ...report, category: "violation", rule_ids: [rule.id], comment: "Ads" })
  const second = await bob("POST v1/reports", { ...report, category: "spam" })
  const third = await cat("POST v1/reports", { account_id: idOf(ann) })
  await staff("GET x/admin/reports/count")
  await staff("GET v1/notifications?limit=3")
  for (const [version, { id }] of [["v1", first], ["x", second]]) {
    const path = `${version}/admin/reports/${id}`
    await staff(`GET ${version}/admin/reports`)
    await mona(`PATCH ${path}`, { category: "legal" })
    for (const action of ["assign_to_self", "unassign", "resolve", "reopen"]) await mona(`POST ${path}/${action}`)
    await staff(`GET ${path}`)
  }
  await max(`PUT v1/admin/reports/${first.id}`, { category: "other" })
  await max(`POST v1/admin/reports/${third.id}/assign_to_self`)
  const parties = [`account_id=${idOf(bob)}`, `target_account_id=${idOf(fay)}`, `assigned_account_id=${idOf(max)}`]
  for (const version of ["v1", "x"]) await mona.vary(`${version}/admin/reports`, paging, "resolved=true", ...parties)
  const notes = `x/admin/reports/${first.id}/notes`
  const note = await max(`POST ${notes}`, { text: "Seen before" })
  await mona(`POST ${notes}`, { text: "Twice" })
  await staff(`GET ${notes}`)
  await max(`DELETE ${notes}/${note.id}`)

  await mona(`DELETE x/admin/posts/${bad.id}?reason=Ads`)
  await mona(`GET v1/statuses/${bad.id}`, undefined, refused)
  await mona(`GET v1/accounts/${idOf(fay)}/statuses?limit=1`)
  await members(`GET v1/statuses/${bad.id}`, undefined, refused)
  const kept = JSON.stringify(await staff(`GET x/admin/reports/${first.id}`))
  await visitors(`GET ${/\/reported-media\/[^"]*/.exec(kept)![0]}`)
  await visitors(`GET ${kept.split('"').find((text) => text.includes("&format="))}`)
  await olga("POST x/admin/reports/resolve", { ids: [first.id, second.id, third.id] })
  await olga("GET x/admin/reports?resolved=true")

  await bob("GET v1/notifications?types[]=report.decision")

  const keyword = await mona("POST x/admin/keywords", { keyword: "plumage" })
  await staff("GET x/admin/keywords")
  await servers.run("keyword-flags")
  await post(fay, "Cheap plumage")
  await settle()
  // A round does nothing within half a second of the last one.
  await vi.waitFor(async () => {
    await servers.run("keyword-flags")
    const flagged = await servers.inAll(SqlClient.SqlClient.use((sql) => sql`SELECT FROM reports WHERE automatic`))
    assert.isNotEmpty(flagged.flat())
  }, { ...patience, interval: 100 })
  await settle()
  await staff("GET x/admin/reports")
  await max(`DELETE x/admin/keywords/${keyword.id}?reason=Old`)

  const holding = await mona("POST x/admin/keywords", { keyword: "raffle", action: "hold" })
  await settle()
  await servers.run("watched-tables")
  await fay("POST v1/statuses", { status: "A raffle" }, refused)
  await bob("POST v1/statuses", { status: "Another raffle" }, refused)
  await fay("GET v1/notifications?types[]=review.pending")
  const held = await mona("GET x/admin/held_posts")
  await staff("GET x/admin/held_posts")
  await olga.vary("x/admin/held_posts", paging)
  const pathOf = (text: string) => `x/admin/held_posts/${held.find((one: Json) => one.text === text).id}`
  await mona(`POST ${pathOf("A raffle")}/reject`, { reason: "Ads" })
  await max(`POST ${pathOf("Another raffle")}/approve`)
  await bob("GET v1/scheduled_statuses", undefined, { until: (all) => all.every(({ review }: Json) => !review) })
  await bob("GET v1/notifications?types[]=review.approval")
  await fay("GET v1/notifications?types[]=review.rejection")
  await max(`DELETE x/admin/keywords/${holding.id}`)
}

export const sanctions = async ({ actor, ann, join, max, members, mona, olga, staff }: Cast) => {
  const ned = await join(actor("ned"), 2)
  const { id } = await post(ned, "Ned is loud")
  await ann(`POST v1/accounts/${idOf(ned)}/follow`)
  const [account, admin, own] = ["v1/accounts", "v1/admin/accounts", "x/admin/accounts"].map((path) =>
    `${path}/${idOf(ned)}`
  )
  await staff(`GET v1/admin/accounts?email=${emailOf("ned")}`)
  await staff("GET v2/admin/accounts?username=ned")
  await staff(`GET ${own}`)

  for (const [type, undo] of Object.entries({
    sensitive: "unsensitive",
    silence: "unsilence",
    disable: "enable",
    suspend: "unsuspend"
  })) {
    await mona(`POST ${admin}/action`, { type, text: `We ${type} you`, status_ids: [id] })
    await mona(`GET ${admin}`)
    await mona(`GET ${account}`)
    await members(`GET v1/statuses?id[]=${id}`)
    await ann("GET v1/timelines/home?limit=1")
    await olga.vary("v1/admin/accounts", "sensitized=true", "silenced=true", "disabled=true")
    await olga(`POST ${admin}/${undo}`)
    await olga(`GET ${account}`)
    await olga(`GET v1/statuses/${id}`)
  }

  await olga(`POST ${admin}/action`, { type: "none", text: "Hush" })
  const [warning] = await ned("GET x/sanctions")
  await ned("GET v1/notifications?limit=2")
  await ned(`POST x/sanctions/${warning.id}/appeal`, { text: "I was quiet" })
  await staff("GET x/admin/appeals")
  await staff("GET v1/notifications?types[]=admin.appeal&types[]=role.change")
  await mona(`POST x/admin/appeals/${warning.id}/reject`)
  await ned("GET v1/notifications?types[]=appeal.rejection&types[]=sanction.lift")

  const group = await ned("POST x/groups", { username: "shouters", visibility: "public" })
  await olga(`DELETE x/groups/${group.id}`)
  await ned("GET v1/notifications?types[]=owned_group.deletion")

  await mona(`POST ${own}/suspend`, { reason: "Still loud" })
  await ned("GET v1/timelines/home", undefined, refused)
  await staff("GET x/admin/accounts?suspended=true")
  await staff(`GET ${own}/posts`)
  await staff(`GET x/admin/posts/${id}`)
  await mona.vary(`x/admin/accounts/${idOf(ann)}/posts`, paging)
  await ann.vary(`v1/accounts/relationships?id[]=${idOf(ned)}`, "with_suspended=true", "with_suspended=false")
  await olga.vary("v1/admin/accounts", "suspended=true")
  const browser = actor("ned's browser")
  await browser.submit(await browser.visit("/log-in"), { username: "ned", password })
  await browser.submit(await browser.visit("/account-status"), { text: "Let me back" })
  const all = await staff(`GET ${own}/sanctions`)
  await olga(
    `POST x/admin/appeals/${all.find(({ action, active }: Json) => active && action === "suspend").id}/approve`
  )
  await olga(`GET ${own}`)
  await ned("GET x/sanctions")
  await ned.vary("x/sanctions", paging)
  await mona.vary(`${own}/sanctions`, paging)
  await olga.vary("x/admin/appeals?state=rejected", paging)
  await max(`POST ${own}/suspend`)
  await mona(`POST ${own}/unsuspend`)
  await mona(`GET ${account}/statuses`)

  await mona(`POST ${own}/suspend`)
  await mona(`DELETE ${admin}?reason=Loud`)
  await members(`GET ${account}`, undefined, refused)
  await staff(`GET ${admin}`, undefined, refused)
  await members(`GET v1/accounts/relationships?id[]=${idOf(ned)}&with_suspended=true`)
}

export const batches = async ({ actor, ann, apply, join, max, members, mona, olga, settle, smtpPort, staff }: Cast) => {
  // An earlier chapter has removed the mail server, and applications are mailed to the staff.
  await olga("PUT x/admin/mail", { host: "127.0.0.1", port: smtpPort, sender: emailOf("server") })
  const posts = []
  for (const cell of [0, 2]) {
    const seller = await join(actor(`seller${cell}`), cell)
    posts.push(`id[]=${(await post(seller, `Quills from cell ${cell}`)).id}`)
    await ann("POST v1/reports", { account_id: idOf(seller) })
  }
  const times = "joined_after=2025-02-01T00:00Z&joined_before=2090-01-01T00:00Z"
  const filters = `status=active&name=eller&email_domain=rookery.example&ip=127.0.0.0/8&posted=quills&${times}`
  await mona.vary("x/admin/accounts/search", filters, "posted=quills")
  const { account_ids } = await mona(`GET x/admin/accounts/selection?${filters}`)
  assert.lengthOf(account_ids, 2)
  const look = async (visible: number) => {
    assert.lengthOf(await members(`GET v1/statuses?${posts.join("&")}`), visible)
    await staff("GET x/admin/reports/count")
  }
  const { id } = await mona("POST x/admin/batches", { action: "suspend", account_ids })
  await look(0)
  await max(`POST x/admin/batches/${id}/undo`)
  await look(2)
  await staff(`GET x/admin/batches/${id}`)
  await staff(`GET x/admin/batches?account_id=${account_ids[0]}`)
  await olga.vary(`x/admin/accounts/search?batch_id=${id}`, paging)
  await olga(`GET x/admin/accounts/selection?batch_id=${id}&max_id=${account_ids[0]}`)
  const second = await max("POST x/admin/batches", { action: "suspend", account_ids })
  await olga(`POST x/admin/batches/${second.id}/delete`)
  assert.isEmpty(await staff("GET x/admin/accounts/search?name=seller"))

  await mona("PUT x/admin/sign_up_hold", { hours: 1 })
  const held = await apply(actor("held"), 2)
  await held("GET v1/accounts/verify_credentials", undefined, refused)
  const [applicant] = await staff("GET x/admin/accounts/search?status=pending&name=held")
  await olga("POST x/admin/batches", { action: "approve", account_ids: [applicant.id] })
  await apply(actor("unwanted"), 0)
  const [unwanted] = await staff("GET x/admin/accounts/search?status=pending&name=unwanted")
  const rejection = await mona("POST x/admin/batches", { action: "reject", account_ids: [unwanted.id] })
  assert.lengthOf(await staff(`GET x/admin/batches/${rejection.id}/rejected`), 1)
  await max.vary(`x/admin/batches/${rejection.id}/rejected`, paging)
  await olga("DELETE x/admin/sign_up_hold?reason=Over")
  await settle()
  await held("GET v1/accounts/verify_credentials")
  await mona.vary("x/admin/batches", paging)
}
