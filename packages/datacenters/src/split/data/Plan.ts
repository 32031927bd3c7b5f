/** Chooses the account machines that a new half gets, and says what keeps a cell from being split. */
import { textLocations } from "@rookery/store/archive/Reader"
import * as OnlineChanges from "@rookery/store/db/online/OnlineChanges"
import type { Sql } from "@rookery/store/db/Statement"
import { purposes } from "@rookery/store/media/MediaRows"
import { Effect, Number as Numbers } from "effect"
import { SqlClient } from "effect/sql"
import * as Rules from "./Rules.ts"
import { withoutTimeLimit } from "./SweepState.ts"

export interface HalfSize {
  /** People and groups. */
  readonly accounts: number
  readonly posts: number
}

export interface Plan {
  /** The account machines of the new half, ascending. Empty if no account can be separated. */
  readonly machines: ReadonlyArray<number>
  readonly stays: HalfSize
  readonly leaves: HalfSize
  /** Accounts that no split can move: they are older than 0.12, or their number was in use during a rollback. */
  readonly inseparable: number
}

/** The ids from before a number changed hands keep their owner, so they count as -1. */
const machineOf = (id: string): string => `CASE WHEN EXISTS (
  SELECT FROM former_machines f WHERE ${id} < id_at(f.until + 1, 0) AND (${id} >> 12) & 1023 BETWEEN f.first AND f.last
) THEN -1 ELSE (${id} >> 12) & 1023 END::int`

interface Group {
  readonly machine: number
  /** The machine of the account that the rows belong to. */
  readonly owner: number
  readonly accounts: number
  /** Live posts. */
  readonly posts: number
}

/** Reads all accounts, posts and uploads once. */
const scan = (sql: SqlClient.SqlClient): Sql<ReadonlyArray<Group>> =>
  sql.withTransaction(Effect.andThen(
    withoutTimeLimit(sql),
    sql.unsafe<Group>(`
      SELECT ${machineOf("r.id")} AS machine, ${machineOf("r.account")} AS owner, sum(r.accounts)::float8 AS accounts,
        sum(r.posts)::float8 AS posts
      FROM (
        SELECT id, id, 1, 0 FROM accounts WHERE NOT remote
        UNION ALL SELECT id, author, 0, (deleted_at IS NULL)::int FROM posts WHERE content <> ${textLocations.remote}
        UNION ALL SELECT id, account, 0, 0 FROM media WHERE purpose <> ${purposes.card} AND account <> 0
      ) r (id, account, accounts, posts) GROUP BY 1, 2`)
  ))

const sizeOf = (groups: ReadonlyArray<Group>): HalfSize => ({
  accounts: Numbers.sumAll(groups.map(({ accounts }) => accounts)),
  posts: Numbers.sumAll(groups.map(({ posts }) => posts))
})

/**
 * Takes machines from the highest down, until the new half has half of the accounts. Each half keeps a machine for new
 * accounts: the lowest stays, since the numbers of the processes depend on it.
 */
const choose = (movable: ReadonlyArray<number>, groups: ReadonlyArray<Group>): ReadonlyArray<number> => {
  const chosen: Array<number> = []
  let missing = sizeOf(groups).accounts / 2
  for (const machine of movable.toReversed()) {
    const { accounts } = sizeOf(groups.filter(({ owner }) => owner === machine))
    if (missing <= 0 || (chosen.length > 0 && accounts >= 2 * missing)) break
    chosen.unshift(machine)
    missing -= accounts
  }
  return missing < sizeOf(groups).accounts / 2 ? chosen : []
}

/** A machine stays if one of its accounts has a post or an upload with another number, or the other way round. */
export const planHalves = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const reserved = yield* sql<{ machine: number }>`
    SELECT machine FROM account_machines() machine WHERE NOT is_remote(id_at(millis_of(now()), machine)) ORDER BY 1`
  const groups = yield* scan(sql)
  const mixed = new Set(groups.flatMap(({ machine, owner }) => machine === owner ? [] : [machine, owner]))
  const clean = reserved.map(({ machine }) => machine).filter((machine) => !mixed.has(machine))
  const machines = choose(clean.filter((machine) => machine !== reserved[0]!.machine), groups)
  const plan: Plan = {
    machines,
    stays: sizeOf(groups.filter(({ owner }) => !machines.includes(owner))),
    leaves: sizeOf(groups.filter(({ owner }) => machines.includes(owner))),
    inseparable: sizeOf(groups.filter(({ owner }) => !clean.includes(owner))).accounts
  }
  return plan
})

const conditions: ReadonlyArray<readonly [condition: string, obstacle: string]> = [
  ["EXISTS (SELECT FROM split_sweep)", "the sweep after the last split has not ended: wait for it"],
  [
    "EXISTS (SELECT FROM account_moves WHERE NOT finished AND NOT (is_remote(former) AND is_remote(successor)))",
    "an account is being moved: finish that move"
  ],
  [
    "EXISTS (SELECT FROM imports WHERE NOT finished AND updated_at > now() - interval '10 minutes')",
    "an import has run in the last ten minutes, and has not finished: let it finish"
  ],
  ["EXISTS (SELECT FROM past_parts WHERE NOT live)", "a month of posts is being archived: wait for it"],
  ["EXISTS (SELECT FROM private_recount)", "the counters are being converted after an upgrade: wait for it"],
  [
    "EXISTS (SELECT FROM gossip_datacenters WHERE NOT own) AND EXISTS (SELECT FROM gossip_datacenters WHERE own AND rows_from IS NULL)",
    "this cell keeps a row for every remote post: set REMOTE_POST_DAYS"
  ],
  [
    "NOT has_parameter_privilege('session_replication_role', 'SET')",
    "the database role cannot turn triggers off: as a superuser, run GRANT SET ON PARAMETER session_replication_role TO that role"
  ]
]

/** Says what keeps this cell's data from being split now: each time the cause, a colon, and what to do. */
export const obstacles = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [found] = yield* sql.unsafe(`SELECT ${conditions.map(([condition]) => condition).join(", ")}`).values
  const unruled = (yield* Rules.read(sql)).filter(({ split }) => split === undefined)
  return [
    ...conditions.filter((_, i) => found![i] === true).map(([, obstacle]) => obstacle),
    ...(yield* OnlineChanges.pending(sql)).map(({ name }) =>
      `the ${name} is being built after an upgrade: wait for it`
    ),
    ...unruled.map(({ table }) => `this release has no rule for the table ${table}: report that as a bug`)
  ]
})
