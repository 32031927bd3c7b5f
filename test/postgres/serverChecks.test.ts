/** Starts on servers that are not like our own: behind a pooler, with another encoding, or with few rights. */
import { assert, describe, it } from "@effect/vitest"
import { awaitPostgres } from "@rookery/cluster/dependencies/AwaitPostgres"
import * as Migrate from "@rookery/cluster/programs/Migrate"
import * as Client from "@rookery/store/db/Client"
import * as ServerChecks from "@rookery/store/db/ServerChecks"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { randomBytes } from "node:crypto"
import { inject } from "vitest"
import * as PgBouncer from "./PgBouncer.ts"
import { queryAt, withDatabase } from "./PostgresGroup.ts"

const serverUrl = inject("postgresUrl")
const once = { attemptsMax: 1, pauseMillis: 0 }
const newName = () => `test_${randomBytes(8).toString("hex")}`

const failureOf = <A, E extends Error>(effect: Effect.Effect<A, E>) =>
  Effect.match(effect, { onSuccess: () => "works", onFailure: ({ message }) => message })

const check = (url: string, which: typeof ServerChecks.requireRights) =>
  failureOf(Effect.provide(which, Client.operatorLayer({ url: Redacted.make(url), applicationName: "test" })))

const create = (kind: "DATABASE" | "ROLE", name: string, options = "") =>
  Effect.acquireRelease(
    queryAt(serverUrl, `CREATE ${kind} ${name} ${options}`),
    () => Effect.orDie(queryAt(serverUrl, `DROP ${kind} ${name} ${kind === "DATABASE" ? "WITH (FORCE)" : ""}`))
  )

describe("PgBouncer", () => {
  it.live("works with its default configuration, and sessions keep their limits", () =>
    Effect.gen(function*() {
      const url = yield* PgBouncer.start(yield* TestCluster.database(serverUrl))
      yield* Migrate.on(url, once, TestCluster.shardsPerGroup)
      const limits = yield* Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const read = sql`
          SELECT current_setting('transaction_timeout') AS transaction, current_setting('statement_timeout') AS statement,
            current_setting('plan_cache_mode') AS plans`
        const first = yield* read
        yield* Effect.scoped(Effect.flatMap(sql.reserve, (connection) => connection.executeRaw("RESET ALL", [])))
        return [...first, ...yield* read]
      }).pipe(Effect.provide(Client.layer({ url: Redacted.make(url), maxConnections: 1, applicationName: "test" })))
      const expected = { transaction: "10s", statement: "10s", plans: "force_generic_plan" }
      assert.deepStrictEqual(limits, [expected, expected])
    }))

  it.live.each([
    ["pool_mode = transaction"],
    ["pool_mode = transaction", "default_pool_size = 1"],
    ["pool_mode = transaction", "server_round_robin = 1"],
    ["pool_mode = statement", "server_round_robin = 1"]
  ].map((lines) => ({ lines })))("is refused with $lines", ({ lines }) =>
    Effect.gen(function*() {
      const url = yield* PgBouncer.start(serverUrl, lines)
      // Opens several connections to the server, if the pool may have them.
      yield* Effect.forEach([1, 2, 3], () => queryAt(url, "SELECT pg_sleep(0.05)::text"), { concurrency: 3 })
      assert.match(yield* failureOf(awaitPostgres(url, once, "test")), /pooler in transaction.*pool_mode = session/)
    }))
})

describe("a database", () => {
  it.live.each(["SQL_ASCII", "LATIN1"])("is refused with the encoding %s", (encoding) =>
    Effect.gen(function*() {
      const name = newName()
      yield* create("DATABASE", name, `ENCODING '${encoding}' LOCALE 'C' LOCALE_PROVIDER libc TEMPLATE template0`)
      const failure = yield* failureOf(Migrate.on(withDatabase(serverUrl, name), once, 127))
      assert.include(failure, `the encoding ${encoding}, and Rookery needs UTF8`)
    }))

  it.live("needs a role that may create tables, and the advice gives it that", () =>
    Effect.gen(function*() {
      const [role, name] = [newName(), newName()]
      yield* create("ROLE", role, "LOGIN PASSWORD 'secret'")
      yield* create("DATABASE", name)
      yield* queryAt(serverUrl, `GRANT ALL PRIVILEGES ON DATABASE ${name} TO ${role}`)
      const url = `postgres://${role}:secret@${new URL(serverUrl).host}/${name}`
      const failure = yield* failureOf(Migrate.on(url, once, 127))
      assert.include(failure, `the role ${role} may not create tables in the schema public`)
      yield* queryAt(withDatabase(serverUrl, name), /GRANT .*/.exec(failure)![0])
      assert.strictEqual(yield* failureOf(Migrate.on(url, once, 127)), "works")
      assert.strictEqual(yield* check(url, ServerChecks.requireRights), "works")
      yield* queryAt(withDatabase(serverUrl, name), "ALTER TABLE rookery_migrations OWNER TO rookery")
      assert.include(yield* check(url, ServerChecks.requireRights), "tables belong to rookery")
    }))

  it.live("is reported before its account numbers run out", () =>
    Effect.gen(function*() {
      const url = yield* TestCluster.database(serverUrl)
      assert.strictEqual(yield* check(url, ServerChecks.requireNumbersLeft), "works")
      yield* queryAt(url, "SELECT setval('accounts_no_seq', 2147483640)")
      assert.include(yield* check(url, ServerChecks.requireNumbersLeft), "accounts_no_seq has only 7 numbers left")
    }))
})
