/** Measures what a cell's database writes and keeps, by table. Partitions and indexes count for their table. */
import { Effect } from "effect"
import type { Cell } from "./Cell.ts"

/** Amounts by the name of a table. */
export type ByTable = Readonly<Record<string, number>>

export interface Written {
  /** Bytes of WAL without page images. Records without a page, such as commits, are under `commits`. */
  readonly log: ByTable
  /** Bytes of page images. */
  readonly images: ByTable
  readonly insertedRows: ByTable
}

export const total = (amounts: ByTable): number => Object.values(amounts).reduce((sum, amount) => sum + amount, 0)

const flushedPosition = ({ sql }: Cell) =>
  Effect.map(
    Effect.andThen(sql`CHECKPOINT`, sql<{ at: string }>`SELECT pg_current_wal_flush_lsn()::text AS at`),
    ([row]) => row!.at
  )

/** A cell's sessions are set up for short statements that use indexes. */
const asLongQuery = <A, E>({ sql }: Cell, query: Effect.Effect<A, E>) =>
  sql.withTransaction(Effect.andThen(
    Effect.forEach(
      ["transaction_timeout = 0", "statement_timeout = 0", "enable_hashjoin = on", "enable_nestloop = off"],
      (setting) => sql.unsafe(`SET LOCAL ${setting}`)
    ),
    query
  ))

/** Databases may share a server and so a log. A record without a page belongs to the database of its transaction. */
const writtenBetween = ({ sql }: Cell, from: string, to: string) =>
  Effect.map(
    sql<{ name: string; bytes: number; images: number; inserts: number }>`
      WITH pages AS MATERIALIZED (
        SELECT xid::text, relfilenode, block_fpi_length AS images,
          CASE block_id WHEN 0 THEN record_length ELSE 0 END - block_fpi_length AS bytes,
          block_id = 0 AND resource_manager = 'Heap' AND record_type LIKE 'INSERT%' AS inserts
        FROM pg_get_wal_block_info(${from}::pg_lsn, ${to}::pg_lsn, false)
        WHERE reldatabase = (SELECT oid FROM pg_database WHERE datname = current_database())
      ), files AS (
        SELECT pg_filenode_relation(0, relfilenode) AS relation, sum(bytes) AS bytes, sum(images) AS images,
          count(*) FILTER (WHERE inserts) AS inserts
        FROM pages GROUP BY relfilenode
      ), tables AS (
        SELECT coalesce((SELECT indrelid FROM pg_index WHERE indexrelid = relation), relation)::regclass AS relation, bytes, images, inserts FROM files
      )
      SELECT coalesce(coalesce(pg_partition_root(relation), relation)::text, 'dropped') AS name, sum(bytes)::float8 AS bytes,
        sum(images)::float8 AS images, sum(inserts)::float8 AS inserts
      FROM tables GROUP BY 1
      UNION ALL
      SELECT 'commits', coalesce(sum(record_length), 0)::float8, 0, 0 FROM pg_get_wal_records_info(${from}::pg_lsn, ${to}::pg_lsn)
      WHERE block_ref IS NULL AND xid::text IN (SELECT xid FROM pages WHERE xid <> '0')`,
    (rows): Written => ({
      log: Object.fromEntries(rows.map(({ bytes, name }) => [name, bytes])),
      images: Object.fromEntries(rows.map(({ images, name }) => [name, images])),
      insertedRows: Object.fromEntries(rows.map(({ inserts, name }) => [name, inserts]))
    })
  )

/** Runs `work`, and returns what each cell has written meanwhile. */
export const writtenBy = Effect.fnUntraced(function*<E>(cells: ReadonlyArray<Cell>, work: Effect.Effect<unknown, E>) {
  yield* Effect.forEach(cells, ({ sql }) => sql`CREATE EXTENSION IF NOT EXISTS pg_walinspect`)
  const from = yield* Effect.forEach(cells, flushedPosition)
  yield* work
  const to = yield* Effect.forEach(cells, flushedPosition)
  return yield* Effect.forEach(cells, (cell, i) => asLongQuery(cell, writtenBetween(cell, from[i]!, to[i]!)), {
    concurrency: 2
  })
})

/** Bytes of the live rows, without indexes. The sizes of files would count dead rows and whole pages. */
export const stored = Effect.fnUntraced(function*({ sql }: Cell) {
  const tables = yield* sql<{ name: string }>`
    SELECT oid::regclass::text AS name FROM pg_class
    WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition`
  const rows = yield* sql.unsafe<{ name: string; bytes: number }>(
    tables.map(({ name }) =>
      `SELECT '${name}' AS name, coalesce(sum(pg_column_size(t.*)), 0)::float8 AS bytes FROM ${name} t`
    )
      .join(" UNION ALL ")
  )
  const sizes: ByTable = Object.fromEntries(rows.map(({ bytes, name }) => [name, bytes]))
  return sizes
})

export const difference = (after: ByTable, before: ByTable): ByTable =>
  Object.fromEntries(Object.entries(after).map(([name, amount]) => [name, amount - (before[name] ?? 0)]))

/** The mean of each table over all cells. */
export const mean = (cells: ReadonlyArray<ByTable>): ByTable => {
  const sums: Record<string, number> = {}
  for (const [name, amount] of cells.flatMap((cell) => Object.entries(cell))) {
    sums[name] = (sums[name] ?? 0) + amount / cells.length
  }
  return sums
}
