/** Inserts a row into any table, with values from the columns' types. So a new table or column needs no fixture. */
import { allTables, quoted } from "@rookery/store/backup/Layout"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

interface Column {
  readonly table: string
  readonly name: string
  readonly type: string
  readonly isGenerated: boolean
  readonly defaultValue: string | null
  readonly refersToAccounts: boolean
}

export const readColumns = SqlClient.SqlClient.use((sql) => sql<Column>`
  SELECT relname::text AS "table", attname::text AS name, format_type(atttypid, NULL) AS type,
    attgenerated <> '' AS "isGenerated", pg_get_expr(adbin, adrelid) AS "defaultValue",
    EXISTS (SELECT FROM pg_constraint WHERE conrelid = t.oid AND attnum = ANY(conkey) AND confrelid = 'accounts'::regclass)
      AS "refersToAccounts"
  FROM (${sql.literal(allTables)}) t JOIN pg_attribute ON attrelid = t.oid AND attnum > 0 AND NOT attisdropped
  LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum`)

/** The value of every number, and so the id of the account that all sample rows refer to. */
export const sampleId = 7000

const samples = {
  text: "sample",
  bytea: "sample",
  json: '["sample"]',
  jsonb: '["sample"]',
  inet: "192.0.2.1",
  date: "2026-01-01",
  "timestamp with time zone": "2026-01-01T00:00:00Z"
}

/** Differs from the column's default, so that a copy which omits the column shows. */
const sampleOf = ({ defaultValue, type }: Column): string => {
  if (type === "boolean") return String(defaultValue !== "true")
  return type.endsWith("[]") ? `{${sampleId}}` : samples[type] ?? String(sampleId)
}

/** Turns off triggers and foreign keys, since the rows make no sense together. */
export const withoutTriggers = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  SqlClient.SqlClient.use((sql) =>
    sql.withTransaction(Effect.andThen(sql`SET LOCAL session_replication_role = replica`, effect))
  )

/** `given` has SQL expressions that replace sample values. */
export const insert = (all: ReadonlyArray<Column>, table: string, given: Record<string, string | number>) => {
  const columns = all.filter((column) => column.table === table && !column.isGenerated)
  const names = columns.map(({ name }) => quoted(name))
  const values = columns.map((column) => given[column.name] ?? `'${sampleOf(column)}'`)
  const statement = `INSERT INTO ${table} (${names.join()}) OVERRIDING SYSTEM VALUE VALUES (${values.join()})`
  return withoutTriggers(SqlClient.SqlClient.use((sql) => sql.unsafe(statement)))
}
