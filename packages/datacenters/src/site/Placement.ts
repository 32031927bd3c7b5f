/**
 * Chooses the cell of a new account: the inviter's, or the open one with the fewest accounts. Full cells get one only if
 * no other is open.
 */
import { AccountId } from "@rookery/domain/internal/ids/Ids"
import { IdSource } from "@rookery/store/internal/ids/IdSource"
import { Cache, Effect, Exit, Random } from "effect"
import * as Datacenters from "../Datacenters.ts"
import * as SiteRequests from "../messages/requests/SiteRequests.ts"
import type * as Topology from "../Topology.ts"
import { answerCells, askCells } from "./CellCalls.ts"
import type { CellStore } from "./CellStore.ts"

export type CellState = typeof SiteRequests.cellStates[number]

/** A cell without username slots was added to a running site. It opens when it has caught up (Joining.ts). */
export const stateOf = ({ datacenters }: Topology.Linked, store: CellStore) =>
  Effect.map(store.takesAccounts(), (takes): CellState => {
    if (takes !== null) return takes ? "open" : "closed"
    return Datacenters.hasSlots(datacenters, datacenters.own) ? "open" : "joining"
  })

export type Limited = Topology.Linked & Pick<Topology.Topology, "cellAccountsMax">

export const isFull = ({ cellAccountsMax = 0 }: Pick<Limited, "cellAccountsMax">, accounts: number): boolean =>
  cellAccountsMax > 0 && accounts >= cellAccountsMax

/** A large cell counts seldom, since that takes long: with 2.5 million accounts, every 25 s. */
const accountsPerMilli = 100

/** Answers the other cells until the scope closes. Returns the function that places an account. */
export const make = Effect.fnUntraced(function*(topology: Limited, store: CellStore) {
  const { datacenters } = topology
  const ids = yield* IdSource
  const counted = yield* Cache.makeWith(() => store.accounts(), {
    capacity: 1,
    timeToLive: (exit) => Exit.isSuccess(exit) ? exit.value / accountsPerMilli : 0
  })
  const offer = Effect.all({
    state: stateOf(topology, store),
    accounts: Cache.get(counted, undefined),
    id: Effect.map(ids.mint, (id) => AccountId.make(id))
  }).pipe(Effect.map((found) => ({ ...found, isFull: isFull(topology, found.accounts) })))
  yield* answerCells(topology, SiteRequests.offer, () => offer)
  return Effect.fnUntraced(function*(inviter: AccountId | undefined) {
    const others = yield* askCells(topology, SiteRequests.offer, {})
    const own = yield* offer.pipe(Effect.catchTag("IdsUnavailable", () => Effect.undefined))
    const open = [own, ...others.map(({ answer }) => answer)].flatMap((one) => one?.state === "open" ? [one] : [])
    const withRoom = open.filter((one) => one.isFull !== true)
    const offers = withRoom.length > 0 ? withRoom : open
    const wanted = inviter === undefined ? undefined : Datacenters.ownerOf(datacenters, inviter)
    // Sign-ups at the same moment see the same counts, and should not all choose the first of equal cells.
    const [emptiest] = (yield* Random.shuffle(offers)).toSorted((a, b) => a.accounts - b.accounts)
    return (offers.find(({ id }) => Datacenters.ownerOf(datacenters, id) === wanted) ?? emptiest)?.id
  })
})
