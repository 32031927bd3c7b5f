/** Backs up a test's database, and restores it over itself. */
import { assert } from "@effect/vitest"
import { Effect, Layer, Stream } from "effect"
import { SqlClient } from "effect/sql"
import * as Dump from "../../src/backup/Dump.ts"
import * as LaterChanges from "../../src/backup/later/LaterChanges.ts"
import { runAll } from "../../src/backup/Layout.ts"
import { load } from "../../src/backup/Load.ts"
import { makeOperatorLayer } from "../Database.ts"

export const inNewDatabase = (effect) => Effect.provide(effect, Layer.fresh(makeOperatorLayer()))

export const values = (text: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => Effect.map(sql.unsafe(text).values, (rows) => rows.flat()))

export const has = (text: string, expected: ReadonlyArray<unknown>) =>
  Effect.map(values(text), (found) => assert.deepStrictEqual(found, expected, text))

export const backUp = Effect.scoped(Effect.gen(function*() {
  const { layout, rows } = yield* Dump.open
  return { layout, rows: Stream.fromIterable(yield* Stream.runCollect(rows)), backupAt: Date.now() }
}))

/** Returns the kinds that have a count. */
export const restore = Effect.fnUntraced(function*({ backupAt, layout, rows }, isExact = false) {
  const sql = yield* SqlClient.SqlClient
  const { kept } = yield* sql.withTransaction(
    LaterChanges.keepAcross(load(layout, rows, () => {}), { backupAt, isExact })
  )
  return kept && Object.fromEntries(Object.entries(kept.counts).filter(([, count]) => count > 0))
})

export const setPassword = (who, hash: string) =>
  runAll([`UPDATE accounts SET password_hash = '${hash}' WHERE id = ${who.id}`])
export const addKey = (id: string) => runAll([`INSERT INTO app_keys VALUES ('${id}', 1, 'server', '', '')`])
