/**
 * Tests quotes over HTTP. The random tests in `test/oracle` compare their states and counts with the reference model.
 */
import { assert, it } from "@effect/vitest"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import * as CountCheck from "@rookery/testkit/CountCheck"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { problems } from "../../fixtures/Contract.ts"
import { type Client, eventually, type Someone, withFront, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"

const stepsOf = (client: Client) => {
  const call = (who: Someone | undefined, method: string, path: string, json?: object) =>
    client.call(method, `/api/v1/${path}`, { ...(who && { token: who.token }), ...(json && { json }) })
  const ok = (who: Someone | undefined, method: string, path: string, json?: object) =>
    client.ok(method, `/api/v1/${path}`, { ...(who && { token: who.token }), ...(json && { json }) })
  return {
    call,
    ok,
    read: (who: Someone | undefined, { id }: { id: string }) => ok(who, "GET", `statuses/${id}`),
    quote: (who: Someone, { id }: { id: string }, more: object = {}) =>
      call(who, "POST", "statuses", { status: "look", quoted_status_id: id, ...more }),
    notified: (who: Someone, type: string) =>
      Effect.map(
        ok(who, "GET", `notifications?types[]=${type}`),
        (all: Array<{ status: { id: string } }>) => all.map(({ status }) => status.id)
      ),
    people: Effect.map(
      Effect.forEach(["ann", "bob", "eve"], (name) => client.signUp(name)),
      (all) => all as [Someone, Someone, Someone]
    )
  }
}

it.live("a quote is counted, listed and notified, follows its post, and can be revoked, on every front", () =>
  withFronts(2, ([client, second]) =>
    Effect.gen(function*() {
      const { call, notified, ok, people, quote, read } = stepsOf(client!)
      const there = stepsOf(second!)
      const [ann, bob, eve] = yield* people
      yield* ok(eve, "POST", `accounts/${bob.id}/follow`)
      const stream = yield* Streams.socket(second!.base, "/api/v1/streaming?stream=user", { token: eve.token })
      const post = yield* client!.post(ann, "original é", { poll: { options: ["a", "b"], expires_in: 600 } })
      const repost = yield* ok(eve, "POST", `statuses/${post.id}/reblog`)
      yield* there.read(eve, post)

      const { body: quoting } = yield* quote(bob, repost, { status: "" })
      assert.deepStrictEqual(problems("Status", quoting), [])
      assert.deepInclude(quoting.quote.quoted_status, { id: post.id, quotes_count: 1, reblogged: false })
      assert.strictEqual(quoting.content, `<p class="quote-inline">RE: <a href="${post.url}">${post.url}</a></p>`)
      assert.isTrue((yield* read(eve, quoting)).quote.quoted_status.reblogged)
      yield* eventually(there.read(eve, post), ({ quotes_count }) => quotes_count === 1)
      assert.deepStrictEqual(yield* notified(ann, "quote"), [quoting.id])

      // A quote that the author cannot see is neither counted, listed nor notified.
      const { body: hidden } = yield* quote(bob, post, { visibility: "private", status: post.url })
      assert.notInclude(hidden.content, "quote-inline")
      const listed = (who: Someone) =>
        Effect.map(
          ok(who, "GET", `statuses/${post.id}/quotes`),
          (all: Array<{ id: string }>) => all.map(({ id }) => id)
        )
      assert.deepStrictEqual([yield* listed(ann), yield* listed(eve)], [[quoting.id], [hidden.id, quoting.id]])
      assert.deepStrictEqual([yield* notified(ann, "quote"), (yield* read(ann, post)).quotes_count], [[quoting.id], 1])

      const { body: outer } = yield* quote(eve, quoting)
      const wrapped = yield* ok(ann, "POST", `statuses/${outer.id}/reblog`)
      assert.deepStrictEqual(wrapped.reblog.quote.quoted_status.quote, { state: "accepted", quoted_status_id: post.id })
      assert.deepStrictEqual([wrapped.quote, problems("Status", wrapped)], [null, []])

      yield* ok(ann, "PUT", `statuses/${post.id}/interaction_policy`, { quote_approval_policy: "followers" })
      assert.deepStrictEqual(yield* notified(bob, "quoted_update"), [])
      yield* ok(ann, "PUT", `statuses/${post.id}`, { status: "edited" })
      assert.sameMembers(yield* notified(bob, "quoted_update"), [hidden.id, quoting.id])
      yield* ok(bob, "PUT", `statuses/${quoting.id}`, { sensitive: true, quoted_status_id: post.id })
      assert.strictEqual(
        (yield* call(bob, "PUT", `statuses/${quoting.id}`, { quoted_status_id: outer.id })).status,
        422
      )
      const [first] = yield* ok(eve, "GET", `statuses/${quoting.id}/history`)
      assert.strictEqual(first.quote.quoted_status.content, "<p>edited</p>")

      const revoke = (who: Someone, { id }: { id: string }) =>
        call(who, "POST", `statuses/${post.id}/quotes/${id}/revoke`)
      assert.deepStrictEqual([(yield* revoke(bob, quoting)).status, (yield* revoke(ann, outer)).status], [403, 404])
      const revoked = { state: "revoked", quoted_status: null }
      assert.deepInclude((yield* revoke(ann, quoting)).body, { quote: revoked, content: "" })
      assert.deepInclude((yield* revoke(ann, hidden)).body, { quote: null, content: "" })
      assert.deepStrictEqual([yield* listed(eve), yield* notified(ann, "quote")], [[], []])
      const live = Effect.sync(() =>
        stream.received.filter(({ event }) => event.endsWith("update")).map(({ payload }) => JSON.parse(payload))
          .filter(({ id }) => id === quoting.id).map((status) => status.quote.state)
      )
      yield* eventually(live, (states) => states.at(-1) === "revoked")
      assert.deepStrictEqual((yield* there.read(eve, quoting)).quote, revoked)
      assert.strictEqual((yield* there.read(eve, post)).quotes_count, 0)

      yield* (yield* AccountStore).remove(BigInt(eve.id) as never)
      yield* eventually(read(bob, quoting), ({ quotes_count }) => quotes_count === 0)
      assert.deepStrictEqual(yield* CountCheck.differences, [])
    })))

it.live("the quoted post reaches only those who may see it, on every path", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { call, ok, people, quote, read } = stepsOf(client)
      const [ann, bob, eve] = yield* people
      for (const [who, whom] of [[bob, ann], [eve, bob]] as const) yield* ok(who, "POST", `accounts/${whom.id}/follow`)
      const streams = yield* Effect.forEach(
        ["user", "public"],
        (name) => Streams.socket(client.base, `/api/v1/streaming?stream=${name}`, { token: eve.token })
      )
      const post = yield* client.post(ann, "secret")
      yield* Streams.events(streams[1]!, "update", 1)
      yield* ok(ann, "POST", `accounts/${eve.id}/block`)
      const { body: quoting } = yield* quote(bob, post, { status: "@eve #look" })
      yield* ok(eve, "POST", `statuses/${quoting.id}/bookmark`)
      const paths = [
        "timelines/home",
        "timelines/public",
        "timelines/tag/look",
        `accounts/${bob.id}/statuses`,
        `statuses?id[]=${quoting.id}`,
        `statuses/${quoting.id}/history`,
        "bookmarks",
        "notifications"
      ]
      const texts = yield* Effect.forEach(
        paths,
        (path) =>
          Effect.map(eventually(call(eve, "GET", path), ({ text }) => text.includes("look")), ({ text }) => text)
      )
      for (const stream of streams) {
        const payloads = Effect.sync(() =>
          stream.received.map(({ payload }) => payload).filter((one) => one.includes("look"))
        )
        texts.push(...yield* eventually(payloads, (found) => found.length > 0))
      }
      for (const text of texts) {
        assert.include(text, '"quote":{"state":"unauthorized","quoted_status":null}')
        assert.notMatch(text, new RegExp(`secret|${post.id}`))
      }

      // Shared caches get only what everybody may see.
      const closed = yield* client.post(ann, "secret", { visibility: "private" })
      const { body: own } = yield* quote(ann, closed)
      assert.strictEqual(own.visibility, "private")
      const shared = yield* call(undefined, "GET", `statuses?id[]=${quoting.id}&id[]=${own.id}`)
      assert.match(shared.headers.get("cache-control")!, /^public/)
      assert.deepStrictEqual(shared.body.map((one: typeof own) => one.quote.quoted_status.id), [post.id])
      assert.strictEqual(shared.body[0].quote.quoted_status.quote_approval.current_user, "denied")

      yield* client.ok("POST", "/api/v2/filters", {
        token: bob.token,
        json: { title: "no", context: ["home"], filter_action: "hide", keywords_attributes: [{ keyword: "secret" }] }
      })
      assert.strictEqual((yield* read(bob, quoting)).quote.quoted_status.filtered[0].filter.title, "no")
      for (const [verb, state] of [["mute", "muted_account"], ["block", "blocked_account"]]) {
        yield* ok(bob, "POST", `accounts/${ann.id}/${verb}`)
        const { quote: shown } = yield* read(bob, quoting)
        assert.deepStrictEqual([shown.state, shown.quoted_status === null], [state, verb === "block"])
      }
      yield* ok(ann, "DELETE", `statuses/${post.id}`)
      assert.deepStrictEqual((yield* read(undefined, quoting)).quote, { state: "deleted", quoted_status: null })
    })
  ))

