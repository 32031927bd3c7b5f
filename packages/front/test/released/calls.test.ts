/** Calls modules by their released names, with no more than its programs had. */
import { assert, describe, it } from "@effect/vitest"
import { wordsIn } from "@rookery/domain/words/Words"
import * as RecoveryPages from "@rookery/front/oauth/recoveryPages"
import * as AccountStatuses from "@rookery/front/routes/accountStatuses"
import * as Directory from "@rookery/front/routes/directory"
import * as MediaObjects from "@rookery/front/routes/mediaObjects"
import * as Search from "@rookery/front/routes/search"
import * as Trends from "@rookery/front/routes/trends"
import { Effect } from "effect"
import { Readable } from "node:stream"
import { withGroups } from "../../released/defaults/Groups.ts"
import * as RemotePosts from "../../src/read/RemotePosts.ts"
import { settingsOf } from "../fixtures/FrontFixture.ts"

const settings = settingsOf({})
const none = () => Effect.succeed([])
const reader = {
  visible: (_, ids) => Effect.succeed(ids),
  present: (_, items) => Effect.succeed(Buffer.from(`[${items.join()}]`))
}

const get = (routes, pattern, request = {}) =>
  routes.find((route) => route.method === "GET" && route.pattern === pattern)
    .handle({ method: "GET", path: pattern, rawQuery: "", params: [], headers: {}, fields: {}, ...request })

const textOf = ({ body, status }) => `${status} ${body}`

describe("a program of a release", () => {
  it.effect("reads pinned posts without groups", () =>
    Effect.gen(function*() {
      const savedPosts = { pins: () => Effect.succeed([5n, 3n]) }
      const routes = AccountStatuses.routes({
        reader,
        savedPosts,
        settings,
        remoteProfiles: { featured: () => undefined }
      })
      const request = { params: ["7"], fields: { pinned: "true" } }
      assert.strictEqual(textOf(yield* get(routes, "/api/v1/accounts/:id/statuses", request)), "200 [5,3]")
    }))

  const { discovery: _, owners: __, ...ownPort } = RemotePosts.none
  it.effect.each([undefined, ownPort])(
    "reads the directory, trends and search, with the port %#",
    (remotePosts) =>
      Effect.gen(function*() {
        const searchAndTrends = new Proxy({ trendingPosts: none() }, { get: (known, name) => known[name] ?? none })
        const deps = { reader, remotePosts, searchAndTrends, settings }
        assert.strictEqual(textOf(yield* get(Directory.routes(deps), "/api/v1/directory")), "200 []")
        assert.strictEqual(textOf(yield* get(Trends.routes(deps), "/api/v1/trends/statuses")), "200 []")
        const fields = { q: "two words", type: "hashtags" }
        const found = yield* get(Search.routes(deps), "/api/v2/search", { fields })
        assert.deepStrictEqual(JSON.parse(found.body), { accounts: [], hashtags: [], statuses: [] })
      })
  )

  it.effect("finds the group that a text addresses with the lookup of 0.4", () =>
    Effect.gen(function*() {
      const named = (_, name) => Effect.succeed(name === "class" ? { id: 7n } : undefined)
      const found = yield* withGroups({ groups: { named } }).groups.addressed({}, ["ada", "class"])
      assert.deepStrictEqual(found, [{ id: 7n, username: "class", isClosed: false }])
    }))

  it("shows the pages of a new password without other ways to log in", () => {
    const words = wordsIn("en")
    assert.include(RecoveryPages.done(settings, words, "/login").body, 'href="/login"')
    assert.include(RecoveryPages.reset(settings, words, { username: "ada", key: "secret" }).body, 'value="secret"')
  })

  describe("that serves pictures", () => {
    const params = ["0f", `1234567890123456-${"0f".repeat(16)}-original.jpg`]
    const serve = (readers, asked = []) => {
      const objects = {
        get: (
          _,
          range
        ) => (asked.push(range), Effect.succeed({ bytes: Readable.from([]), start: 0, end: 9, total: 10 }))
      }
      const routes = MediaObjects.routes({
        settings,
        objects,
        mediaAccess: { readersOf: () => Effect.succeed(readers) }
      })
      return get(routes, routes[0].pattern, { params, headers: { range: "bytes=-4" } })
    }

    it.effect("asks its own store for no range that it did not know", () =>
      Effect.gen(function*() {
        const asked = []
        assert.strictEqual((yield* serve(true, asked)).status, 200)
        assert.deepStrictEqual(asked, [undefined])
      }))

    it.effect("serves none of a private group", () =>
      Effect.gen(function*() {
        assert.strictEqual((yield* Effect.flip(serve(7n))).status, 404)
      }))
  })
})
