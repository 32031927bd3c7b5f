/**
 * Implements the port `AppCells` of fronts (docs/decisions/0211). The app's cell assigns each new external id to a
 * cell, permanently. That cell creates and deletes the id's account, so one primary key still decides between
 * concurrent first uses.
 */
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import type { AppCells, DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import * as Batcher from "@rookery/protocol/Batcher"
import { type App, AppStore } from "@rookery/store/apps/AppStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Datacenters from "../Datacenters.ts"
import { answer, ask } from "../links/DatacenterCalls.ts"
import * as AppRequests from "../messages/requests/AppRequests.ts"
import * as CellStore from "../site/CellStore.ts"
import * as Placement from "../site/Placement.ts"
import * as TableReplication from "../tables/TableReplication.ts"
import * as Topology from "../Topology.ts"
import * as AppCellStore from "./AppCellStore.ts"

type Ids = ReadonlyArray<string>
/** Null for an id that has no cell. */
type Cells = ReadonlyArray<number | null>

/** Returns a cell for each of `count` new accounts, or none if no cell is open. */
export type Choose = (count: number) => Effect.Effect<ReadonlyArray<number>, StoreError>

/** The other datacenters that may have accounts of an app whose accounts are not all in one. */
export const othersOf = (topology: Topology.Linked, { chosen = [] }: Pick<App, "chosen">): ReadonlyArray<number> => {
  const possible = [...topology.datacenters.cells, ...Datacenters.withHalves(topology.datacenters, chosen)]
  return Topology.others(topology).filter((other) => possible.includes(other))
}

/**
 * For the app's own cell. Returns the function that finds the cells of ids, and assigns new ids if `choose` is given.
 */
export const makeDecide = Effect.fnUntraced(function*({ datacenters }: Placement.Limited) {
  const store = yield* AppCellStore.make
  // An entry names the cell from before a split. An account from before the site has none, and a restore can lose one.
  const cellOf = ({ account, cell, isLinked }: AppCellStore.Known): number | null =>
    (account && Datacenters.ownerOf(datacenters, account)) ?? cell ?? (isLinked ? datacenters.own : null)
  return Effect.fnUntraced(function*(app: bigint, externalIds: Ids, choose: Choose | undefined) {
    const find = Effect.map(store.known(app, externalIds), (rows): Cells => rows.map(cellOf))
    const found = yield* find
    const fresh = [...new Set(externalIds.filter((_, i) => found[i] === null))]
    const chosen = choose === undefined || fresh.length === 0 ? [] : yield* choose(fresh.length)
    return chosen.length === 0 ? found : yield* Effect.andThen(store.assign(app, fresh, chosen), find)
  })
})

/** Maximum ids in one request. Even ids of the maximum length then fit. */
const idsAtOnce = 200

/** Allows for the time that the app's cell waits for a hanging cell. */
const askMillis = 5_000

const admitMillis = 2_000

const cachedMax = 100_000
/** An id keeps its cell, unless the app's cell is restored from an earlier backup. */
const cachedMillis = 60_000

interface Wanted {
  readonly app: Pick<App, "datacenter" | "id" | "isOwn">
  readonly externalId: string
  readonly place: boolean
  /** The datacenter that the app wants for a new id. */
  readonly chosen: number | undefined
}

/** Fronts check once a second whether an app has changed. */
const noticeMillis = 1_500

/**
 * Answers whether this datacenter takes new accounts, until the scope closes. Returns the function with which an app's
 * own datacenter asks another one, and prepares for the app's first account there.
 */
const makeAdmit = Effect.fnUntraced(
  function*(topology: Topology.Linked, store: Effect.Success<typeof AppCellStore.make>) {
    const cells = yield* CellStore.make
    const isOpen = topology.datacenters.site === undefined
      ? Effect.succeed(true)
      : Effect.map(Placement.stateOf(topology, cells), (state) => state === "open")
    yield* answer(topology, AppRequests.takesAccounts, () => Effect.map(isOpen, (yes) => ({ yes })))
    return Effect.fnUntraced(function*(app: App, datacenter: number) {
      const asked = yield* Effect.option(ask(topology, datacenter, AppRequests.takesAccounts, {}, admitMillis))
      if (asked._tag === "None" || !asked.value.yes) return false
      if (app.chosen?.includes(datacenter) !== true) yield* store.addChosen(app.id, datacenter)
      // Until now, fronts have answered all requests of this app here. They must know before an account is elsewhere.
      if (app.spreads === null) yield* Effect.sleep(noticeMillis)
      return true
    })
  }
)

/** Answers the other datacenters until the scope closes. */
export const make = Effect.fnUntraced(function*(topology: Placement.Limited) {
  const { datacenters } = topology
  const [apps, store] = yield* Effect.all([AppStore, AppCellStore.make])
  const [decide, spread] = yield* Effect.all([makeDecide(topology), Placement.makeSpread(topology)])
  const [admit, sql] = yield* Effect.all([makeAdmit(topology, store), SqlClient.SqlClient])

  /** Reads the option from the database, since the fronts' cached copies change at different times. */
  const chooseFor = (id: bigint, chosen: number | undefined): Choose =>
    Effect.fnUntraced(function*(count) {
      const app = yield* apps.find(String(id))
      if (app?.isOwn !== true) return []
      if (chosen === undefined && app.spreads === true) return yield* spread(count)
      const cell = chosen ?? datacenters.own
      return cell === datacenters.own || (yield* admit(app, cell)) ? Array.from({ length: count }, () => cell) : []
    })

  const atAppsCell = yield* Batcher.makeKeyed<string, Wanted, number | null, DatacenterUnreachable | StoreError>({
    batchMax: idsAtOnce,
    send: (_, all) => {
      const [{ app, chosen, place }, externalIds] = [all[0]!, all.map(({ externalId }) => externalId)]
      const kind = place ? AppRequests.cells : { ...AppRequests.cells, readsFrom: "fronts" as const }
      return app.isOwn ? decide(app.id, externalIds, place ? chooseFor(app.id, chosen) : undefined) : Effect.map(
        ask(topology, app.datacenter, kind, { app: app.id, externalIds, place, chosen }, askMillis),
        ({ cells }) => cells
      )
    }
  })
  const askAppsCell = (wanted: Wanted) =>
    atAppsCell.request(`${wanted.app.id} ${wanted.place} ${wanted.chosen}`, wanted)

  // One batch after the other: an id that two fronts ask for at once would otherwise count twice in the placement.
  yield* answer(topology, AppRequests.cells, ({ app: id, chosen, externalIds, place }) => {
    const app = { id, isOwn: true, datacenter: datacenters.own }
    const ofId = (externalId: string) => askAppsCell({ app, externalId, place, chosen })
    return Effect.map(Effect.forEach(externalIds, ofId, { concurrency: "unbounded" }), (cells) => ({ cells }))
  })

  const cached = new Map<string, { readonly cell: number; readonly until: number }>()
  // A new datacenter may come from a split, and have some of these accounts.
  yield* Topology.forEachOther(topology, () => Effect.sync(() => cached.clear()))
  const port: AppCells = {
    own: datacenters.own,
    names: datacenters.names,
    ownerOf: (account) => Datacenters.ownerOf(datacenters, account),
    copyLinks: (cell) =>
      cell === datacenters.own ?
        Effect.succeed(true) :
        TableReplication.catchUp(topology, cell, (name) => name === "app_accounts" || name === "app_groups").pipe(
          Effect.catchTag(["DatacenterUnreachable", "NotCaughtUp"], () => Effect.succeed(false)),
          Effect.provideService(SqlClient.SqlClient, sql)
        ),
    ofGroup: (app, externalId) =>
      Effect.map(apps.groupOf(app.id, externalId), (id) => id ? Datacenters.ownerOf(datacenters, id) : undefined),
    peek: (app, externalId) => {
      const entry = cached.get(`${app.id}:${externalId}`)
      return entry !== undefined && entry.until > performance.now() ? entry.cell : undefined
    },
    find: Effect.fnUntraced(function*(app, externalId, wantsPlace, name) {
      const chosen = name === undefined ? undefined : datacenters.names.indexOf(name)
      const place = wantsPlace && chosen !== -1
      const [{ account }] = (yield* store.known(app.id, [externalId])) as [AppCellStore.Known]
      const cell = account === null
        ? (yield* askAppsCell({ app, externalId, place, chosen })) ?? undefined
        : Datacenters.ownerOf(datacenters, account)
      if (cell !== undefined) {
        RecentKeys.put(cached, `${app.id}:${externalId}`, { cell, until: performance.now() + cachedMillis }, cachedMax)
      }
      return cell
    })
  }
  return port
})
