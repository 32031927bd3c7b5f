/**
 * Copies the replicated tables of the other datacenters, and answers theirs (docs/development/replicated-tables.md).
 */
import * as FeatureLevels from "@rookery/domain/internal/releases/FeatureLevels"
import * as Jobs from "@rookery/observe/internal/Jobs"
import { FeatureLevelStore } from "@rookery/store/internal/releases/FeatureLevelStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { isDeepStrictEqual } from "node:util"
import { answer, ask, askWithLongTimeout } from "../links/DatacenterCalls.ts"
import * as SharedRead from "../links/SharedRead.ts"
import * as TableRequests from "../messages/requests/TableRequests.ts"
import * as Retention from "../rows/Retention.ts"
import * as Topology from "../Topology.ts"
import * as Heartbeat from "./Heartbeat.ts"
import * as Signals from "./Signals.ts"
import * as TableRows from "./TableRows.ts"

const idleMillis = SharedRead.lifeMillis

/** A datacenter compares one unchanged heartbeat with its database this often, in case a failover has lost writes. */
const recheckMillis = 10_000

interface Stores {
  readonly sql: SqlClient.SqlClient
  readonly rows: TableRows.TableRows
  readonly levels: FeatureLevelStore["Service"]
  readonly ownHeartbeat: SharedRead.SharedRead<Heartbeat.Heartbeat, StoreError>
}

/**
 * Saves what a datacenter can do, and copies one page of each table that has changed there. A table that fails does not
 * hold up the others. Returns whether any table was behind.
 */
const follow = (
  topology: Topology.Linked,
  { levels, rows, sql }: Stores,
  from: number,
  heartbeat: Heartbeat.Heartbeat
) =>
  Effect.gen(function*() {
    const { isSparse = false, positions, ...signals } = heartbeat
    const level = Signals.levelOf(signals)
    yield* levels.saveOther(from, level)
    yield* rows.saveReadsReferences(from, FeatureLevels.has(level, "referencesWithPosts"))
    yield* Retention.save(sql, from, { answersReads: FeatureLevels.has(level, "sparseRows"), isSparse })
    const behind = (yield* rows.cursors(from)).filter(({ name, position }) =>
      BigInt(positions[name] ?? 0) > BigInt(position)
    )
    const results = yield* Effect.forEach(
      behind,
      ({ name, position }) =>
        ask(topology, from, TableRequests.changes, { table: name, after: position }).pipe(
          Effect.flatMap(({ versions }) => rows.apply(from, name, versions)),
          Effect.exit
        )
    )
    yield* Effect.all(results, { discard: true })
    return behind.length > 0
  })

/** Returns a round that asks for a heartbeat. It runs no statement of its own while neither side has changed. */
const polling = (topology: Topology.Linked, stores: Stores, from: number) => {
  let settled: ReadonlyArray<Heartbeat.Heartbeat> = []
  let recheckAt = 0
  return Effect.gen(function*() {
    const { ageMillis = 0, ...theirs } = yield* ask(topology, from, TableRequests.positions, { mayShare: true })
    const both = [theirs, (yield* stores.ownHeartbeat()).value]
    if (performance.now() >= recheckAt || !isDeepStrictEqual(both, settled)) {
      settled = []
      if (yield* follow(topology, stores, from, theirs)) return Jobs.after(0)
      settled = both
      recheckAt = performance.now() + recheckMillis * Topology.others(topology).length
    }
    // All askers return when the shared answer expires, so sharing delays no change.
    return Jobs.after(idleMillis - ageMillis)
  }).pipe(
    // The metrics of the links show a datacenter that is unavailable. One of an earlier version does not answer either.
    Effect.catchTag("DatacenterUnreachable", () => Effect.void)
  )
}

/**
 * Copies all that a datacenter has changed so far in the tables that `isWanted` selects. Returns false if it does not
 * say what it has, like one of an earlier version.
 */
export const catchUp = Effect.fnUntraced(
  function*(topology: Topology.Linked, from: number, isWanted: (table: string) => boolean) {
    const rows = yield* TableRows.make
    const theirs = yield* Effect.option(ask(topology, from, TableRequests.positions, {}))
    if (theirs._tag === "None") return false
    for (const { name, position } of (yield* rows.cursors(from)).filter(({ name }) => isWanted(name))) {
      for (let after = position; BigInt(after) < BigInt(theirs.value.positions[name] ?? 0);) {
        const { versions } = yield* askWithLongTimeout(topology, from, TableRequests.changes, { table: name, after })
        if (versions.length === 0) break
        yield* rows.apply(from, name, versions)
        after = versions.at(-1)!.position
      }
    }
    return true
  }
)

const makeStores = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const stores: Stores = {
    sql,
    rows: yield* TableRows.make,
    levels: yield* FeatureLevelStore.make,
    ownHeartbeat: yield* SharedRead.make(Heartbeat.read(sql))
  }
  return stores
})

const answerFrom = (topology: Topology.Linked, { ownHeartbeat, rows, sql }: Stores) =>
  Effect.gen(function*() {
    yield* answer(
      topology,
      TableRequests.positions,
      ({ mayShare }, from) =>
        mayShare === true
          ? Effect.map(ownHeartbeat(from), ({ ageMillis, value }) => ({ ...value, ageMillis }))
          : Heartbeat.read(sql)
    )
    yield* answer(
      topology,
      TableRequests.changes,
      ({ after, table }) => Effect.map(rows.changes(table, after), (versions) => ({ versions }))
    )
  })

/** Answers the other datacenters until the scope closes. */
export const serve = (topology: Topology.Linked) => Effect.flatMap(makeStores, (stores) => answerFrom(topology, stores))

/** Runs until the scope closes. */
export const start = (topology: Topology.Linked) =>
  Effect.gen(function*() {
    const stores = yield* makeStores
    yield* answerFrom(topology, stores)
    yield* Topology.forEachOther(topology, (from) => {
      const name = Topology.nameOf(topology, from)
      const failure = `copying the tables of ${name} failed; retrying`
      const job: Jobs.Job = {
        name: `replicated-tables:${name}`,
        everyMillis: idleMillis,
        retryMillis: "backoff",
        failure
      }
      return Jobs.onOneRunner(
        `gossip-tables-${name}`,
        Effect.suspend(() => Jobs.run(job, polling(topology, stores, from)))
      )
    })
  })
