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
import * as Datacenters from "../Datacenters.ts"
import { answer, ask } from "../links/DatacenterCalls.ts"
import * as AppRequests from "../messages/requests/AppRequests.ts"
import * as Placement from "../site/Placement.ts"
import * as AppCellStore from "./AppCellStore.ts"

type Ids = ReadonlyArray<string>
/** Null for an id that has no cell. */
type Cells = ReadonlyArray<number | null>

/** Returns a cell for each of `count` new accounts, or none if no cell is open. */
export type Choose = (count: number) => Effect.Effect<ReadonlyArray<number>, StoreError>

/**
 * For the app's own cell. Returns the function that finds the cells of ids, and assigns new ids if `choose` is given.
 */
export const makeDecide = Effect.fnUntraced(function*({ datacenters }: Placement.Limited) {
  const store = yield* AppCellStore.make
  // An account without an entry is from before the site, or its entry was lost in a restore.
  const cellOf = ({ account, cell, isLinked }: AppCellStore.Known): number | null =>
    cell ?? (account && Datacenters.ownerOf(datacenters, account)) ?? (isLinked ? datacenters.own : null)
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

const cachedMax = 100_000
/** An id keeps its cell, unless the app's cell is restored from an earlier backup. */
const cachedMillis = 60_000

interface Wanted {
  readonly app: Pick<App, "datacenter" | "id" | "isOwn">
  readonly externalId: string
  readonly place: boolean
}

/** Answers the other datacenters until the scope closes. */
export const make = Effect.fnUntraced(function*(topology: Placement.Limited) {
  const { datacenters } = topology
  const [apps, store] = yield* Effect.all([AppStore, AppCellStore.make])
  const [decide, spread] = yield* Effect.all([makeDecide(topology), Placement.makeSpread(topology)])

  /** Reads the option from the database, since the fronts' cached copies change at different times. */
  const chooseFor = (id: bigint): Choose => (count) =>
    Effect.flatMap(apps.find(String(id)), (app) => {
      if (app?.isOwn !== true) return Effect.succeed([])
      return app.spreads === true ? spread(count) : Effect.succeed(Array.from({ length: count }, () => datacenters.own))
    })
  const decideHere = (app: bigint, ids: Ids, place: boolean) => decide(app, ids, place ? chooseFor(app) : undefined)

  const atAppsCell = yield* Batcher.makeKeyed<string, Wanted, number | null, DatacenterUnreachable | StoreError>({
    batchMax: idsAtOnce,
    send: (_, all) => {
      const [{ app, place }, externalIds] = [all[0]!, all.map(({ externalId }) => externalId)]
      const kind = place ? AppRequests.cells : { ...AppRequests.cells, readsFrom: "fronts" as const }
      return app.isOwn ? decideHere(app.id, externalIds, place) : Effect.map(
        ask(topology, app.datacenter, kind, { app: app.id, externalIds, place }, askMillis),
        ({ cells }) => cells
      )
    }
  })
  const askAppsCell = (wanted: Wanted) => atAppsCell.request(`${wanted.app.id} ${wanted.place}`, wanted)

  // One batch after the other: an id that two fronts ask for at once would otherwise count twice in the placement.
  yield* answer(topology, AppRequests.cells, ({ app: id, externalIds, place }) => {
    const app = { id, isOwn: true, datacenter: datacenters.own }
    const ofId = (externalId: string) => askAppsCell({ app, externalId, place })
    return Effect.map(Effect.forEach(externalIds, ofId, { concurrency: "unbounded" }), (cells) => ({ cells }))
  })

  const cached = new Map<string, { readonly cell: number; readonly until: number }>()
  const port: AppCells = {
    own: datacenters.own,
    peek: (app, externalId) => {
      const entry = cached.get(`${app.id}:${externalId}`)
      return entry !== undefined && entry.until > performance.now() ? entry.cell : undefined
    },
    find: Effect.fnUntraced(function*(app, externalId, place) {
      const [{ account }] = (yield* store.known(app.id, [externalId])) as [AppCellStore.Known]
      const cell = account === null
        ? (yield* askAppsCell({ app, externalId, place })) ?? undefined
        : Datacenters.ownerOf(datacenters, account)
      if (cell !== undefined) {
        RecentKeys.put(cached, `${app.id}:${externalId}`, { cell, until: performance.now() + cachedMillis }, cachedMax)
      }
      return cell
    })
  }
  return port
})
