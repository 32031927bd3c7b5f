/**
 * The steps of username reservations. Each runs in the datacenter that decides about the names, and in its quorum
 * peers (site/QuorumPeers.ts). One message has many names.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as Datacenters from "../Datacenters.ts"
import { ask } from "../links/DatacenterCalls.ts"
import * as IdentityRequests from "../messages/requests/IdentityRequests.ts"
import * as PeerRequests from "../messages/requests/PeerRequests.ts"
import * as QuorumPeers from "../site/QuorumPeers.ts"
import * as Topology from "../Topology.ts"
import type { UsernameReservation, UsernameReservationStore } from "./UsernameReservationStore.ts"

export interface Deps {
  readonly usernameReservations: UsernameReservationStore
  readonly topology: Topology.Linked
}

export type Step = "reserve" | "confirm" | "release"

/** Time after which we ask the account's datacenter whether a reservation is still needed, in milliseconds. */
const reservedMillis = 60_000

/** Maximum size of the reservations in one question as JSON, in bytes. It is below the limit for whole questions. */
const questionBytesMax = 48_000
/**
 * Returns the maximum size of one reservation. A letter takes up to four bytes; the rest is for the id and the JSON
 * syntax.
 */
const bytesOf = ({ key }: UsernameReservation): number => 4 * key.length + 64

/** Questions to one datacenter at the same time. */
const questionsAtOnce = 4

/** Splits reservations into as few questions as possible, in order. */
const inParts = (
  reservations: ReadonlyArray<UsernameReservation>
): ReadonlyArray<ReadonlyArray<UsernameReservation>> => {
  const parts: Array<Array<UsernameReservation>> = []
  let bytes = Infinity
  for (const reservation of reservations) {
    bytes += bytesOf(reservation)
    if (bytes > questionBytesMax || parts.at(-1)!.length === IdentityRequests.reservationsMax) {
      parts.push([])
      bytes = bytesOf(reservation)
    }
    parts.at(-1)!.push(reservation)
  }
  return parts
}

type AskPart = (
  part: ReadonlyArray<IdentityRequests.UsernameReservation>
) => Effect.Effect<{ readonly yes: ReadonlyArray<boolean> }, DatacenterUnreachable>

/** Asks in parts. Returns the answers in the order of the reservations. */
const askInParts = (
  topology: Topology.Linked,
  datacenter: number,
  reservations: ReadonlyArray<UsernameReservation>,
  question: AskPart
): Effect.Effect<ReadonlyArray<boolean>, DatacenterUnreachable> => {
  const askPart = (part: ReadonlyArray<UsernameReservation>) =>
    Effect.filterOrFail(
      question(part.map(({ account, key }) => ({ key, account: String(account) }))),
      ({ yes }) => yes.length === part.length,
      () =>
        new DatacenterUnreachable({
          datacenter: Topology.nameOf(topology, datacenter),
          reason: "the numbers of answers and names differ"
        })
    )
  return Effect.map(
    Effect.forEach(inParts(reservations), askPart, { concurrency: questionsAtOnce }),
    (answers) => answers.flatMap(({ yes }) => yes)
  )
}

const accountsExist = (
  { usernameReservations: store, topology }: Deps,
  datacenter: number,
  reservations: ReadonlyArray<UsernameReservation>
): Effect.Effect<ReadonlyArray<boolean>, DatacenterUnreachable | StoreError> =>
  datacenter === topology.datacenters.own
    ? store.existsOrAbandon(reservations)
    : askInParts(
      topology,
      datacenter,
      reservations,
      (part) => ask(topology, datacenter, IdentityRequests.reservedAccounts, { claims: part })
    )

/**
 * Confirms expired reservations if the account exists, and releases them if it does not. Keeps them if the account's
 * datacenter does not answer.
 */
const resolveOverdue = (deps: Deps, overdue: ReadonlyArray<UsernameReservation>): Effect.Effect<void, StoreError> =>
  Effect.forEach(
    Map.groupBy(overdue, ({ datacenter }) => datacenter),
    ([datacenter, reservations]) =>
      accountsExist(deps, datacenter, reservations).pipe(
        Effect.flatMap((existing) =>
          Effect.andThen(
            deps.usernameReservations.confirm(reservations.filter((_, i) => existing[i] === true)),
            deps.usernameReservations.release(reservations.filter((_, i) => existing[i] === false))
          )
        ),
        Effect.catchTag("DatacenterUnreachable", () => Effect.void)
      ),
    { discard: true }
  )

/** Reserves names that this datacenter decides about. True if the account may have the name. */
const reserveHere = (
  deps: Deps,
  reservations: ReadonlyArray<UsernameReservation>
): Effect.Effect<ReadonlyArray<boolean>, StoreError> =>
  Effect.gen(function*() {
    const reserve = deps.usernameReservations.reserve(reservations, reservedMillis)
    let answers = yield* reserve
    const overdue = answers.flatMap((answer) => answer._tag === "Overdue" ? [answer.by] : [])
    if (overdue.length > 0) {
      yield* resolveOverdue(deps, overdue)
      answers = yield* reserve
    }
    return answers.map(({ _tag }) => _tag === "Reserved")
  })

