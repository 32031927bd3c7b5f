/** The part that every datacenter has in a split. The command does it for the cell that is split, and asks the others. */
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import * as FeatureLevelStore from "@rookery/store/releases/FeatureLevelStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { answer } from "../links/DatacenterCalls.ts"
import type { LinkError } from "../links/DatacenterLinks.ts"
import * as SplitRequests from "../messages/requests/SplitRequests.ts"
import * as CellStore from "../site/CellStore.ts"
import * as Placement from "../site/Placement.ts"
import * as StaleProcesses from "../site/StaleProcesses.ts"
import * as Topology from "../Topology.ts"
import * as Hold from "./Hold.ts"

export interface Linked extends Topology.Linked {
  /** Empties the stream of this datacenter. */
  readonly purge: Effect.Effect<void, LinkError>
  /** Fails with the reason why this datacenter could not open a link to a new one. */
  readonly tryLink: (name: string) => Effect.Effect<void, string>
}

/** Sentences that say why a step is not done. Their subject is the datacenter. */
type Obstacles = Effect.Effect<ReadonlyArray<string>, LinkError | SqlError.SqlError | StoreError>

/** `from` and `to` are the names of the cell that is split and of the new one. */
type Steps = Record<SplitRequests.Step, (from: string, to: string) => Obstacles>

const when = (isFound: boolean, obstacle: string): ReadonlyArray<string> => isFound ? [obstacle] : []

/** Has an obstacle if a process of the previous release runs. A server that is alone checks only this. */
export const oldProcesses = Effect.map(
  Effect.flatMap(FeatureLevelStore.make, (levels) => levels.read),
  ({ here }) => when(!FeatureLevels.has(here, "splits"), `still runs processes of ${FeatureLevels.releaseOf(here)}`)
)

export const make = Effect.fnUntraced(function*(linked: Linked) {
  const sql = yield* SqlClient.SqlClient
  const [hold, stale, cell] = [yield* Hold.make, yield* StaleProcesses.make, yield* CellStore.make]
  const exists = (query: Effect.Effect<ReadonlyArray<unknown>, SqlError.SqlError>) =>
    Effect.map(query, (rows) => rows.length > 0)

  const withoutTopology = Effect.map(
    stale.unawareOf(),
    (names) => when(names.length > 0, `runs ${names.join(", ")} without the current topology`)
  )

  const check = Effect.fnUntraced(function*(from: string, to: string) {
    const holder = yield* hold.holder
    const isJoining = linked.datacenters.site !== undefined && (yield* Placement.stateOf(linked, cell)) === "joining"
    return [
      ...yield* Effect.provideService(oldProcesses, SqlClient.SqlClient, sql),
      ...when(holder !== undefined && holder !== Hold.holderOf(from, to), `takes part in the split of ${holder}`),
      ...when(isJoining, "is still joining the site"),
      ...when(
        yield* exists(sql`SELECT FROM gossip_datacenters WHERE own AND rows_from IS NULL`),
        "keeps all remote posts: start it with a REMOTE_POST_DAYS above 0"
      ),
      ...yield* withoutTopology
    ]
  })

  /** Begins the hold, and finds what is undelivered. Changes that wait for restrictions count, since they name the old owners. */
  const holdAll = Effect.fnUntraced(function*(from: string, to: string) {
    if (!(yield* hold.begin(from, to))) return ["takes part in another split"]
    if (!(yield* hold.isPaused)) return ["is still sending changes"]
    const { datacenters: { names }, links } = linked
    const readers = links.datacenters.filter((name) => name !== to)
    const behind = yield* Effect.filter(readers, (name) => Effect.map(links.waitingFor!(name), (count) => count > 0))
    const hasWaiting = yield* exists(sql`
      SELECT FROM gossip_waiting WHERE ${links.own === from} OR origin = ${names.indexOf(from)} LIMIT 1`)
    return [
      ...when(behind.length > 0, `has sent changes that ${behind.join(", ")} must still read`),
      ...when(hasWaiting, "has received changes that it must still apply")
    ]
  })

  const steps: Steps = {
    check,
    link: (_, to) =>
      Effect.match(linked.tryLink(to), {
        onFailure: (reason) => [`cannot link to ${to}: ${reason}`],
        onSuccess: () => []
      }),
    hold: holdAll,
    // The new cell reads each stream from its start, and would apply the changes of three days a second time.
    purge: (from, to) => Effect.tap(holdAll(from, to), ({ length }) => length === 0 ? linked.purge : Effect.void),
    switch: Effect.fnUntraced(function*(from, to) {
      if (yield* exists(sql`SELECT FROM gossip_datacenters WHERE name = ${to}`)) return yield* withoutTopology
      yield* hold.begin(from, to)
      return ["does not have the new topology"]
    }),
    release: (from, to) => Effect.as(hold.end(from, to), [])
  }
  return steps
})

/** Answers the command of another cell until the scope closes. */
export const serve = Effect.fnUntraced(function*(linked: Linked) {
  const steps = yield* make(linked)
  yield* answer(
    linked,
    SplitRequests.step,
    ({ step, to }, from) => Effect.map(steps[step](Topology.nameOf(linked, from), to), (obstacles) => ({ obstacles }))
  )
})
