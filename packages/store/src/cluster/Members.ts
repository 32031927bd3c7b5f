/** Reads who is in the cluster, and who has which shard. Effect's cluster writes both, with its own table and locks. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "../db/Statement.ts"

/** Prefix of the tables of members, and of the lock names. Each prefix is one cluster. */
export const prefix = "cluster"

/** Effect numbers the lock of a shard from here on. */
const firstLock = 1_000_000
const shardsMax = 10_000

export interface Member {
  readonly address: string
  readonly kind: "runner" | "front"
  /** Its number in the console of a local cluster. */
  readonly number?: number
  /** Whether it is a runner that takes no shards now, as at its start and its end. */
  readonly isOnStandby: boolean
  /** False once others have found its port closed. */
  readonly healthy: boolean
  readonly heartbeatSeconds: number
  /** The name of its sessions, which has the address of its metrics. Null if it has none. */
  readonly session: string | null
  /** The age of its oldest session. Null if it has none, or Postgres does not tell this role. */
  readonly connectedSeconds: number | null
  /** Those whose locks it holds, ascending. */
  readonly shards: ReadonlyArray<number>
}

/** A runner that starts or stops has no groups, like a front, but its weight is 0. */
const roleOf = (entry: string): Pick<Member, "isOnStandby" | "kind"> => {
  const { groups, weight } = JSON.parse(entry) as { readonly groups: ReadonlyArray<string>; readonly weight: number }
  return { kind: groups.length === 0 && weight > 0 ? "front" : "runner", isOnStandby: weight === 0 }
}

const numberIn = (processName: string | null): Pick<Member, "number"> => {
  const digits = processName?.match(/ #(\d+)/)?.[1]
  return digits === undefined ? {} : { number: Number(digits) }
}

interface Row extends Omit<Member, "isOnStandby" | "kind" | "number" | "shards"> {
  readonly runner: string
  readonly shards: string | null
  readonly processName: string | null
}

/**
 * Lists the registered members by address. A lock belongs to a database session, and the session's name says which
 * process it is (`ProcessName.ts` in `cluster`). A killed process has no session, but its lease still has that name.
 */
export const read = (sql: SqlClient.SqlClient): Sql<ReadonlyArray<Member>> =>
  Effect.gen(function*() {
    const [table] = yield* sql<{ exists: boolean }>`SELECT to_regclass(${`${prefix}_runners`}) IS NOT NULL AS exists`
    if (!table?.exists) return []
    const rows = yield* sql<Row>`
      SELECT r.address, r.healthy, r.runner, s.session, s.shards,
        coalesce(s.session, (
          SELECT min(holder) FROM machine_leases WHERE holder LIKE 'rookery % ' || r.address || ' %'
        )) AS "processName",
        extract(epoch FROM now() - r.last_heartbeat)::float8 AS "heartbeatSeconds",
        extract(epoch FROM now() - s.since)::float8 AS "connectedSeconds"
      FROM ${sql(`${prefix}_runners`)} r
      LEFT JOIN (
        SELECT a.application_name AS session, min(a.backend_start) AS since,
          string_agg((l.objid::bigint - ${firstLock}::int)::text, ',' ORDER BY l.objid) AS shards
        FROM pg_stat_activity a LEFT JOIN pg_locks l ON l.pid = a.pid AND l.locktype = 'advisory' AND l.objsubid = 2
          AND l.granted AND l.objid::bigint BETWEEN ${firstLock + 1}::int AND ${firstLock + shardsMax}::int
        WHERE a.datname = current_database() GROUP BY 1
      ) s ON s.session LIKE 'rookery % ' || r.address || ' %'
      ORDER BY r.address`
    return rows.map(({ processName, runner, shards, ...row }) => ({
      ...row,
      ...roleOf(runner),
      ...numberIn(processName),
      shards: shards?.split(",").map(Number) ?? []
    }))
  })
