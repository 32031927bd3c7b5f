/** Leases of machine ids, which are part of minted ids. All times are by the database's clock. */
import { parts } from "@rookery/domain/ids/IdGenerator"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as ClockWatch from "../clock/ClockWatch.ts"
import { operation, operations, type Sql, type Stored } from "../db/Statement.ts"
import { allHereSql } from "../releases/FeatureLevelStore.ts"
import { type Block, type Ranges, sharedHolder, withRanges } from "./MachineRanges.ts"

/** All times are milliseconds since 1970 by the database's clock. */
export interface MachineLease {
  readonly machine: number
  readonly part?: number
  readonly holder: string
  readonly expiresAt: number
  /** This machine id may not mint ids above this time. */
  readonly highWater: number
  /** The high water of the previous holder. New ids start above it. */
  readonly startAbove: number
  readonly databaseNow: number
  /** Set while ids must be this far ahead of `databaseNow`. */
  readonly lead?: number
  /** Only a new lease names them. They do not change while it is held. */
  readonly accountMachines?: ReadonlyArray<number>
  /** Whether new accounts may get account machines. */
  readonly takesAccounts: boolean
}

interface Row {
  readonly machine: number
  readonly holder: string
  readonly expiresAt: bigint
  readonly highWater: bigint
  readonly startAbove: bigint
  readonly databaseNow: bigint
  readonly lead: bigint
  readonly takesAccounts: boolean
}

/** The parts of a shared machine id have rows of their own, with numbers above those of machines. */
const machines = Snowflake.machineMax + 1
const firstPartOf = (machine: number): number => machines + machine * parts

/** New ids stay above an account machine's high water, unless it is further ahead than this: a wrong clock has left it. */
const followedMillisMax = 3_600_000

const placeOf = (row: number): Pick<MachineLease, "machine" | "part"> =>
  row < machines ? { machine: row } : { machine: Math.floor((row - machines) / parts), part: (row - machines) % parts }

const leaseOf = (row: Row | undefined): MachineLease | undefined =>
  row && {
    ...placeOf(row.machine),
    holder: row.holder,
    expiresAt: Number(row.expiresAt),
    highWater: Number(row.highWater),
    startAbove: Number(row.startAbove),
    databaseNow: Number(row.databaseNow),
    takesAccounts: row.takesAccounts,
    ...row.lead > 0n && { lead: Number(row.lead) }
  }

const now = "floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint"

