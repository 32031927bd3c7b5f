/**
 * Builds an index concurrently. Postgres cannot do that for a partitioned table. So each partition gets its index
 * first, and the index of the table then only adopts these.
 */
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { lockMillis } from "../../archive/Partitions.ts"
import type { Sql } from "../Statement.ts"
import { bytesOf, type Change, partsOf, smallBytesMax } from "./Change.ts"
import * as Maintenance from "./Maintenance.ts"

export interface Definition {
  readonly name: string
  readonly table: string
  /** From `USING` on, exactly as `pg_get_indexdef` writes it: the archive copies an index under another name. */
  readonly shape: string
  /**
   * An index to drop once this one is complete, and no process of the previous release runs. After a rollback, the
   * remaining indexes must serve that release.
   */
  readonly replaces?: string
}

const isComplete = (sql: SqlClient.SqlClient, { name, replaces }: Definition): Sql<boolean> =>
  Effect.map(
    sql`SELECT FROM pg_index WHERE indexrelid = to_regclass(${name}) AND indisvalid
      AND to_regclass(${replaces ?? null}::text) IS NULL`,
    (rows) => rows.length > 0
  )

/** A process of the previous release uses the replaced index, and may even build it again. */
const mustKeepReplaced = (sql: SqlClient.SqlClient, { replaces }: Definition): Sql<boolean> =>
  Effect.map(
    sql`SELECT WHERE to_regclass(${replaces ?? null}::text) IS NOT NULL
      AND NOT processes_have_level(${FeatureLevels.current}::int)`,
    (rows) => rows.length > 0
  )

/** `broken` has what interrupted builds have left. */
const inspect = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, { shape, table }: Definition) {
  const all = yield* Effect.forEach(
    yield* partsOf(sql, table),
    (part) =>
      Effect.map(Maintenance.indexesOf(sql, part.name), (found) => ({
        ...part,
        indexes: found.filter((one) => one.shape === shape)
      }))
  )
  return {
    all,
    missing: all.filter(({ indexes }) => !indexes.some(({ isValid }) => isValid)),
    broken: all.flatMap(({ indexes }) => indexes.filter(({ isValid }) => !isValid))
  }
})

const finish = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, index: Definition) {
  for (const { name } of (yield* inspect(sql, index)).broken) yield* sql.unsafe(`DROP INDEX ${name}`)
  yield* sql.unsafe(`CREATE INDEX IF NOT EXISTS ${index.name} ON ${index.table} ${index.shape}`)
  if (index.replaces === undefined || (yield* mustKeepReplaced(sql, index))) return
  yield* sql.unsafe(`DROP INDEX IF EXISTS ${index.replaces}`)
})

/** The first lock stops autovacuum, and no request waits for it. Writers wait for the second. */
const finishBesideTraffic = (sql: SqlClient.SqlClient, index: Definition): Sql<boolean> =>
  sql.withTransaction(Effect.gen(function*() {
    yield* sql.unsafe("SET LOCAL lock_timeout = 3000")
    yield* sql.unsafe(`LOCK TABLE ${index.table} IN SHARE UPDATE EXCLUSIVE MODE`)
    yield* sql.unsafe(`SET LOCAL lock_timeout = ${lockMillis}`)
    return yield* Effect.as(finish(sql, index), true)
  })).pipe(Effect.catchIf((error) => error.reason._tag === "LockTimeoutError", () => Effect.succeed(false)))

const step = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, index: Definition, run: Maintenance.Run) {
  if (yield* isComplete(sql, index)) return true
  const { broken, missing } = yield* inspect(sql, index)
  if (missing.length === 0 && (yield* mustKeepReplaced(sql, index))) return false
  for (const { name } of broken) yield* run(`DROP INDEX CONCURRENTLY ${name}`)
  const isPartitioned = missing[0]?.name !== index.table
  if (bytesOf(missing) <= smallBytesMax) return yield* finishBesideTraffic(sql, index)
  const { name: part } = missing.find(({ bytes }) => bytes > 0)!
  yield* run(
    `CREATE INDEX CONCURRENTLY ${isPartitioned ? `${index.name}_${part}` : index.name} ON ${part} ${index.shape}`
  )
  return true
})

export const of = (index: Definition): Change => ({
  name: `index ${index.name}`,
  source: index.table,
  progress: Effect.fnUntraced(function*(sql) {
    if (yield* isComplete(sql, index)) return undefined
    const { all, missing } = yield* inspect(sql, index)
    return 1 - bytesOf(missing) / Math.max(1, bytesOf(all))
  }),
  step: (sql) =>
    Effect.map(Maintenance.inSession(sql, (run) => step(sql, index, run)), (hasWorked) => hasWorked === true),
  finish: (sql) => finish(sql, index)
})
