/** Tests what happens to names, posts and logins when an app or an admin renames an account. */
import { assert, it } from "@effect/vitest"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { ScheduledPostStore } from "@rookery/store/posts/ScheduledPostStore"
import { readLog } from "@rookery/testkit/caches/Caches"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import { type Client, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import { index } from "../../fixtures/SearchAndTrends.ts"
import * as Staff from "../../fixtures/Staff.ts"

const setUp = Effect.fnUntraced(function*(client: Client) {
  const sql = yield* SqlClient.SqlClient
  const olga = yield* Staff.member(client, sql, "olga", "owner")
  return {
    get: ({ token }: Someone, path: string) => client.ok("GET", path, { token }),
    sql,
    olga,
    ann: yield* client.signUp("ann"),
    bob: yield* client.signUp("bob"),
    rename: (whom: Someone, username: string, more = {}, { token }: Someone = olga) =>
      client.call("POST", `/api/x/admin/accounts/${whom.id}/rename`, { token, json: { username, ...more } }),
    lookUp: (acct: string) =>
      Effect.map(client.call("GET", `/api/v1/accounts/lookup?acct=${acct}`), ({ body }) => body.id)
  }
})

const idsOf = ({ mentions }: { mentions: Array<Someone> }) => mentions.map(({ id }) => id)

it.live("the old name stays taken, and leads to the account", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, bob, lookUp, olga, rename, sql } = yield* setUp(client)
    const accounts = yield* AccountStore
    const post = yield* client.post(ann, "Soup")
    const read = client.ok("GET", `/api/v1/statuses/${post.id}`)
    yield* read
    yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", { token: bob.token, json: { note: "With @ann" } })
    const bio = Effect.map(client.ok("GET", `/api/v1/accounts/${bob.id}`), ({ note }) => note)

    assert.deepInclude((yield* rename(ann, "Anna", { reason: "Asked" })).body, { id: ann.id, acct: "Anna" })
    assert.deepNestedInclude(yield* read, { url: post.url.replace("@ann", "@Anna"), "account.username": "Anna" })
    assert.deepStrictEqual([yield* lookUp("ANN"), yield* lookUp("anna")], [ann.id, ann.id])
    assert.include(yield* bio, "href")
    const found = yield* client.ok("GET", `/api/v2/search?q=${encodeURIComponent(post.url)}`)
    assert.strictEqual(found.statuses[0].id, post.id)
    assert.isUndefined(yield* accounts.credentials("ann"))
    assert.strictEqual(String((yield* accounts.credentials("anna"))?.id), ann.id)
    assert.strictEqual((yield* rename(bob, "ann")).headers.get("x-rookery-error"), "username_taken")
    const [entry] = yield* olga.get("/api/x/admin/log")
    assert.deepInclude(entry, { action: "rename_account", subject: "ann → Anna", reason: "Asked" })
    assert.deepStrictEqual(yield* sql`SELECT login FROM mails WHERE kind = 'renamed'`, [{ login: "Anna" }])

    // Back, then only the capitals, then away without a redirect.
    for (const name of ["ann", "Ann", "Ann"]) assert.strictEqual((yield* rename(ann, name)).body.username, name)
    assert.strictEqual(yield* lookUp("anna"), ann.id)
    yield* rename(ann, "zoe", { redirect: false })
    assert.deepStrictEqual(yield* Effect.forEach(["ann", "anna", "zoe"], lookUp), [undefined, undefined, ann.id])
    assert.notInclude(yield* bio, "href")

    const app = yield* Apps.add(client, olga, "Recipes")
    const create = (username: string) =>
      client.call("POST", Apps.accountsPath, { token: app.server.secret, json: { external_id: "1", username } })
    assert.strictEqual((yield* create("anna")).status, 422)
    yield* accounts.remove(BigInt(ann.id))
    assert.isEmpty(yield* sql`SELECT FROM former_usernames`)
    for (const name of ["ann", "anna", "zoe"]) assert.strictEqual((yield* rename(bob, name)).status, 422)
    assert.isTrue(yield* accounts.freeUsername("anna"))
    assert.strictEqual((yield* create("anna")).status, 200)
  })))

