/** A process is cut off from Postgres while its cell is split, and then writes. */
import { assert, inject, it } from "@effect/vitest"
import * as AdminLayer from "@rookery/cluster/admin/AdminLayer"
import * as Halves from "@rookery/cluster/admin/datacenters/split/Halves"
import * as DatabaseLock from "@rookery/cluster/dependencies/DatabaseLock"
import * as Jobs from "@rookery/observe/Jobs"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as Seal from "@rookery/store/cluster/SplitSeal"
import * as Client from "@rookery/store/db/Client"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { ConfigProvider, Effect, Layer, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as PgBouncer from "./PgBouncer.ts"

const seal = { attempt: "1", from: "a", to: "b", step: "sealed", plan: null } as const
const finished = Effect.andThen(Seal.write(seal), Seal.advance(seal, "open"))
const next = { ...seal, attempt: "2", to: "c" }
const cancelled = Effect.andThen(Seal.write(next), Seal.remove(next))

const write = SqlClient.SqlClient.use((sql) => sql`INSERT INTO cluster_settings VALUES ('late', 'true')`)
const written = SqlClient.SqlClient.use((sql) => sql`SELECT FROM cluster_settings WHERE name = 'late'`)

/** Comes after the split. The pool replaces a session at once, and a real split would wait for that new session. */
const cutOff = SqlClient.SqlClient.use((sql) => sql`
  SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()`)

/** The first statements may still meet a session that has ended. */
const outcomeOf = (statement) =>
  Effect.match(statement, { onSuccess: () => "written", onFailure: reasonOf }).pipe(
    Effect.repeat({ until: (outcome) => /written|split/.test(outcome), times: 10 })
  )

/** The lock's job stops after its first round, so that the write always comes before it. */
const asServer = (url, lost) => (effect) => {
  let rounds = 0
  const lock = DatabaseLock.layer("member", (error) => Effect.sync(() => lost.push(error)))
  const pool = Client.layer({ url: Redacted.make(url), maxConnections: 3, applicationName: "rookery front" })
  return Effect.provide(effect, Layer.provideMerge(lock, pool)).pipe(
    Effect.provideService(Jobs.AroundRounds, (_, round) => rounds++ === 0 ? round : Jobs.idle(Effect.never))
  )
}

it.live.each([
  ["Postgres", "sealed", Seal.write(seal), "this database is sealed"],
  ["Postgres", "split", finished, "the cell was split"],
  ["Postgres", "split, and a later split was cancelled", Effect.andThen(finished, cancelled), "the cell was split"],
  ["PgBouncer", "split", finished, "the cell was split"]
])(
  "a server writes nothing through %s after its cell was %s",
  ([route, , meanwhile, reason]) =>
    Effect.gen(function*() {
      const [direct, lost] = [yield* TestCluster.database(inject("postgresUrl")), []]
      const url = route === "PgBouncer" ? yield* PgBouncer.start(direct) : direct
      yield* asServer(url, lost)(Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        assert.deepStrictEqual(yield* Halves.at(url)(Halves.otherSessions), ["rookery front still uses the database"])
        yield* Halves.at(direct)(Effect.andThen(meanwhile, cutOff))
        const reserved = Effect.scoped(Effect.flatMap(sql.reserve, (one) => one.executeRaw("SELECT 1", [])))
        for (const statement of [write, sql.withTransaction(write), reserved]) {
          assert.include(yield* outcomeOf(statement), reason)
        }
        assert.isTrue(lost[0].isSplit)
        assert.isEmpty(yield* Halves.at(direct)(written))
        yield* Halves.at(direct)(Halves.awaitNone(Halves.otherSessions, 10))
      }))
    })
)

it.live("a server that started after a split goes on, also after a cancelled one", () =>
  Effect.gen(function*() {
    const [url, lost] = [yield* TestCluster.database(inject("postgresUrl")), []]
    yield* Halves.at(url)(finished)
    yield* asServer(url, lost)(Effect.gen(function*() {
      yield* Halves.at(url)(Effect.andThen(cancelled, cutOff))
      assert.deepStrictEqual([yield* outcomeOf(write), lost], ["written", []])
    }))
  }))

it.live("a command writes nothing after its cell was split", () =>
  Effect.gen(function*() {
    const url = yield* TestCluster.database(inject("postgresUrl"))
    const command = Effect.andThen(Halves.at(url)(Effect.andThen(finished, cutOff)), outcomeOf(write))
    const settings = ConfigProvider.layer(ConfigProvider.fromUnknown({ DATABASE_URL: url }))
    assert.include(yield* Effect.provide(AdminLayer.withAnyShardCount(command), settings), "the cell was split")
  }))
