/**
 * The WAL of one remote row in a full cell. The other parts have small tables, whose few pages are all written once
 * after a checkpoint. In a full cell nearly every row is the first to touch its pages in the indexes by author. What
 * decides is the number of rows between two checkpoints beside those in the table, so this part keeps that proportion.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Client from "@rookery/store/db/Client"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as Embedded from "../Embedded.ts"
import type { Table } from "../harness/Table.ts"

/** The cell that docs/operations/capacity.md plans. */
const keptMillis = 7 * 86_400_000
const rowsPerAuthor = 31
const peakFactor = 3
/** Postgres' default of `autovacuum_vacuum_scale_factor`. */
const vacuumShare = 0.2

const checkpointMinutes = [5, 30]
const rounds = 3

export interface RowCosts {
  readonly setting: string
  /** Bytes for a new row at the peak, for each of `checkpointMinutes`. */
  readonly inserted: ReadonlyArray<number>
  /** Bytes for deleting a row and vacuuming its table. */
  readonly expired: number
}

const walOf = Effect.fnUntraced(function*<E>(sql: SqlClient.SqlClient, work: Effect.Effect<unknown, E>) {
  yield* sql`CHECKPOINT`
  const [from] = yield* sql<{ at: string }>`SELECT pg_current_wal_insert_lsn()::text AS at`
  yield* work
  const [to] = yield* sql<{ bytes: number }>`SELECT (pg_current_wal_insert_lsn() - ${
    from!.at
  }::pg_lsn)::float8 AS bytes`
  return to!.bytes
})

const measureIn = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, rows: number) {
  const idAt = (row: string): string =>
    `((${Date.now() - keptMillis - Snowflake.epochMillis} + (${row})::bigint * ${keptMillis} / ${rows}) << 22)`
  const rowsPerHour = Math.ceil(rows * 3_600_000 / keptMillis)
  let [oldest, next] = [0, 0]
  // Authors post evenly, and three posts in ten answer one of the last hour.
  const insert = (count: number) =>
    Effect.suspend(() =>
      sql.unsafe(`
        INSERT INTO remote_rows (id, author, author_no, visibility, content, reply_to, reply_to_author, conversation)
        SELECT ${idAt("n")}, author, author, 0, 1, parent, sign(parent), parent FROM (
          SELECT n, random(1, ${Math.ceil(rows / rowsPerAuthor)}) AS author,
            CASE WHEN random() < 0.3 THEN ${idAt(`n - random(1, ${rowsPerHour})`)} END AS parent
          FROM generate_series(${next}, ${(next += count) - 1}) n OFFSET 0) r`)
    )
  const expire = (count: number) =>
    Effect.andThen(
      Effect.suspend(() => sql.unsafe(`DELETE FROM remote_rows WHERE id < ${idAt(String(oldest += count))}`)),
      sql`VACUUM remote_rows`
    )
  const atPeak = (minutes: number) => {
    const count = Math.ceil(peakFactor * rows * minutes * 60_000 / keptMillis)
    return Effect.map(
      Effect.replicateEffect(walOf(sql, insert(count)), rounds),
      (all) => all.reduce((sum, bytes) => sum + bytes, 0) / (rounds * count)
    )
  }
  const under = Effect.fnUntraced(function*(method: string) {
    const count = Math.ceil(rows * vacuumShare)
    yield* sql.unsafe(`ALTER SYSTEM SET wal_compression = ${method}`)
    yield* sql`SELECT pg_reload_conf()`
    const inserted = yield* Effect.forEach(checkpointMinutes, atPeak)
    yield* insert(count)
    const expired = (yield* walOf(sql, expire(count))) / count
    return { setting: method, inserted, expired } satisfies RowCosts
  })

  yield* sql`CREATE TABLE remote_rows (LIKE posts INCLUDING DEFAULTS INCLUDING INDEXES) WITH (autovacuum_enabled = off)`
  yield* insert(rows)
  const methods = yield* sql<{ name: string }>`
    SELECT unnest(array_remove(enumvals, 'on')) AS name FROM pg_settings WHERE name = 'wal_compression'`
  return yield* Effect.forEach(methods, ({ name }) => under(name))
})

/** Tries each method of `wal_compression` that the build of Postgres has, on a table with the indexes of `posts`. */
export const measure = Effect.fnUntraced(function*(rows: number) {
  const { url } = yield* Embedded.postgres
  const client = Client.operatorLayer({ url: Redacted.make(url), applicationName: "bench" })
  return yield* Effect.provide(SqlClient.SqlClient.use((sql) => measureIn(sql, rows)), client)
}, Effect.scoped)

export const table = (costs: ReadonlyArray<RowCosts>): Table => ({
  title: "Bytes of WAL for a remote row in a full cell, without its outbox row",
  columns: ["wal_compression", ...checkpointMinutes.map((minutes) => `checkpoint every ${minutes} min`), "expiry"],
  rows: costs.map(({ expired, inserted, setting }) => [setting, ...inserted, expired])
})
