/** Finding accounts, and suspending them as a batch. */
import { assert, it } from "@effect/vitest"
import { floorAt } from "@rookery/domain/ids/Snowflake"
import { sweep } from "@rookery/store/db/Sweep"
import * as AccountSearch from "@rookery/store/moderation/batches/AccountSearch"
import { SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../../fixtures/Background.ts"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import { makeApply, makeOwner } from "../../fixtures/SignUps.ts"
import * as Staff from "../../fixtures/Staff.ts"

const admin = "/api/x/admin"

const idsOf = (people) => people.map(({ id }) => id)

it.live("finds people by what they share, and spares established ones and owners of groups", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const mona = yield* Staff.member(client, sql, "mona", "moderator")
      const [old, host, one, two] = yield* Effect.forEach(["old", "host", "a_deal_1", "two"], client.signUp)
      yield* sql`UPDATE sign_ups SET created_at = now() - interval '7 days' WHERE username = 'old'`
      yield* sql`UPDATE sign_ups SET ip = '192.0.2.7' WHERE username = 'two'`
      yield* sql`UPDATE accounts SET email = 'a@in.xn--bcher-kva.example', display_name = 'Best 𝐃𝐄𝐀𝐋s' WHERE username = 'two'`
      yield* sql`UPDATE accounts SET email = 'a@notrookery.example' WHERE username = 'old'`
      yield* client.ok("POST", "/api/x/groups", {
        token: host.token,
        json: { username: "club", display_name: "Club", visibility: "public" }
      })
      yield* client.post(one, "Buy at https://pills.example/a?b")
      yield* client.post(one, "Hello")
      yield* client.post(two, "Cheap PI\u200cLLS", { visibility: "unlisted" })
      for (const visibility of ["private", "direct"]) yield* client.post(old, "My pills", { visibility })

      const search = (filter) => mona.get(`${admin}/accounts/search?${new URLSearchParams(filter).toString()}`)
      const joined = (yield* search({}))[1].created_at
      for (const [filter, expected] of [
        [{ name: " @Deal" }, [two, one]],
        [{ name: "%" }, []],
        [{ posted: "\u200b" }, []],
        [{ email_domain: "x@Bücher.example" }, [two]],
        [{ email_domain: "rookery.example" }, [one, host, mona]],
        [{ ip: "192.0.2.1/24" }, [two]],
        [{ joined_after: joined, joined_before: "9999-01-01T00:00Z" }, [two, one]],
        [{ joined_after: "0001-01-01T00:00Z", joined_before: joined }, [host, old, mona]],
        [{ posted: "pills" }, [two, one]],
        [{ posted: "“cheap pills”" }, [two]],
        ...Array.from("\u0001\u061c\u180e\u3164\u{e0061}", (unseen) => [{ posted: `pi${unseen}lls` }, [two, one]]),
        [{ posted: "pills", joined_after: "2025-01-01T00:00Z" }, [two, one]],
        [{ posted: "pills.example/a" }, [one]]
      ]) assert.deepStrictEqual(idsOf(yield* search(filter)), idsOf(expected), JSON.stringify(filter))
      assert.deepStrictEqual((yield* search({})).slice(1, 4).map(({ post }) => post?.text), [
        "Hello",
        undefined,
        undefined
      ])
      assert.include((yield* search({ posted: "buy" }))[0].post.text, "Buy at")
      for (const bad of ["ip=192.0", "joined_after=today", "status=odd"]) {
        const { body, status } = yield* client.call("GET", `${admin}/accounts/selection?${bad}`, mona)
        assert.deepStrictEqual([status, body.error.includes(bad.split("=")[0])], [422, true])
      }
      assert.deepStrictEqual(yield* mona.get(`${admin}/accounts/selection?max_id=${two.id}`), {
        account_ids: [one.id],
        spared_ids: [host.id, old.id],
        admitted_ids: [],
        more: false
      })
    })
  ))

