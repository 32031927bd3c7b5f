/**
 * Copies the counters of remote accounts in the background, since SQL sorts the directory, search results and
 * suggestions by these counters. Fronts show the owner's current totals (AccountTotals.ts), and use the copies only
 * while the owner is unavailable.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Jobs from "@rookery/observe/Jobs"
import { int4s, int8s } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { ownerOf } from "../Datacenters.ts"
import type { GossipContext } from "../gossip/GossipContext.ts"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as ReadRequests from "../messages/requests/ReadRequests.ts"

export const save = (sql: SqlClient.SqlClient, totals: ReadonlyArray<ReadRequests.AccountTotals>) => sql`
    WITH changed AS MATERIALIZED (
      SELECT i.* FROM unnest(${int8s(totals.map(({ id }) => id))}, ${int4s(totals.map(({ followers }) => followers))},
        ${int4s(totals.map(({ following }) => following))}, ${int4s(totals.map(({ statuses }) => statuses))},
        ${int8s(totals.map(({ lastStatusAt }) => lastStatusAt === null ? null : BigInt(lastStatusAt)))})
        AS i (account, followers, following, statuses, at)
      JOIN authors a ON a.account = i.account
      WHERE (a.followers_elsewhere, a.following_elsewhere, a.statuses, millis_of(a.last_status_at))
        IS DISTINCT FROM (i.followers, i.following, i.statuses, i.at)
      ORDER BY a.account FOR NO KEY UPDATE OF a
    )
    UPDATE authors a SET followers_elsewhere = c.followers, following_elsewhere = c.following, statuses = c.statuses,
      last_status_at = timestamptz 'epoch' + c.at * interval '1 millisecond'
    FROM changed c WHERE a.account = c.account`

/**
 * Copies the counters of the next accounts above `after`. Returns where to go on. Owners that are unavailable are left
 * out.
 */
export const step = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, context: GossipContext, after: bigint) {
  const { askedOwners } = yield* context.gossip.retention
  if (askedOwners.size === 0) return 0n
  const rows = yield* sql<{ id: AccountId }>`
    SELECT id FROM accounts WHERE id > ${after} AND remote AND NOT gone ORDER BY id LIMIT ${ReadRequests.accountsMax}`
  for (const [owner = -1, ids] of Map.groupBy(rows.map(({ id }) => id), (id) => ownerOf(context.datacenters, id))) {
    if (!askedOwners.has(owner)) continue
    yield* DatacenterCalls.ask(context, owner, ReadRequests.accounts, { ids }).pipe(
      Effect.flatMap(({ totals }) => save(sql, totals.filter(({ id }) => ids.includes(id)))),
      Effect.catchTag("DatacenterUnreachable", () => Effect.void)
    )
  }
  return rows.length < ReadRequests.accountsMax ? 0n : rows.at(-1)!.id
})

export const start = Effect.fnUntraced(function*(context: GossipContext) {
  const sql = yield* SqlClient.SqlClient
  let after = 0n
  const round = Effect.suspend(() => Effect.map(step(sql, context, after), (next) => void (after = next)))
  const job: Jobs.Job = { name: "remote-account-ranks", everyMillis: context.settings.sweepMillis, isDelayed: true }
  yield* Jobs.onOneRunner("gossip-account-ranks", Jobs.run(job, round))
})
