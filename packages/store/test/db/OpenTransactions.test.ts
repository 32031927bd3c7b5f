import { assert, layer } from "@effect/vitest"
import { Effect, Redacted } from "effect"
import { inject } from "vitest"
import * as Client from "../../src/db/Client.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { StreamEventStore } from "../../src/streaming/StreamEventStore.ts"
import * as Database from "../Database.ts"
import { eventuallyAnswers, findAll, postAt } from "../search/SearchFixture.ts"

layer(Database.layer, { excludeTestServices: true })("an open transaction in another database", (it) => {
  it.effect("holds back neither streams nor the search index", () =>
    Effect.gen(function*() {
      const other = yield* Client.makeStandby({
        url: Redacted.make(inject("postgresUrl")),
        maxConnections: 1,
        applicationName: "another program",
        hasLimits: false
      })
      const connection = yield* other.reserve
      yield* connection.executeRaw("SET idle_in_transaction_session_timeout = 0", [])
      yield* connection.executeRaw("BEGIN", [])
      yield* connection.executeRaw("SELECT pg_current_xact_id()::text", [])

      const [ann] = yield* Database.people(1)
      const events = yield* StreamEventStore
      const from = yield* events.currentPosition
      const post = yield* postAt(ann!, Date.now(), "medlar")
      yield* eventuallyAnswers(
        Effect.map(events.after(ann!.id, from, 10), (page) => page.events.map(({ id }) => id)),
        [post.id]
      )
      yield* (yield* PostStore).edit(post.id, 1, { text: "sloe", spoiler: "", sensitive: false, language: null })
      yield* eventuallyAnswers(findAll(ann!.id, "sloe"), [post.id])
      assert.deepStrictEqual(yield* findAll(ann!.id, "medlar"), [])
    }))
})