it.live("old posts keep their recipients", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, bob, rename } = yield* setUp(client)
    const edit = ({ id }: Someone, json: object) =>
      client.ok("PUT", `/api/v1/statuses/${id}`, { token: bob.token, json })
    const message = yield* client.post(bob, "@ann Psst", { visibility: "direct" })
    yield* client.ok("POST", "/api/x/groups", { token: bob.token, json: { username: "club", visibility: "private" } })
    const inGroup = yield* client.post(bob, "@club Ask @ann")
    yield* rename(ann, "anna")
    for (const text of ["@ann Hello", "@ann and @anna"]) {
      assert.deepStrictEqual(idsOf(yield* client.post(bob, text, { visibility: "direct" })), [ann.id])
    }

    yield* rename(ann, "zoe", { redirect: false })
    assert.isEmpty((yield* client.post(bob, "@ann Hello again")).mentions)
    for (
      const json of [{ status: "@ann Psst!" }, { sensitive: true }, { status: "@ann is @zoe" }, { status: "@zoe" }]
    ) {
      assert.deepStrictEqual(idsOf(yield* edit(message, json)), [ann.id])
      yield* client.ok("GET", `/api/v1/statuses/${message.id}`, { token: ann.token })
    }
    assert.deepStrictEqual(idsOf(yield* edit(inGroup, { status: "@club Do ask @ann" })), idsOf(inGroup))
    assert.include(idsOf(inGroup), ann.id)
    assert.isEmpty((yield* edit(message, { status: "Nobody" })).mentions)

    // The name is freed after a deletion, and another person is renamed to it.
    const accounts = yield* AccountStore
    const [cat, dan] = [yield* client.signUp("cat"), yield* client.signUp("dan")]
    const secret = yield* client.post(bob, "@zoe @cat Psst", { visibility: "direct" })
    yield* Effect.andThen(accounts.remove(BigInt(cat.id)), accounts.freeUsername("cat"))
    assert.strictEqual((yield* rename(dan, "cat")).status, 200)
    for (const json of [{ sensitive: true }, { status: "@zoe Psst" }]) {
      assert.deepStrictEqual(idsOf(yield* edit(secret, json)), [ann.id])
    }
  })))

it.live("who may rename whom, and to what", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, bob, olga, rename, sql } = yield* setUp(client)
    const statusOf = (...given: Parameters<typeof rename>) => Effect.map(rename(...given), ({ status }) => status)
    for (const name of ["", "a b", "Mods", "BOB", "a".repeat(31)]) {
      assert.strictEqual(yield* statusOf(ann, name), 422, name)
    }
    const json = { username: "club", visibility: "public" }
    const group = yield* client.ok("POST", "/api/x/groups", { token: bob.token, json })
    assert.include((yield* rename(group, "team7x")).body.error, "group")
    const adam = yield* Staff.member(client, sql, "adam", "admin")
    assert.deepStrictEqual([yield* statusOf(olga, "o", {}, adam), yield* statusOf(adam, "Adam", {}, adam)], [403, 200])
    const race = yield* Effect.forEach([ann, bob], (one) => statusOf(one, "first"), { concurrency: 2 })
    assert.sameMembers(race, [200, 422])

    const [app, other] = [yield* Apps.add(client, olga, "Recipes"), yield* Apps.add(client, olga, "Shop")]
    const cook = yield* app.person("7", { username: "cook" })
    const byApp = (token: string, username: string) =>
      client.call("POST", `${Apps.accountsPath}/7/rename`, { token, json: { username } })
    assert.strictEqual((yield* byApp(app.server.secret, "chef")).body.account.username, "chef")
    assert.strictEqual((yield* client.ok("GET", Apps.mePath, cook)).username, "chef")
    assert.strictEqual((yield* byApp(other.server.secret, "x1")).status, 404)
    assert.strictEqual((yield* byApp(cook.token, "x1")).status, 403)
    yield* sql`
      INSERT INTO former_usernames (account, username, username_key, redirects)
      SELECT ${BigInt(cook.id)}, 'n' || n, 'n' || n, true FROM generate_series(2, 100) n`
    assert.include((yield* byApp(app.server.secret, "x1")).body.error, "100 former names")
    assert.strictEqual((yield* byApp(app.server.secret, "cook")).status, 200)
    const chosen = { token: app.server.secret, json: { external_id: "8", datacenter: "west" } }
    assert.include((yield* client.call("POST", Apps.accountsPath, chosen)).body.error, "only one")
  })))

const namesOf = ({ mentions }: { mentions: Array<{ acct: string }> }) => mentions.map(({ acct }) => acct)

