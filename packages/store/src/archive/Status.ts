/** Reports which partitions are archived and how much space that saves. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operation } from "../db/Statement.ts"
import type { StoreError } from "../StoreError.ts"
import { waitingPartitions } from "./Partitions.ts"

/** Status of one partition. Sizes include tables and indexes, as measured when it was archived. */
export interface PartStatus {
  readonly name: string
  readonly posts: number
  /** Posts whose texts are in chunks. */
  readonly packed: number
  readonly bytesBefore: number
  readonly bytesAfter: number
  /** False while the partition is being archived. */
  readonly live: boolean
}

export interface Status {
  /** The oldest first. */
  readonly parts: ReadonlyArray<PartStatus>
  /** Partitions that are old enough but not started. */
  readonly waiting: ReadonlyArray<string>
}

const parts = Effect.flatMap(SqlClient.SqlClient, (sql) => sql<PartStatus>`
    SELECT name, posts::float8 AS posts, packed::float8 AS packed, bytes_before::float8 AS "bytesBefore",
      bytes_after::float8 AS "bytesAfter", live
    FROM past_parts WHERE NOT is_rewrite ORDER BY from_id`)

/** Reports on partitions that are entirely below `before`. */
export const status = (before: bigint): Effect.Effect<Status, StoreError, SqlClient.SqlClient> =>
  operation(
    "archive.status",
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const known = yield* parts
      const begun = new Set(known.map((part) => part.name))
      const names = (yield* waitingPartitions(sql, before)).map((part) => part.name)
      return { parts: known, waiting: names.filter((name) => !begun.has(name)) }
    })
  )
