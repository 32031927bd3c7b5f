/** Reads the records of OwnRecords.ts, page by page. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect, Record } from "effect"
import type { SqlClient } from "effect/sql"
import * as Catalog from "../catalog/Catalog.ts"
import { operation, type Stored } from "../db/Statement.ts"
import type { OwnRecord, RecordQuery } from "./OwnRecords.ts"

const plainSelection = ({ file, name, order = "1", owner, personal }: Catalog.Entry): string => {
  const values = personal.filter(({ download }) => download === file?.name).map(({ column, key }) =>
    `${key === "account" ? `(SELECT username FROM accounts WHERE id = t.${column})` : column} AS ${key}`
  )
  return `SELECT ${order}::bigint AS cursor, ${values.join()} FROM ${name} t WHERE ${owner} = $1`
}

const selections: ReadonlyMap<string, string> = new Map(
  Catalog.entries.flatMap((table) => table.file ? [[table.file.name, table.file.select ?? plainSelection(table)]] : [])
)

/** Ids are texts, since JSON numbers lose digits. */
const jsonOf = (value: unknown): unknown => typeof value === "bigint" ? String(value) : value

export const ownRecords = (
  sql: SqlClient.SqlClient,
  id: AccountId,
  { after, file, limit }: RecordQuery
): Stored<ReadonlyArray<OwnRecord>> =>
  operation(
    "AccountStore.records",
    Effect.map(
      sql.unsafe<{ cursor: bigint }>(
        `SELECT * FROM (${selections.get(file)}) r WHERE cursor > $2 ORDER BY cursor LIMIT $3::int`,
        [id, after, limit]
      ),
      (rows) => rows.map(({ cursor, ...values }) => ({ cursor, values: Record.map(values, jsonOf) }))
    )
  )