it.live("the policy of a post and the account's default decide who may quote, also when a scheduled post is due", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { call, ok, people, quote, read } = stepsOf(client)
      const [ann, bob, eve] = yield* people
      yield* ok(bob, "POST", `accounts/${ann.id}/follow`)
      const { source } = yield* ok(ann, "PATCH", "accounts/update_credentials", {
        source: { quote_policy: "followers" }
      })
      assert.strictEqual(source.quote_policy, "followers")
      assert.deepInclude(yield* ok(ann, "GET", "preferences"), { "posting:default:quote_policy": "followers" })

      for (
        const [fields, automatic, statuses] of [
          [{}, ["followers"], [200, 200, 422]],
          [{ quote_approval_policy: "public" }, ["public"], [200, 200, 200]],
          [{ quote_approval_policy: "nobody" }, [], [200, 422, 422]],
          [{ quote_approval_policy: "public", visibility: "private" }, [], [200, 422, 404]],
          [{ visibility: "direct" }, [], [422, 422, 404]]
        ] as const
      ) {
        const post = yield* client.post(ann, "@bob hello", fields)
        for (const [i, who] of [ann, bob, eve].entries()) {
          assert.strictEqual((yield* quote(who, post)).status, statuses[i], JSON.stringify([fields, i]))
          if (statuses[i] === 404) continue
          const current_user = statuses[i] === 200 ? "automatic" : "denied"
          assert.deepStrictEqual((yield* read(who, post)).quote_approval, { automatic, manual: [], current_user })
        }
      }

      const post = yield* client.post(ann, "open", { quote_approval_policy: "public" })
      assert.include((yield* quote(bob, post, { visibility: "direct" })).body.error, "must mention")
      assert.strictEqual((yield* quote(bob, post, { visibility: "direct", status: "@Ann" })).status, 200)
      const later = { scheduled_at: "2040-01-01T12:00:00Z", quote_approval_policy: "nobody" }
      for (const who of [bob, eve]) {
        const { params } = (yield* quote(who, post, later)).body
        assert.deepInclude(params, { quoted_status_id: post.id, quote_approval_policy: "nobody" })
      }
      const setPolicy = (who: Someone, quote_approval_policy: string) =>
        call(who, "PUT", `statuses/${post.id}/interaction_policy`, { quote_approval_policy })
      assert.deepStrictEqual(
        [(yield* setPolicy(bob, "nobody")).status, (yield* setPolicy(ann, "few")).status],
        [403, 422]
      )
      assert.isNull((yield* setPolicy(ann, "followers")).body.edited_at)

      const sql = yield* SqlClient.SqlClient
      yield* sql`UPDATE scheduled_posts SET scheduled_at = now(), attempt_at = now()`
      yield* eventually(sql`SELECT 1 FROM scheduled_posts WHERE attempt_at IS NOT NULL`, (rows) => rows.length === 0)
      const quotes = yield* ok(ann, "GET", `statuses/${post.id}/quotes`)
      assert.deepStrictEqual(quotes.map((one: typeof post) => one.account.acct), ["bob", "bob"])
      assert.lengthOf(yield* ok(eve, "GET", "scheduled_statuses"), 1)
    })
  ))

