/**
 * Keeps e-mail addresses unique in a site (docs/decisions/0206). A cell that wants an address locks its hash in the
 * cell that decides about it, asks the others whether they have the address, and then writes it. The deciding cell and
 * its quorum peers remember who has locked a hash before. Only those cells must answer.
 */
import * as UsernameSlots from "@rookery/domain/accounts/UsernameSlots"
import { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import { emailKey } from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schedule } from "effect"
import { createHash, randomUUID } from "node:crypto"
import * as Datacenters from "../Datacenters.ts"
import { ask, unanswered } from "../links/DatacenterCalls.ts"
import * as IdentityRequests from "../messages/requests/IdentityRequests.ts"
import * as PeerRequests from "../messages/requests/PeerRequests.ts"
import * as SiteRequests from "../messages/requests/SiteRequests.ts"
import type * as Topology from "../Topology.ts"
import { answerCells, askCells } from "./CellCalls.ts"
import * as CellStore from "./CellStore.ts"
import * as PeerStore from "./PeerStore.ts"
import * as QuorumPeers from "./QuorumPeers.ts"

export interface Deps {
  readonly topology: Topology.Linked
  readonly store: CellStore.CellStore
  readonly peers: PeerStore.PeerStore
}

export const makeDeps = (topology: Topology.Linked) =>
  Effect.map(Effect.all({ store: CellStore.make, peers: PeerStore.make }), (all): Deps => ({ ...all, topology }))

/** A lock expires after this time, in case its holder has crashed. A live holder gives up after `holdMillis`. */
export const lockMillis = 60_000
const holdMillis = 20_000
const whileLocked = Schedule.spaced(100).pipe(Schedule.upTo({ times: 30 }))

export const keyOf = (email: string): number => createHash("sha256").update(emailKey(email)).digest().readInt32BE()

/** Cells that are added have no slots, so the result never changes. */
const deciderOf = (datacenters: Datacenters.Datacenters, email: string): number => {
  const owner = Datacenters.usernameOwnerOf(datacenters, email)
  if (datacenters.cells.includes(owner)) return owner
  const deciders = datacenters.cells.filter((cell) => Datacenters.hasSlots(datacenters, cell))
  return deciders[UsernameSlots.slotOf(email) % deciders.length] ?? datacenters.cells[0]!
}

type Call<A> = QuorumPeers.Call<A>
type Claim = CellStore.AddressClaim

/** The cells that may have the address, or null if somebody else has locked it. */
type Locking = Call<ReadonlyArray<number> | null>

/** Takes a second lock after the first, and keeps both or none. */
const lockBoth = (first: Locking, second: Locking, undo: Call<unknown>): Locking =>
  Effect.gen(function*() {
    const cells = yield* first
    if (cells === null) return null
    const more = yield* Effect.tapError(second, () => undo)
    return more === null ? yield* Effect.as(undo, null) : [...cells, ...more]
  })

const lockAsPeer = ({ peers, store, topology }: Deps, decider: number, claim: Claim, asker: number): Locking =>
  Effect.andThen(QuorumPeers.requireMandate(topology, peers, decider, asker), store.lockAddress(claim, lockMillis))

const lockAtPeer = (deps: Deps, decider: number, claim: Claim) => (peer: number, millis?: number): Locking =>
  peer === deps.topology.datacenters.own
    ? lockAsPeer(deps, decider, claim, peer)
    : Effect.map(
      ask(deps.topology, peer, PeerRequests.lockAddress, { ...claim, decider }, millis),
      ({ cells }) => cells
    )

const unlockAtPeer = ({ store, topology }: Deps, claim: Claim) => (peer: number, millis?: number): Call<unknown> =>
  peer === topology.datacenters.own
    ? store.unlockAddress(claim)
    : ask(topology, peer, PeerRequests.unlockAddress, claim, millis)

const lockAsDecider = (deps: Deps, claim: Claim): Locking => {
  const { peers, store, topology } = deps
  const atPeer = Effect.flatMap(
    QuorumPeers.needed(topology, peers),
    (pair) => pair ? QuorumPeers.atOne(pair, lockAtPeer(deps, topology.datacenters.own, claim)) : Effect.succeed([])
  )
  return lockBoth(store.lockAddress(claim, lockMillis), atPeer, store.unlockAddress(claim))
}

const unlockAsDecider = (deps: Deps, claim: Claim): Call<void> =>
  Effect.gen(function*() {
    const pair = yield* QuorumPeers.needed(deps.topology, deps.peers)
    if (pair !== undefined) yield* QuorumPeers.tell(pair, unlockAtPeer(deps, claim))
    yield* deps.store.unlockAddress(claim)
  })

