/** Changes that no message announces reach the caches with the next read of the change log. */
import { assert, describe, it } from "@effect/vitest"
import * as Jobs from "@rookery/observe/Jobs"
import * as Metrics from "@rookery/observe/Metrics"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import * as BulkImport from "@rookery/store/graph/BulkImport"
import { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import { readLog, skippingClock, wrongEntries } from "@rookery/testkit/caches/Caches"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../fixtures/Background.ts"
import { eventually, withFront, withFronts } from "../fixtures/FrontFixture.ts"

const hour = 3_600_000

/** Ann follows Bob, who has posted. The front has all of that in its caches. */
const setUp = Effect.fnUntraced(function*(client) {
  const sql = yield* SqlClient.SqlClient
  const [ann, bob] = yield* Effect.forEach(["ann", "bob"], client.signUp)
  const send = ({ token }, method, path, json?) => client.ok(method, `/api/${path}`, { token, json })
  yield* send(ann, "POST", `v1/accounts/${bob.id}/follow`)
  const post = yield* client.post(bob, "meet at 8")
  const get = (path) => client.call("GET", `/api/v1/${path}`, { token: ann.token })
  const shown = Effect.map(get(`statuses/${post.id}`), ({ body }) => body)
  const home = Effect.map(get("timelines/home"), ({ body, status }) => status === 200 ? body.length : status)
  const settle = Effect.andThen(drain(sql, "outbox"), readLog(client))
  const change = (text) => Effect.andThen(sql.unsafe(text), readLog(client))
  assert.strictEqual(yield* Effect.andThen(settle, home), 1)
  return { ann, bob, change, get, home, post, send, settle, shown, sql }
})

const annAndBob = "FROM accounts a, accounts b WHERE a.username = 'ann' AND b.username = 'bob'"

describe("plain SQL", () => {
  it.live.each([
    ["UPDATE oauth_tokens SET revoked_at = now()", 401],
    ["DELETE FROM oauth_tokens", 401],
    ["TRUNCATE oauth_tokens CASCADE", 401],
    ["UPDATE accounts SET disabled_at = now() WHERE username = 'ann'", 403],
    ["UPDATE accounts SET disabled_at = now() WHERE username = 'bob'", 0],
    [`INSERT INTO blocks SELECT b.id, a.id, b.no, a.no ${annAndBob}`, 0],
    ["UPDATE posts SET deleted_at = now()", 0],
    ["DELETE FROM posts", 0]
  ])("%s", ([text, expected]) =>
    withFront(Effect.fnUntraced(function*(client) {
      const { change, home } = yield* setUp(client)
      assert.strictEqual(yield* Effect.andThen(change(text), home), expected)
    })))

  it.live("removes a member from a private group (I19)", () =>
    withFront(Effect.fnUntraced(function*(client) {
      const { ann, bob, change, get, send, settle } = yield* setUp(client)
      const group = yield* send(bob, "POST", "x/groups", { username: "club", visibility: "private" })
      const { id } = yield* client.post(bob, "secret", { group_id: group.id })
      const status = Effect.map(Effect.andThen(settle, get(`statuses/${id}`)), (reply) => reply.status)
      assert.strictEqual(yield* status, 404)
      yield* change(`INSERT INTO follows SELECT a.id, g.id, a.no, g.no, a.shard, true FROM accounts a, accounts g
        WHERE a.id = ${ann.id} AND g.id = ${group.id}`)
      assert.strictEqual(yield* status, 200)
      yield* change(`UPDATE follows SET active = false WHERE follower = ${ann.id}`)
      assert.strictEqual(yield* status, 404)
    })))
})

it.live("entries outlive their lifetime only while the log is read", () => {
  let isReadable = true
  return withFront(Effect.fnUntraced(function*(client) {
    const skip = yield* skippingClock
    const { shown, sql } = yield* setUp(client)
    yield* sql`UPDATE authors SET statuses = 7`
    skip(3 * hour)
    yield* readLog(client)
    isReadable = false
    assert.strictEqual((yield* shown).account.statuses_count, 1)
    skip(31_000)
    assert.strictEqual((yield* shown).account.statuses_count, 7)
  })).pipe(
    Effect.provideService(
      Jobs.AroundRounds,
      (name, round) => Effect.suspend(() => name === "change-log" && !isReadable ? Effect.void : round)
    )
  )
})

it.live("an import that no runner announces shows at once, and its further batches every 10 s", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const skip = yield* skippingClock
    const { shown, sql } = yield* setUp(client)
    const count = Effect.map(Effect.andThen(readLog(client), shown), ({ account }) => account.statuses_count)
    const importBatch = (posts) =>
      Effect.andThen(
        sql`UPDATE authors SET statuses = ${posts}`,
        BulkImport.saveImportProgress("file", { nextLine: posts, finished: false })
      )
    yield* Effect.andThen(count, importBatch(7))
    yield* eventually(count, (posts) => posts === 7)
    yield* importBatch(8)
    skip(10_000)
    yield* eventually(count, (posts) => posts === 8)
  })).pipe(
    Effect.provideService(Jobs.AroundRounds, (name, round) => name === "bulk-imports" ? Effect.void : round)
  ))

