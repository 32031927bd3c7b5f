/** Who hears of each action of the staff, and where (docs/community/moderation.md#who-is-told). */
import { assert, it } from "@effect/vitest"
import { actions } from "@rookery/domain/moderation/Moderation"
import { kindOf } from "@rookery/domain/notifications/Notification"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../../../fixtures/Background.ts"
import { withFront } from "../../../fixtures/FrontFixture.ts"
import { smtpSink } from "../../../fixtures/SmtpSink.ts"
import * as Staff from "../../../fixtures/Staff.ts"

const words = (text) => text.trim().split(/\s+/)

/** Each action of the log that the story below does not take. A new action belongs into the story, or into this list. */
const otherActions = {
  toldByTheirFeature: words(`approve_sign_up reject_sign_up approve_batch invite_people reset_second_factors
    send_password_reset save_announcement change_group rename_account bring_back approve_post reject_post`),
  doneByThePersonOrTheirApp: words("delete_own_account delete_app_account"),
  toldToNobody: words(`delete_account delete_batch reject_batch vouch_batch confirm_email revoke_invitation
    read_group approve_trend reject_trend`),
  amongTheStaff: words("reopen assign_report unassign_report change_report add_report_note remove_report_note"),
  aboutTheServer: words(`add_keyword add_hold_keyword add_refuse_keyword
    remove_keyword save_rule delete_rule save_document delete_document save_logo
    delete_logo delete_announcement save_emoji delete_emoji create_invitation block_email_domain unblock_email_domain
    block_email unblock_email block_network change_network_block unblock_network add_app change_app remove_app
    create_key revoke_key change_settings hold_sign_ups end_sign_up_hold`)
}

/** The subject up to the server's name. The dot between them makes the header an encoded word. */
const titleOf = ({ source }) =>
  source.split("Subject: ")[1].split("=C2=B7")[0].replaceAll("?=\r\n ", "").replaceAll("=?UTF-8?Q?", "")
    .replaceAll("_", " ").replaceAll("=40", "@").trim()

