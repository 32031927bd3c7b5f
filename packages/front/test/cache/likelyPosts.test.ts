import { assert, it } from "@effect/vitest"
import * as SentStatements from "@rookery/testkit/caches/SentStatements"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../fixtures/Background.ts"
import { withFronts } from "../fixtures/FrontFixture.ts"

it.live("another front loads new and changed posts with one statement, and shows their later changes", () => {
  const { record, sent } = SentStatements.make()
  return withFronts(
    2,
    Effect.fnUntraced(function*([writer, reader]) {
      const ann = yield* writer.signUp("ann")
      const pathOf = ({ id }) => `/api/v1/statuses/${id}`
      const edit = (post, status) => writer.ok("PUT", pathOf(post), { token: ann.token, json: { status } })
      const loadsFor = Effect.fnUntraced(function*(posts) {
        yield* drain(yield* SqlClient.SqlClient, "outbox")
        sent.length = 0
        const shown = yield* Effect.forEach(posts, (post) => reader.call("GET", pathOf(post)))
        const loads = sent.filter((statement) => JSON.stringify(statement).includes("WITH asked AS")).length
        return { loads, texts: shown.map(({ body }) => body.content) }
      })
      const posts = yield* Effect.forEach(["a", "b", "c", "d"], (text) => writer.post(ann, text))
      assert.deepStrictEqual(yield* loadsFor(posts.slice(0, 2)), { loads: 1, texts: ["<p>a</p>", "<p>b</p>"] })

      yield* Effect.all([edit(posts[0], "A"), edit(posts[2], "C"), writer.ok("DELETE", pathOf(posts[3]), ann)])
      const texts = ["<p>A</p>", "<p>b</p>", "<p>C</p>"]
      assert.deepStrictEqual(yield* loadsFor(posts.slice(0, 3)), { loads: 1, texts })
      assert.strictEqual((yield* reader.call("GET", pathOf(posts[3]))).status, 404)
    }),
    { limits: { homeCheckMillis: 600_000 } }
  ).pipe(record)
})
