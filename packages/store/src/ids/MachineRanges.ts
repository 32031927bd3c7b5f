/** Divides the machine ids of a datacenter between its processes and its accounts, once and for good (decision 217). */
import { parts, processMachinesMax } from "@rookery/domain/ids/IdGenerator"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as SplitSettings from "../cluster/SplitSettings.ts"
import { nowMillis } from "../db/Moments.ts"
import type { Sql } from "../db/Statement.ts"

/** The machine ids of a datacenter, both inclusive. */
export interface Block {
  readonly first: number
  readonly last: number
  /** Whether a process always leases only a part of a machine id. Cells do, since each of them has few. */
  readonly isShared?: boolean
}

/** This name holds shared machine ids and account machines for good, so that no process of any release takes them. */
export const sharedHolder = "shared"

export interface Ranges {
  /** A process leases a whole machine id from here, and otherwise a part of one from `shared`. */
  readonly whole?: Block
  readonly shared?: Block
  readonly accounts: ReadonlyArray<number>
}

/** With less room, the processes keep all machine ids. */
const accountMachinesMin = 4
const accountMachinesMax = 64

/**
 * Unused machine ids that the processes keep, so that both releases find some during an upgrade or a rollback. They keep
 * one more for every 16 used ones, since a process of 0.11 outside of cells holds a whole one.
 */
const spare = 2

/** A server that gets a second cell keeps at most half of the ids, so that 32 cells can follow. Its accounts' are among them. */
export const keptMax = (Snowflake.machineMax + 1) / 2

const lock = 7_215_030_217n

const isKept = `NOT is_remote(id_at(${nowMillis}, machine))`

/** A datacenter that has given up its account machines (`formerMachines`) reserves others. */
const keptAccountMachines = `account_machines() machine WHERE ${isKept}`

const isOwn = (sql: SqlClient.SqlClient, { first, last }: Block) =>
  sql`machine BETWEEN ${first} AND ${last} AND ${sql.literal(isKept)}`

/** Processes keep the used machine ids, and at least half of the block or `processMachinesMax`. */
const reserve = (sql: SqlClient.SqlClient, block: Block) => sql`
  WITH room AS (
    SELECT least(max(machine), min(machine) + ${keptMax - 1}::int) AS last, greatest(
      min(machine) + least(count(*) / 2, ${processMachinesMax}::int),
      coalesce(max(machine) FILTER (WHERE high_water > 0) + 1, min(machine))
        + ${spare}::int + count(*) FILTER (WHERE high_water > 0) / ${parts}::int) AS first
    FROM machine_leases WHERE NOT EXISTS (SELECT FROM ${sql.literal(keptAccountMachines)}) AND ${isOwn(sql, block)}
  )
  UPDATE machine_leases SET holder = ${sharedHolder}, expires_at = ${Number.MAX_SAFE_INTEGER}::bigint, high_water = 1
  FROM room WHERE last - first + 1 >= ${accountMachinesMin}::int AND high_water = 0
    AND machine BETWEEN first AND least(last, first + ${accountMachinesMax - 1}::int)`

/** A database that has made no id may still get any topology. */
const isUnused = "NOT EXISTS (SELECT FROM machine_leases WHERE high_water > 1)"

interface Reserved {
  readonly machine: number
  readonly isOwn: boolean
  readonly isFinal: boolean
  /** Whether this cell has taken it over in a split. */
  readonly isInherited: boolean
}

const readReserved = (sql: SqlClient.SqlClient, block: Block): Sql<ReadonlyArray<Reserved>> => sql<Reserved>`
  SELECT machine, ${isOwn(sql, block)} AS "isOwn", NOT ${sql.literal(isUnused)} AS "isFinal",
    EXISTS (SELECT FROM cluster_settings WHERE CASE WHEN name = ${SplitSettings.names.machines} THEN machine = ANY(value::int[]) END) AS "isInherited"
  FROM ${sql.literal(keptAccountMachines)} ORDER BY machine`

const rangesOf = (block: Block, reserved: ReadonlyArray<Reserved>): Ranges => {
  const [lowest] = reserved
  if (lowest?.isInherited === true) return { shared: block, accounts: reserved.map(({ machine }) => machine) }
  if (lowest?.isOwn !== true || lowest.machine === block.first) {
    return block.isShared === true ? { shared: block, accounts: [] } : { whole: block, accounts: [] }
  }
  // Every process must find the same range, whatever its block is. Otherwise two could have the same sequences.
  const shared = { first: Math.max(block.first, lowest.machine - processMachinesMax), last: lowest.machine - 1 }
  // A whole machine id allows 16 times as many ids as a part, so a server's first few processes get one.
  const whole = { first: shared.first, last: shared.first + Math.floor((shared.last + 1 - shared.first) / 4) - 1 }
  const accounts = reserved.filter(({ isOwn }) => isOwn).map(({ machine }) => machine)
  return block.isShared === true ? { shared, accounts } : { whole, shared, accounts }
}

/**
 * Calls `lease` with the ranges. Until they are final, it reserves the account machines and leases in one transaction, which
 * other processes wait for.
 */
export const withRanges = <A>(sql: SqlClient.SqlClient, block: Block, lease: (ranges: Ranges) => Sql<A>): Sql<A> => {
  const settle = Effect.gen(function*() {
    yield* sql`SELECT pg_advisory_xact_lock(${lock})`
    yield* sql`
      UPDATE machine_leases SET holder = NULL, expires_at = 0, high_water = 0
      WHERE machine IN (SELECT account_machines()) AND ${sql.literal(isUnused)}`
    yield* reserve(sql, block)
    return yield* lease(rangesOf(block, yield* readReserved(sql, block)))
  })
  return Effect.flatMap(
    readReserved(sql, block),
    (reserved) => reserved[0]?.isFinal === true ? lease(rangesOf(block, reserved)) : sql.withTransaction(settle)
  )
}
