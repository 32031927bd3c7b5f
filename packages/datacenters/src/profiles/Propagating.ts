/** Implements the port `Propagation` of fronts, and answers its requests. */
import { Bus } from "@rookery/bus/Bus"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Invalidations from "@rookery/entities/Invalidations"
import type { Propagation } from "@rookery/front/datacenters/Propagation"
import * as Waiting from "@rookery/front/datacenters/Waiting"
import type { Owners } from "@rookery/front/read/Owners"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { operation } from "@rookery/store/db/Statement"
import { FollowStore } from "@rookery/store/relations/FollowStore"
import { Effect, Schema } from "effect"
import { SqlClient } from "effect/sql"
import { answer, ask } from "../links/DatacenterCalls.ts"
import { Account, kind } from "../messages/JsonMessage.ts"
import * as ReadRequests from "../messages/requests/ReadRequests.ts"
import * as AccountRanks from "../rows/AccountRanks.ts"
import { waitMillis } from "../rows/OwnerGuard.ts"
import * as TableReplication from "../tables/TableReplication.ts"
import * as Topology from "../Topology.ts"

const Totals = Schema.Array(ReadRequests.AccountTotals)

/** The owner copies the asker's replicated tables first. `version` is that of the account's profile afterwards. */
const decisions = kind(
  "apply-decisions",
  { account: Account },
  { totals: Totals, version: Schema.BigIntFromString }
)

/** The owner of `other` waits until these follows are replicated there. */
const follows = kind(
  "await-follows",
  { account: Account, other: Account, following: Schema.Boolean, followedBy: Schema.Boolean },
  { totals: Totals }
)

/** The longest that a write waits. */
const totalMillis = 4_000

/** 0 for an account that is deleted. */
const versionOf = (sql: SqlClient.SqlClient, account: AccountId) =>
  operation(
    "Propagating.version",
    Effect.map(
      sql<{ version: bigint }>`SELECT gossip_version AS version FROM accounts WHERE id = ${account}`,
      ([row]) => row?.version ?? 0n
    )
  )

const followsOf = (store: FollowStore["Service"], account: AccountId, other: AccountId) =>
  Effect.map(
    store.relations(account, [other]),
    ([row]) => ({ following: row?.following ?? false, followedBy: row?.followedBy ?? false })
  )

const copyTables = (topology: Topology.Linked, sql: SqlClient.SqlClient, from: number) =>
  Effect.provideService(TableReplication.catchUp(topology, from, () => true), SqlClient.SqlClient, sql)

const serve = Effect.fnUntraced(function*(topology: Topology.Linked) {
  const sql = yield* SqlClient.SqlClient
  const accounts = yield* AccountStore
  const store = yield* FollowStore
  yield* answer(
    topology,
    decisions,
    Effect.fnUntraced(function*({ account }, from) {
      yield* copyTables(topology, sql, from)
      return { totals: yield* accounts.byIds([account]), version: yield* versionOf(sql, account) }
    })
  )
  yield* answer(
    topology,
    follows,
    Effect.fnUntraced(function*({ account, followedBy, following, other }) {
      yield* Waiting.until(Effect.map(
        followsOf(store, account, other),
        (here) => here.following === following && here.followedBy === followedBy
      ))
      return { totals: yield* accounts.byIds([other]) }
    })
  )
})

/** Also answers the other datacenters, until the scope closes. */
export const make = Effect.fnUntraced(function*(topology: Topology.Linked, owners: Owners) {
  const sql = yield* SqlClient.SqlClient
  const store = yield* FollowStore
  const bus = yield* Bus
  yield* serve(topology)

  const atOwnerOf = <E>(
    id: AccountId,
    run: (owner: number) => Effect.Effect<ReadonlyArray<ReadRequests.AccountTotals>, E>
  ): Effect.Effect<void> =>
    Effect.gen(function*() {
      const owner = Topology.remoteOwnerOf(topology, id)
      if (owner === undefined || Topology.isDown(topology, owner)) return
      const totals = yield* run(owner)
      yield* AccountRanks.save(sql, totals.filter((one) => one.id === id))
      owners.dropTotals(id)
      yield* Invalidations.accountsChanged(bus, [id])
    }).pipe(
      Effect.timeout(totalMillis),
      Effect.catch((error) => Effect.logDebug("a change will reach its owner only by replication", error))
    )

  const propagation: Propagation = {
    account: (account) =>
      atOwnerOf(
        account,
        Effect.fnUntraced(function*(owner) {
          const { totals, version } = yield* ask(topology, owner, decisions, { account })
          yield* copyTables(topology, sql, owner)
          yield* Waiting.until(Effect.map(versionOf(sql, account), (here) => here >= version))
          return totals
        })
      ),
    relation: (account, other) =>
      atOwnerOf(
        other,
        Effect.fnUntraced(function*(owner) {
          const here = yield* followsOf(store, account, other)
          return (yield* ask(topology, owner, follows, { account, other, ...here }, waitMillis)).totals
        })
      )
  }
  return propagation
})
