/** Tests the forms that only programs written against a release use. */
import { assert, describe, it } from "@effect/vitest"
import * as FrontRoutes from "@rookery/testkit/internal/FrontRoutes"
import { Deferred, Effect, Stream } from "effect"
import * as AllRoutes from "../../released/AllRoutes.ts"
import type { Deps } from "../../released/Deps.ts"
import * as Invalidations from "../../released/Invalidations.ts"
import type { Route } from "../../src/http/Route.ts"
import { settingsOf } from "../fixtures/FrontFixture.ts"

const namesOf = (routes: ReadonlyArray<Route>) => routes.map(({ method, pattern }) => `${method} ${pattern}`)

describe.each([false, true])("routes/all, with a web app: %s,", (hasWebApp) => {
  it("makes routes from one record, and the front still serves each of them", () => {
    const settings = settingsOf({})
    const nothing: unknown = new Proxy(() => nothing, { get: () => nothing })
    const deps = new Proxy({}, { get: (_, name) => name === "settings" ? settings : nothing }) as Deps
    const released = namesOf(AllRoutes.routes(deps, hasWebApp))
    assert.include(released, "POST /api/v1/statuses")
    assert.includeMembers(namesOf(FrontRoutes.make(settings, hasWebApp ? { files: [] } : undefined).api), released)
  })
})

/** Returns the calls that a delivery causes, in their order. */
const callsAfter = (delivery: object) =>
  Effect.scoped(Effect.gen(function*() {
    const calls: Array<string> = []
    const recorder = (name: string): unknown =>
      new Proxy((...args: Array<unknown>) => void calls.push(`${name}(${args.join()})`.slice(1)), {
        get: (_, key) => recorder(`${name}.${String(key)}`)
      })
    const done = yield* Deferred.make<void>()
    const deliveries = Stream.suspend(() => {
      // Subscribing has cleared everything.
      calls.length = 0
      return Stream.concat(Stream.make(delivery), Stream.drain(Stream.fromEffect(Deferred.succeed(done, undefined))))
    })
    const bus = { subscribe: () => Effect.succeed(Stream.concat(deliveries, Stream.never)) }
    yield* Invalidations.listen(bus as never, recorder("") as never)
    yield* Deferred.await(done)
    return calls
  }))

describe("Invalidations.listen with one record of targets", () => {
  const cases: ReadonlyArray<readonly [message: object, calls: ReadonlyArray<string>]> = [
    [{ _tag: "PostChanged", postIds: ["1", "2"] }, ["hydration.dropPost(1)", "hydration.dropPost(2)"]],
    [{ _tag: "PostChanged", postIds: ["1"], likes: { since: 0, counts: [3] } }, ["hydration.dropPost(1)"]],
    [
      { _tag: "PostChanged", postIds: ["1"], event: { kind: "edit", accountId: "7" } },
      ["hydration.dropPost(1)", "listStreams.changed(edit,7,1)"]
    ],
    [
      { _tag: "AuthorsPosted", accountIds: ["7"], postIds: ["1"] },
      ["listFeeds.posted(7,1)", "authorPages.drop(7)", "listStreams.posted(7,1)"]
    ],
    [{ _tag: "Imported" }, [
      "hydration.revalidatePosts()",
      "blocksAndMutes.clear()",
      "listFeeds.clear()",
      "authorPages.clear()"
    ]],
    [
      { _tag: "AccountChanged", accountIds: ["7"] },
      [
        "remotePosts.owners.dropTotals(7)",
        "hydration.dropAccount(7)",
        "tokens.dropAccount(7)",
        "blocksAndMutes.drop(7)",
        "streams.ofAccount(7)"
      ]
    ],
    [
      { _tag: "RelationChanged", accountIds: ["7"], listId: "3" },
      ["blocksAndMutes.drop(7)", "listFeeds.drop(7,3)", "listStreams.reload(3)"]
    ],
    [{ _tag: "FiltersChanged", accountIds: ["7"] }, ["blocksAndMutes.drop(7)", "sendFiltersChanged(7)"]],
    [{ _tag: "TokenRevoked", tokenHash: "abc" }, ["tokens.dropToken(abc)", "streams.ofToken(abc)"]]
  ]
  for (const [message, expected] of cases) {
    const json = JSON.stringify(message)
    it.effect(`applies ${json}`, () =>
      Effect.gen(function*() {
        assert.deepStrictEqual(yield* callsAfter({ _tag: "Message", data: Buffer.from(json) }), expected)
      }))
  }

  it.effect("clears everything if messages were lost", () =>
    Effect.gen(function*() {
      assert.sameMembers(
        [...new Set(yield* callsAfter({ _tag: "Lost", reason: "test" }))],
        [
          "hydration.clear()",
          "tokens.clear()",
          "blocksAndMutes.clear()",
          "listFeeds.clear()",
          "authorPages.clear()",
          "listStreams.reload()",
          "streams.all()"
        ]
      )
    }))
})