it.live("a batch respects roles, is undone without touching other decisions, and is deleted", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const { batches } = yield* SanctionStore
      const [mona, peer] = yield* Effect.forEach(
        ["mona", "peer"],
        (name) => Staff.member(client, sql, name, "moderator")
      )
      const adam = yield* Staff.member(client, sql, "adam", "admin")
      const [ann, one, two, three] = yield* Effect.forEach(["ann", "one", "two", "three"], client.signUp)
      const call = ({ token }, path, json = {}) => client.call("POST", `${admin}/${path}`, { token, json })
      const run = Effect.fnUntraced(function*(by, path, json = {}) {
        const { body } = yield* call(by, path, json)
        yield* Effect.repeat(batches.processSlice(2), { until: (changed) => changed === undefined })
        return yield* adam.get(`${admin}/batches/${body.id}`)
      })
      const suspend = (by, people) => run(by, "batches", { action: "suspend", account_ids: idsOf(people).join(", ") })
      const suspended = Effect.map(adam.get(`${admin}/accounts/search?status=suspended`), idsOf)
      const open = Effect.map(adam.get(`${admin}/reports`), idsOf)
      const report = ({ id }) => client.ok("POST", "/api/v1/reports", { token: ann.token, json: { account_id: id } })
      const [earlier, plain, revisited, ofPeer] = yield* Effect.forEach([one, one, two, peer], report)
      yield* call(mona, `reports/${earlier.id}/resolve`)
      const post = yield* client.post(ann, "Popular")
      yield* client.post(one, "Spam", { in_reply_to_id: post.id })
      for (const path of [`statuses/${post.id}/favourite`, `accounts/${ann.id}/follow`]) {
        yield* client.ok("POST", `/api/v1/${path}`, one)
      }
      for (const account_ids of [[], `${one.id},x`, Array(10_001).fill(one.id).join()]) {
        assert.strictEqual((yield* call(mona, "batches", { action: "suspend", account_ids })).status, 422)
      }

      const first = yield* suspend(mona, [one, one, two, three, mona, peer, adam, { id: "7" }])
      assert.include(first, { size: 7, processed: 7, changed: 3 })
      assert.sameMembers(yield* suspended, idsOf([one, two, three]))
      assert.deepStrictEqual(yield* open, [ofPeer.id])
      assert.isEmpty(yield* sql`SELECT kind FROM mails`)
      yield* eventually(client.call("GET", "/api/v1/timelines/home", one), ({ status }) => status === 403)

      yield* mona.act(three, "action", { type: "suspend" })
      for (const verb of ["reopen", "resolve"]) yield* call(mona, `reports/${revisited.id}/${verb}`)
      yield* run(peer, `batches/${first.id}/undo`)
      assert.deepStrictEqual(yield* suspended, [three.id])
      assert.sameMembers(yield* open, [ofPeer.id, plain.id])
      assert.strictEqual((yield* call(adam, `batches/${first.id}/delete`)).status, 409)

      const second = yield* suspend(adam, [peer, one])
      assert.include(yield* run(mona, `batches/${second.id}/undo`), { changed: 1 })
      assert.include(yield* run(adam, `batches/${second.id}/undo`), { changed: 2 })

      const third = yield* suspend(mona, [one, two])
      yield* mona.act(two, "unsuspend")
      assert.include(yield* run(adam, `batches/${third.id}/delete`), { changed: 1 })
      assert.strictEqual((yield* call(adam, `batches/${third.id}/undo`)).status, 409)
      yield* drain(sql, "account_removals")
      assert.deepStrictEqual(idsOf(yield* adam.get(`${admin}/accounts/search?batch_id=${third.id}`)), [two.id])
      yield* eventually(
        client.ok("GET", `/api/v1/statuses/${post.id}`, ann),
        (now) => now.favourites_count + now.replies_count + now.account.followers_count === 0
      )
    })
  ))

it.live("each action of a batch keeps its own person, time and reason, and an account names its batches", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const { batches } = yield* SanctionStore
      const [mona, adam] = yield* Effect.forEach(["mona", "adam"], (name) => Staff.member(client, sql, name, "admin"))
      const [one, two] = yield* Effect.forEach(["one", "two"], client.signUp)
      const run = ({ token }, path, json) =>
        Effect.tap(
          client.ok("POST", `${admin}/${path}`, { token, json }),
          Effect.repeat(batches.processSlice(2), { until: (changed) => changed === undefined })
        )
      const suspend = ({ id }, reason) => run(mona, "batches", { action: "suspend", account_ids: [id], reason })
      const [first, second] = [yield* suspend(one, "A wave"), yield* suspend(two, "Another wave")]
      assert.include(first, { action_at: first.created_at, action_reason: "A wave", created_by_username: "mona" })
      const undone = yield* run(adam, `batches/${first.id}/undo`, { reason: "A school class" })
      yield* run(adam, `batches/${second.id}/undo`, {})
      assert.isAbove(Date.parse(undone.action_at), Date.parse(second.created_at))

      const [listed, ...others] = yield* mona.get(`${admin}/batches?account_id=${one.id}`)
      assert.isEmpty(others)
      assert.include(listed, { created_by_username: "mona", created_at: first.created_at, reason: "A wave" })
      assert.include(listed, { by_username: "adam", action_at: undone.action_at, action_reason: "A school class" })
      assert.include(yield* mona.get(`${admin}/batches/${second.id}`), { action_reason: "" })
      const [sanction] = yield* adam.get(`${admin}/accounts/${one.id}/sanctions`)
      assert.include(sanction, { batch_id: first.id, by_username: "mona", reason: "A wave" })
    })
  ))

