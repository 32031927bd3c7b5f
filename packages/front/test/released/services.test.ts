/** A program of 0.4 provides only what that release had. */
import { assert, it } from "@effect/vitest"
import * as Options from "@rookery/domain/internal/instance/Options"
import * as Front from "@rookery/front/Front"
import * as InstanceRoutes from "@rookery/front/routes/instance"
import { FeatureLevelStore } from "@rookery/store/internal/releases/FeatureLevelStore"
import { ThreadStore } from "@rookery/store/internal/replies/ThreadStore"
import { Context, Effect, Struct } from "effect"
import { SqlClient } from "effect/sql"
import * as OtherDatacenters from "../../src/OtherDatacenters.ts"
import { makeClient, settingsOf, withFront } from "../fixtures/FrontFixture.ts"

it.live("a front with the services of 0.4 serves, and knows which threads are locked", () =>
  withFront(Effect.fnUntraced(function*(today) {
    const [ann, bob] = yield* Effect.forEach(["ann", "bob"], today.signUp)
    const json = { username: "club", visibility: "public", joining: "open" }
    const group = yield* today.ok("POST", "/api/x/groups", { ...ann, json })
    yield* today.ok("POST", `/api/x/groups/${group.id}/join`, bob)
    const { id } = yield* today.post(ann, "Monday", { group_id: group.id })
    yield* today.ok("PUT", `/api/x/groups/${group.id}/locks/${id}`, ann)

    const { host, port } = yield* Effect.updateContext(
      Front.serve({ ...settingsOf({}), frontId: "released" }, yield* OtherDatacenters.none),
      Context.omit(FeatureLevelStore, ThreadStore, SqlClient.SqlClient)
    )
    const client = makeClient(`http://${host}:${port}`)
    const reply = client.call("POST", "/api/v1/statuses", { ...bob, json: { status: "When?", in_reply_to_id: id } })
    assert.match((yield* reply).body.error, /lock/)
    yield* client.ok("DELETE", `/api/x/groups/${group.id}/locks/${id}`, ann)
    assert.strictEqual((yield* reply).status, 200)
  })))

it.effect("with the options of 0.4, the instance announces neither files nor formatting", () =>
  Effect.gen(function*() {
    const answerWith = (options) => {
      const totals = Effect.succeed({ accounts: 1, posts: 2, activeMonth: 1 })
      const routes = InstanceRoutes.routes({ settings: { ...settingsOf({}), options: () => options }, totals })
      return Effect.map(
        routes.find(({ pattern }) => pattern === "/api/v2/instance").handle({}),
        ({ body }) => String(body)
      )
    }
    const released = Struct.omit(Options.defaults, [
      "formatting",
      "post_characters_max",
      "file_kinds",
      "file_megabytes"
    ])
    for (const type of ["application/pdf", "text/markdown"]) {
      assert.include(yield* answerWith(Options.defaults), type)
      assert.notInclude(yield* answerWith(released), type)
    }
  }))