for (const redirect of [true, false]) {
  it.live(`a renamed person stays in their conversations, with redirect=${redirect}`, () =>
    withFront(Effect.fnUntraced(function*(client) {
      const { ann, bob, get, rename } = yield* setUp(client)
      const cat = yield* client.signUp("cat")
      const message = yield* client.post(bob, "@ann @cat Psst, @ann@other.example", { visibility: "direct" })
      const hers = yield* client.post(ann, "@bob Secret", { visibility: "direct" })
      const open = yield* client.post(ann, "Soup")
      const path = `/api/v1/statuses/${message.id}`
      assert.sameMembers(namesOf(yield* get(cat, path)), ["ann", "cat"])
      yield* rename(ann, "zoe", { redirect })

      const read = yield* get(cat, path)
      assert.sameMembers(namesOf(read), ["zoe", "cat"])
      assert.include(read.content, `href="${read.mentions.find(({ id }) => id === ann.id).url}"`)
      assert.strictEqual((yield* get(bob, `${path}/source`)).text, "@zoe @cat Psst, @ann@other.example")
      const answer = yield* client.post(cat, `@bob @${namesOf(read).join(" @")} Yes`, { in_reply_to_id: message.id })
      yield* get(ann, `/api/v1/statuses/${answer.id}`)

      // Apps that loaded the conversation before the rename.
      for (
        const more of [
          { in_reply_to_id: hers.id },
          { in_reply_to_id: message.id },
          { visibility: "direct", quoted_status_id: open.id },
          { visibility: "direct", allowed_mentions: [ann.id] }
        ]
      ) assert.deepStrictEqual(idsOf(yield* client.post(bob, "@ann Fine", more)), [ann.id], JSON.stringify(more))
      const unrelated = yield* client.post(bob, "@cat @ann", {
        visibility: "direct",
        allowed_mentions: redirect ? null : [cat.id]
      })
      assert.strictEqual(idsOf(unrelated).includes(ann.id), redirect)
      const deleted = yield* client.ok("DELETE", path, { token: bob.token })
      assert.strictEqual(deleted.text, "@zoe @cat Psst, @ann@other.example")
    })))
}

it.live("a search finds old addresses and mentions, and the person is told", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, bob, get, rename } = yield* setUp(client)
    const [hers, first] = [yield* client.post(ann, "Soup"), yield* client.post(bob, "Tea, @ann?")]
    yield* rename(ann, "anna")
    const second = yield* client.post(bob, "Tea, @anna?")
    yield* rename(ann, "zoe", { redirect: false })
    const other = yield* client.post(bob, "Tea alone")
    const found = (q: string) =>
      Effect.map(get(bob, `/api/v2/search?q=${encodeURIComponent(q)}`), ({ statuses }) => statuses.map(({ id }) => id))
    for (const address of [hers.url, hers.uri]) assert.deepStrictEqual(yield* found(address), [hers.id])
    assert.isEmpty(yield* found(hers.url.replace("@ann", "@bob")))
    yield* index
    assert.deepStrictEqual([yield* found("@zoe"), yield* found("tea -@zoe")], [[second.id, first.id], [other.id]])

    const told = yield* get(ann, "/api/v1/notifications?types[]=account.rename")
    assert.deepStrictEqual(told.map((one) => one.username_change), [{ username: "zoe" }, { username: "anna" }])
  })))

it.live("whoever takes a freed name gets nothing that was meant for its former owner", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, bob, get, rename, sql } = yield* setUp(client)
    const [accounts, schedule] = [yield* AccountStore, yield* ScheduledPostStore]
    const [cat, dan] = [yield* client.signUp("cat"), yield* client.signUp("dan")]
    const message = yield* client.post(bob, "@ann @cat Psst", { visibility: "direct" })
    const later = { visibility: "direct", scheduled_at: new Date(Date.now() + 3_600_000).toISOString() }
    // Ann is disabled only while the post is written.
    yield* sql`UPDATE accounts SET disabled_at = now() WHERE username = 'ann'`
    const { id } = yield* client.post(bob, `@ann@${new URL(message.url).host} @cat @eve Later`, later)
    yield* sql`UPDATE accounts SET disabled_at = NULL WHERE username = 'ann'`
    yield* rename(cat, "kit")
    yield* Effect.andThen(accounts.remove(BigInt(cat.id)), accounts.freeUsername("cat"))
    yield* Effect.all([rename(dan, "cat"), rename(ann, "zoe", { redirect: false }), client.signUp("eve")])

    const path = `/api/v1/statuses/${message.id}`
    yield* eventually(get(ann, path), (post) => namesOf(post).join() === "zoe")
    assert.strictEqual((yield* get(bob, `${path}/source`)).text, "@zoe cat Psst")
    // The first edit drops the stored mention, so the second finds only a name in the text.
    for (const status of ["@ann @cat Psst!", "@ann @cat Psst!!"]) {
      const json = { status, allowed_mentions: [ann.id] }
      assert.deepStrictEqual(idsOf(yield* client.ok("PUT", path, { token: bob.token, json })), [ann.id])
    }

    const { draft } = (yield* schedule.find(BigInt(bob.id), BigInt(id)))!
    assert.deepInclude(draft, { text: "@zoe cat @eve Later", mentions: ["zoe"] })
    yield* sql`UPDATE scheduled_posts SET attempt_at = now(), scheduled_at = now()`
    const [published] = yield* eventually(
      Effect.map(
        get(ann, "/api/v1/notifications?types[]=mention"),
        (all) => all.filter(({ status }) => status.id !== message.id)
      ),
      ({ length }) => length > 0
    )
    assert.deepStrictEqual(idsOf(published.status), [ann.id])
  })))