const story = Effect.fnUntraced(function*(client, mails) {
  const sql = yield* SqlClient.SqlClient
  const olga = yield* Staff.member(client, sql, "olga", "owner")
  const [mona, bob, ann] = yield* Effect.forEach(
    ["mona", "bob", "ann"],
    (name) => Effect.map(client.signUpWith(name, Staff.scopes), (one) => Staff.actingAs(client, one))
  )
  const call = ({ token }, method, path, json = {}) => client.ok(method, `/api/${path}`, { token, json })
  const operator = { by: null, reason: "" }
  const newest = Effect.map(bob.get("/api/x/sanctions"), ([sanction]) => sanction)
  const appeal = Effect.flatMap(newest, ({ id }) => call(bob, "POST", `x/sanctions/${id}/appeal`, { text: "Please" }))
  const decide = (verb) => Effect.flatMap(newest, ({ id }) => call(mona, "POST", `x/admin/appeals/${id}/${verb}`))
  const batch = Effect.fnUntraced(function*(path, json) {
    const made = yield* call(mona, "POST", `x/admin/${path}`, json)
    yield* Effect.repeat((yield* SanctionStore).batches.processSlice(10), { until: (changed) => !changed })
    return made
  })

  /** Reads the table, since a suspended person cannot read notifications. Mails are named by their subjects. */
  const tells = Effect.fnUntraced(function*(action, ...expected) {
    const [{ last }] = yield* sql`SELECT coalesce(max(id), 0) AS last FROM notifications`
    mails.length = 0
    const result = yield* action
    yield* drain(sql, "mails")
    const notified = yield* sql`
      SELECT a.username, n.kind FROM notifications n JOIN accounts a ON a.id = n.account WHERE n.id > ${last}`
    assert.sameMembers([
      ...notified.map(({ kind, username }) => [username, kindOf(kind)].join(" ")),
      ...mails.map((mail) => `${mail.to.split("@")[0]}: ${titleOf(mail)}`)
    ], expected)
    return result
  })
  const shown = (who, type) => who.get(`/api/v1/notifications?types[]=${type}`)

  yield* tells(olga.appoint(mona, "moderator"), "mona role.change", "mona: You are now a moderator")
  assert.deepStrictEqual((yield* shown(mona, "role.change"))[0].role_change, { role: "moderator" })
  assert.isEmpty(yield* mona.get("/api/v1/notifications"), "Mastodon's apps do not know the type")

  const [first, second, third] = yield* Effect.forEach(["1", "2", "3"], (text) => client.post(bob, text))
  const remove = (by, { id }) => call(by, "DELETE", `x/admin/posts/${id}`, { reason: "for the log" })
  yield* tells(remove(mona, first), "bob moderation_warning", "bob: Post deleted")
  assert.deepInclude(yield* newest, { action: "delete_statuses", status_ids: [first.id], text: "", active: true })
  yield* tells(appeal, "olga admin.appeal", "mona admin.appeal", "olga: New appeal", "mona: New appeal")
  assert.strictEqual((yield* shown(mona, "admin.appeal"))[0].moderation_warning.appeal.text, "Please")
  yield* tells(decide("reject"), "bob appeal.rejection", "bob: The appeal was rejected")
  yield* tells((yield* PostStore).remove(BigInt(second.id), operator), "bob moderation_warning")
  yield* tells(remove(mona, yield* client.post(mona, "my own")))

  for (const [type, verb, imposed, lifted] of [
    ["sensitive", "unsensitive", "Media marked as sensitive", "Media no longer marked as sensitive"],
    ["silence", "unsilence", "Account limited", "Limit lifted"],
    ["disable", "enable", "Account frozen", "Account unfrozen"]
  ]) {
    yield* tells(mona.act(bob, "action", { type }), "bob moderation_warning", `bob: ${imposed}`)
    yield* tells(mona.act(bob, verb), "bob sanction.lift", `bob: ${lifted}`)
  }
  assert.strictEqual((yield* shown(bob, "sanction.lift"))[0].moderation_warning.action, "disable")

  const suspend = mona.act(bob, "action", { type: "suspend", text: "Spam", send_email_notification: false })
  yield* tells(suspend, "bob moderation_warning")
  yield* tells(appeal, "olga admin.appeal", "mona admin.appeal", "olga: New appeal", "mona: New appeal")
  assert.lengthOf(yield* shown(mona, "admin.appeal"), 2, "also while its sender is suspended")
  yield* tells(decide("approve"), "bob sanction.lift", "bob: Suspension lifted")
  assert.match(mails[0].text, /appeal was approved.*works as before/s)
  assert.notMatch(mails[0].text, /suspended|Spam/)

  yield* tells(
    Effect.all([suspend, suspend, mona.act(bob, "action", { type: "silence", send_email_notification: false })]),
    ...Array(3).fill("bob moderation_warning")
  )
  const [, appealed] = yield* bob.get("/api/x/sanctions")
  yield* call(bob, "POST", `x/sanctions/${appealed.id}/appeal`, { text: "Please" })
  yield* drain(sql, "mails")
  const unsuspend = (yield* ModerationStore).setSuspension(BigInt(bob.id), false, operator)
  yield* tells(unsuspend, "bob sanction.lift", "bob: Suspension lifted")
  assert.include(mails[0].text, "Other sanctions still apply")
  assert.isEmpty(yield* mona.get("/api/x/admin/appeals"))
  assert.strictEqual((yield* mona.get("/api/x/admin/appeals?state=approved"))[0].id, appealed.id)
  assert.strictEqual((yield* client.call("POST", `/api/x/admin/appeals/${appealed.id}/reject`, mona)).status, 422)

  const { id } = yield* tells(batch("batches", { action: "suspend", account_ids: [ann.id] }))
  yield* tells(batch(`batches/${id}/undo`), "ann sanction.lift")

  const report = yield* call(ann, "POST", "v1/reports", { account_id: bob.id, status_ids: [third.id] })
  yield* tells(call(mona, "POST", `x/admin/reports/${report.id}/resolve`), "ann report.decision")

  const club = yield* call(ann, "POST", "x/groups", { username: "club", display_name: "Club", visibility: "public" })
  yield* tells(mona.act(club, "action", { type: "suspend" }), "ann moderation_warning", "ann: Account suspended")
  assert.include(mails[0].text, "your group @club")
  assert.strictEqual((yield* shown(ann, "moderation_warning"))[0].moderation_warning.target_account.id, club.id)
  yield* tells(mona.act(club, "unsuspend"), "ann sanction.lift", "ann: Suspension lifted")
  const deletion = call(olga, "DELETE", `x/groups/${club.id}`)
  yield* tells(deletion, "ann owned_group.deletion", "ann: Your group @club was deleted")
  yield* drain(sql, "account_removals")
  assert.deepStrictEqual((yield* shown(ann, "owned_group.deletion"))[0].deleted_group, { username: "club" })

  // Only those hear of an appeal who may decide it.
  yield* tells(olga.act(mona, "action"), "mona moderation_warning", "mona: Warning")
  const [warning] = yield* mona.get("/api/x/sanctions")
  const objection = call(mona, "POST", `x/sanctions/${warning.id}/appeal`, { text: "No" })
  yield* tells(objection, "olga admin.appeal", "olga: New appeal")
  const dismiss = (yield* StaffStore).setRole(BigInt(mona.id), "none")
  yield* tells(dismiss, "mona role.change", "mona: You are no longer on the staff")
  assert.isEmpty(yield* shown(mona, "admin.appeal"))

  const taken = (yield* sql`SELECT DISTINCT action FROM moderation_log`).map(({ action }) => action)
  assert.includeMembers([...taken, ...Object.values(otherActions).flat()], [...actions])
})

it.live("each action of the staff reaches the people concerned, and nobody else", () =>
  Effect.scoped(Effect.flatMap(smtpSink, ({ mails, url }) =>
    withFront((client) => story(client, mails), {
      settings: { mail: { smtpUrl: url, from: "rookery@rookery.example" } }
    }))))
