/** After a rollback, an edit through the previous release gives a comment or "only me" no new reader. */
import { assert, it } from "@effect/vitest"
import { readLog } from "@rookery/testkit/caches/Caches"
import { Effect } from "effect"
import { eventually, withFront } from "../../packages/front/test/fixtures/FrontFixture.ts"
import { released } from "./MessageVersions.ts"
import { previous } from "./Releases.ts"

const old = released(previous.commit)

it.live("an edit through the previous release mentions nobody in a comment or in a narrowed post", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [eva, jo, sam] = yield* Effect.forEach(["eva", "jo", "sam"], client.signUp)
    yield* client.ok("POST", `/api/v1/accounts/${eva.id}/follow`, jo)
    const root = yield* client.post(eva, "For you", { visibility: "private" })
    const comment = yield* client.post(jo, "Yes", { in_reply_to_id: root.id })
    const note = yield* client.post(jo, "@sam Hello")
    yield* client.ok("PUT", `/api/x/statuses/${note.id}/audience`, { ...jo, json: { visibility: "only_me" } })

    const oldPosts = yield* old("@rookery/store/posts/PostStore").make
    for (const { id } of [comment, note]) {
      const [{ parts, version }] = yield* oldPosts.byIds([BigInt(id)])
      const edit = { text: "@sam secret", spoiler: "", sensitive: false, language: null, mentions: ["sam"] }
      const { post } = yield* oldPosts.edit(BigInt(id), version, { ...edit, partsBefore: parts })
      // The previous release shows such a post only to its author.
      assert.deepInclude(post, { visibility: "direct", mentions: [] })
      const own = Effect.andThen(readLog(client), client.ok("GET", `/api/v1/statuses/${id}`, jo))
      yield* eventually(own, ({ content }) => content.includes("secret"))
      for (const path of [`statuses/${id}`, "notifications", "conversations", "timelines/direct"]) {
        assert.notInclude((yield* client.call("GET", `/api/v1/${path}`, sam)).text, "secret", path)
      }
    }
    assert.include((yield* client.ok("GET", `/api/v1/statuses/${comment.id}`, eva)).content, "secret")
  })))
