/** Reads and applies the changes of replicated tables. The migration `0057_replicated_tables` records them. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { quoted } from "@rookery/store/backup/Layout"
import { uniqueLookup } from "@rookery/store/db/Lookups"
import { int2s, int8s, operation, texts } from "@rookery/store/db/Statement"
import * as Secrets from "@rookery/store/secrets/Secrets"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { rowsMax, type Version } from "../messages/requests/TableRequests.ts"
import type { Cursor } from "../restrictions/Restrictions.ts"

/** A page ends before the row that would begin after this many bytes. With the largest row, it fits into a message. */
const pageBytesMax = 150_000

export interface TableRows {
  /** For each table of this version, the position up to which the changes of a datacenter are applied. */
  readonly cursors: (datacenter: number) => Effect.Effect<ReadonlyArray<StoredCursor>, StoreError>
  /** Empty for a table that this version lacks. */
  readonly changes: (table: string, after: string) => Effect.Effect<ReadonlyArray<Version>, StoreError>
  /** Applies the versions that are newer than ours and moves the cursor, in one transaction. */
  readonly apply: (
    from: number,
    table: string,
    versions: ReadonlyArray<Version>
  ) => Effect.Effect<ChangedKeys, StoreError>
}

export interface StoredCursor extends Cursor {
  /** For a table of restrictions, the position up to which it is in force. Null if the table was never copied. */
  readonly completeTo: string | null
}

/** The accounts whose cached rows or relations a transaction has outdated, as its triggers wrote to the change log. */
export interface ChangedKeys {
  readonly accountsChanged: ReadonlyArray<AccountId>
  readonly relationsChanged: ReadonlyArray<AccountId>
}

const nothingChanged: ChangedKeys = { accountsChanged: [], relationsChanged: [] }

interface Table {
  readonly name: string
  readonly key: ReadonlyArray<string>
  readonly columns: ReadonlyArray<string>
  /** Ignores the triggers that record changes for replication and caches. */
  readonly hasTriggers: boolean
}

const listOf = (columns: ReadonlyArray<string>, prefix = ""): string =>
  columns.map((column) => prefix + quoted(column)).join(", ")

/** The condition that row `t` has the key of the record `k`. */
const hasKey = ({ key }: Table): string => `(${listOf(key, "t.")}) = (${listOf(key, "k.")})`

const recordOf = ({ name }: Table, json: string): string => `jsonb_populate_record(NULL::${quoted(name)}, ${json}) k`

/**
 * The statement for a JSON array of rows like `row`, or of keys. It writes only the columns that both versions of the
 * program know. Others keep their value or get their default.
 */
const writeOf = (table: Table, row: string | null): string => {
  const name = quoted(table.name)
  const from = `jsonb_populate_recordset(NULL::${name}, $1::text::jsonb) k`
  if (row === null) {
    return `DELETE FROM ${name} WHERE ctid = ANY(ARRAY(SELECT (SELECT ctid FROM ${name} t WHERE ${
      hasKey(table)
    }) FROM ${from}))`
  }
  const sent: object = JSON.parse(row)
  const columns = table.columns.filter((column) => Object.hasOwn(sent, column))
  return `INSERT INTO ${name} (${listOf(columns)}) SELECT ${listOf(columns)} FROM ${from}
    ON CONFLICT (${listOf(table.key)}) DO UPDATE SET (${listOf(columns)}) = ROW(${listOf(columns, "excluded.")})`
}

/** Groups the versions that can share a statement. Triggers must see the changes one by one, in their order. */
const writesOf = (
  table: Table,
  versions: ReadonlyArray<Version>
): Iterable<readonly [string, ReadonlyArray<Version>]> =>
  table.hasTriggers
    ? versions.map((version) => [writeOf(table, version.row), [version]] as const)
    : Map.groupBy(versions, ({ row }) => writeOf(table, row))

const storedVersion = uniqueLookup("replicated_rows", { table_name: "t.name", key: "v.key::jsonb" })

