/**
 * Chooses the cell of a new account: the inviter's, or the open one with the fewest accounts. Full cells get one only if
 * no other is open.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { IdSource } from "@rookery/store/ids/IdSource"
import { Cache, Clock, Effect, Exit, Random } from "effect"
import * as Datacenters from "../Datacenters.ts"
import * as SiteRequests from "../messages/requests/SiteRequests.ts"
import type * as Topology from "../Topology.ts"
import { answerCells, askCells } from "./CellCalls.ts"
import * as CellStore from "./CellStore.ts"

export type CellState = typeof SiteRequests.cellStates[number]

/** A cell without username slots was added to a running site. It opens when it has caught up (Joining.ts). */
export const stateOf = ({ datacenters }: Topology.Linked, store: CellStore.CellStore) =>
  Effect.map(store.takesAccounts(), (takes): CellState => {
    if (takes !== null) return takes ? "open" : "closed"
    return Datacenters.hasSlots(datacenters, datacenters.own) ? "open" : "joining"
  })

export type Limited = Topology.Linked & Pick<Topology.Topology, "cellAccountsMax">

export const isFull = ({ cellAccountsMax = 0 }: Pick<Limited, "cellAccountsMax">, accounts: number): boolean =>
  cellAccountsMax > 0 && accounts >= cellAccountsMax

/** Counting is slow in a large cell, so the count is cached in proportion: for 25 s with 2.5 million accounts. */
const accountsPerMilli = 100

/** Returns the effect that makes this cell's offer. */
const makeOffer = Effect.fnUntraced(function*(topology: Limited, store: CellStore.CellStore) {
  const ids = yield* IdSource
  const counted = yield* Cache.makeWith(() => store.accounts(), {
    capacity: 1,
    timeToLive: (exit) => Exit.isSuccess(exit) ? exit.value / accountsPerMilli : 0
  })
  return Effect.all({
    state: stateOf(topology, store),
    accounts: Cache.get(counted, undefined),
    id: ids.mintAccount
  }).pipe(Effect.map((found) => ({ ...found, isFull: isFull(topology, found.accounts) })))
})

interface Offer {
  readonly cell: number
  readonly accounts: number
  readonly id: AccountId
}

/**
 * Returns the offers among which to choose, in random order: concurrent sign-ups see the same counts, and should break
 * ties differently.
 */
const collect = Effect.fnUntraced(function*(
  topology: Limited,
  offer: Effect.Success<ReturnType<typeof makeOffer>>,
  isSuitable: (offer: Offer) => boolean = () => true
) {
  const others = yield* askCells(topology, SiteRequests.offer, {})
  const own = yield* offer.pipe(Effect.catchTag("IdsUnavailable", () => Effect.undefined))
  const open = [{ cell: topology.datacenters.own, answer: own }, ...others]
    .flatMap(({ answer, cell }) => answer?.state === "open" ? [{ ...answer, cell }] : []).filter(isSuitable)
  const withRoom = open.filter((one) => one.isFull !== true)
  return yield* Random.shuffle(withRoom.length > 0 ? withRoom : open)
})

/** Answers the other cells until the scope closes. Returns the function that places an account. */
export const make = Effect.fnUntraced(function*(topology: Limited, store: CellStore.CellStore) {
  const offer = yield* makeOffer(topology, store)
  yield* answerCells(topology, SiteRequests.offer, () => offer)
  return Effect.fnUntraced(function*(inviter: AccountId | undefined) {
    const offers = yield* collect(topology, offer)
    const wanted = inviter === undefined ? undefined : Datacenters.ownerOf(topology.datacenters, inviter)
    const [emptiest] = offers.toSorted((a, b) => a.accounts - b.accounts)
    return (offers.find(({ cell }) => cell === wanted) ?? emptiest)?.id
  })
})

/** How long accounts that were placed count as created, even if their cell does not count them. */
const expectedMillis = 30_000

/**
 * Returns the function that chooses the cells for many accounts, which are created later. It returns none if no cell is
 * open. Without a site, it chooses this datacenter.
 */
export const makeSpread = Effect.fnUntraced(function*(topology: Limited, isSuitable?: (offer: Offer) => boolean) {
  const { own, site } = topology.datacenters
  const offer = yield* makeOffer(topology, yield* CellStore.make)
  let expected = { sizes: new Map<number, number>(), until: 0 }
  return Effect.fnUntraced(function*(length: number) {
    if (site === undefined) return Array.from({ length }, () => own)
    const offers = yield* collect(topology, offer, isSuitable)
    const now = yield* Clock.currentTimeMillis
    if (now > expected.until) expected = { sizes: new Map(), until: now + expectedMillis }
    const { sizes } = expected
    const sizeOf = ({ accounts, cell }: Offer): number => Math.max(accounts, sizes.get(cell) ?? 0)
    return offers.length === 0 ? [] : Array.from({ length }, () => {
      const emptiest = offers.reduce((best, one) => sizeOf(one) < sizeOf(best) ? one : best)
      sizes.set(emptiest.cell, sizeOf(emptiest) + 1)
      return emptiest.cell
    })
  })
})