it.live("a selection of all matches has nobody of the staff", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const olga = yield* Staff.member(client, sql, "olga", "owner")
      for (const role of ["moderator", "admin"] as const) yield* Staff.member(client, sql, `new_${role}`, role)
      const { id } = yield* client.signUp("one")
      assert.deepInclude(yield* olga.get(`${admin}/accounts/selection`), { account_ids: [id], spared_ids: [] })
    })
  ))

it.live("a batch offers only actions that reach somebody, and an idle repeat keeps its record", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const { batches } = yield* SanctionStore
      const [mona, peer] = yield* Effect.forEach(["mona", "peer"], (one) => Staff.member(client, sql, one, "moderator"))
      const adam = yield* Staff.member(client, sql, "adam", "admin")
      const [one, two] = yield* Effect.forEach(["one", "two"], client.signUp)
      const run = Effect.fnUntraced(function*(by, path, json = {}) {
        const { id } = yield* client.ok("POST", `${admin}/${path}`, { token: by.token, json })
        yield* Effect.repeat(batches.processSlice(2), { until: (changed) => changed === undefined })
        return yield* by.get(`${admin}/batches/${id}`)
      })
      const offered = Effect.forEach(
        [mona, adam],
        (reader) => Effect.map(reader.get(`${admin}/batches`), ([latest]) => latest.next_actions)
      )
      const { id } = yield* run(adam, "batches", { action: "suspend", account_ids: idsOf([one, two, peer]) })
      yield* client.ok("DELETE", `/api/v1/admin/accounts/${two.id}`, adam)
      const undo = (by, reason = "") => run(by, `batches/${id}/undo`, { reason })
      const partly = yield* undo(mona, "A class")
      assert.deepStrictEqual(yield* undo(mona), partly)
      assert.deepStrictEqual(yield* offered, [[], ["undo"]])
      const undone = yield* undo(adam, "And its teacher")
      assert.deepInclude(undone, { changed: 2, action_reason: "And its teacher", next_actions: [] })
      assert.deepStrictEqual(yield* undo(adam), undone)
      assert.lengthOf((yield* adam.get(`${admin}/log`)).filter(({ action }) => action === "undo_batch"), 2)

      yield* run(adam, "batches", { action: "suspend", account_ids: [one.id] })
      assert.deepStrictEqual(yield* offered, [["undo"], ["undo", "delete"]])
      yield* adam.act(one, "unsuspend")
      assert.deepStrictEqual(yield* offered, [[], []])
    })
  ))

it.live("the offer after a finished undo or deletion does not look up each account of the batch", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const { batches } = yield* SanctionStore
      const adam = { by: BigInt((yield* Staff.member(client, sql, "adam", "admin")).id), role: "admin", reason: "" }
      const unknown = Array.from({ length: 200 }, (_, i) => BigInt(i + 1))
      const scans = Effect.map(
        sql`SELECT (idx_scan + seq_scan)::int AS scans FROM pg_stat_xact_user_tables WHERE relname = 'sanctions'`,
        ([row]) => row.scans
      )
      for (const action of ["undo", "delete"] as const) {
        const { id } = yield* batches.create(
          "suspend",
          [BigInt((yield* client.signUp(`to_${action}`)).id), ...unknown],
          adam
        )
        yield* batches.processSlice(1_000)
        yield* Effect.andThen(batches.setAction(id, action, adam), batches.processSlice(1_000))
        const batch = yield* batches.byId(id)
        assert.include(batch, { action, changed: 1, processed: 201 })
        const [before, offered, after] = yield* sql.withTransaction(
          Effect.all([scans, batches.nextActions(batch, adam, [action]), scans])
        )
        assert.isEmpty(offered)
        assert.isBelow(after - before, 10)
      }
    })
  ))

