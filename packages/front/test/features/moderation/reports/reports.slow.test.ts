/** Tests the work on reports, their kept content, and keyword rules. */
import { assert, it } from "@effect/vitest"
import { AccountId } from "@rookery/domain/ids/Ids"
import { flaggedPerAccountMax } from "@rookery/domain/moderation/Reports"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import * as Dump from "@rookery/store/backup/Dump"
import { sweep } from "@rookery/store/db/Sweep"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { sweepMedia, sweepMediaAfter } from "@rookery/store/media/MediaSweep"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { createRestAPIClient } from "masto"
import * as EvidenceLinks from "../../../../src/features/moderation/reports/EvidenceLinks.ts"
import { problems } from "../../../fixtures/Contract.ts"
import { type Datacenter, withDatacenters } from "../../../fixtures/DatacentersFixture.ts"
import { type Client, eventually, type Someone, withFront } from "../../../fixtures/FrontFixture.ts"
import { added, bytesOf, drawn, fetched, send } from "../../../fixtures/Pictures.ts"
import * as Streams from "../../../fixtures/Streams.ts"

const staffIn = (client: Client, sql: SqlClient.SqlClient, name: string, role: "moderator" | "owner") =>
  Effect.tap(
    client.signUpWith(name, "read write follow admin:read admin:write"),
    ({ id }) => sql`UPDATE accounts SET role = ${role}, admin = ${role === "owner"} WHERE id = ${BigInt(id)}`
  )

const as = (client: Client, { token }: Someone) => ({
  get: (path: string) => client.ok("GET", `/api/${path}`, { token }),
  ok: (method: string, path: string, json: object = {}) => client.ok(method, `/api/${path}`, { token, json }),
  status: (method: string, path: string, json?: object) =>
    Effect.map(client.call(method, `/api/${path}`, { token, json }), ({ status }) => status)
})

const ids = (list: ReadonlyArray<{ readonly id: string }>) => list.map(({ id }) => id)

