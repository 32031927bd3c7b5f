/** Describes a database for a backup. It reads the catalog, so a new table needs no change here. */
import { Effect, Schema } from "effect"
import { SqlClient } from "effect/sql"

/** What a restore must know besides the rows. Tables and indexes come from the migrations up to `schema`. */
export const Layout = Schema.Struct({
  /** The newest migration, such as `0050_own_accounts`. */
  schema: Schema.String,
  tables: Schema.Array(Schema.Struct({ name: Schema.String, columns: Schema.Array(Schema.String) })),
  partitions: Schema.Array(Schema.Struct({ name: Schema.String, table: Schema.String, bounds: Schema.String })),
  sequences: Schema.Array(Schema.Struct({ name: Schema.String, value: Schema.String })),
  /** Definitions in SQL. Migrations alone do not give them: several datacenters replace functions and add triggers. */
  functions: Schema.Array(Schema.String),
  triggers: Schema.Array(Schema.Struct({ name: Schema.String, table: Schema.String, definition: Schema.String }))
})
export type Layout = typeof Layout.Type

/** Rows of one table. `json` is an array of rows. Each row is an array with the text of each column, or null. */
export interface Rows {
  readonly table: string
  readonly json: string
}

/** Quotes a name for SQL. */
export const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`

/** Condition for a row of the catalog: the object is in our schema, and no extension owns it. */
export const isOurs = (
  oid: string,
  namespace: string
): string => `${namespace} = (SELECT oid FROM pg_namespace WHERE nspname = current_schema())
   AND ${oid} NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e')`

/** Query for the tables, without their partitions. */
export const allTables = `SELECT oid, relname FROM pg_class WHERE ${
  isOurs("oid", "relnamespace")
} AND relkind IN ('r', 'p') AND NOT relispartition`

/**
 * Leaves out Effect's list of running processes, the unfinished copy of a month that is being archived, the last look at
 * the clock, and the notes on the last backup of this database. Unlogged tables may be lost at any time, and a replica
 * cannot read them.
 */
const dataTables = `${allTables} AND relpersistence = 'p'
  AND relname !~ '^(cluster_(runners|locks|runner_migrations)|posts_.*_packed|last_backup|backup_schedule|clock_state)$'`

export interface Table {
  readonly name: string
  /** Without generated columns. */
  readonly columns: ReadonlyArray<string>
  readonly types: ReadonlyArray<string>
}

/** Reads the tables that a backup contains. */
export const readTables = Effect.flatMap(SqlClient.SqlClient, (sql) => sql<Table>`
    SELECT t.relname::text AS name, array_agg(a.attname::text ORDER BY a.attnum) AS columns,
      array_agg(format_type(a.atttypid, a.atttypmod) ORDER BY a.attnum) AS types
    FROM (${sql.literal(dataTables)}) t
    JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''
    GROUP BY t.relname ORDER BY t.relname`)

/** Reads the triggers of these tables. */
export const readTriggers = Effect.flatMap(SqlClient.SqlClient, (sql) => sql<Layout["triggers"][number]>`
    SELECT g.tgname::text AS name, t.relname::text AS "table", pg_get_triggerdef(g.oid, true) AS definition
    FROM pg_trigger g JOIN (${sql.literal(dataTables)}) t ON t.oid = g.tgrelid WHERE NOT g.tgisinternal ORDER BY 2, 1`)

/** Reads the layout of a database whose newest migration is `schema`. */
export const readLayout = Effect.fnUntraced(function*(schema: string) {
  const sql = yield* SqlClient.SqlClient
  const partitions = yield* sql<Layout["partitions"][number]>`
    SELECT c.relname::text AS name, t.relname::text AS "table", pg_get_expr(c.relpartbound, c.oid) AS bounds
    FROM pg_inherits i JOIN (${
      sql.literal(dataTables)
    }) t ON t.oid = i.inhparent JOIN pg_class c ON c.oid = i.inhrelid ORDER BY 1`
  const sequences = yield* sql<Layout["sequences"][number]>`
    SELECT sequencename::text AS name, last_value::text AS value FROM pg_sequences
    WHERE schemaname = current_schema() AND last_value IS NOT NULL ORDER BY 1`
  // Without the name of the schema, since the restored database may use another one.
  const functions = yield* sql<{ definition: string }>`
    SELECT regexp_replace(pg_get_functiondef(oid), 'FUNCTION [^.]+[.]', 'FUNCTION ') AS definition FROM pg_proc
    WHERE ${sql.literal(isOurs("oid", "pronamespace"))} AND prokind = 'f' ORDER BY 1`
  return {
    schema,
    tables: (yield* readTables).map(({ columns, name }) => ({ name, columns })),
    partitions,
    sequences,
    functions: functions.map(({ definition }) => definition),
    triggers: yield* readTriggers
  } satisfies Layout
})

/**
 * Settings for the session of a backup or a restore: no time limits, and texts of values that every server reads in the
 * same way.
 */
export const sessionSettings: ReadonlyArray<string> = [
  "statement_timeout = 0",
  "transaction_timeout = 0",
  "idle_in_transaction_session_timeout = 0",
  "idle_session_timeout = 0",
  "datestyle = ISO",
  "intervalstyle = postgres",
  "extra_float_digits = 3",
  "bytea_output = hex"
]

/** Runs statements without parameters, one after the other. */
export const runAll = (statements: ReadonlyArray<string>) =>
  Effect.flatMap(
    SqlClient.SqlClient,
    (sql) => Effect.forEach(statements, (text) => sql.unsafe(text).unprepared, { discard: true })
  )
