/**
 * Fills a new table from the rows that existed at its migration; a trigger takes care of later ones. The migration
 * adds a row to `table_fills`, and the last step deletes it. A step commits with its position, so a backup has both.
 */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "../Statement.ts"
import type { Change } from "./Change.ts"

export interface Definition {
  /** As in `table_fills`. */
  readonly name: string
  /** A table with the primary key `id`. */
  readonly source: string
  /** Handles the rows in this range of ids. The trigger may have seen some of them. */
  readonly fill: (sql: SqlClient.SqlClient, above: bigint, upTo: bigint) => Sql<unknown>
}

const rowsPerStep = 20_000

/** SQL condition: the table may still lack rows, so reads must not rely on it. */
export const isUnfinished = ({ name }: Definition): string => `EXISTS (SELECT FROM table_fills WHERE name = '${name}')`

const step = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, { fill, name, source }: Definition) {
  const [range] = yield* sql<{ above: bigint; upTo: bigint }>`
    SELECT done_to AS above, last_id AS "upTo" FROM table_fills
    WHERE name = ${name} FOR UPDATE SKIP LOCKED`
  if (range === undefined) return false
  const [end] = yield* sql<{ id: bigint }>`
    SELECT id FROM ${
      sql(source)
    } WHERE id > ${range.above} AND id < ${range.upTo} ORDER BY id OFFSET ${rowsPerStep} LIMIT 1`
  yield* fill(sql, range.above, end?.id ?? range.upTo)
  yield* end === undefined
    ? sql`DELETE FROM table_fills WHERE name = ${name}`
    : sql`UPDATE table_fills SET done_to = ${end.id} WHERE name = ${name}`
  return true
})

export const of = (table: Definition): Change => ({
  name: `table ${table.name}`,
  source: table.source,
  progress: (sql) =>
    Effect.map(
      sql<{ share: number }>`
        SELECT ((done_to::numeric - first_id + 1) / (last_id::numeric - first_id + 1))::float8 AS share
        FROM table_fills WHERE name = ${table.name}`,
      ([row]) => row?.share
    ),
  step: (sql) => sql.withTransaction(step(sql, table)),
  finish: (sql) => Effect.repeat(step(sql, table), { while: (hasWorked) => hasWorked })
})