it.live("a report reaches the staff, who work on it as their roles allow", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [olga, mona] = [
        yield* staffIn(client, sql, "olga", "owner"),
        yield* staffIn(client, sql, "mona", "moderator")
      ]
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      const [owner, moderator, member] = [as(client, olga), as(client, mona), as(client, ann)]
      const [joined] = (yield* moderator.get("v2/notifications")).notification_groups
      assert.deepInclude(joined, { type: "admin.sign_up", sample_account_ids: [bob.id, ann.id] })

      const rule = yield* owner.ok("POST", "x/admin/rules", { text: "Be kind" })
      yield* member.ok("POST", `v1/accounts/${mona.id}/block`)
      const socket = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", { token: mona.token })
      const made = yield* member.ok("POST", "v1/reports", { account_id: bob.id, rule_ids: [rule.id] })
      assert.deepInclude(made, { category: "violation", rule_ids: [rule.id] })
      const live = yield* eventually(
        Effect.sync(() => socket.received.map(({ payload }) => JSON.parse(payload)).find(({ report }) => report)),
        (found) => found !== undefined
      )
      assert.deepStrictEqual([live.type, live.account.id, live.report.id], ["admin.report", ann.id, made.id])
      assert.deepStrictEqual(
        [problems("Notification", live), (yield* moderator.get("v1/notifications"))[0].id],
        [[], live.id]
      )
      assert.strictEqual((yield* moderator.get("v2/notifications")).notification_groups[0].report.id, made.id)
      // Earlier versions show only notifications without an object, or with a post.
      assert.isEmpty(yield* sql`SELECT 1 FROM notifications WHERE kind >= 8 AND object >= 0`)

      const path = `v1/admin/reports/${made.id}`
      const whole = yield* moderator.get(path)
      assert.deepStrictEqual([problems("AdminReport", whole), ids(whole.rules)], [[], [rule.id]])
      yield* Effect.promise(async () => {
        const { reports } = createRestAPIClient({ url: client.base, accessToken: mona.token }).v1.admin
        const one = reports.$select(made.id)
        assert.deepStrictEqual(ids(await reports.list()), [made.id])
        assert.strictEqual((await one.assignToSelf()).assignedAccount?.id, mona.id)
        assert.isNull((await one.unassign()).assignedAccount)
        assert.strictEqual((await one.resolve()).actionTakenByAccount?.id, mona.id)
        assert.isFalse((await one.reopen()).actionTaken)
      })
      assert.deepInclude(yield* moderator.ok("PUT", path, { category: "spam" }), { category: "spam", rules: [] })
      assert.strictEqual(yield* moderator.status("PUT", path, { category: "violation" }), 422)
      const notes = `x/admin/reports/${made.id}/notes`
      const note = yield* moderator.ok("POST", notes, { text: "Second time" })
      assert.deepStrictEqual(yield* owner.get(notes), [note])
      assert.strictEqual(yield* owner.status("DELETE", `${notes}/${note.id}`), 404)
      yield* moderator.ok("DELETE", `${notes}/${note.id}`)
      assert.deepStrictEqual(
        (yield* owner.get(`x/admin/log?account_id=${bob.id}`)).map(({ action }: { action: string }) => action)
          .toReversed(),
        [
          "assign_report",
          "unassign_report",
          "resolve",
          "reopen",
          "change_report",
          "add_report_note",
          "remove_report_note"
        ]
      )

      const about = ({ id }: Someone) => as(client, bob).ok("POST", "v1/reports", { account_id: id })
      const [ofMona, ofOlga] = [yield* about(mona), yield* about(olga)]
      assert.deepStrictEqual(ids(yield* moderator.get("x/admin/reports")), [ofOlga.id, made.id])
      assert.deepStrictEqual(yield* moderator.get("x/admin/reports/count"), { count: 2 })
      assert.strictEqual((yield* moderator.get(`x/admin/accounts/${mona.id}`)).open_reports, 0)
      assert.notInclude(JSON.stringify(yield* moderator.get("v1/notifications")), ofMona.id)
      for (const [{ id }, read, write] of [[ofMona, 404, 404], [ofOlga, 200, 403]]) {
        for (const api of ["v1", "x"]) {
          assert.strictEqual(yield* moderator.status("GET", `${api}/admin/reports/${id}`), read)
          assert.strictEqual(yield* moderator.status("PATCH", `${api}/admin/reports/${id}`, {}), write)
          for (const verb of ["resolve", "reopen", "assign_to_self", "unassign"]) {
            assert.strictEqual(yield* moderator.status("POST", `${api}/admin/reports/${id}/${verb}`), write, verb)
          }
        }
        assert.strictEqual(yield* moderator.status("GET", `x/admin/reports/${id}/notes`), read)
        assert.strictEqual(yield* moderator.status("POST", `x/admin/reports/${id}/notes`, { text: "no" }), write)
        assert.strictEqual(yield* moderator.status("POST", "x/admin/reports/resolve", { ids: [made.id, id] }), write)
      }
      assert.deepStrictEqual(yield* owner.ok("POST", "x/admin/reports/resolve", { ids: [made.id, ofMona.id] }), {
        count: 2
      })
      assert.isEmpty(yield* moderator.get(`x/admin/log?account_id=${mona.id}`))
      yield* sql`UPDATE accounts SET role = NULL WHERE id = ${BigInt(mona.id)}`
      assert.isEmpty(yield* moderator.get("v1/notifications"))
    }).pipe(Effect.scoped)
  ))

