/** A failover empties the change log, which is unlogged, before the server has read it. */
import { assert, it } from "@effect/vitest"
import { eventually } from "@rookery/testkit/runner/Waiting"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { ask, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import * as Visitors from "../faults/Visitors.ts"
import * as Group from "./PostgresGroup.ts"

/** Below the shortest lifetime of an entry, so that expiry cannot pass the test. */
const millisMax = 20_000

it.live("plain SQL reaches the caches from just before a failover, and after it", () =>
  Effect.gen(function*() {
    const { primary, standbys: [standby] } = yield* Group.start({ standbys: ["s1"] })
    const env = { DATABASE_URL: Group.urlOfAll([primary, standby]), WEB_APP: "false", RATE_LIMITS: "off" }
    const { one, url } = yield* startOne(yield* Program.folder, env)
    const [ann, bob] = yield* Effect.provide(Visitors.populate(2, 2), TestCluster.withoutActors(primary.url))
    const [kept, deleted] = yield* Effect.forEach(["kept", "deleted"], (text) => Visitors.post(ann, url, text))
    const statuses = Effect.forEach(
      [[ann, kept], [bob, kept], [bob, deleted]] as const,
      ([{ token }, id]) => Effect.map(ask(`${url}/api/v1/statuses/${id}`, token), ({ status }) => status)
    )
    const become = (expected) => eventually(statuses, (all) => all.join() === expected.join(), millisMax)
    yield* become([200, 200, 200])

    one.kill("SIGSTOP")
    yield* Effect.all([
      primary.query("UPDATE oauth_tokens SET revoked_at = now() WHERE account = 1"),
      primary.query(`UPDATE posts SET deleted_at = now() WHERE id = ${deleted}`),
      Group.caughtUp(standby, primary),
      primary.kill,
      standby.promote,
      Effect.map(standby.query("SELECT FROM cache_changes"), (rows) => assert.isEmpty(rows))
    ]).pipe(Effect.ensuring(Effect.sync(() => one.kill("SIGCONT"))))
    yield* become([401, 200, 404])

    yield* standby.query(`UPDATE posts SET deleted_at = now() WHERE id = ${kept}`)
    yield* become([401, 404, 404])
  }), 240_000)