interface Lock {
  /** The cells that must say that they do not have the address. */
  readonly required: ReadonlyArray<number>
  readonly unlock: Call<unknown>
}

/** Null if somebody else has locked the address. */
const lock = (deps: Deps, decider: number, claim: Claim): Call<Lock | null> => {
  const { topology } = deps
  const isHere = decider === claim.cell
  const atDecider = isHere
    ? lockAsDecider(deps, claim)
    : Effect.map(ask(topology, decider, SiteRequests.lockAddress, claim), ({ cells }) => cells)
  const unlock = isHere ? unlockAsDecider(deps, claim) : ask(topology, decider, SiteRequests.unlockAddress, claim)
  return QuorumPeers.instead<Lock | null>(
    topology,
    decider,
    // A server that has become the first cell has addresses without claims.
    Effect.map(atDecider, (cells) => cells && { required: [...cells, decider], unlock }),
    (pair) => {
      const [lockAt, unlockAt] = [lockAtPeer(deps, decider, claim), unlockAtPeer(deps, claim)]
      // The peers have copied only the decider's own addresses, not its records of other cells' addresses.
      const others = topology.datacenters.cells.filter((cell) => cell !== decider)
      return Effect.map(
        lockBoth(lockAt(pair[0]), lockAt(pair[1]), unlockAt(pair[0])),
        (cells) => cells && { required: [...cells, ...others], unlock: QuorumPeers.tell(pair, unlockAt) }
      )
    }
  )
}

/**
 * Whether another cell says that it has an account with this address. Fails if one of `required` does not answer, or a
 * cell that was split from one of them: a claim names the cell that had the address at that time.
 */
export const isElsewhere = ({ topology }: Deps, email: string, required: ReadonlyArray<number> = []): Call<boolean> =>
  Effect.flatMap(askCells(topology, IdentityRequests.emailAddress, { email }), (answers) => {
    if (answers.some(({ answer }) => answer?.known)) return Effect.succeed(true)
    const needed = Datacenters.withHalves(topology.datacenters, required)
    const unreachable = answers.find(({ answer, cell }) => answer === undefined && needed.includes(cell))
    return unreachable
      ? Effect.fail(unanswered(topology, unreachable.cell, "it may have the address"))
      : Effect.succeed(false)
  })

/** Runs `write`, which gives an account of this cell the address, unless another cell has it. Then undefined. */
export const claim = <A, E>(
  deps: Deps,
  typed: string,
  write: Effect.Effect<A, E>
): Effect.Effect<A | undefined, DatacenterUnreachable | E | StoreError> =>
  Effect.gen(function*() {
    const { topology } = deps
    const email = emailKey(typed)
    const decider = deciderOf(topology.datacenters, email)
    const wanted = { key: keyOf(email), cell: topology.datacenters.own, lock: randomUUID() }
    const held = yield* Effect.repeat(lock(deps, decider, wanted), {
      until: (found) => found !== null,
      schedule: whileLocked
    })
    if (held === null) return yield* unanswered(topology, decider, "the address is locked")
    const unlock = Effect.catch(
      held.unlock,
      (error) => Effect.logWarning("an address stays locked for a minute", error)
    )
    return yield* isElsewhere(deps, email, held.required).pipe(
      Effect.flatMap((isTaken) => isTaken ? Effect.undefined : write),
      // After other failures the write may still commit, so the lock stays.
      Effect.tap(() => unlock),
      Effect.tapError((error) => error instanceof DatacenterUnreachable ? unlock : Effect.void),
      Effect.timeoutOrElse({
        duration: holdMillis,
        orElse: () => unanswered(topology, wanted.cell, "it took too long")
      })
    )
  })

/** Answers the other cells until the scope closes. */
export const serve = Effect.fnUntraced(function*(deps: Deps) {
  const { store, topology } = deps
  const answerOf = (locking: Locking) => Effect.map(locking, (cells) => ({ cells }))
  yield* answerCells(
    topology,
    SiteRequests.lockAddress,
    (wanted, cell) => answerOf(lockAsDecider(deps, { ...wanted, cell }))
  )
  yield* answerCells(
    topology,
    SiteRequests.unlockAddress,
    (wanted, cell) => Effect.as(unlockAsDecider(deps, { ...wanted, cell }), {})
  )
  yield* answerCells(
    topology,
    PeerRequests.lockAddress,
    ({ decider, ...wanted }, asker) => answerOf(lockAsPeer(deps, decider, wanted, asker))
  )
  yield* answerCells(topology, PeerRequests.unlockAddress, (wanted) => Effect.as(store.unlockAddress(wanted), {}))
})
