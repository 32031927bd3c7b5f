/** Puts the people of a workload into cells. Each cell imports its own, and gossip tells the others. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Secrets from "@rookery/front/features/auth/Secrets"
import * as Import from "@rookery/store/graph/BulkImport"
import { shardOf } from "@rookery/testkit/databases/AccountShard"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import { Array as Arrays, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { insertTokens, usernameOf } from "../cluster/LoadGraph.ts"
import { awaitQuiet, awaitSum, type Cell } from "./Cell.ts"
import type { Workload } from "./Workload.ts"

export interface Person {
  readonly id: AccountId
  readonly token: string
  readonly cell: Cell
}

const accountsAtOnce = 500
const edgesAtOnce = 2_000
const analyzedRounds = new Set([0, 3, 15])
const dayMillis = 86_400_000

/** Processes lease the lowest machine numbers of their cell, and these benches sign nobody up, so the highest is free. */
const freeMachine = ({ sql }: Cell) =>
  Effect.map(
    sql<{ machine: number }>`
      SELECT max(m) AS machine FROM generate_series(0, ${Snowflake.machineMax}::int) m
      WHERE NOT is_remote(m::bigint << 12)`,
    ([row]) => [row!.machine]
  )

const accountMachines = ({ sql }: Cell) =>
  Effect.map(sql<{ machine: number }>`SELECT account_machines() AS machine`, (rows) => rows.map((row) => row.machine))

const inCell = ({ sql }: Cell) => Effect.provideService(SqlClient.SqlClient, sql)

/** Autovacuum would come only after a minute. */
const analyze = (cells: ReadonlyArray<Cell>) =>
  Effect.forEach(cells, ({ sql }) => sql`VACUUM (ANALYZE) accounts, authors, readers, follows, oauth_tokens`)

/** `cellOf` gives the index of a person's cell. Returns when all cells know what they must. */
export const load = Effect.fnUntraced(
  function*(cells: ReadonlyArray<Cell>, workload: Workload, cellOf: (person: number) => number, isSeparable = false) {
    // Until a cell has heard that all others are sparse, it sends them its counters.
    const sparse = "SELECT count(*) AS n FROM gossip_datacenters WHERE NOT own AND NOT gets_all_counts"
    yield* awaitSum(cells, "links between sparse cells", cells.length * (cells.length - 1), sparse)
    const machines = yield* Effect.forEach(cells, isSeparable ? accountMachines : freeMachine)
    const joined = Date.now() - dayMillis
    const people = Array.from({ length: workload.people }, (_, i): Person => {
      const own = machines[cellOf(i)]!
      const id = AccountId.make(Snowflake.make(joined + i, own[i % own.length]!, 0))
      return { id, token: Secrets.mintFor(id, `${cellOf(i)}.`), cell: cells[cellOf(i)]! }
    })
    const ids = BigInt64Array.from(people, ({ id }) => id)
    for (const cell of cells) {
      const accounts = people.flatMap(({ cell: own, id }, i) =>
        own === cell ? [{ id, shard: shardOf(id), username: usernameOf(i) }] : []
      )
      for (const some of Arrays.chunksOf(accounts, accountsAtOnce)) {
        yield* inCell(cell)(Import.importAccounts(some))
        yield* cell.sql`ANALYZE accounts`
      }
      yield* insertTokens(cell.sql, ids, (i) => people[i]!.cell === cell ? people[i]!.token : undefined)
    }
    yield* awaitSum(cells, "profiles", cells.length * people.length, "SELECT count(*) AS n FROM accounts")
    yield* analyze(cells)

    const edges = workload.followers.flatMap((followers, author) =>
      followers.map((follower) => ({ follower: people[follower]!, followee: people[author]! }))
    )
    const accepted = "SELECT count(*) AS n FROM follows WHERE active AND NOT is_remote(followee)"
    let loaded = 0
    for (const [round, some] of Arrays.chunksOf(edges, edgesAtOnce).entries()) {
      for (const [cell, own] of Map.groupBy(some, ({ follower }) => follower.cell)) {
        const rows = own.map(({ followee, follower }) => ({ follower: follower.id, followee: followee.id }))
        yield* inCell(cell)(Import.importEdges(rows))
      }
      yield* awaitSum(cells, "follows", loaded += some.length, accepted)
      // Plans that were made for empty tables take seconds for a batch.
      if (analyzedRounds.has(round)) {
        yield* Effect.forEach(cells, ({ sql }) => Autovacuum.withHousekeeping(sql, "ANALYZE"))
      }
    }
    yield* awaitQuiet(cells)
    yield* analyze(cells)
    return people
  }
)
