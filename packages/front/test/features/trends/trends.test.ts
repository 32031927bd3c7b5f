/** Tests trends as clients see them. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { problems } from "../../fixtures/Contract.ts"
import { atOnce, type Client, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import { computeTrends, limits } from "../../fixtures/SearchAndTrends.ts"

const ids = (list: ReadonlyArray<{ id: string }>): Array<string> => list.map((item) => item.id)

const like = (client: Client, by: Someone, id: string) =>
  client.ok("POST", `/api/v1/statuses/${id}/favourite`, { token: by.token })

describe("trends", () => {
  it.live("leave out the hashtags that the viewer has filtered there, and the posts that they have dismissed", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const people = yield* Effect.forEach(["ann", "bob", "eve"], (name) => client.signUp(name))
        const [{ token }, bob, eve] = people
        const posts = ids(yield* Effect.forEach([bob, eve], (author) => client.post(author, "#Wave #calm")))
        for (const post of posts) yield* Effect.forEach(people, (one) => like(client, one, post))
        yield* computeTrends
        const tags = (query = "") =>
          Effect.map(client.ok("GET", `/api/v1/trends/tags${query}`, { token }), (all) => ids(all).toSorted())
        for (const [filter_action, context, keyword, shown] of [
          ["hide", "public", "#wave", ["calm"]],
          ["warn", "public", "CALM", ["wave"]],
          ["hide", "home", "wave", ["calm", "wave"]],
          ["blur", "public", "wave", ["calm", "wave"]]
        ]) {
          const json = { title: "x", filter_action, context: [context], keywords_attributes: [{ keyword }] }
          const { id } = yield* client.ok("POST", "/api/v2/filters", { token, json })
          assert.deepStrictEqual(yield* tags(), shown)
          assert.lengthOf(yield* tags("?limit=1"), 1)
          yield* client.ok("DELETE", `/api/v2/filters/${id}`, { token })
        }
        const trending = (token: string) => Effect.map(client.ok("GET", "/api/v1/trends/statuses", { token }), ids)
        const dismissal = { token, json: { status_id: posts[0] } }
        yield* client.ok("POST", "/api/x/timelines/for-you/show_less", dismissal)
        assert.deepStrictEqual(yield* trending(token), [posts[1]])
        assert.sameMembers(yield* trending(eve.token), posts)
        yield* client.ok("DELETE", "/api/x/timelines/for-you/show_less", dismissal)
        assert.sameMembers(yield* trending(token), posts)
      }), { limits }))

  it.live("of a community contain posts of its people only, without those who hide their follows", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const people = yield* Effect.forEach(["ann", "bob", "shy", "new"], (name) => client.signUp(name))
        yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", {
          token: people[2]!.token,
          json: { hide_collections: true }
        })
        yield* sql`
          WITH run AS (INSERT INTO graph_runs (published_at) VALUES (now()) RETURNING id)
          INSERT INTO graph_scores SELECT run.id, no, 1, (username = 'bob')::int FROM run, accounts WHERE username <> 'new'`
        const posts = ids(yield* Effect.forEach(people, (author) => client.post(author, "look")))
        for (const post of posts) yield* Effect.forEach(people, (one) => like(client, one, post))
        yield* computeTrends
        const found = yield* Effect.forEach(
          people,
          ({ token }) => client.ok("GET", "/api/x/trends/community", { token })
        )
        assert.deepStrictEqual(found.map(ids), [[posts[0]], [posts[1]], [posts[0]], []])
        assert.sameMembers(ids(yield* client.ok("GET", "/api/v1/trends/statuses")), posts)
      }), { limits }))

  it.live("contain tags and posts that several people used or liked, without those that the viewer may not or does not want to see", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve, sam] = yield* Effect.forEach(["ann", "bob", "eve", "sam"], (name) => client.signUp(name))
        const first = yield* client.post(ann!, "#wave one")
        const second = yield* client.post(bob!, "#wave two")
        yield* client.post(eve!, "#alone and #alone again")
        yield* client.post(ann!, "#hush", { sensitive: true })
        yield* client.post(bob!, "#hush", { sensitive: true })
        for (const one of [bob!, eve!, sam!]) yield* like(client, one, first.id)
        for (const one of [ann!, eve!]) yield* like(client, one, second.id)
        assert.isTrue(yield* computeTrends)
        const get = (path: string, who?: Someone) =>
          client.ok("GET", path, who === undefined ? {} : { token: who.token })
        const tags = yield* get("/api/v1/trends/tags")
        assert.deepStrictEqual(tags.map((tag: { name: string }) => tag.name), ["wave"])
        assert.deepStrictEqual(problems("Tag", tags[0]), [])
        assert.deepStrictEqual(
          [tags[0].history[0].uses, tags[0].history[0].accounts, tags[0].history.length],
          ["2", "2", 7]
        )
        assert.deepStrictEqual(yield* get("/api/v1/trends"), tags)
        assert.deepStrictEqual(yield* get("/api/v1/trends/tags?offset=1"), [])
        assert.deepStrictEqual(yield* get("/api/v1/trends/links"), [])
        const posts = yield* get("/api/v1/trends/statuses", sam)
        for (const post of posts) assert.deepStrictEqual(problems("Status", post), [])
        assert.deepStrictEqual(ids(posts), ids([first, second]))
        assert.deepStrictEqual(posts.map((post: { favourited: boolean }) => post.favourited), [true, false])
        assert.deepStrictEqual(ids(yield* get("/api/v1/trends/statuses?limit=1&offset=1")), [second.id])
        yield* client.ok("POST", `/api/v1/accounts/${ann!.id}/block`, { token: sam!.token })
        yield* atOnce(get("/api/v1/trends/statuses", sam), (found) => ids(found).join() === second.id)
        yield* client.ok("PUT", `/api/v1/statuses/${first.id}`, {
          token: ann!.token,
          json: { status: "#wave one", sensitive: true }
        })
        yield* client.ok("DELETE", `/api/v1/statuses/${second.id}`, { token: bob!.token })
        // The post disappears before the trends are computed again.
        yield* atOnce(get("/api/v1/trends/statuses"), (found) => found.length === 0)
        yield* computeTrends
        assert.deepStrictEqual(yield* get("/api/v1/trends/tags"), [])
      }), { limits }))
})