export const runStepHere = (
  deps: Deps,
  step: Step,
  reservations: ReadonlyArray<UsernameReservation>
): Effect.Effect<ReadonlyArray<boolean>, StoreError> =>
  step === "reserve"
    ? reserveHere(deps, reservations)
    : Effect.as(deps.usernameReservations[step](reservations), reservations.map(() => true))

type Reservations = ReadonlyArray<UsernameReservation>
type Answers = QuorumPeers.Call<ReadonlyArray<boolean>>
type StepAt = (step: Step, reservations: Reservations) => Answers

/** Reserves names in two places. Those that the second refuses, or all if it fails, are released in the first. */
const reserveBoth = (first: StepAt, second: StepAt, reservations: Reservations): Answers =>
  Effect.gen(function*() {
    const yes = yield* first("reserve", reservations)
    const granted = reservations.filter((_, i) => yes[i])
    const agreed = yield* Effect.tapError(second("reserve", granted), () => first("release", granted))
    const refused = new Set(granted.filter((_, i) => !agreed[i]))
    if (refused.size > 0) yield* first("release", [...refused])
    return reservations.map((one, i) => yes[i]! && !refused.has(one))
  })

/** Runs a step for the names of another cell. */
export const runStepAsPeer = (deps: Deps, decider: number, asker: number): StepAt =>
  Effect.fnUntraced(function*(step, reservations) {
    const { peers } = deps.usernameReservations
    if (step === "reserve") {
      yield* QuorumPeers.requireMandate(deps.topology, peers, decider, asker)
      // Only the decider knows whether the successor has given up the name.
      if (asker === decider) yield* peers.forgetMoved(reservations.map(({ key }) => key))
    }
    return yield* runStepHere(deps, step, reservations)
  })

const atPeer = (deps: Deps, decider: number, peer: number, millis?: number): StepAt =>
  peer === deps.topology.datacenters.own ?
    runStepAsPeer(deps, decider, peer) :
    (step, reservations) =>
      askInParts(
        deps.topology,
        peer,
        reservations,
        (claims) => ask(deps.topology, peer, PeerRequests.reservation, { decider, step, claims }, millis)
      )

/** A reservation needs the answer of one peer. Confirmations and releases go to both peers, best effort. */
const atOwnPeers = (deps: Deps): StepAt =>
  Effect.fnUntraced(function*(step, reservations) {
    const { topology, usernameReservations: { peers } } = deps
    const pair = yield* QuorumPeers.needed(topology, peers)
    const call = (peer: number, millis?: number) =>
      atPeer(deps, topology.datacenters.own, peer, millis)(step, reservations)
    if (pair !== undefined && step === "reserve") return yield* QuorumPeers.atOne(pair, call)
    if (pair !== undefined) yield* QuorumPeers.tell(pair, call)
    return reservations.map(() => true)
  })

/** Runs a step for names that this datacenter decides about. */
export const runStepAsDecider = (deps: Deps, step: Step, reservations: Reservations): Answers => {
  const here: StepAt = (one, some) => runStepHere(deps, one, some)
  return step === "reserve"
    ? reserveBoth(here, atOwnPeers(deps), reservations)
    : Effect.andThen(here(step, reservations), atOwnPeers(deps)(step, reservations))
}

/** Reservations that the peers have granted. Their later steps do not wait for the decider again. */
const grantedByPeers = new WeakSet<UsernameReservation>()

const runStepAt = (deps: Deps, decider: number, step: Step, reservations: Reservations): Answers => {
  const { topology } = deps
  if (decider === topology.datacenters.own) return runStepAsDecider(deps, step, reservations)
  const atPeers = (pair: QuorumPeers.Pair): Answers => {
    const [first, second] = [atPeer(deps, decider, pair[0]), atPeer(deps, decider, pair[1])]
    if (step !== "reserve") return Effect.andThen(first(step, reservations), second(step, reservations))
    for (const one of reservations) grantedByPeers.add(one)
    return reserveBoth(first, second, reservations)
  }
  if (step !== "reserve" && grantedByPeers.has(reservations[0]!)) {
    return atPeers(QuorumPeers.pairOf(topology.datacenters, decider)!)
  }
  const atDecider = askInParts(
    topology,
    decider,
    reservations,
    (claims) => ask(topology, decider, IdentityRequests.usernameReservation, { step, claims })
  )
  return QuorumPeers.instead(topology, decider, atDecider, atPeers)
}

/** Runs a step in the datacenters that decide about the names. Returns the accounts for which it succeeded. */
export const runStep = (
  deps: Deps,
  step: Step,
  reservations: ReadonlyArray<UsernameReservation>
): Effect.Effect<ReadonlySet<AccountId>, DatacenterUnreachable | StoreError> => {
  const byOwner = Map.groupBy(reservations, ({ key }) => Datacenters.usernameOwnerOf(deps.topology.datacenters, key))
  const atOwner = ([owner, own]: readonly [number, ReadonlyArray<UsernameReservation>]) =>
    Effect.map(
      runStepAt(deps, owner, step, own),
      (yes) => own.flatMap(({ account }, i) => yes[i] === true ? [account] : [])
    )
  // If one datacenter fails, the others still finish. They may have received the step already, and must get the next
  // one.
  return Effect.forEach(byOwner, (group) => Effect.exit(atOwner(group)), { concurrency: "unbounded" }).pipe(
    Effect.flatMap((exits) => Effect.forEach(exits, (exit) => exit)),
    Effect.map((taken) => new Set(taken.flat()))
  )
}
