/** The client library on a real server, and the app's ids in responses. */
import { assert, it, vi } from "@effect/vitest"
import { accountRef, createClient, postRef } from "@rookery/client/Main"
import { createAppClient, signToken } from "@rookery/client/Server"
import * as Moments from "@rookery/store/db/Moments"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import { type Client, settingsOf, withFront } from "../../fixtures/FrontFixture.ts"
import * as Pictures from "../../fixtures/Pictures.ts"
import * as Staff from "../../fixtures/Staff.ts"

const asking = { "x-rookery-external-ids": "true" }
const homePath = "/api/v1/timelines/home"

const soon = (check) => vi.waitFor(check, { timeout: 30_000 })
const subscribed = (timeline) =>
  Effect.acquireRelease(Effect.sync(() => timeline.subscribe(() => {})), (unsubscribe) => Effect.sync(unsubscribe))

const setUp = Effect.fnUntraced(function*(front: Client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* Staff.member(front, sql, "olga", "owner")
  const keys = yield* Apps.add(front, owner, "Runs")
  const app = createAppClient({ url: front.base, serverKey: keys.server.secret })
  yield* keys.person("user:1%", { username: "ann" })
  yield* keys.person("2", { username: "bob" })
  return { sql, owner, keys, app, ann: app.as("user:1%"), bob: app.as(2) }
})

/** Each account and mention, as `username=external_id`. */
const accountsIn = (json: string): Array<string> => {
  const found = new Set<string>()
  JSON.parse(json, (_, value) => {
    if (value?.username !== undefined) found.add(`${value.username}=${value.external_id}`)
    return value
  })
  return [...found].sort()
}

it.live("a server key gets the ids of its own accounts if it asks, and nobody else does", () =>
  withFront(Effect.fnUntraced(function*(front) {
    const { ann, bob, keys, owner } = yield* setUp(front)
    const other = yield* Apps.add(front, owner, "Other")
    const cat = yield* other.person("2", { username: "cat" })
    const first = yield* Effect.promise(() => bob.publish({ status: "First" }))
    const custom = { id: first.account.id, username: "decoy" }
    const reply = yield* Effect.promise(() =>
      ann.publish({ status: "@bob @cat @olga", in_reply_to_id: first.id, quoted_status_id: first.id, custom })
    )
    assert.deepInclude(reply, { custom, in_reply_to_account_external_id: "2" })
    yield* front.ok("POST", `/api/v1/statuses/${first.id}/favourite`, cat)

    const token = `${keys.server.secret}:2`
    const paths = [
      `/api/v1/statuses/${reply.id}`,
      `/api/v1/statuses/${first.id}/context`,
      `/api/v1/accounts/${reply.account.id}/statuses`,
      "/api/v1/notifications",
      "/api/v2/notifications"
    ]
    const strangers = ["decoy=undefined", "olga=undefined"]
    for (const path of paths) {
      const { headers, text } = yield* front.call("GET", path, { token, headers: asking })
      assert.deepStrictEqual(accountsIn(text), ["ann=user:1%", "bob=2", "cat=undefined", ...strangers], path)
      assert.strictEqual(headers.get("cache-control"), "private, no-store")
      for (const caller of [{ token }, owner, {}]) {
        assert.notInclude((yield* front.call("GET", path, caller)).text, "external_id", path)
      }
    }
    const forOther = yield* front.call("GET", paths[0], { ...cat, headers: asking })
    assert.deepStrictEqual(accountsIn(forOther.text), ["ann=undefined", "bob=undefined", "cat=2", ...strangers])

    for (const path of [paths[0], "/api/x/stream"]) {
      for (const caller of [owner, { token: yield* Apps.sign(keys.signing, "2") }]) {
        assert.strictEqual((yield* front.call("GET", path, { ...caller, headers: asking })).status, 403)
      }
      const headers = { "x-rookery-external-ids": "please" }
      assert.strictEqual((yield* front.call("GET", path, { token, headers })).status, 400)
    }
    assert.strictEqual((yield* front.call("GET", paths[0], { headers: asking })).status, 403)
  })))

