/** Reads the whole `follows` table as it is at one moment, block by block, without keeping writers waiting. */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"

/** Blocks of 8 kB in one statement. They have some 100,000 follows. */
const blocksPerRead = 1_024

/** The part of the table between two blocks. For the `WHERE` of a statement on `follows f`. */
export type BlockRange = ReturnType<ReturnType<typeof rangeOf>>

const rangeOf = (sql: SqlClient.SqlClient) => (from: number) =>
  sql`f.ctid >= ${`(${from},0)`}::text::tid AND f.ctid < ${`(${from + blocksPerRead},0)`}::text::tid`

/**
 * Runs `effect` in a transaction that sees one moment, however long it takes. Each of its statements still has the
 * usual time limit. A long transaction keeps Postgres from removing dead rows, so do nothing else in it.
 */
export const atOneMoment = <A, E, R>(
  sql: SqlClient.SqlClient,
  effect: Effect.Effect<A, E, R>
): Effect.Effect<A, E | SqlError.SqlError, R> =>
  sql.withTransaction(Effect.gen(function*() {
    yield* sql`SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY`
    yield* sql`SET LOCAL transaction_timeout = 0`
    return yield* effect
  }))

/** Calls `read` for each part of the table, with the share that is done afterwards. Use it in {@link atOneMoment}. */
export const eachRange = <E, R>(
  sql: SqlClient.SqlClient,
  read: (range: BlockRange, share: number) => Effect.Effect<void, E, R>
): Effect.Effect<void, E | SqlError.SqlError, R> =>
  Effect.gen(function*() {
    const [size] = yield* sql<{ blocks: number }>`
      SELECT (pg_relation_size('follows') / current_setting('block_size')::int)::float8 AS blocks`
    const blocks = size!.blocks
    for (let from = 0; from < blocks; from += blocksPerRead) {
      yield* read(rangeOf(sql)(from), Math.min(1, (from + blocksPerRead) / blocks))
    }
  })