it.live("reported content outlives edits and deletions for moderators only, until its time is over", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      const [owner, author] = [as(client, yield* staffIn(client, sql, "olga", "owner")), as(client, bob)]
      const avatar = { name: "avatar", bytes: yield* bytesOf(drawn(40, 40).png()) }
      yield* send(client, "PATCH", "/api/v1/accounts/update_credentials", bob.token, [avatar], { note: "rude bio" })
      const picture = yield* added(client, bob)
      const quick = yield* client.post(bob, "look", { media_ids: [picture.id], spoiler_text: "warning" })
      const poll = yield* client.post(bob, "first", { poll: { options: ["a", "b"], expires_in: 600 } })
      const secret = yield* client.post(bob, "to myself", { visibility: "direct" })
      // The author is quicker than the reporter.
      yield* author.ok("PUT", `v1/statuses/${poll.id}`, {
        status: "second",
        poll: { options: ["c", "d"], expires_in: 600 }
      })
      for (const { id } of [quick, secret]) yield* author.ok("DELETE", `v1/statuses/${id}?delete_media=true`)
      assert.strictEqual(yield* sweepMediaAfter(1), 0)
      const report = (status_ids: ReadonlyArray<string>) =>
        client.call("POST", "/api/v1/reports", { token: ann.token, json: { account_id: bob.id, status_ids } })
      assert.strictEqual((yield* report([secret.id])).status, 404)
      const { body: { id }, text } = yield* report([quick.id, poll.id])
      assert.notInclude(text, "warning")
      yield* author.ok("PUT", `v1/statuses/${poll.id}`, { status: "third" })
      const read = owner.get(`x/admin/reports/${id}`)
      const [first, second] = (yield* read).statuses
      assert.deepStrictEqual(
        [first.spoiler_text, first.since_report, problems("Status", first)],
        ["warning", "deleted", []]
      )
      assert.deepStrictEqual(
        [second.content, second.poll.options[0].title, second.earlier_versions[0].content, second.since_report],
        ["<p>second</p>", "c", "<p>first</p>", "edited"]
      )

      const { bytes } = yield* fetched(client, first.media_attachments[0].url)
      yield* (yield* AccountStore).remove(AccountId.make(BigInt(bob.id)))
      const sweepAll = Effect.andThen(sweep({ notificationDays: 90 }), sweepMedia)
      yield* sweepAll
      const kept = yield* owner.get(`v1/admin/reports/${id}`)
      assert.deepStrictEqual([problems("AdminReport", kept), kept.target_account.account.note], [[], "<p>rude bio</p>"])
      const url: string = kept.statuses[0].media_attachments[0].url
      const file = yield* fetched(client, url)
      assert.deepStrictEqual(
        [file.status, file.bytes, file.headers.get("cache-control")],
        [200, bytes, "private, no-store"]
      )
      assert.include(kept.evidence.account.avatar, "/reported-media/")
      assert.strictEqual((yield* fetched(client, kept.evidence.account.avatar)).status, 200)
      const key = new URL(picture.url).pathname.slice("/media/".length)
      const [stored] = yield* sql<{ secret: string; copy: string }>`
        SELECT secret::text, copy FROM report_files JOIN kept_files USING (key) WHERE key = ${key}`
      assert.notInclude([...file.headers.values()].join(), stored!.copy.slice(3))
      const backedUp = Effect.scoped(Effect.flatMap(Dump.open, ({ pictures }) => Stream.runCollect(pictures)))
      assert.include(yield* backedUp, stored!.copy)
      const expired = EvidenceLinks.urlOf(
        { publicUrl: client.base },
        BigInt(id),
        key,
        stored!.secret,
        Date.now() - 3_600_000
      )
      const refused = [
        picture.url,
        url.split("?")[0]!,
        url.replace("until=", "until=9"),
        expired,
        `${client.base}/media/${stored!.copy}`
      ]
      for (const one of refused) assert.strictEqual((yield* fetched(client, one)).status, 404, one)

      const { action_taken_at, evidence } = yield* owner.ok("POST", `x/admin/reports/${id}/resolve`)
      assert.strictEqual(Date.parse(evidence.erased_at) - Date.parse(action_taken_at), 90 * 86_400_000)
      yield* sweepAll
      assert.strictEqual((yield* fetched(client, url)).status, 200)
      yield* owner.ok("PATCH", "x/admin/settings", { report_evidence_days: 0 })
      assert.isNull((yield* read).evidence)
      yield* sweepAll
      assert.isEmpty(yield* Stream.runCollect((yield* MediaStore).list))
      for (const table of ["reports", "report_evidence", "report_files", "kept_files", "media"]) {
        assert.isEmpty(yield* sql`SELECT 1 FROM ${sql(table)}`, table)
      }
    })
  ))

it.live("a report does not keep the post that a reported post quotes", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const mona = as(client, yield* staffIn(client, yield* SqlClient.SqlClient, "mona", "moderator"))
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      const original = yield* client.post(ann, "second thoughts")
      const quote = yield* client.post(bob, "how silly", { quoted_status_id: original.id })
      const { id } = yield* as(client, ann).ok("POST", "v1/reports", { account_id: bob.id, status_ids: [quote.id] })
      const read = Effect.map(mona.get(`x/admin/reports/${id}`), ({ statuses }) => statuses[0])
      assert.strictEqual((yield* read).quote.quoted_status.id, original.id)
      yield* as(client, bob).ok("DELETE", `v1/statuses/${quote.id}`)
      assert.strictEqual((yield* read).quote.quoted_status.id, original.id)
      yield* as(client, ann).ok("DELETE", `v1/statuses/${original.id}`)
      const kept = JSON.stringify(yield* read)
      assert.deepStrictEqual([kept.includes("how silly"), kept.includes("second thoughts")], [true, false])
    })
  ))