it.live("mentions inside the marks of Markdown get the current name", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, bob, get, rename } = yield* setUp(client)
    const [accounts, cat] = [yield* AccountStore, yield* client.signUp("cat")]
    const direct = { visibility: "direct", content_type: "text/markdown" }
    const message = yield* client.post(bob, "_@ann_ Psst", direct)
    const later = { ...direct, scheduled_at: new Date(Date.now() + 3_600_000).toISOString() }
    const { id } = yield* client.post(bob, "_@ann_ and _@cat_ Later", later)
    yield* Effect.andThen(accounts.remove(BigInt(cat.id)), accounts.freeUsername("cat"))
    yield* Effect.andThen(rename(ann, "zoe", { redirect: false }), client.signUp("cat"))

    assert.strictEqual((yield* get(bob, `/api/v1/scheduled_statuses/${id}`)).params.text, "_@zoe_ and _cat_ Later")
    assert.strictEqual((yield* get(bob, `/api/v1/statuses/${message.id}/source`)).text, "_@zoe_ Psst")
    const answer = yield* client.post(bob, "_@ann_ More", { ...direct, in_reply_to_id: message.id })
    assert.deepStrictEqual(idsOf(answer), [ann.id])
  })))

it.live("a former name logs in, and tells nothing without the password", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { ann, rename } = yield* setUp(client)
      const { client_id, client_secret } = yield* client.register()
      const logIn = (username: string, password: string) =>
        client.call("POST", "/oauth/token", {
          form: { grant_type: "password", client_id, client_secret, username, password }
        })
      for (const [former, current, redirect] of [["ann", "anna", true], ["ANNA", "zoe", false]] as const) {
        yield* rename(ann, current, { redirect })
        const { body } = yield* logIn(former, "correct horse")
        assert.strictEqual((yield* client.ok("GET", Apps.mePath, { token: body.access_token })).username, current)
      }
      const [wrong, unknown] = [yield* logIn("ann", "wrong"), yield* logIn("nobody", "wrong")]
      assert.deepStrictEqual([wrong.status, wrong.body], [unknown.status, unknown.body])

      // The names without a redirect share their guesses, and a name with one shares those of the current name.
      const guesses = (names: ReadonlyArray<string>) =>
        Effect.forEach(names, (name) => Effect.map(logIn(name, "wrong"), ({ status }) => status))
      assert.deepStrictEqual(yield* guesses(["anna", "ann", "zoe"]), [400, 429, 400])
      yield* rename(ann, "eve")
      assert.deepStrictEqual(yield* guesses(["zoe", "eve", "zoe"]), [400, 400, 429])
    }),
    { limits: { loginFailuresPerPlace: 2 } }
  ))

it.live("a mention of a moved person follows a rename of their new account", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { ann, bob, get, rename, sql } = yield* setUp(client)
      const anna = yield* client.signUp("anna")
      const { id } = yield* client.post(bob, "@ann Psst", { visibility: "direct" })
      yield* sql`
      INSERT INTO account_moves (former, successor, username, finished)
      VALUES (${BigInt(ann.id)}, ${BigInt(anna.id)}, 'anna', true)`
      yield* (yield* AccountStore).remove(BigInt(ann.id))
      const read = Effect.andThen(readLog(client), get(bob, `/api/v1/statuses/${id}`))
      yield* eventually(read, (post) => namesOf(post).join() === "anna")
      yield* rename(anna, "zoe", { redirect: false })
      yield* eventually(read, (post) => namesOf(post).join() === "zoe")
    }),
    { limits: { accountMillis: 1_000 } }
  ))
