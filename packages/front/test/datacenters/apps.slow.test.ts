/** Tests that every datacenter takes an app's keys and signed tokens, and can revoke them. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import * as Apps from "../fixtures/Apps.ts"
import { type Datacenter, withDatacenters } from "../fixtures/DatacentersFixture.ts"
import { eventually } from "../fixtures/FrontFixture.ts"
import * as Staff from "../fixtures/Staff.ts"
import * as Streams from "../fixtures/Streams.ts"

it.live(
  "an app's datacenter owns its accounts, wherever they are first used",
  () =>
    withDatacenters(Effect.fnUntraced(function*({ all }) {
      const [east, west, south] = all as [Datacenter, Datacenter, Datacenter]
      const app = yield* Apps.add(west.client, yield* Staff.member(west.client, west.sql, "olga", "owner"), "Recipes")
      const token = yield* Apps.sign(app.signing, "7", { preferred_username: "ann" })
      const firsts = yield* Effect.forEach([...all, ...all], ({ client }) => client.ok("GET", Apps.mePath, { token }), {
        concurrency: "unbounded"
      })
      const ann = yield* app.person("7")
      for (const one of firsts) assert.deepInclude(one, { id: ann.id, username: "ann" })
      assert.lengthOf(yield* west.sql`SELECT FROM accounts WHERE id = ${BigInt(ann.id)} AND NOT remote`, 1)

      const stream = yield* Streams.socket(south.client.base, "/api/v1/streaming/user", { protocol: token })
      assert.strictEqual((yield* east.client.post(ann, "Soup")).account.id, ann.id)
      yield* Streams.events(stream, "update", 1)

      // An owner who lives elsewhere revokes the copy there.
      const away = yield* Staff.member(east.client, east.sql, "otto", "owner")
      yield* eventually(away.get("/api/x/admin/apps"), (apps) => apps[0]?.keys.length === 2)
      const made = yield* east.client.ok("POST", `${app.path}/keys`, { token: away.token, json: { kind: "server" } })
      yield* east.client.ok("DELETE", `${app.path}/keys/${app.signing.id}`, { token: away.token })
      assert.strictEqual((yield* Streams.ended(stream)).code, 1008)
      assert.strictEqual((yield* south.client.call("GET", Apps.mePath, { token })).status, 401)
      yield* eventually(
        south.client.call("GET", Apps.mePath, { token: `${made.secret}:7` }),
        ({ body }) => body.id === ann.id
      )
    })),
  120_000
)
