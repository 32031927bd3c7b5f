/** Tests the direct posts between the same people, which the web app shows as one conversation. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { type Client, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import * as Streams from "../../fixtures/Streams.ts"

const path = "/api/x/conversations/statuses"

const historyOf = (client: Client, { token }: Someone, ...people: ReadonlyArray<Someone>) =>
  Effect.map(
    client.ok("GET", `${path}?${people.map(({ id }) => `account_ids[]=${id}`).join("&")}`, { token }),
    (posts: ReadonlyArray<{ id: string }>) => posts.map(({ id }) => id)
  )

describe("the history with some people", () => {
  it.live("has all threads with exactly them, and nothing of others", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, cat] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("cat")]
        const send = (by: Someone, text: string, more = {}) =>
          Effect.map(client.post(by, text, { visibility: "direct", ...more }), ({ id }): string => id)
        const first = yield* send(ann, "@bob one")
        const answer = yield* send(bob, "@ann two", { in_reply_to_id: first })
        const group = yield* send(ann, "@bob @cat three", { in_reply_to_id: answer })
        const otherThread = yield* send(bob, "@ann four")
        const note = yield* send(ann, "five")
        yield* client.post(bob, "@ann in public")

        assert.deepStrictEqual(yield* historyOf(client, ann, bob), [otherThread, answer, first])
        assert.deepStrictEqual(yield* historyOf(client, ann, cat, bob), [group])
        assert.deepStrictEqual(yield* historyOf(client, ann, ann), [note])
        assert.deepStrictEqual(yield* historyOf(client, cat, ann), [])
        assert.deepStrictEqual(yield* historyOf(client, cat, ann, bob), [group])
        assert.strictEqual((yield* client.call("GET", path, { token: ann.token })).status, 422)
        assert.strictEqual((yield* client.call("GET", `${path}?account_ids[]=${ann.id}`)).status, 401)

        yield* (yield* Moderators.make(client)).suspend(cat)
        assert.deepStrictEqual(yield* historyOf(client, ann, bob), [otherThread, answer, first])
      })
    ))
})

describe("the list of conversations", () => {
  it.live("has only the unread ones on request, in pages", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        const { token } = ann
        const list = (query: string) => client.ok("GET", `/api/v1/conversations?${query}`, { token })
        for (const text of ["one", "two", "three", "four"]) {
          yield* client.post(bob, `@ann ${text}`, { visibility: "direct" })
        }
        const [four, three, two, one] = yield* list("")
        for (const { id } of [four, two]) yield* client.ok("POST", `/api/v1/conversations/${id}/read`, { token })
        assert.deepStrictEqual(yield* list("only_unread=true"), [three, one])
        assert.deepStrictEqual(yield* list("only_unread=true&limit=1"), [three])
        assert.deepStrictEqual(yield* list(`only_unread=true&max_id=${three.last_status.id}`), [one])
        assert.lengthOf(yield* list("only_unread=false"), 4)
      })
    ))
})

describe("the stream of conversations", () => {
  it.live("has the edits and deletions of a direct post, for its people only", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("eve")]
        const open = ({ token }: Someone) => Streams.socket(client.base, "/api/v1/streaming?stream=direct", { token })
        const [bobs, eves] = [yield* open(bob), yield* open(eve)]
        const { id } = yield* client.post(ann, "@bob at five", { visibility: "direct" })
        yield* client.ok("PUT", `/api/v1/statuses/${id}`, { token: ann.token, json: { status: "@bob at six" } })
        const [edit] = yield* Streams.events(bobs, "status.update", 1)
        assert.include(JSON.parse(edit!.payload).content, "at six")
        yield* client.ok("DELETE", `/api/v1/statuses/${id}`, { token: ann.token })
        assert.strictEqual((yield* Streams.events(bobs, "delete", 1))[0]!.payload, id)
        yield* client.post(ann, "@eve hello", { visibility: "direct" })
        yield* Streams.events(eves, "conversation", 1)
        assert.lengthOf(eves.received, 1)
      }).pipe(Effect.scoped)
    ))
})