it.live("a live Home follows the timeline through edits, likes, follows, expiring tokens and a 410", () =>
  withFront(Effect.fnUntraced(function*(front) {
    const { ann, bob, keys, sql } = yield* setUp(front)
    const [statuses, notifications] = [[], []]
    let tokens = 0
    const browser = createClient({
      url: front.base,
      token: () => {
        const lifetimeSeconds = ++tokens === 1 ? 3 : 600
        return signToken({ url: settingsOf({}).publicUrl, signingKey: keys.signing, user: 2, lifetimeSeconds })
      },
      fetch: async (request) => {
        const response = await fetch(request)
        statuses.push(response.status)
        return response
      }
    })
    const home = browser.liveHome({ pageSize: 2, onNotification: ({ type }) => notifications.push(type) })
    const [onServer, feed] = [bob.liveHome(), bob.liveFeed("soup")]
    const shows = (timeline, ...texts) =>
      soon(() => assert.deepStrictEqual(timeline.getSnapshot().posts.map(({ content }) => content.slice(3, -4)), texts))
    const file = new Blob([yield* Pictures.bytesOf(Pictures.drawn(32, 32).png())])
    const annsAccount = { path: { id: accountRef("user:1%") } }

    yield* Effect.promise(async () => {
      await bob.post("/api/v1/accounts/{id}/follow", annsAccount)
      for (const status of ["a", "b", "c"]) await ann.publish({ status, external_id: `post/${status}` })
      await soon(async () => assert.lengthOf(await Array.fromAsync(bob.items(homePath, { query: { limit: 1 } })), 3))
    })
    for (const timeline of [home, onServer, feed]) yield* subscribed(timeline)
    yield* Effect.promise(async () => {
      await shows(home, "c", "b")
      await home.loadMore()
      await shows(home, "c", "b", "a")
      assert.isFalse(home.getSnapshot().hasMore)

      await soon(() => assert.deepStrictEqual([onServer, feed].map((one) => one.getSnapshot().state), ["live", "live"]))
      const { account, id } = await ann.publish({ status: "d", files: [file], feeds: ["soup"] })
      await ann.put("/api/v1/statuses/{id}", { path: { id: postRef("post/a") }, body: { status: "A" } })
      await ann.delete("/api/v1/statuses/{id}", { path: { id: postRef("post/b", "user:1%") } })
      for (const timeline of [home, onServer]) await shows(timeline, "d", "c", "A")
      await shows(feed, "d")
      for (const timeline of [onServer, feed]) {
        assert.deepNestedInclude(timeline.getSnapshot().posts[0], { "account.external_id": "user:1%" })
      }
      assert.notProperty(home.getSnapshot().posts[0].account, "external_id")

      await browser.post("/api/v1/statuses/{id}/favourite", { path: { id } })
      assert.deepNestedInclude(home.getSnapshot().posts[0], {
        "favourited": true,
        "media_attachments[0].type": "image"
      })
      await ann.post("/api/v1/accounts/{id}/follow", { path: { id: accountRef(2) } })
      await browser.post("/api/v1/accounts/{id}/unfollow", { path: { id: account.id } })
      await shows(home)
      await soon(() => assert.deepStrictEqual(notifications, ["follow"]))
      const refusal = await browser.get("/api/v1/statuses/{id}", { path: { id: "1" } }).catch((error) => error)
      assert.deepInclude(refusal, { status: 404, code: "not_found" })
      // No event tells the list of a follow by the app's server.
      await bob.post("/api/v1/accounts/{id}/follow", annsAccount)
    })
    yield* Moments.record(sql, "restoredAt")
    yield* Effect.promise(async () => {
      await soon(() => assert.include(statuses, 410))
      await shows(home, "d", "c")
      await soon(async () => {
        await browser.get(homePath)
        assert.strictEqual(tokens, 2)
      })
    })
  }, Effect.scoped)))

it.live("an app's server narrows posts, and live timelines follow", () =>
  withFront(Effect.fnUntraced(function*(front) {
    const { ann, app, bob } = yield* setUp(front)
    const [home, feed] = [bob.liveHome(), bob.liveFeed("soup")]
    const shows = (timeline, ...expected) =>
      soon(() => assert.deepStrictEqual(timeline.getSnapshot().posts.map(({ visibility }) => visibility), expected))
    yield* Effect.promise(() => bob.post("/api/v1/accounts/{id}/follow", { path: { id: accountRef("user:1%") } }))
    for (const timeline of [home, feed]) yield* subscribed(timeline)
    yield* Effect.promise(async () => {
      await soon(() => assert.deepStrictEqual([home, feed].map((one) => one.getSnapshot().state), ["live", "live"]))
      await ann.publish({ status: "Soup", external_id: "soup", feeds: ["soup"] })
      for (const timeline of [home, feed]) await shows(timeline, "public")
      const narrow = async (visibility, ...ids) => {
        const statuses = ids.map((external_id) => ({ author: "user:1%", external_id, visibility }))
        return (await app.put("/api/x/app/statuses/audience", { body: { statuses } })).map(({ code }) => code)
      }
      assert.deepStrictEqual(await narrow("private", "soup", "unknown"), [200, 404])
      await shows(home, "private")
      await shows(feed)
      assert.isEmpty(await bob.get("/api/x/feeds/{name}/statuses", { path: { name: "soup" } }))
      assert.deepStrictEqual(await narrow("unlisted", "soup"), [422])

      const comment = await bob.publish({ status: "Salt", in_reply_to_id: postRef("soup", "user:1%") })
      assert.include(comment, { audience: "comment" })
      await bob.delete("/api/v1/statuses/{id}", { path: { id: comment.id } })
      await ann.put("/api/x/statuses/{id}/audience", { path: { id: postRef("soup") }, body: { visibility: "only_me" } })
      await shows(home)
    })
  }, Effect.scoped)))
