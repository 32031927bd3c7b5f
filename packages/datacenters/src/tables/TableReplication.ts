/**
 * Copies the replicated tables of the other datacenters, and answers theirs (docs/development/replicated-tables.md).
 */
import * as Jobs from "@rookery/observe/internal/Jobs"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { answer, ask, askPatiently } from "../links/DatacenterCalls.ts"
import * as TableRequests from "../messages/requests/TableRequests.ts"
import * as Retention from "../rows/Retention.ts"
import * as Topology from "../Topology.ts"
import * as TableRows from "./TableRows.ts"

const idleMillis = 1_000

/** Copies one page of each table that has changed in a datacenter. A table that fails does not hold up the others. */
const round = (topology: Topology.Linked, sql: SqlClient.SqlClient, rows: TableRows.TableRows, from: number) =>
  Effect.gen(function*() {
    const { positions, readsReferences = false, ...abilities } = yield* ask(topology, from, TableRequests.positions, {})
    yield* rows.saveReadsReferences(from, readsReferences)
    yield* Retention.save(sql, from, abilities)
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
    // The metrics of the links show a datacenter that is away. One of an earlier version does not answer either.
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

/** Runs until the scope closes. */
export const start = (topology: Topology.Linked) =>
  Effect.gen(function*() {
    const rows = yield* TableRows.make
    const sql = yield* SqlClient.SqlClient
    yield* answer(
      topology,
      TableRequests.positions,
      () =>
        Effect.zipWith(
          Effect.all({ positions: rows.positions, readsReferences: rows.readsReferences }),
          Retention.abilities(sql),
          (tables, abilities) => ({ ...tables, ...abilities })
        )
    )
    yield* answer(
      topology,
      TableRequests.changes,
      ({ after, table }) => Effect.map(rows.changes(table, after), (versions) => ({ versions }))
    )
    yield* Topology.forEachOther(topology, (from) => {
      const name = Topology.nameOf(topology, from)
      const failure = `copying the tables of ${name} failed; retrying`
      const job: Jobs.Job = {
        name: `replicated-tables:${name}`,
        everyMillis: idleMillis,
        retryMillis: "backoff",
        failure
      }
      return Jobs.onOneRunner(`gossip-tables-${name}`, Jobs.run(job, round(topology, sql, rows, from)))
    })
  })
