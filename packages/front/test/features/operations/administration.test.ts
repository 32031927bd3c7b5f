/** Tests the routes behind the overview, the editor for announcements, and the posts of a warning. */
import { assert, it } from "@effect/vitest"
import * as Jobs from "@rookery/observe/Jobs"
import * as LastBackup from "@rookery/store/backup/LastBackup"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"

it.live("the staff sees what waits, a warning shows its posts, and only Markdown is formatted", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const [mona, bob] = [yield* Moderators.make(client), yield* client.signUp("bob")]
      const call = ({ token }, method, path, json?) => client.ok(method, `/api/${path}`, { token, json })
      const overview = call(mona, "GET", "x/admin/overview")
      const ownJobs = ({ failing_jobs }) => failing_jobs.filter(({ name }) => name === "broken")
      assert.deepInclude(yield* overview, { reports: 0, applications: 0, appeals: 0, last_backup_at: null })
      yield* LastBackup.note
      assert.closeTo(Date.parse((yield* overview).last_backup_at), Date.now(), 600_000)

      const open = yield* client.post(bob, "Buy seeds")
      const closed = yield* client.post(bob, "For friends", { visibility: "private" })
      const gone = yield* client.post(bob, "Gone")
      yield* call(mona, "POST", "v1/reports", { account_id: bob.id })
      const status_ids = [open.id, closed.id, gone.id]
      yield* call(mona, "POST", `v1/admin/accounts/${bob.id}/action`, { type: "none", status_ids })
      yield* call(bob, "DELETE", `v1/statuses/${gone.id}`)
      const textsOf = ([{ posts }]) => posts.map(({ deleted, text }) => deleted ? "deleted" : text)
      const own = yield* call(bob, "GET", "x/sanctions")
      assert.deepStrictEqual(textsOf(own), ["Buy seeds", "For friends", "deleted"])
      yield* call(bob, "POST", `x/sanctions/${own[0].id}/appeal`, { text: "Sorry" })
      assert.deepStrictEqual(textsOf(yield* call(mona, "GET", "x/admin/appeals")), ["Buy seeds", "", "deleted"])

      yield* Jobs.start({ name: "broken", everyMillis: 60_000 }, Effect.fail(new Error("the disk is full")))
      const waiting = yield* eventually(overview, (found) => ownJobs(found).length > 0)
      assert.deepInclude(waiting, { reports: 1, applications: 0, appeals: 1 })
      assert.include(ownJobs(waiting)[0].reason, "the disk is full")

      // As a release stored it.
      const text = "2*3*4 is **it**"
      yield* (yield* SqlClient.SqlClient)`INSERT INTO announcements (text, updated_at) VALUES (${text}, now())`
      const plain = yield* call(mona, "POST", "x/admin/announcements", { text: `\n${text}` })
      const rich = yield* call(mona, "POST", "x/admin/announcements", { text, content_type: "text/markdown" })
      const html = "<p>2<em>3</em>4 is <strong>it</strong></p>"
      const contents = Effect.map(call(bob, "GET", "v1/announcements"), (all) => all.map(({ content }) => content))
      assert.sameMembers(yield* contents, [`<p>${text}</p>`, `<p>${text}</p>`, html])
      assert.strictEqual((yield* call(mona, "POST", "x/admin/preview", { text, kind: "announcement" })).content, html)
      const kept = yield* call(mona, "PATCH", `x/admin/announcements/${rich.id}`, { ends_at: null })
      assert.deepInclude(kept, { text, content: html, content_type: "text/markdown" })
      const path = `x/admin/announcements/${plain.id}`
      assert.strictEqual((yield* call(mona, "PATCH", path, { content_type: "text/markdown" })).content, html)
      const json = { text: "*".repeat(600) }
      assert.match((yield* client.call("PATCH", `/api/${path}`, { token: mona.token, json })).body.error, /signs/)

      yield* (yield* StaffStore).setRole(BigInt(mona.id), "moderator")
      assert.hasAllKeys(yield* overview, ["reports", "applications", "appeals", "held_posts"])
    }))
  ))
