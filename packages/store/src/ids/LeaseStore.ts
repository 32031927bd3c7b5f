/** Leases of machine ids, which are part of minted ids. All times are by the database's clock. */
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operation, operations, type Sql, type Stored } from "../db/Statement.ts"

/** All times are milliseconds since 1970 by the database's clock. */
export interface MachineLease {
  readonly machine: number
  readonly holder: string
  readonly expiresAt: number
  /** This machine id may not mint ids above this time. */
  readonly highWater: number
  /** The high water of the previous holder. New ids start above it. */
  readonly startAbove: number
  readonly databaseNow: number
}

interface Row {
  readonly machine: number
  readonly holder: string
  readonly expiresAt: bigint
  readonly highWater: bigint
  readonly startAbove: bigint
  readonly databaseNow: bigint
}

const leaseOf = (row: Row | undefined): MachineLease | undefined =>
  row && {
    machine: row.machine,
    holder: row.holder,
    expiresAt: Number(row.expiresAt),
    highWater: Number(row.highWater),
    startAbove: Number(row.startAbove),
    databaseNow: Number(row.databaseNow)
  }

const now = "floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint"

const columns = `machine, holder, expires_at AS "expiresAt", high_water AS "highWater",
  start_above AS "startAbove", clock.now AS "databaseNow"`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const clock = sql.literal(`(SELECT ${now} AS now) AS clock`)
  const returning = sql.literal(columns)

  /**
   * Leases a free or expired machine id between `first` and `last`. Returns undefined if all are in use. Takes the
   * machine id that has been free for the longest time. Its high water has most likely passed. `marked_holder` tells
   * this process from those of `86ea595e`, which do not set it.
   */
  const acquire = (
    block: { readonly first: number; readonly last: number },
    holder: string,
    leaseMillis: number,
    aheadMillis: number
  ): Stored<MachineLease | undefined> =>
    sql`INSERT INTO machine_leases (machine) SELECT generate_series(${block.first}::int, ${block.last}::int)
        ON CONFLICT DO NOTHING`.pipe(
      Effect.andThen(sql<Row>`
        WITH free AS (
          SELECT machine AS free FROM machine_leases, ${clock}
          WHERE machine BETWEEN ${block.first} AND ${block.last} AND (holder IS NULL OR expires_at <= clock.now)
          ORDER BY expires_at, machine LIMIT 1 FOR UPDATE OF machine_leases SKIP LOCKED
        )
        UPDATE machine_leases SET holder = ${holder}, marked_holder = ${holder},
          expires_at = clock.now + ${leaseMillis}::bigint,
          start_above = high_water, high_water = greatest(clock.now, high_water) + ${aheadMillis}::bigint
        FROM free, ${clock} WHERE machine = free RETURNING ${returning}`),
      Effect.map(([row]) => leaseOf(row)),
      (effect) => operation("LeaseStore.acquire", effect)
    )

  /** Extends the lease and its high water. Returns undefined if another holder has the lease. */
  const renew = (
    machine: number,
    holder: string,
    leaseMillis: number,
    aheadMillis: number
  ): Sql<MachineLease | undefined> =>
    Effect.map(
      sql<Row>`
        UPDATE machine_leases SET expires_at = clock.now + ${leaseMillis}::bigint,
          high_water = greatest(high_water, clock.now + ${aheadMillis}::bigint)
        FROM ${clock} WHERE machine = ${machine} AND holder = ${holder} RETURNING ${returning}`,
      ([row]) => leaseOf(row)
    )

  /** Releases the machine id. Its high water stays. */
  const release = (machine: number, holder: string) =>
    Effect.asVoid(sql`
      UPDATE machine_leases SET holder = NULL, expires_at = ${sql.literal(now)}
      WHERE machine = ${machine} AND holder = ${holder}`)

  return {
    ...operations("LeaseStore", { renew, release }),
    acquire
  }
})

export class LeaseStore extends Context.Service<LeaseStore>()("rookery/store/LeaseStore", { make }) {}
