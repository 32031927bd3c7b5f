/** Replaces a database with the rows of a backup. Run it in one transaction, while no server uses the database. */
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { migrate, migrateTo } from "../db/Migrate.ts"
import * as OnlineChanges from "../db/online/OnlineChanges.ts"
import { partitionOptions, schemaLock } from "../db/Partitions.ts"
import { texts } from "../db/Statement.ts"
import { sharedHolder } from "../ids/MachineRanges.ts"
import { renumberChanges } from "../search/SearchIndex.ts"
import {
  allTables,
  isOurs,
  type Layout,
  quoted,
  readTables,
  readTriggers,
  type Rows,
  runAll,
  sessionSettings,
  type Table
} from "./Layout.ts"
import { markRestored } from "./Restored.ts"

/** Whether a restore would destroy something: accounts, or the tables of another program. */
export const hasData = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const names = (yield* readTables).map(({ name }) => name)
  return names.includes("rookery_migrations")
    ? (yield* sql`SELECT 1 FROM accounts LIMIT 1`).length > 0
    : names.length > 0
})

const dropEverything = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const drops = yield* sql.unsafe<{ text: string }>(`
    SELECT format('DROP TABLE IF EXISTS %I CASCADE', relname) AS text, 2 AS step FROM (${allTables}) t
    UNION ALL SELECT format('DROP FUNCTION IF EXISTS %s CASCADE', oid::regprocedure), 1 FROM pg_proc
      WHERE ${isOurs("oid", "pronamespace")} AND prokind = 'f'
    UNION ALL SELECT format('DROP SEQUENCE IF EXISTS %I', relname), 3 FROM pg_class WHERE ${
      isOurs("oid", "relnamespace")
    } AND relkind = 'S'
    ORDER BY step`)
  yield* runAll(drops.map(({ text }) => text))
})

/**
 * Drops foreign keys and secondary indexes, so that rows load fast and in any order. Returns the statements that create
 * them again.
 */
const dropKeysAndIndexes = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const found = yield* sql.unsafe<{ drop: string; create: string }>(`
    SELECT format('DROP INDEX %s', indexrelid::regclass) AS "drop", replace(pg_get_indexdef(indexrelid), ' ON ONLY ', ' ON ') AS "create"
    FROM pg_index JOIN (${allTables}) t ON t.oid = indrelid WHERE indexrelid NOT IN (SELECT conindid FROM pg_constraint)
    UNION ALL
    SELECT format('ALTER TABLE %I DROP CONSTRAINT %I', relname, conname),
      format('ALTER TABLE %I ADD CONSTRAINT %I %s', relname, conname, pg_get_constraintdef(c.oid))
    FROM pg_constraint c JOIN (${allTables}) t ON t.oid = conrelid WHERE contype = 'f' AND conparentid = 0`)
  yield* runAll(found.map(({ drop }) => drop))
  return found.map(({ create }) => create)
})

/**
 * Transaction ids mean nothing on another server, so they become 0. These tables keep theirs until `renumberChanges`
 * has read them.
 */
const keepsTransactionIds = new Set(["post_changes", "search_progress"])

/** The statement that inserts {@link Rows} with the columns `saved`. */
const insertInto = ({ columns, name, types }: Table, saved: ReadonlyArray<string>): string => {
  const shared = columns.filter((column) => saved.includes(column))
  const values = shared.map((column) => {
    const type = types[columns.indexOf(column)]!
    return type === "xid8" && !keepsTransactionIds.has(name) ? "'0'::xid8" : `(r ->> ${saved.indexOf(column)})::${type}`
  })
  return `INSERT INTO ${quoted(name)} (${shared.map(quoted).join(", ")}) OVERRIDING SYSTEM VALUE
    SELECT ${values.join(", ")} FROM jsonb_array_elements($1::text::jsonb) r`
}

/** The backup lacks the copy of a month that was being archived. That month starts again. */
const forgetUnfinishedArchive = [
  "DELETE FROM past_chunks WHERE part IN (SELECT id FROM past_parts WHERE NOT live)",
  "DELETE FROM past_parts WHERE NOT live",
  "DELETE FROM past_changes"
]

/**
 * The processes that ran during the backup do not use this database. With their leases, it would keep what only their
 * release needs. The high waters stay, so no id is used twice.
 */
const endLeases = `UPDATE machine_leases SET holder = NULL, expires_at = 0 WHERE holder <> '${sharedHolder}'`

/**
 * Builds the schema of the backup, loads the rows, and migrates to the schema of this version. `onIndexed` gets the
 * share of finished indexes. Returns the tables and columns that it left out because no migration creates them: an
 * operator had added them.
 */
export const load = Effect.fnUntraced(
  function*<E, R>(layout: Layout, rows: Stream.Stream<Rows, E, R>, onIndexed: (share: number) => void) {
    const sql = yield* SqlClient.SqlClient
    yield* runAll([...sessionSettings, "check_function_bodies = off"].map((setting) => `SET LOCAL ${setting}`))
    yield* sql`SELECT pg_advisory_xact_lock(${schemaLock})`
    yield* dropEverything
    yield* migrateTo(layout.schema)

    const tables = new Map((yield* readTables).map((table) => [table.name, table]))
    const isKnown = ({ table }: { readonly table: string }) => tables.has(table)
    const keysAndIndexes = yield* dropKeysAndIndexes
    yield* runAll([
      ...(yield* readTriggers).map(({ name, table }) => `DROP TRIGGER ${quoted(name)} ON ${quoted(table)}`),
      // Some migrations insert rows.
      ...[...tables.keys()].map((name) => `DELETE FROM ${quoted(name)}`),
      ...layout.partitions.filter(isKnown).map(({ bounds, name, table }) =>
        `CREATE TABLE ${quoted(name)} PARTITION OF ${quoted(table)} ${bounds} ${partitionOptions}`
      ),
      ...layout.functions
    ])

    const savedColumns = new Map(layout.tables.map(({ columns, name }) => [name, columns]))
    yield* Stream.runForEach(
      Stream.filter(rows, isKnown),
      ({ json, table }) => sql.unsafe(insertInto(tables.get(table)!, savedColumns.get(table)!), [json]).unprepared
    )
    yield* sql`
    SELECT setval(to_regclass(quote_ident(name)), value::bigint)
    FROM unnest(${texts(layout.sequences.map(({ name }) => name))}, ${
      texts(layout.sequences.map(({ value }) => value))
    }) s (name, value)`

    const last = [
      ...keysAndIndexes,
      ...layout.triggers.filter(isKnown).map(({ definition }) => definition),
      ...(tables.has("past_parts") ? forgetUnfinishedArchive : []),
      endLeases,
      `ANALYZE ${[...tables.keys()].map(quoted).join(", ")}`
    ]
    for (const [index, statement] of last.entries()) {
      yield* runAll([statement])
      onIndexed((index + 1) / last.length)
    }
    yield* migrate
    yield* OnlineChanges.finishWhileLocked(sql, "all tables")
    yield* renumberChanges(sql)
    yield* markRestored

    return layout.tables.flatMap(({ columns, name }) => {
      const known = tables.get(name)?.columns
      return known === undefined
        ? [name]
        : columns.filter((column) => !known.includes(column)).map((column) => `${name}.${column}`)
    })
  }
)
