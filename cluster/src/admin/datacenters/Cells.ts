/** Shows the cells of this site, and closes or opens this one for new accounts. */
import { load } from "@rookery/config/Load"
import * as SiteRequests from "@rookery/datacenters/messages/requests/SiteRequests"
import { askCells } from "@rookery/datacenters/site/CellCalls"
import * as CellStore from "@rookery/datacenters/site/CellStore"
import * as Placement from "@rookery/datacenters/site/Placement"
import { Effect } from "effect"
import { AdminError } from "../AdminError.ts"
import { requireLinks } from "./OtherDatacenters.ts"

export interface Cell {
  readonly name: string
  /** Undefined if none of its fronts answers. */
  readonly found:
    | { readonly state: Placement.CellState; readonly accounts: number; readonly isFull?: boolean }
    | undefined
}

/** Returns the cells in the order of the topology. */
export const list = Effect.gen(function*() {
  const linked = yield* requireLinks
  const { cells, names, own, site } = linked.datacenters
  if (site === undefined) {
    return yield* new AdminError({ message: `${names[own]} is not a cell: the topology names no "site" for it` })
  }
  const store = yield* CellStore.make
  const here = yield* Effect.all({ state: Placement.stateOf(linked, store), accounts: store.accounts() })
  const isFull = Placement.isFull(yield* load, here.accounts)
  const answers = yield* askCells(linked, SiteRequests.offer, {})
  return cells.map((cell): Cell => ({
    name: names[cell]!,
    found: cell === own ? { ...here, isFull } : answers.find((one) => one.cell === cell)?.answer
  }))
})

/** Returns the cells after the change. */
export const setOpen = Effect.fnUntraced(function*(isOpen: boolean) {
  const { datacenter } = yield* load
  const cells = yield* list
  yield* (yield* CellStore.make).setTakesAccounts(isOpen)
  return cells.map(({ found, name }): Cell => ({
    name,
    found: name === datacenter ? { ...found!, state: isOpen ? "open" : "closed" } : found
  }))
})
