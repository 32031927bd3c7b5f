/** Copies rows from the restored backup into the present database, as each table's `returns` in the catalogue says. */
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import * as Catalog from "../../catalog/Catalog.ts"
import type { Return } from "../../catalog/Table.ts"
import { hasRow } from "../../db/Lookups.ts"
import { int8s, type Sql } from "../../db/Statement.ts"
import { fetchAll } from "../Dump.ts"
import { quoted, readTables, sessionSettings, type Table } from "../Layout.ts"
import { type Databases, type Plan, returning } from "./Plan.ts"

/** By default, what a move would copy returns with its owner, and with the account that it is about. */
const returnOf = ({ moved, owner, personal, returns }: Catalog.Entry): Return | undefined => {
  const copied = personal.filter(({ move }) => move === "copied").map(({ column }) => column)
  if (returns !== undefined || copied.length === 0) return returns
  return { accounts: copied.includes("target") ? `${owner} target` : owner!, ...moved?.where && { only: moved.where } }
}

const rules: ReadonlyMap<string, Return> = new Map(Catalog.entries.flatMap((entry) => {
  const rule = returnOf(entry)
  return rule === undefined ? [] : [[entry.name, rule]]
}))

const depthOf = (table: string): number =>
  table === "accounts" ? 0 : table === "posts" ? 1 : 1 + depthOf(rules.get(table)!.after ?? "posts")

/** The tables in the order in which they are copied. */
export const tables: ReadonlyArray<string> = [...rules.keys()].sort((a, b) => depthOf(a) - depthOf(b))

/** Makes the tables `returning_accounts` and `returning_posts`, which the rules of the catalogue may read. */
export const createReturning = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, plan: Plan) {
  for (const kind of ["accounts", "posts"] as const) {
    const table = sql(`returning_${kind}`)
    yield* sql`CREATE UNLOGGED TABLE ${table} (id bigint PRIMARY KEY)`
    yield* sql`INSERT INTO ${table} SELECT unnest(${
      int8s(returning<Plan[typeof kind][number]>(plan[kind]).map(({ id }) => id))
    })`
    yield* sql`ANALYZE ${table}`
  }
})

const wordsOf = (columns = ""): ReadonlyArray<string> => Catalog.wordsOf(columns)

/** Selects the backup's rows that name something that returns. */
export const rowsToReturn = (table: string): string => {
  const { accounts, also, only = "true", posts } = rules.get(table)!
  const names = [
    ...wordsOf(accounts).map((column) => `${column} IN (TABLE returning_accounts)`),
    ...wordsOf(posts).map((column) => `${column} IN (TABLE returning_posts)`),
    ...also === undefined ? [] : [also]
  ]
  // With OR, Postgres would scan a large list again for each row.
  const selects = names.map((name) => `SELECT ctid AS address, * FROM ${quoted(table)} WHERE ${name} AND ${only}`)
  return selects.length === 1 ? selects[0]! : `SELECT DISTINCT ON (address) * FROM (${selects.join(" UNION ALL ")}) r`
}

/** A row of `accounts` or `posts` need not exist before itself. */
const namesExist = ({ accounts, posts }: Return): ReadonlyArray<string> => [
  ...wordsOf(accounts).filter((column) => column !== "id").map((column) => hasRow("accounts", `id = r.${column}`)),
  ...wordsOf(posts).filter((column) => column !== "id").map((column) =>
    `(r.${column} IS NULL OR ${hasRow(`post_by_id(r.${column})`, "deleted_at IS NULL")})`
  )
]

/** An account gets a new local number, since another account may have its former one. */
const valueOf = (column: string, { set }: Return): string =>
  set?.[column] ??
    (column.endsWith("_no") ? `(SELECT no FROM accounts WHERE id = r.${column.slice(0, -3)})` : `r.${quoted(column)}`)

const insertInto = ({ columns, name }: Table, rule: Return): string => `
  INSERT INTO ${quoted(name)} AS t (${columns.map(quoted).join(", ")}) OVERRIDING SYSTEM VALUE
  SELECT ${columns.map((column) => valueOf(column, rule)).join(", ")}
  FROM jsonb_populate_recordset(NULL::${quoted(name)}, $1::text::jsonb) r
  WHERE ${[...namesExist(rule), rule.where ?? "true"].join(" AND ")}
  ON CONFLICT ${rule.onConflict ?? "DO NOTHING"}`

/** For the rest of the transaction, which waits while the other database works, or while files are copied. */
export const withoutTimeLimits = (sql: SqlClient.SqlClient): Sql<void> =>
  Effect.forEach(sessionSettings, (setting) => sql.unsafe(`SET LOCAL ${setting}`), { discard: true })

/** Both databases need {@link createReturning}. */
export const copy = Effect.fnUntraced(function*({ backup, present }: Databases, name: string) {
  const layout = yield* Effect.provideService(readTables, SqlClient.SqlClient, present)
  const insert = insertInto(layout.find((table) => table.name === name)!, rules.get(name)!)
  yield* backup.withTransaction(Effect.gen(function*() {
    yield* withoutTimeLimits(backup)
    const rows = `SELECT to_json(r)::text AS value FROM (${rowsToReturn(name)}) r`
    yield* backup.unsafe(`DECLARE returning_rows NO SCROLL CURSOR FOR ${rows}`).unprepared
    yield* Stream.runForEach(
      fetchAll(backup, "returning_rows"),
      (page) => present.unsafe(insert, [`[${page.join()}]`]).unprepared
    )
  }))
})
