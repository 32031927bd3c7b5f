/** The counters of remote accounts, as their owners last told this front. */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import * as RecentKeys from "@rookery/domain/internal/structures/RecentKeys"
import * as PartialAnswers from "@rookery/front/internal/datacenters/PartialAnswers"
import type { Owners } from "@rookery/front/internal/read/Owners"
import * as Batcher from "@rookery/protocol/internal/Batcher"
import type { AccountRow } from "@rookery/store/internal/accounts/AccountStore"
import { Effect } from "effect"
import { ownerOf } from "../Datacenters.ts"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as ReadRequests from "../messages/requests/ReadRequests.ts"
import type { Linked } from "../Topology.ts"
import type { Patience } from "./Patience.ts"
import type { RetentionWatch } from "./RetentionWatch.ts"

type Totals = ReadRequests.AccountTotals

export interface AccountTotals extends Required<Pick<Owners, "dropTotals" | "withTotals">> {
  /** Takes totals that came with another answer. */
  readonly learn: (totals: ReadonlyArray<Totals>) => void
}

/** Accounts that are remembered, with about 150 bytes each, and how long their totals count as current. */
const knownMax = 100_000
const freshMillis = 2_000
const waitingMax = 5_000

const isSame = (one: Totals, other: Totals): boolean =>
  one.followers === other.followers && one.following === other.following && one.statuses === other.statuses &&
  one.lastStatusAt === other.lastStatusAt

export const make = Effect.fnUntraced(function*(topology: Linked, retention: RetentionWatch, patiently: Patience) {
  const known = new Map<AccountId, { readonly totals: Totals; readonly until: number }>()
  const listeners: Array<(id: AccountId) => void> = []

  const learn: AccountTotals["learn"] = (all) => {
    for (const totals of all) {
      const before = known.get(totals.id)?.totals
      RecentKeys.put(known, totals.id, { totals, until: performance.now() + freshMillis }, knownMax)
      if (before === undefined || !isSame(before, totals)) listeners.forEach((onChanged) => onChanged(totals.id))
    }
  }
  const requests = yield* Batcher.makeKeyed<number, AccountId, boolean, never>({
    batchMax: ReadRequests.accountsMax,
    inFlightMax: 2,
    send: (owner, ids) =>
      Effect.map(
        patiently(owner, DatacenterCalls.ask(topology, owner, ReadRequests.accounts, { ids: [...new Set(ids)] })),
        (answer) => {
          learn(answer?.totals.filter(({ id }) => ownerOf(topology.datacenters, id) === owner) ?? [])
          return ids.map(() => answer !== undefined)
        }
      )
  })

  /** Returns the accounts to ask for, with their owners. */
  const stale = (rows: ReadonlyArray<AccountRow>) =>
    Effect.map(retention.current, ({ askedOwners }) =>
      requests.pending() > waitingMax ? [] : rows.flatMap(({ id }) => {
        const owner = ownerOf(topology.datacenters, id) ?? -1
        return askedOwners.has(owner) && (known.get(id)?.until ?? 0) <= performance.now() ? [{ owner, id }] : []
      }))
  const withKnown = (row: AccountRow): AccountRow => {
    const totals = known.get(row.id)?.totals
    return totals === undefined ? row : { ...row, ...totals }
  }
  const current = Effect.fnUntraced(function*(rows: ReadonlyArray<AccountRow>) {
    const answered = yield* Effect.forEach(yield* stale(rows), ({ id, owner }) => requests.request(owner, id), {
      concurrency: "unbounded"
    })
    if (answered.includes(false)) yield* PartialAnswers.note
    return rows.map(withKnown)
  })
  /** Pages of local posts share these loads, and must not wait for an owner. Authors come with their posts anyway. */
  const withoutWaiting = (rows: ReadonlyArray<AccountRow>) =>
    Effect.map(stale(rows), (wanted) => {
      for (const { id, owner } of wanted) requests.add(owner, id)
      return rows.map(withKnown)
    })

  const totals: AccountTotals = {
    learn,
    dropTotals: (id) => void known.delete(id),
    withTotals: (store, onChanged) => {
      listeners.push(onChanged)
      return {
        ...store,
        byIds: (ids) => Effect.flatMap(store.byIds(ids), current),
        byNos: (nos) => Effect.flatMap(store.byNos(nos), withoutWaiting),
        byUsername: (name) =>
          Effect.flatMap(
            store.byUsername(name),
            (row) => row === undefined ? Effect.undefined : Effect.map(current([row]), ([one]) => one)
          )
      }
    }
  }
  return totals
})