export const make = Effect.map(SqlClient.SqlClient, (sql): TableRows => {
  const describe = (name: string) => sql<Table>`
    SELECT name, key_columns AS key, ARRAY(
      SELECT attname::text FROM pg_attribute
      WHERE attrelid = to_regclass(quote_ident(name)) AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
    ) AS columns, EXISTS (
      SELECT FROM pg_trigger WHERE tgrelid = to_regclass(quote_ident(name))
        AND tgfoid NOT IN ('replicated_changed'::regproc, 'cached_row_changed'::regproc)
    ) AS "hasTriggers" FROM replicated_tables WHERE name = ${name}`

  const changes = Effect.fnUntraced(function*(name: string, after: string) {
    const [table] = yield* describe(name)
    if (table === undefined) return []
    const versions = yield* sql.unsafe<Version>(
      `SELECT key::text, "row", changed_at::text AS "changedAt", origin, position::text FROM (
         SELECT *, sum(bytes) OVER (ORDER BY position) - bytes AS bytes_before FROM (
           SELECT r.*, v."row", octet_length(r.key::text) + coalesce(octet_length(v."row"), 0) AS bytes
           FROM replicated_rows r LEFT JOIN LATERAL (
             SELECT to_jsonb(t)::text AS "row" FROM ${recordOf(table, "r.key")}, ${quoted(name)} t WHERE ${
               hasKey(table)
             }
           ) v ON true
           WHERE r.table_name = $1 AND r.position > $2::text::bigint ORDER BY r.position LIMIT ${rowsMax}
         ) page
       ) sized WHERE bytes_before < ${pageBytesMax} ORDER BY sized.position`,
      [name, after]
    )
    return yield* Effect.forEach(versions, (version) =>
      version.row === null
        ? Effect.succeed(version)
        : Effect.map(Secrets.openRows(sql, name, version.row), (row) => ({ ...version, row })))
  })

  const asRows = (versions: ReadonlyArray<Version>) => sql`
    unnest(${texts(versions.map(({ key }) => key))}, ${int8s(versions.map(({ changedAt }) => BigInt(changedAt)))},
      ${int2s(versions.map(({ origin }) => origin))}) WITH ORDINALITY AS v (key, changed_at, origin, place)`

  const newerOf = (name: string, versions: ReadonlyArray<Version>) =>
    Effect.map(
      sql<{ index: number }>`
        SELECT v.place::int - 1 AS index FROM ${asRows(versions)}, (SELECT ${name}::text) AS t (name) WHERE NOT EXISTS (
          SELECT FROM ${sql.literal(storedVersion)} r WHERE (r.changed_at, r.origin) >= (v.changed_at, v.origin)
        ) ORDER BY 1`,
      (rows) => rows.map(({ index }) => versions[index]!)
    )

  const apply = Effect.fnUntraced(function*(from: number, name: string, versions: ReadonlyArray<Version>) {
    const [table] = yield* describe(name)
    if (table === undefined || versions.length === 0) return nothingChanged
    // Waits for our own writers, whose versions are recorded only when they commit.
    yield* sql.unsafe(`LOCK TABLE ${quoted(name)} IN SHARE ROW EXCLUSIVE MODE`)
    yield* sql`SELECT set_config('rookery.applying', ${name}, true)`
    const newer = yield* newerOf(name, versions)
    for (const [write, some] of writesOf(table, newer)) {
      const records = yield* Effect.forEach(
        some,
        ({ key, row }) => row === null ? Effect.succeed(key) : Secrets.sealRows(sql, name, row)
      )
      yield* sql.unsafe(write, [`[${records.join()}]`])
    }
    yield* sql`SELECT count(*) FROM ${asRows(newer)}, replicated_record(${name}, v.key::jsonb, v.changed_at, v.origin)`
    const [changed] = yield* sql<ChangedKeys>`
      WITH moved AS (
        INSERT INTO replicated_cursors VALUES (${from}, ${name}, ${versions.at(-1)!.position}::text::bigint)
        ON CONFLICT (datacenter, table_name) DO UPDATE SET position = excluded.position
      ), logged AS MATERIALIZED (SELECT kind, key FROM cache_changes WHERE xid = pg_current_xact_id())
      SELECT ARRAY(SELECT key::bigint FROM logged WHERE kind = 'account') AS "accountsChanged",
        ARRAY(SELECT key::bigint FROM logged WHERE kind = 'viewer') AS "relationsChanged"`
    return changed!
  })

  return {
    cursors: (datacenter) =>
      operation(
        "TableRows.cursors",
        sql<StoredCursor>`
          SELECT t.name, coalesce(c.position, 0)::text AS position, c.complete_to::text AS "completeTo"
          FROM replicated_tables t
          LEFT JOIN replicated_cursors c ON c.table_name = t.name AND c.datacenter = ${datacenter} ORDER BY t.name`
      ),
    changes: (table, after) => operation("TableRows.changes", changes(table, after)),
    apply: (from, table, versions) => operation("TableRows.apply", sql.withTransaction(apply(from, table, versions)))
  }
})
