/** Checks that the end of a cluster member is detected through the database session that holds its lock. */
import { assert, describe, it } from "@effect/vitest"
import * as DatabaseLock from "@rookery/cluster/dependencies/DatabaseLock"
import * as MemberExits from "@rookery/cluster/sharding/MemberExits"
import * as Client from "@rookery/store/db/Client"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect, Exit, Layer, Redacted, Scope } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"

const database = TestDatabase.make({ serverUrl: inject("postgresUrl"), template: "empty", migrate: () => Effect.void })

const join = (url: string, scope: Scope.Scope) => {
  const client = Client.layer({ url: Redacted.make(url), maxConnections: 2, applicationName: "member ends test" })
  return Layer.buildWithScope(
    Layer.provideMerge(DatabaseLock.layer("member", () => Effect.void), Layer.fresh(client)),
    scope
  )
}

describe("MemberExits", () => {
  it.live(
    "reports a member that leaves or loses its session once, and ignores members that join",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const url = yield* database
        const own = yield* Effect.scope
        const watcher = yield* join(url, own)
        const here = <A, E>(effect: Effect.Effect<A, E, SqlClient.SqlClient>) => Effect.provideContext(effect, watcher)
        const look = here(MemberExits.makeLook())
        const guest = yield* Scope.make()
        yield* join(url, guest)
        assert.isFalse(yield* look)
        const before = yield* here(DatabaseLock.memberSessions)
        assert.strictEqual(before.size, 2)
        yield* join(url, own)
        assert.isFalse(yield* look)
        yield* Scope.close(guest, Exit.void)
        yield* Effect.repeat(look, { until: (isMissed) => isMissed })
        assert.isFalse(yield* look)
        const third = [...yield* here(DatabaseLock.memberSessions)].find((session) => !before.has(session))!
        yield* here(
          Effect.flatMap(SqlClient.SqlClient, (sql) => sql`SELECT pg_terminate_backend(${Number(third.split(" ")[0])})`)
        )
        yield* Effect.repeat(look, { until: (isMissed) => isMissed })
      })),
    20_000
  )
})