it.live("keyword rules flag a post once for each keyword, but no direct ones, and only so many", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      const moderator = as(client, yield* staffIn(client, sql, "mona", "moderator"))
      yield* client.post(ann, "casino, before the rule")
      const rule = yield* moderator.ok("POST", "x/admin/keywords", { keyword: "Casino" })
      for (const keyword of ["CASINO", " \u200b", "x".repeat(513)]) {
        assert.strictEqual(yield* moderator.status("POST", "x/admin/keywords", { keyword }), 422)
      }
      const ofBob = yield* client.post(bob, "casino")
      for (let i = 0; i < flaggedPerAccountMax; i++) yield* client.post(bob, `casino ${i}`)
      yield* client.post(ann, "casinos")
      yield* client.post(ann, "@bob casino", { visibility: "direct" })
      const [one, two] = [yield* client.post(ann, "the CASÍNO!"), yield* client.post(ann, "harmless")]
      const ofAnn = (count: number) =>
        eventually(
          moderator.get(`v1/admin/reports?target_account_id=${ann.id}`),
          (list) => list.length >= count && list[0].evidence !== null
        )
      yield* ofAnn(1)
      const second = yield* moderator.ok("POST", "x/admin/keywords", { keyword: "pills" })
      yield* as(client, ann).ok("PUT", `v1/statuses/${one.id}`, { status: "casino pills" })
      yield* ofAnn(2)
      for (const { id } of [one, two]) {
        yield* as(client, ann).ok("PUT", `v1/statuses/${id}`, { status: "x", spoiler_text: "casino" })
      }
      const flagged = yield* ofAnn(3)
      assert.deepStrictEqual(flagged.map((report: { status_ids: unknown }) => report.status_ids), [
        [two.id],
        [one.id],
        [one.id]
      ])
      assert.strictEqual(
        flagged[1].statuses[0].content,
        "<p>casino pills</p>",
        "an edit while the first report is open"
      )
      assert.deepInclude(flagged[2], { automatic: true, comment: '"Casino"' })
      assert.deepStrictEqual(
        [flagged[2].statuses[0].content, problems("AdminReport", flagged[2])],
        ["<p>the CASÍNO!</p>", []]
      )
      assert.deepStrictEqual(yield* moderator.get("x/admin/reports/count"), { count: flaggedPerAccountMax + 3 })
      // Bob has reached the limit for one account, which does not stop the report of an edit.
      yield* as(client, bob).ok("PUT", `v1/statuses/${ofBob.id}`, { status: "casino pills" })
      const [ofEdit] = yield* eventually(
        moderator.get(`v1/admin/reports?target_account_id=${bob.id}`),
        (list) => list.length === flaggedPerAccountMax + 1
      )
      assert.deepStrictEqual([ofEdit.status_ids, ofEdit.comment.includes('"pills"')], [[ofBob.id], true])
      for (const { id } of [rule, second]) yield* moderator.ok("DELETE", `x/admin/keywords/${id}`)
      assert.isEmpty(yield* moderator.get("x/admin/keywords"))
    })
  ))

it.live("a report in one datacenter reaches the moderators of another, with its pictures", () =>
  withDatacenters(({ all }) =>
    Effect.gen(function*() {
      const [east, west] = all as [Datacenter, Datacenter]
      const moderator = as(west.client, yield* staffIn(west.client, west.sql, "mona", "moderator"))
      const [ann, bob] = [yield* east.client.signUp("ann"), yield* east.client.signUp("bob")]
      yield* west.addRemoteAccount(ann, "ann")
      yield* west.addRemoteAccount(bob, "bob")
      const post = yield* east.client.post(bob, "rude", { media_ids: [(yield* added(east.client, bob)).id] })
      const { id } = yield* as(east.client, ann).ok("POST", "v1/reports", { account_id: bob.id, status_ids: [post.id] })
      yield* as(east.client, bob).ok("DELETE", `v1/statuses/${post.id}?delete_media=true`)
      const [told] = yield* eventually(
        moderator.get("v1/notifications?types[]=admin.report"),
        (list) => list.length > 0
      )
      assert.strictEqual(told.report.id, id)
      const status = yield* eventually(
        Effect.gen(function*() {
          const [kept] = (yield* moderator.get(`v1/admin/reports/${id}`)).statuses
          return kept && { ...kept, file: (yield* fetched(west.client, kept.media_attachments[0].url)).status }
        }),
        (found) => found?.file === 200
      )
      assert.strictEqual(status.content, "<p>rude</p>")
      yield* moderator.ok("POST", `v1/admin/reports/${id}/resolve`)
      yield* eventually(east.sql`SELECT 1 FROM reports WHERE resolved_at IS NOT NULL`, (rows) => rows.length === 1)
    })
  ))
