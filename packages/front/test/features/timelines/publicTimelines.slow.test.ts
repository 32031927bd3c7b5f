/** Tests the public timeline, hashtag timelines and conversations. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { problems } from "../../fixtures/Contract.ts"
import { type Client, eventually, withFront } from "../../fixtures/FrontFixture.ts"

const ids = (list: ReadonlyArray<{ id: string }>): Array<string> => list.map((item) => item.id)

const valid = (entity: string, list: ReadonlyArray<unknown>): void => {
  for (const item of list) assert.deepStrictEqual(problems(entity, item), [])
}

/** Reads a timeline in pages of three, to its end. */
const walk = (client: Client, path: string) =>
  Effect.gen(function*() {
    const found: Array<string> = []
    let last = ""
    while (true) {
      const page = yield* client.ok("GET", `${path}${path.includes("?") ? "&" : "?"}limit=3${last}`)
      valid("Status", page)
      found.push(...ids(page))
      if (page.length < 3) return found
      last = `&max_id=${found[found.length - 1]}`
    }
  })

describe("public timelines", () => {
  it.live("show public posts without reposts, replies to others and deleted posts, in the same order on every page", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        // Create the cached timeline first, so that fan-out must add the following posts.
        assert.deepStrictEqual(yield* client.ok("GET", "/api/v1/timelines/public"), [])
        const posts = yield* Effect.forEach(
          Array.from({ length: 8 }),
          (_, i) => client.post(i % 2 === 0 ? ann : bob, `post ${i}`)
        )
        yield* client.post(ann, "quiet", { visibility: "unlisted" })
        yield* client.post(ann, "closed", { visibility: "private" })
        yield* client.post(ann, "@bob direct", { visibility: "direct" })
        yield* client.post(bob, "an answer", { in_reply_to_id: posts[0].id })
        yield* client.ok("POST", `/api/v1/statuses/${posts[0].id}/reblog`, { token: bob.token })
        const own = yield* client.post(ann, "and further", { in_reply_to_id: posts[0].id })
        yield* client.ok("DELETE", `/api/v1/statuses/${posts[3].id}`, { token: bob.token })
        const expected = [own.id, ...ids(posts).toReversed().filter((id) => id !== posts[3].id)]
        yield* eventually(
          walk(client, "/api/v1/timelines/public?local=true"),
          (found) => found.join() === expected.join()
        )
        const above = yield* client.ok("GET", `/api/v1/timelines/public?limit=2&min_id=${posts[0].id}`)
        assert.deepStrictEqual(ids(above), [posts[2].id, posts[1].id])
        assert.deepStrictEqual(yield* client.ok("GET", "/api/v1/timelines/public?remote=true"), [])
        yield* client.ok("POST", `/api/v1/accounts/${bob.id}/block`, { token: ann.token })
        const seen = yield* client.ok("GET", "/api/v1/timelines/public", { token: ann.token })
        assert.isTrue(
          seen.length > 0 && seen.every((status: { account: { id: string } }) => status.account.id === ann.id)
        )
      })
    ))

  it.live("of a tag follow edits and deletions, and can be combined with other tags", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const path = "/api/v1/timelines/tag/TEA"
        assert.deepStrictEqual(yield* client.ok("GET", path), [])
        const tea = yield* client.post(ann, "#tea")
        const both = yield* client.post(ann, "#Tea #milk")
        const milk = yield* client.post(ann, "#milk")
        const deleted = yield* client.post(ann, "#tea soon deleted")
        yield* client.post(ann, "#tea", { visibility: "unlisted" })
        const holds = (at: string, expected: ReadonlyArray<{ id: string }>) =>
          eventually(walk(client, at), (found) => found.join() === ids(expected).join())
        yield* holds(path, [deleted, both, tea])
        yield* holds(`${path}?any[]=milk`, [deleted, milk, both, tea])
        yield* holds(`${path}?all[]=milk`, [both])
        yield* holds(`${path}?none[]=milk`, [deleted, tea])
        yield* client.ok("DELETE", `/api/v1/statuses/${deleted.id}`, { token: ann.token })
        yield* client.ok("PUT", `/api/v1/statuses/${tea.id}`, { token: ann.token, json: { status: "#coffee" } })
        yield* client.ok("PUT", `/api/v1/statuses/${milk.id}`, { token: ann.token, json: { status: "#tea after all" } })
        yield* holds(path, [milk, both])
        yield* holds("/api/v1/timelines/tag/coffee", [tea])
        const tag = yield* client.ok("GET", "/api/v1/tags/Tea")
        valid("Tag", [tag])
        assert.deepStrictEqual(
          [tag.name, tag.history.length, tag.history[0].uses, tag.history[0].accounts],
          ["tea", 7, "2", "1"]
        )
        assert.strictEqual((yield* client.call("GET", "/api/v1/timelines/tag/123")).status, 404)
      })
    ))

  it.live("continue in the database where the cached part ends", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const posts = yield* Effect.forEach(Array.from({ length: 430 }), (_, i) => client.post(ann, `#many ${i}`), {
          concurrency: 20
        })
        const expected = ids(posts).toSorted((a, b) => BigInt(a) < BigInt(b) ? 1 : -1)
        const found: Array<string> = []
        while (true) {
          const page = yield* client.ok(
            "GET",
            `/api/v1/timelines/tag/many?limit=40${found.length === 0 ? "" : `&max_id=${found.at(-1)}`}`
          )
          found.push(...ids(page))
          if (page.length < 40) break
        }
        assert.deepStrictEqual(found, expected)
      })
    ), 60_000)
})