it.live("the quoted author finds and revokes quotes after a block, a mute or a filter", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { ok, people, quote, read } = stepsOf(client)
      const [ann, bob, eve] = yield* people
      const post = yield* client.post(ann, "original")
      yield* ok(ann, "POST", `accounts/${bob.id}/follow`)
      const { body: open } = yield* quote(bob, post, { status: "secret", spoiler_text: "secret" })
      const { body: closed } = yield* quote(bob, post, { status: "secret", visibility: "private" })
      const { body: muted } = yield* quote(eve, post)
      yield* ok(bob, "POST", `accounts/${ann.id}/block`)
      yield* quote(eve, post, { visibility: "private" })
      yield* ok(ann, "POST", `accounts/${eve.id}/mute`)
      yield* ok(ann, "POST", "filters", { phrase: "look", context: ["public", "home"], irreversible: true })
      const listed = (query = "") => ok(ann, "GET", `statuses/${post.id}/quotes?${query}`)
      const all = yield* listed()
      assert.deepStrictEqual(
        all.map(({ id, quote }) => [id, quote.quoted_status.id]),
        [muted, closed, open].map(({ id }) => [id, post.id])
      )
      assert.deepStrictEqual([all[0].content.includes("look"), problems("Status", all[1])], [true, []])
      assert.notInclude(JSON.stringify(all), "secret")
      assert.deepStrictEqual((yield* listed(`limit=1&max_id=${muted.id}`)).map(({ id }) => id), [closed.id])
      for (const { id } of all) yield* ok(ann, "POST", `statuses/${post.id}/quotes/${id}/revoke`)
      assert.deepStrictEqual(yield* listed(), [])
      assert.deepInclude(yield* read(bob, open), {
        content: "<p>secret</p>",
        quote: { state: "revoked", quoted_status: null }
      })
    })
  ))