const columns = `machine, holder, expires_at AS "expiresAt", high_water AS "highWater",
  start_above AS "startAbove", clock.now AS "databaseNow", clock.lead`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const clock = sql.literal(`(SELECT now, id_lead(now) AS lead FROM (SELECT ${now} AS now) c) AS clock`)
  const returning = sql`${sql.literal(columns)}, ${allHereSql(sql, "accountMachines")} AS "takesAccounts"`

  /**
   * Locks a free row whose high water has passed, or else the one that is closest to that. Used rows come first, and low
   * ones, so that the rest stays unused for more datacenters. A number that was given to another datacenter is never
   * taken, whatever the settings of the process say. Nor is a row whose high water is more than `waitMillis` ahead.
   */
  const free = ({ first, last }: Block, waitMillis: number) => sql`
    free AS (
      SELECT machine AS free FROM machine_leases, ${clock}
      WHERE machine BETWEEN ${first} AND ${last} AND (holder IS NULL OR expires_at <= clock.now)
        AND high_water <= clock.now + clock.lead + ${waitMillis}::bigint AND NOT is_remote(id_at(clock.now,
          CASE WHEN machine < ${machines}::int THEN machine ELSE (machine - ${machines}::int) / ${parts}::int END))
      ORDER BY greatest(high_water, clock.now + clock.lead), high_water = 0, machine LIMIT 1 FOR UPDATE OF machine_leases SKIP LOCKED
    )`

  /** Gives a free machine id its parts. Returns false if none is free. */
  const share = (block: Block, waitMillis: number): Sql<boolean> =>
    Effect.map(
      sql`
        WITH ${free(block, waitMillis)}, shared AS (
          UPDATE machine_leases SET holder = ${sharedHolder},
            expires_at = ${Number.MAX_SAFE_INTEGER}::bigint, high_water = greatest(high_water, 1)
          FROM free WHERE machine = free RETURNING machine
        )
        INSERT INTO machine_leases (machine)
        SELECT ${machines}::int + machine * ${parts}::int + part FROM shared, generate_series(0, ${parts}::int - 1) part
        RETURNING machine`,
      (rows) => rows.length > 0
    )

  /**
   * Leases a free or expired machine id of the block, or a part of one. Returns undefined if all are in use.
   * Records the feature level of this process.
   */
  const acquire = (
    block: Block,
    holder: string,
    leaseMillis: number,
    aheadMillis: number
  ): Stored<MachineLease | undefined> => {
    // A part also stays above its machine's high water. That of an account machine rises in a rejoin.
    const take = (rows: Block, waitMillis: number) =>
      Effect.map(
        sql<Row>`
          WITH ${free(rows, waitMillis)}, above AS (
            SELECT max(high_water) AS water FROM free, machine_leases, ${clock}
            WHERE machine IN (free, CASE WHEN free >= ${machines} THEN (free - ${machines}::int) / ${parts}::int END)
              OR machine IN (SELECT account_machines()) AND high_water <= clock.now + clock.lead + ${followedMillisMax}::int
          ), level_saved AS (
            INSERT INTO lease_levels SELECT free, ${holder}, ${FeatureLevels.current}::smallint FROM free
            ON CONFLICT (machine) DO UPDATE SET holder = excluded.holder, level = excluded.level
          )
          UPDATE machine_leases SET holder = ${holder},
            expires_at = clock.now + ${leaseMillis}::bigint, start_above = greatest(high_water, water),
            high_water = greatest(clock.now + clock.lead, high_water, water) + ${aheadMillis}::bigint
          FROM free, above, ${clock} WHERE machine = free RETURNING ${returning}`,
        ([row]) => leaseOf(row)
      )
    const takeWithin = Effect.fnUntraced(function*({ shared, whole }: Ranges, waitMillis: number) {
      const lease = whole && (yield* take(whole, waitMillis))
      if (lease !== undefined || shared === undefined) return lease
      const rows = { first: firstPartOf(shared.first), last: firstPartOf(shared.last + 1) - 1 }
      for (;;) {
        const part = yield* take(rows, waitMillis)
        if (part !== undefined || !(yield* share(shared, waitMillis))) return part
      }
    })
    const takeAny = Effect.fnUntraced(function*(ranges: Ranges) {
      // A wrong clock leaves high waters far ahead. They would take the ids along, so those rows come last.
      const lease = (yield* takeWithin(ranges, leaseMillis)) ?? (yield* takeWithin(ranges, Number.MAX_SAFE_INTEGER))
      return lease && { ...lease, accountMachines: ranges.accounts }
    })
    return sql`INSERT INTO machine_leases (machine) SELECT generate_series(${block.first}::int, ${block.last}::int)
        ON CONFLICT DO NOTHING`.pipe(
      Effect.andThen(ClockWatch.observe(sql)),
      Effect.andThen(withRanges(sql, block, takeAny)),
      (effect) => operation("LeaseStore.acquire", effect)
    )
  }

  const isHeld = (machine: number, holder: string) => sql`
    (machine = ${machine} OR machine BETWEEN ${firstPartOf(machine)} AND ${firstPartOf(machine + 1) - 1})
    AND holder = ${holder}`

  /** Extends the lease and its high water. Returns undefined if another holder has the lease. */
  const renew = (
    machine: number,
    holder: string,
    leaseMillis: number,
    aheadMillis: number
  ): Sql<MachineLease | undefined> => {
    const extend = sql<Row & { isSetBack: boolean | null }>`
      UPDATE machine_leases SET expires_at = clock.now + ${leaseMillis}::bigint,
        high_water = greatest(high_water, clock.now + clock.lead + ${aheadMillis}::bigint)
      FROM ${clock} WHERE ${isHeld(machine, holder)}
      RETURNING ${returning}, (SELECT seen_at FROM clock_state) > clock.now + ${ClockWatch.toleranceMillis} AS "isSetBack"`
    return extend.pipe(
      // The next id needs its lead at once.
      Effect.flatMap((rows) =>
        rows[0]?.isSetBack === true ? Effect.andThen(ClockWatch.observe(sql), extend) : Effect.succeed(rows)
      ),
      Effect.map(([row]) => leaseOf(row))
    )
  }

  /**
   * Releases the machine id. Its high water stays, unless the holder says up to which time it has used it: the next one
   * can then have it at once.
   */
  const release = (machine: number, holder: string, usedUntil: number = Number.MAX_SAFE_INTEGER) =>
    Effect.asVoid(sql`
      UPDATE machine_leases SET holder = NULL, expires_at = ${sql.literal(now)},
        high_water = least(high_water, greatest(start_above, ${usedUntil}::bigint))
      WHERE ${isHeld(machine, holder)}`)

  return {
    ...operations("LeaseStore", { renew, release }),
    acquire
  }
})

export class LeaseStore extends Context.Service<LeaseStore>()("rookery/store/LeaseStore", { make }) {}
