/**
 * Copies the replicated tables of the other datacenters, and answers theirs (docs/development/replicated-tables.md).
 */
import * as FeatureLevels from "@rookery/domain/internal/releases/FeatureLevels"
import * as Jobs from "@rookery/observe/internal/Jobs"
import { FeatureLevelStore } from "@rookery/store/internal/releases/FeatureLevelStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { answer, ask, askPatiently } from "../links/DatacenterCalls.ts"
import * as TableRequests from "../messages/requests/TableRequests.ts"
import * as Retention from "../rows/Retention.ts"
import * as Topology from "../Topology.ts"
import * as Signals from "./Signals.ts"
import * as TableRows from "./TableRows.ts"

const idleMillis = 1_000

interface Stores {
  readonly sql: SqlClient.SqlClient
  readonly rows: TableRows.TableRows
  readonly levels: FeatureLevelStore["Service"]
}

/** Copies one page of each table that has changed in a datacenter. A table that fails does not hold up the others. */
const round = (topology: Topology.Linked, { levels, rows, sql }: Stores, from: number) =>
  Effect.gen(function*() {
    const { isSparse = false, positions, ...signals } = yield* ask(topology, from, TableRequests.positions, {})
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
    return behind.length > 0 ? Jobs.after(0) : undefined
  }).pipe(
    // The metrics of the links show a datacenter that is unavailable. One of an earlier version does not answer either.
    Effect.catchTag("DatacenterUnreachable", () => Effect.void)
  )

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
        const { versions } = yield* askPatiently(topology, from, TableRequests.changes, { table: name, after })
        if (versions.length === 0) break
        yield* rows.apply(from, name, versions)
        after = versions.at(-1)!.position
      }
    }
    return true
  }
)

/** Answers the other datacenters until the scope closes. */
export const serve = (topology: Topology.Linked) =>
  Effect.gen(function*() {
    const rows = yield* TableRows.make
    const sql = yield* SqlClient.SqlClient
    const levels = yield* FeatureLevelStore.make
    yield* answer(
      topology,
      TableRequests.positions,
      () =>
        Effect.zipWith(
          Effect.all({ positions: rows.positions, isSparse: Retention.isSparse(sql) }),
          levels.read,
          (tables, { here }) => ({ ...tables, ...Signals.of(here) })
        )
    )
    yield* answer(
      topology,
      TableRequests.changes,
      ({ after, table }) => Effect.map(rows.changes(table, after), (versions) => ({ versions }))
    )
  })

/** Runs until the scope closes. */
export const start = (topology: Topology.Linked) =>
  Effect.gen(function*() {
    yield* serve(topology)
    const rows = yield* TableRows.make
    const sql = yield* SqlClient.SqlClient
    const levels = yield* FeatureLevelStore.make
    yield* Topology.forEachOther(topology, (from) => {
      const name = Topology.nameOf(topology, from)
      const failure = `copying the tables of ${name} failed; retrying`
      const job: Jobs.Job = {
        name: `replicated-tables:${name}`,
        everyMillis: idleMillis,
        retryMillis: "backoff",
        failure
      }
      return Jobs.onOneRunner(`gossip-tables-${name}`, Jobs.run(job, round(topology, { sql, rows, levels }, from)))
    })
  })