describe("conversations", () => {
  it.live("have one entry for each thread and group of people, latest first; each person reads and removes only their own", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("eve")]
        const of = (who: { token: string }) => client.ok("GET", "/api/v1/conversations", { token: who.token })
        const first = yield* client.post(ann, "@bob hello", { visibility: "direct" })
        const other = yield* client.post(ann, "@bob something else", { visibility: "direct" })
        const answer = yield* client.post(bob, "@ann hello", { visibility: "direct", in_reply_to_id: first.id })
        const conversations = yield* of(ann)
        valid("Conversation", conversations)
        assert.deepStrictEqual(conversations.map((one: { last_status: { id: string } }) => one.last_status.id), [
          answer.id,
          other.id
        ])
        assert.deepStrictEqual(conversations.map((one: { unread: boolean }) => one.unread), [true, false])
        assert.deepStrictEqual(
          conversations.map((one: { accounts: ReadonlyArray<{ id: string }> }) => ids(one.accounts)),
          [[bob.id], [bob.id]]
        )
        assert.deepStrictEqual(yield* of(eve), [])
        const read = yield* client.ok("POST", `/api/v1/conversations/${conversations[0].id}/read`, { token: ann.token })
        valid("Conversation", [read])
        assert.isFalse(read.unread)
        assert.isTrue(
          (yield* client.ok("POST", `/api/v1/conversations/${conversations[0].id}/unread`, { token: ann.token })).unread
        )
        assert.isTrue((yield* of(ann))[0].unread)
        assert.strictEqual(
          (yield* client.call("POST", `/api/v1/conversations/${conversations[0].id}/read`, { token: eve.token }))
            .status,
          404
        )
        yield* client.ok("DELETE", `/api/v1/statuses/${answer.id}`, { token: bob.token })
        assert.deepStrictEqual((yield* of(ann)).map((one: { last_status: { id: string } }) => one.last_status.id), [
          other.id,
          first.id
        ])
        yield* client.ok("DELETE", `/api/v1/conversations/${conversations[1].id}`, { token: ann.token })
        assert.lengthOf(yield* of(ann), 1)
        assert.lengthOf(yield* of(bob), 2)
        yield* client.ok("POST", `/api/v1/accounts/${ann.id}/block`, { token: bob.token })
        assert.deepStrictEqual(yield* of(bob), [])
      })
    ))
})
