/** Stops the synchronous standby under a pool, and checks that no write succeeds that a failover would lose. */
import { assert, layer } from "@effect/vitest"
import { awaitPostgres } from "@rookery/cluster/dependencies/AwaitPostgres"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as Client from "@rookery/store/db/Client"
import { Context, Effect, Fiber, Layer, Redacted, References } from "effect"
import { SqlClient } from "effect/sql"
import * as Group from "./PostgresGroup.ts"

const make = Effect.gen(function*() {
  const { primary, standbys } = yield* Group.start({ standbys: ["s1"] })
  yield* primary.query("CREATE ROLE app LOGIN PASSWORD 'secret'")
  yield* primary.query("CREATE TABLE likes (id int PRIMARY KEY)")
  yield* primary.query("GRANT ALL ON likes TO app")
  yield* primary.set({ synchronous_standby_names: "s1" })
  const url = `postgres://app:secret@127.0.0.1:${primary.port}/postgres`
  return { primary, standby: standbys[0]!, url }
})

class Servers extends Context.Service<Servers, Effect.Success<typeof make>>()("Servers") {}

const settingsOf = (url: string) => ({ url: Redacted.make(url), maxConnections: 4, applicationName: "durable" })

const poolOf = (pool: ReturnType<typeof Client.layer>) =>
  Effect.map(Layer.build(pool), Context.get(SqlClient.SqlClient))

const like = (sql: SqlClient.SqlClient, id: number) => sql`INSERT INTO likes VALUES (${id}) ON CONFLICT DO NOTHING`

/** Starts a write, and ends when Postgres shows that it waits for the standby. */
const startWaiting = <A, E>(primary: Group.Server, write: Effect.Effect<A, E>) =>
  Effect.gen(function*() {
    const [before] = yield* primary.query<{ now: string }>("SELECT clock_timestamp()::text AS now")
    const waiting = `FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query = 'COMMIT' AND query_start > '${
      before!.now
    }'`
    const fiber = yield* Effect.forkChild(write)
    yield* Group.until(
      Effect.map(primary.holds(`EXISTS (SELECT ${waiting})`), (waits) => waits || fiber.pollUnsafe() !== undefined)
    )
    assert.isUndefined(fiber.pollUnsafe(), "the write did not wait for the standby")
    return { fiber, cancel: primary.query(`SELECT pg_cancel_backend(pid) ${waiting}`) }
  })

layer(Layer.effect(Servers, make), { excludeTestServices: true })(
  "while the synchronous standby is unavailable",
  (it) => {
    for (const [id, name, pool] of [[1, "a server", Client.layer], [2, "a command", Client.operatorLayer]] as const) {
      it.effect(`a cancelled commit of ${name} fails, and its repeats wait until the standby has the row`, () =>
        Effect.gen(function*() {
          const { primary, standby, url } = yield* Servers
          const sql = yield* poolOf(pool(settingsOf(url)))
          yield* standby.stop
          const first = yield* startWaiting(primary, like(sql, id))
          yield* first.cancel
          assert.include(reasonOf(yield* Effect.flip(Fiber.join(first.fiber))), "standbys do not confirm")
          assert.isTrue(yield* primary.holds(`EXISTS (SELECT FROM likes WHERE id = ${id})`))
          const repeats = [
            yield* startWaiting(primary, like(sql, id)),
            yield* startWaiting(primary, sql.withTransaction(sql`SELECT FROM likes WHERE id = ${id}`))
          ]
          yield* standby.start
          for (const { fiber } of repeats) yield* Fiber.join(fiber)
          yield* Group.until(standby.holds(`EXISTS (SELECT FROM likes WHERE id = ${id})`))
        }))
    }

    it.effect("a write that is given up stays invisible, and commands do not start", () =>
      Effect.gen(function*() {
        const { primary, standby, url } = yield* Servers
        const sql = yield* poolOf(Client.operatorLayer(settingsOf(url)))
        yield* standby.stop
        yield* Fiber.interrupt((yield* startWaiting(primary, like(sql, 3))).fiber)
        const refusal = yield* Effect.flip(awaitPostgres(url, { attemptsMax: 1, pauseMillis: 0 }, "test")).pipe(
          Effect.provideService(References.MinimumLogLevel, "Error")
        )
        assert.match(refusal.message, /standbys do not confirm commits.*synchronous_standby_names/)
        assert.isFalse(yield* primary.holds("EXISTS (SELECT FROM likes WHERE id = 3)"))
        yield* standby.start
      }))

    it.effect("a server process does not read a commit that a restart of the primary has made visible", () =>
      Effect.gen(function*() {
        const { primary, standby, url } = yield* Servers
        const { probe, sql } = yield* Client.makeWatched(settingsOf(url))
        yield* probe
        yield* standby.stop
        const write = yield* startWaiting(primary, like(yield* poolOf(Client.layer(settingsOf(url))), 4))
        yield* primary.kill
        yield* Effect.flip(Fiber.join(write.fiber))
        yield* primary.start
        assert.isTrue(yield* primary.holds("EXISTS (SELECT FROM likes WHERE id = 4)"))
        const read = yield* Effect.forkChild(sql`SELECT id FROM likes WHERE id = 4`)
        assert.include(reasonOf(yield* Effect.flip(probe)), "standbys do not confirm")
        assert.isUndefined(read.pollUnsafe())
        yield* standby.start
        assert.deepStrictEqual(yield* Fiber.join(read), [{ id: 4 }])
      }))

    it.effect("a write is one statement again once the operator no longer asks for it", () =>
      Effect.gen(function*() {
        const { primary, standby, url } = yield* Servers
        yield* standby.stop
        yield* primary.set({ synchronous_standby_names: "" })
        const sql = yield* poolOf(Client.layer({ ...settingsOf(url), maxConnections: 1 }))
        yield* like(sql, 5)
        const sent = yield* sql<
          { statement: string }
        >`SELECT statement FROM pg_prepared_statements ORDER BY prepare_time`
        assert.deepStrictEqual(sent.map(({ statement }) => statement.split(" ")[0]), ["INSERT", "SELECT"])
      }))
  }
)