it.live("another front shows an author's new counters", () =>
  withFronts(
    2,
    Effect.fnUntraced(function*([client, other]) {
      const { ann, bob, settle, shown } = yield* setUp(client)
      const counters = Effect.map(
        Effect.andThen(settle, shown),
        ({ account }) => [account.statuses_count, account.followers_count]
      )
      const { id } = yield* other.post(bob, "more")
      yield* other.post(bob, "not counted", { visibility: "private" })
      assert.deepStrictEqual(yield* counters, [2, 1])
      yield* other.ok("DELETE", `/api/v1/statuses/${id}`, bob)
      assert.deepStrictEqual(yield* counters, [1, 1])
      yield* other.ok("POST", `/api/v1/accounts/${bob.id}/unfollow`, ann)
      assert.deepStrictEqual(yield* counters, [1, 0])
    }),
    { auditsCaches: true }
  ))

it.live("a profile links to an account that was made later", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const skip = yield* skippingClock
    const { bob, send, settle, shown } = yield* setUp(client)
    yield* send(bob, "PATCH", "v1/accounts/update_credentials", { note: "Friend of @cat" })
    const noteLater = Effect.gen(function*() {
      yield* settle
      skip(31_000)
      return (yield* Effect.andThen(settle, shown)).account.note
    })
    assert.notInclude(yield* noteLater, "href")
    yield* client.signUp("cat")
    assert.include(yield* noteLater, "href")
  })))

it.live("the audit drops and counts what differs, and a repair of counters announces itself", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { ann, bob, change, home, post, send, settle, shown, sql } = yield* setUp(client)
      yield* Effect.all([
        client.post(bob, "second"),
        send(ann, "POST", `v1/statuses/${post.id}/favourite`),
        settle,
        home
      ])
      // A token that is loaded anew fills all caches about its owner.
      yield* Effect.andThen(change("SELECT FROM log_cache_change('all', '')"), home)
      assert.deepStrictEqual(yield* wrongEntries(client), [])
      const counter = Metrics.cacheChecks.at("posts", "different")
      const before = counter.value
      yield* sql.withTransaction(Effect.forEach([
        "SET LOCAL session_replication_role = replica",
        "DELETE FROM likes",
        "UPDATE post_counts SET likes = 5",
        `UPDATE accounts SET note = 'new' WHERE id = ${bob.id}`,
        `UPDATE oauth_tokens SET scopes = 'read' WHERE account = ${ann.id}`,
        "UPDATE follows SET active = false",
        `INSERT INTO followed_tags (account, tag) VALUES (${ann.id}, 'rooks')`
      ], (text) => sql.unsafe(text)))
      assert.sameMembers(yield* wrongEntries(client, 4_000), [
        `posts ${post.id}`,
        `accounts ${bob.id}`,
        ...["tokens", "relations", "followees", "interactions"].map((cache) => `${cache} ${ann.id}`)
      ])
      assert.strictEqual(counter.value - before, 1)
      assert.strictEqual((yield* shown).favourites_count, 5)
      yield* Effect.andThen(Stream.runDrain(checkCounters({ repair: true })), settle)
      assert.strictEqual((yield* shown).favourites_count, 0)
    }),
    { limits: { homeCheckMillis: hour } }
  ))

it.live("the audit runs in the background", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { shown, sql } = yield* setUp(client)
      yield* sql`UPDATE authors SET statuses = 7`
      yield* eventually(shown, ({ account }) => account.statuses_count === 7)
    }),
    { limits: { changeLogMillis: 100, homeCheckMillis: 20, homeSettleMillis: 1_200, accountMillis: hour } }
  ))

it.live("a cached account gets new signed URLs when the signatures change", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { change, shown } = yield* setUp(client)
      yield* change(`UPDATE accounts SET avatar = 'ab/1234567890-${"a".repeat(32)}.png'`)
      yield* change("INSERT INTO server_options VALUES ('members_only', 'true')")
      const avatar = Effect.map(shown, ({ account }) => account.avatar)
      const signed = yield* eventually(avatar, (url) => url.includes("signature="))
      yield* change("DELETE FROM server_secrets WHERE name = 'media links'")
      yield* eventually(avatar, (url) => url !== signed)
    }),
    { limits: { homeCheckMillis: hour } }
  ))

it.live("a bookmark shows although its commit got no response", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const skip = yield* skippingClock
    const { ann, post, shown, sql } = yield* setUp(client)
    // The commit and the failure, one after the other.
    yield* (yield* SavedPostStore).setBookmark(BigInt(ann.id), BigInt(post.id), true)
    yield* sql`ALTER TABLE bookmarks ADD CHECK (false) NOT VALID`
    assert.isAtLeast((yield* client.call("POST", `/api/v1/statuses/${post.id}/bookmark`, ann)).status, 500)
    assert.isFalse((yield* shown).bookmarked)
    skip(21_000)
    yield* eventually(shown, ({ bookmarked }) => bookmarked)
  })))
