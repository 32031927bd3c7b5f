/** Tests that valid input cannot make answers of any size. */
import { assert, describe, it } from "@effect/vitest"
import * as Limits from "@rookery/domain/Limits"
import { Effect } from "effect"
import { withFront } from "../fixtures/FrontFixture.ts"

const many = (count: number) => Array.from({ length: count }, (_, i) => i)
/** Counts as 23 characters, but each `&` takes ten bytes in HTML. */
const link = (length: number): string => `https://example.org/?${"&".repeat(length)}x`
const marked = (characters: number): string => `e${"\u20d0".repeat(15)}`.repeat(characters)

describe("one account", () => {
  it.live("cannot write texts that have few characters and many bytes", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { token } = yield* client.signUp("ann")
        const statusOf = (method: string, path: string) => (json: object) =>
          Effect.map(client.call(method, path, { token, json }), ({ status }) => status)
        const posts = [
          { status: `${link(1_900)} ${link(1_900)}` },
          { status: marked(500) },
          { status: "x", spoiler_text: marked(499) }
        ]
        assert.deepStrictEqual(yield* Effect.forEach(posts, statusOf("POST", "/api/v1/statuses")), [422, 422, 422])
        const change = statusOf("PATCH", "/api/v1/accounts/update_credentials")
        const profiles = [
          { note: link(1_900) },
          { note: "#a ".repeat(160) },
          { avatar_description: marked(1_500) },
          { fields_attributes: [{ name: "a", value: link(1_900) }] }
        ]
        assert.deepStrictEqual(yield* Effect.forEach(profiles, change), [422, 422, 422, 422])
        assert.match(
          (yield* client.call("POST", "/api/v1/statuses", { token, json: posts[0] })).body.error,
          /too large: use .*shorter links/
        )
        const usual = [
          { note: "क्षि".repeat(200) + "👍🏽".repeat(200) },
          { note: "#birds ".repeat(70) },
          { display_name: "👨‍👩‍👧‍👦".repeat(30) },
          { avatar_description: '"'.repeat(1_500) }
        ]
        assert.deepStrictEqual(yield* Effect.forEach(usual, change), [200, 200, 200, 200])
      })
    ))

  it.live("cannot edit a post without end", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const path = `/api/v1/statuses/${(yield* client.post(ann, "first")).id}`
        for (const n of many(Limits.editsMax)) {
          yield* client.ok("PUT", path, { token: ann.token, json: { status: `edit ${n}` } })
        }
        const refused = yield* client.call("PUT", path, { token: ann.token, json: { status: "one more" } })
        assert.deepStrictEqual(
          [refused.status, refused.body.error],
          [422, "Validation failed: A post can be edited 25 times at most"]
        )
        assert.lengthOf(yield* client.ok("GET", `${path}/history`), Limits.editsMax + 1)
      })
    ))

  it.live("gets few of its filters with each post, but one for each action and context", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        const filter = (context: string, keywords: ReadonlyArray<string>) =>
          client.call("POST", "/api/v2/filters", {
            token: ann.token,
            json: { title: "t", context: [context], keywords_attributes: keywords.map((keyword) => ({ keyword })) }
          })
        const padded = `tea${"\u200b".repeat(400)}`
        assert.strictEqual((yield* filter("home", many(30).map(() => padded))).status, 422)
        for (const _ of many(10)) yield* filter("home", [padded, padded])
        yield* filter("thread", ["tea"])
        const { filtered } = yield* client.ok("GET", `/api/v1/statuses/${(yield* client.post(bob, "tea")).id}`, {
          token: ann.token
        })
        assert.deepStrictEqual(
          filtered.flatMap((result: { filter: { context: Array<string> } }) => result.filter.context),
          ["home", "home", "home", "home", "thread"]
        )
        assert.isBelow(JSON.stringify(filtered).length, 1_500)
      })
    ))

  it.live("gets only the beginning of a thread of huge posts", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const root = yield* client.post(ann, "root")
        const replies = yield* Effect.forEach(
          many(12),
          () => client.post(ann, '"'.repeat(40_000), { in_reply_to_id: root.id })
        )
        const { descendants } = yield* client.ok("GET", `/api/v1/statuses/${root.id}/context`)
        assert.deepStrictEqual(descendants.map(({ id }: { id: string }) => id), replies.slice(0, 8).map(({ id }) => id))
      }), { settings: { postCharactersMax: 40_000 } }))
})
