import type { SqlClient } from "effect/sql"
import type { Sql } from "../Statement.ts"

/** A change of a large table. The database alone says how far it is, so any process can go on after a crash. */
export interface Change {
  /** Such as `index posts_in_thread`. */
  readonly name: string
  /** The table whose size decides how long it takes. */
  readonly source: string
  /** The finished share, from 0 to 1. Undefined once it is complete. */
  readonly progress: (sql: SqlClient.SqlClient) => Sql<number | undefined>
  /** Does a part beside traffic. Returns false if another session is in the way. */
  readonly step: (sql: SqlClient.SqlClient) => Sql<boolean>
  /** Does the rest in the caller's transaction, which may block the table. */
  readonly finish: (sql: SqlClient.SqlClient) => Sql<unknown>
}

/** Reading a table up to this size takes some milliseconds, so it may be locked meanwhile. */
export const smallBytesMax = 1_000_000

export interface Part {
  readonly name: string
  readonly bytes: number
}

/** The partitions of a table, or the table itself if it is not partitioned. The newest month comes first. */
export const partsOf = (sql: SqlClient.SqlClient, table: string): Sql<ReadonlyArray<Part>> => sql<Part>`
  SELECT relname::text AS name, coalesce(pg_relation_size(oid), 0)::float8 AS bytes FROM pg_class
  WHERE relkind = 'r' AND oid = ANY(${table}::text::regclass::oid || ARRAY(
    SELECT inhrelid FROM pg_inherits WHERE inhparent = ${table}::text::regclass)) ORDER BY relname DESC`

export const bytesOf = (parts: ReadonlyArray<Part>): number => parts.reduce((sum, { bytes }) => sum + bytes, 0)
