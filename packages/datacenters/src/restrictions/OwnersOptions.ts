/** Implements the port `FetchOptions` of fronts: copies what the owner has decided about visitors and sign-ups. */
import type { FetchOptions, OptionsState } from "@rookery/front/datacenters/FirstOptions"
import { operation } from "@rookery/store/db/Statement"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { hasSlots } from "../Datacenters.ts"
import * as TableReplication from "../tables/TableReplication.ts"
import * as Topology from "../Topology.ts"
import * as OptionTables from "./OptionTables.ts"

/** The time limit for copying from any datacenter, in milliseconds. A request waits meanwhile. */
const copyMillisMax = 3_000

/**
 * A datacenter that has people of its own, or has copied the options before, serves without asking. One that was there
 * from the start must serve while it is empty, or nobody could become the owner.
 */
const storedState = (sql: SqlClient.SqlClient, { datacenters }: Topology.Linked): FetchOptions =>
  Effect.map(
    operation(
      "OwnersOptions.state",
      sql<{ isKnown: boolean; isEmpty: boolean }>`
        SELECT NOT EXISTS (SELECT FROM accounts) AS "isEmpty", EXISTS (SELECT FROM readers)
          OR EXISTS (SELECT FROM cluster_settings WHERE name = ${OptionTables.copiedSetting}) AS "isKnown"`
    ),
    ([row]) => row!.isKnown ? "known" : row!.isEmpty && hasSlots(datacenters, datacenters.own) ? "unneeded" : "missing"
  )

const copyFrom = Effect.fnUntraced(function*(topology: Topology.Linked, other: number) {
  const { datacenters } = topology
  // Two datacenters without slots may have been added together, and both lack the options.
  if (!hasSlots(datacenters, other) && !hasSlots(datacenters, datacenters.own)) {
    return yield* Effect.fail("both were added")
  }
  const hasAnswered = yield* TableReplication.catchUp(topology, other, (table) => OptionTables.names.includes(table))
  if (!hasAnswered) return yield* Effect.fail("it does not answer")
})

/** Returns undefined if the options are known at the start, as in every datacenter that is not new. */
export const make = Effect.fnUntraced(function*(topology: Topology.Linked) {
  const sql = yield* SqlClient.SqlClient
  const stored = storedState(sql, topology)
  const copy: Effect.Effect<OptionsState> = Effect.suspend(() =>
    Effect.raceAll(Topology.others(topology).map((other) => copyFrom(topology, other)))
  ).pipe(
    Effect.timeout(copyMillisMax),
    Effect.andThen(OptionTables.saveCopied(sql)),
    Effect.as("known" as const),
    Effect.catch((error) => Effect.as(Effect.logDebug("the options were not copied", error), "missing" as const)),
    Effect.provideService(SqlClient.SqlClient, sql)
  )
  const fetch: Effect.Effect<OptionsState, StoreError> = Effect.flatMap(
    stored,
    (state) => state === "missing" ? copy : Effect.succeed(state)
  )
  const isKnown = Topology.others(topology).length === 0 ||
    (yield* Effect.orElseSucceed(stored, () => "missing")) === "known"
  return isKnown ? undefined : fetch
})
