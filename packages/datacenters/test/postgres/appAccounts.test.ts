/** An import fills the tables of an app's people faster than Postgres analyzes them. */
import { assert, it } from "@effect/vitest"
import * as AppAccounts from "@rookery/store/apps/AppAccounts"
import * as ErasedImports from "@rookery/store/erasure/ErasedImports"
import * as ImportWrites from "@rookery/store/imports/ImportWrites"
import { Effect } from "effect"
import { SqlClient, Statement } from "effect/sql"
import * as AppCellStore from "../../src/apps/AppCellStore.ts"
import * as TableRows from "../../src/tables/TableRows.ts"
import * as Database from "./Database.ts"

const app = 1n
const people = Array.from({ length: 600 }, (_, i) => ({ app, externalId: `p${i}`, account: BigInt(i + 1) }))
const some = people.slice(-10)
const ids = some.map(({ externalId }) => externalId)
const accounts = some.map(({ account }) => account)

/** Also counts the rows of earlier transactions that the connection has not reported yet. */
const rowsRead = (sql) =>
  Effect.map(
    sql`SELECT sum(seq_tup_read + idx_tup_fetch)::int AS count FROM pg_stat_xact_user_tables`,
    ([{ count }]) => count
  )

it.live(
  "a lookup of an app's people reads only their rows, in tables without statistics",
  () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const store = AppAccounts.make(sql)
      const cells = yield* AppCellStore.make
      const lookups = {
        accountsOf: store.accountsOf(app, ids),
        actedFor: store.actedFor(some),
        externalIdsOf: store.externalIdsOf(app, accounts),
        known: cells.known(app, ids),
        hasProfiles: cells.hasProfiles(app, ids),
        writable: cells.writable(app, accounts),
        namesOfApp: ImportWrites.namesOfApp(sql, { id: app }, ids),
        erased: ErasedImports.without(sql, accounts.map((author) => ({ author, externalId: "post" })))
      }
      const wasteful = []
      const measure = Effect.fnUntraced(function*(plans) {
        for (const [name, lookup] of Object.entries(lookups)) {
          const before = yield* rowsRead(sql)
          yield* lookup
          const rows = (yield* rowsRead(sql)) - before
          if (rows > 4 * some.length) wasteful.push(`${name}, ${plans}: ${rows} rows`)
        }
      })
      yield* sql.withTransaction(Effect.gen(function*() {
        yield* measure("empty tables")
        yield* sql`
        INSERT INTO accounts (id, shard, username, username_key)
        SELECT n + 1, 1, 'p' || n, 'p' || n FROM generate_series(0, ${people.length - 1}::int) n`
        yield* AppAccounts.link(sql, app, people)
        yield* cells.assign(app, people.map(({ externalId }) => externalId), people.map(() => 0))
        yield* measure("plans for empty tables")
        yield* sql`DISCARD PLANS`
        yield* measure("new plans")
      }))
      assert.deepStrictEqual(wasteful, [])
      assert.deepStrictEqual([...(yield* lookups.accountsOf).values()], accounts)
    }).pipe(Effect.provide(Database.makeLayer())),
  120_000
)

const onOneConnection = (test) => SqlClient.SqlClient.use((sql) => sql.withTransaction(test))

it.live(
  "a page of another cell's rows takes a few statements, and only newer versions count",
  () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const rows = yield* TableRows.make
      const version = (n, changedAt, columns) => {
        const key = { app: 1, id_hash: `h${n}` }
        const row = columns && JSON.stringify({ ...key, ...columns })
        return { key: JSON.stringify(key), row, changedAt: `${changedAt}`, origin: 1, position: `${n + 1}` }
      }
      // Makes the plans while the tables are nearly empty.
      yield* rows.apply(1, "app_accounts", [version(0, 1, {})])
      yield* sql`SELECT FROM replicated_positions()`
      let statements = 0
      const page = Array.from({ length: 200 }, (_, n) => version(n, 5, { external_id: "first", account: n }))
      yield* Effect.provideService(
        rows.apply(1, "app_accounts", page),
        Statement.CurrentTransformer,
        (statement) => Effect.as(Effect.sync(() => statements++), statement)
      )
      assert.isAtMost(statements, 8)
      for (const step of [
        sql`SELECT FROM replicated_positions()`,
        rows.changes("app_accounts", "0"),
        rows.apply(1, "app_accounts", page)
      ]) {
        const [before, , after] = yield* Effect.all([rowsRead(sql), step, rowsRead(sql)])
        assert.isBelow(after - before, 5 * page.length)
      }

      yield* rows.apply(1, "app_accounts", [
        version(0, 4, { external_id: "older", account: 0 }),
        version(1, 6, { external_id: "newer", account: 1 }),
        version(2, 6, { external_id: "fewer columns", unknown: true }),
        version(3, 6, null),
        version(4, 5, null)
      ])
      assert.deepStrictEqual(
        yield* sql`SELECT account::int, external_id FROM app_accounts WHERE account < 5 ORDER BY 1`.values,
        [[0, "first"], [1, "newer"], [2, "fewer columns"], [4, "first"]]
      )
    }).pipe(onOneConnection, Effect.provide(Database.makeLayer())),
  120_000
)
