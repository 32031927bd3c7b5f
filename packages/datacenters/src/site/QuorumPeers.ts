/**
 * Lets a site give out usernames and addresses while the cell that decides about them is unavailable
 * (docs/decisions/0206). Each cell has two quorum peers, and a decision needs two of the three: the cell and one peer,
 * or both peers. Any two decisions thus share a database, which refuses the later one. PeerCopies.ts gives the peers
 * what the cell has decided before it had them. Tables, messages and jobs call a peer a "deputy".
 */
import type { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Datacenters } from "../Datacenters.ts"
import { unanswered } from "../links/DatacenterCalls.ts"
import type * as Topology from "../Topology.ts"
import type { PeerStore } from "./PeerStore.ts"

export type Call<A> = Effect.Effect<A, DatacenterUnreachable | StoreError>

export type Pair = readonly [first: number, second: number]

/** The first two other cells, so they stay the same when a site grows. None for a datacenter of another site. */
export const of = ({ cells }: Datacenters, cell: number): ReadonlyArray<number> =>
  cells.includes(cell) ? cells.filter((other) => other !== cell).slice(0, 2) : []

/** Undefined in a site of two cells: neither can tell whether the other has failed, or is only cut off. */
export const pairOf = (datacenters: Datacenters, cell: number): Pair | undefined => {
  const [first, second] = of(datacenters, cell)
  return second === undefined ? undefined : [first!, second]
}

/**
 * Returns the peers that this cell needs for a decision. Call it after the decision is committed here: if it returns
 * none, a peer has yet to begin its copy, and will find the decision.
 */
export const needed = (
  { datacenters }: Topology.Linked,
  store: PeerStore
): Effect.Effect<Pair | undefined, StoreError> => {
  const pair = pairOf(datacenters, datacenters.own)
  return pair === undefined ? Effect.undefined : Effect.map(store.enrolled(), (count) => count < 2 ? undefined : pair)
}

/** Short, since the cell that has asked us waits only three seconds. */
const askMillis = 1_000

/** Asks the second peer if the first does not answer. */
export const atOne = <A>([first, second]: Pair, call: (peer: number, millis?: number) => Call<A>): Call<A> =>
  Effect.catchTag(call(first, askMillis), "DatacenterUnreachable", () => call(second))

/** Calls both peers, best effort: their locks and reservations expire anyway. */
export const tell = (pair: Pair, call: (peer: number, millis: number) => Call<unknown>): Effect.Effect<void> =>
  Effect.forEach(
    pair,
    (peer) => Effect.catch(call(peer, askMillis), (error) => Effect.logDebug("a peer was not told", error)),
    { concurrency: 2, discard: true }
  )

/** Runs `atPeers` if `atDecider` gets no answer from another cell. If they fail too, the error names the decider. */
export const instead = <A>(
  { datacenters }: Topology.Linked,
  decider: number,
  atDecider: Call<A>,
  atPeers: (pair: Pair) => Call<A>
): Call<A> => {
  const pair = decider === datacenters.own ? undefined : pairOf(datacenters, decider)
  return pair === undefined ? atDecider : Effect.catchTag(
    atDecider,
    "DatacenterUnreachable",
    (error) => Effect.catchTag(atPeers(pair), "DatacenterUnreachable", () => Effect.fail(error))
  )
}

/** Fails unless this cell may act for the decider: at the decider's request, or with a copy of all its decisions. */
export const requireMandate = (
  topology: Topology.Linked,
  store: PeerStore,
  decider: number,
  asker: number
): Call<void> =>
  Effect.gen(function*() {
    const { datacenters } = topology
    if (asker === decider) return
    if (of(datacenters, decider).includes(datacenters.own) && (yield* store.copyOf(decider))?.part === null) return
    return yield* unanswered(topology, decider, "its peer has not copied it yet")
  })