it.live("a sanction resolves all reports about its account only on request", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const mona = yield* Staff.member(client, yield* SqlClient.SqlClient, "mona", "moderator")
      const [ann, bob] = yield* Effect.forEach(["ann", "bob"], client.signUp)
      const report = ({ id }) => client.ok("POST", "/api/v1/reports", { token: mona.token, json: { account_id: id } })
      const [other, cited] = yield* Effect.forEach([ann, bob, bob, bob], report)
      yield* mona.act(bob, "action", { type: "suspend", report_id: cited.id })
      assert.lengthOf(yield* mona.get(`${admin}/reports`), 3)
      yield* mona.act(bob, "action", { type: "suspend", resolve_reports: true })
      assert.deepStrictEqual(idsOf(yield* mona.get(`${admin}/reports`)), [other.id])
    })
  ))

it.live("selects new accounts however they got in, and keeps who was rejected for as long as the batch", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const { batches } = yield* SanctionStore
      const owner = yield* makeOwner(client, sql)
      const get = (path) => Effect.map(owner.as("GET", `${admin}/${path}`), ({ body }) => body)
      const run = Effect.fnUntraced(function*(action, people) {
        const { body } = yield* owner.as("POST", `${admin}/batches`, { action, account_ids: idsOf(people) })
        yield* Effect.repeat(batches.processSlice(2), { until: (changed) => changed === undefined })
        return body
      })
      const [stranger, invited, vouched, made] = yield* Effect.forEach(
        ["stranger", "invited", "vouched", "made"],
        client.signUp
      )
      yield* sql`UPDATE sign_ups SET invited_by = ${BigInt(owner.id)} WHERE username = 'invited'`
      yield* sql`UPDATE sign_ups SET invited_by = ${BigInt(made.id)}, group_only = true WHERE username = 'stranger'`
      yield* sql`UPDATE sign_ups SET vouched = true WHERE username = 'vouched'`
      yield* sql`DELETE FROM sign_ups WHERE username = 'made'`
      yield* owner.options({ sign_up: "approval" })
      const apply = yield* makeApply(client)
      for (const name of ["approved", "spam", "ida"]) yield* apply(name, { reason: `I am ${name}` })
      const [ida, spam, approved] = yield* get("accounts/search?status=pending")
      yield* run("approve", [approved])
      assert.deepStrictEqual(yield* get("accounts/selection"), {
        account_ids: idsOf([approved, made, vouched, invited, stranger]),
        spared_ids: [],
        admitted_ids: idsOf([approved, made, vouched, invited]),
        more: false
      })
      const found = yield* get("accounts/search?status=active")
      assert.deepStrictEqual(found.slice(0, 5).map(({ admitted }) => admitted), [true, true, true, true, false])

      const { id } = yield* run("reject", [ida, spam, approved])
      yield* drain(sql, "account_removals")
      assert.deepStrictEqual(
        yield* get(`batches/${id}/rejected`),
        [ida, spam].map(({ email, id, username }) => ({ id, username, email, reason: `I am ${username}` }))
      )
      yield* sql`UPDATE account_batches SET created_at = now() - interval '91 days'`
      yield* sweep({ notificationDays: 30 })
      assert.isEmpty(yield* sql`SELECT FROM rejected_applicants`)
    })
  ))

it.live("a remote account without a sign-up counts as admitted, once its sign-up cannot be late", () =>
  withFront(() =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [recent, created, signedUp] = [1, 10, 20].map((minutes) => floorAt(Date.now() - minutes * 60_000))
      yield* sql`INSERT INTO sign_ups (account, approved, confirmed, username) VALUES (${signedUp}, true, true, 'bob')`
      yield* sql`CREATE OR REPLACE FUNCTION is_remote(id bigint) RETURNS boolean LANGUAGE sql IMMUTABLE AS 'SELECT true'`
      const standings = yield* AccountSearch.make(sql).standings([recent, created, signedUp])
      assert.deepStrictEqual(standings.map(({ isAdmitted }) => isAdmitted), [false, true, false])
    })
  ))
