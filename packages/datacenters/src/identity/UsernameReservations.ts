/**
 * Creates accounts with usernames that are unique in all datacenters. The new account's datacenter records that the
 * creation begins, reserves the name in the datacenter that decides about it, creates the account, and confirms the
 * reservation. A crash between these steps can leave a reservation. After a minute, the next request for the name makes
 * the deciding datacenter ask the account's datacenter whether the account exists. If it does not, the name becomes
 * free. Without an answer, the name stays reserved. For a deleted account, the answer is yes until an operator frees
 * its name.
 *
 * No clock decides who gets a name: when asked, the account's datacenter either has the account, or deletes the record
 * of the attempt, so that it can never be created. Every step takes a batch of names. An import reserves a batch
 * completely or not at all.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import {
  type AccountRow,
  type NewAccount,
  type Rename,
  type RenameResult,
  type TakenField,
  usernameKey
} from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as Datacenters from "../Datacenters.ts"
import { answer } from "../links/DatacenterCalls.ts"
import * as IdentityRequests from "../messages/requests/IdentityRequests.ts"
import * as PeerRequests from "../messages/requests/PeerRequests.ts"
import { answerCells } from "../site/CellCalls.ts"
import * as Topology from "../Topology.ts"
import { type Deps, runStep, runStepAsDecider, runStepAsPeer, type Step } from "./ReservationSteps.ts"
import type { UsernameReservation } from "./UsernameReservationStore.ts"

type Person = Pick<NewAccount, "id" | "username">

const begin = (
  { usernameReservations, topology: { datacenters } }: Deps,
  people: ReadonlyArray<Person>
): Effect.Effect<ReadonlyArray<UsernameReservation>, StoreError> =>
  Effect.map(
    usernameReservations.beginCreation(people),
    (keys) => people.map(({ id }, i) => ({ key: keys[i]!, account: id, datacenter: datacenters.own }))
  )

/** Runs a step, and only logs if it fails. The next request for the names then completes it. */
const attempt = (deps: Deps, step: Step, reservations: ReadonlyArray<UsernameReservation>) =>
  Effect.catch(
    runStep(deps, step, reservations),
    (error) =>
      Effect.annotateLogs(
        Effect.logWarning("could not complete username reservations; the next request for these names does it", error),
        {
          step,
          names: reservations.length,
          first: reservations[0]?.key
        }
      )
  )

/** Notes that these accounts will not be created. */
const abandon = (deps: Deps, reservations: ReadonlyArray<UsernameReservation>) =>
  Effect.ignore(deps.usernameReservations.existsOrAbandon(reservations))

const giveUp = (deps: Deps, reservations: ReadonlyArray<UsernameReservation>) =>
  Effect.andThen(abandon(deps, reservations), attempt(deps, "release", reservations))

const tookTooLong = ({ topology }: Deps): DatacenterUnreachable =>
  new DatacenterUnreachable({
    datacenter: Topology.nameOf(topology, topology.datacenters.own),
    reason: "it took too long"
  })

const createReserved = (deps: Deps, account: NewAccount, reservations: ReadonlyArray<UsernameReservation>) =>
  Effect.gen(function*() {
    const created = yield* deps.usernameReservations.create(account)
    if (created === "Abandoned") return yield* tookTooLong(deps)
    yield* typeof created === "string" ? giveUp(deps, reservations) : attempt(deps, "confirm", reservations)
    return created
  })

/**
 * Creates an account, like the store's `create`. Fails with `DatacenterUnreachable` if the datacenter that decides
 * about the name is unreachable, and its quorum peers cannot act for it.
 */
export const createAccount = (
  deps: Deps,
  account: NewAccount
): Effect.Effect<AccountRow | TakenField, DatacenterUnreachable | StoreError> =>
  Effect.gen(function*() {
    const reservations = yield* begin(deps, [account])
    const reserved = yield* Effect.tapError(runStep(deps, "reserve", reservations), () => abandon(deps, reservations))
    if (reserved.has(account.id)) return yield* createReserved(deps, account, reservations)
    yield* abandon(deps, reservations)
    return "username"
  })

/**
 * Renames an account, like the store's `rename`, in the same steps as a creation. The former name keeps its reservation.
 * A failed attempt leaves its reservation to expire, since a concurrent attempt for the same name may have succeeded.
 */
export const renameAccount = Effect.fnUntraced(function*(
  deps: Deps,
  wanted: Rename
): Effect.fn.Return<RenameResult, DatacenterUnreachable | StoreError> {
  const { account, username } = wanted
  const reservation = { key: usernameKey(username), account, datacenter: deps.topology.datacenters.own }
  const mark = yield* deps.usernameReservations.beginRename(reservation)
  if (mark !== undefined && !(yield* runStep(deps, "reserve", [reservation])).has(account)) {
    yield* abandon(deps, [reservation])
    return "Taken"
  }
  const result = yield* deps.usernameReservations.rename(wanted, mark)
  if (result === "Abandoned") return yield* tookTooLong(deps)
  if (result === "Done" && mark !== undefined) yield* attempt(deps, "confirm", [reservation])
  return result
})

/** Names that other accounts have, or are about to get. No account was created. */
export interface TakenNames {
  readonly _tag: "TakenNames"
  readonly usernames: ReadonlyArray<string>
}

/**
 * Creates up to 10,000 accounts, or none. Reserves all their names first. `create` must then create the accounts and
 * complete what `begin` noted, in one transaction. Fails with `DatacenterUnreachable` if a datacenter that decides
 * about some of the names is unreachable.
 */
export const createAccounts = <A, E, R>(
  deps: Deps,
  people: ReadonlyArray<Person>,
  create: Effect.Effect<A, E, R>
): Effect.Effect<A | TakenNames, E | DatacenterUnreachable | StoreError, R> =>
  Effect.gen(function*() {
    const reservations = yield* begin(deps, people)
    const reserved = yield* Effect.tapError(runStep(deps, "reserve", reservations), () => giveUp(deps, reservations))
    const refused = people.filter(({ id }) => !reserved.has(id))
    if (refused.length > 0) {
      yield* giveUp(deps, reservations)
      return { _tag: "TakenNames" as const, usernames: refused.map(({ username }) => username) }
    }
    const created = yield* Effect.tapError(create, () => giveUp(deps, reservations))
    yield* attempt(deps, "confirm", reservations)
    return created
  })

const reservationOf =
  (owner: number) => ({ account, key }: IdentityRequests.UsernameReservation): UsernameReservation => ({
    key,
    account: AccountId.make(BigInt(account)),
    datacenter: owner
  })

/**
 * Returns why a request of another datacenter is invalid. A datacenter may reserve names only for its own accounts.
 * Each name must be one that we decide about, and appear once.
 */
const violationOf = (
  { topology: { datacenters } }: Deps,
  reservations: ReadonlyArray<UsernameReservation>
): string | undefined => {
  if (reservations.some(({ account, datacenter }) => Datacenters.ownerOf(datacenters, account) !== datacenter)) {
    return "the account does not belong to the datacenter that asks"
  }
  if (new Set(reservations.map(({ key }) => key)).size < reservations.length) return "a name appears twice"
  return reservations.every(({ key }) => Datacenters.usernameOwnerOf(datacenters, key) === datacenters.own)
    ? undefined
    : "another datacenter decides about the name"
}

const serveAsPeer = (deps: Deps) =>
  answerCells(deps.topology, PeerRequests.reservation, ({ claims, decider, step }, from) => {
    const ownerOf = (account: string): number => Datacenters.ownerOf(deps.topology.datacenters, BigInt(account)) ?? from
    const reservations = claims.map((claim) => reservationOf(ownerOf(claim.account))(claim))
    return Effect.map(runStepAsPeer(deps, decider, from)(step, reservations), (yes) => ({ yes }))
  })

/** Answers other datacenters' questions about names, until the scope closes. */
export const serve = (deps: Deps) =>
  Effect.andThen(
    answer(deps.topology, IdentityRequests.usernameReservation, ({ claims, step }, from) => {
      const reservations = claims.map(reservationOf(from))
      const problem = violationOf(deps, reservations)
      return problem === undefined
        ? Effect.map(runStepAsDecider(deps, step, reservations), (yes) => ({ yes }))
        : Effect.fail(problem)
    }),
    answer(deps.topology, IdentityRequests.reservedAccounts, ({ claims }) => {
      const reservations = claims.map(reservationOf(deps.topology.datacenters.own))
      return reservations.every(({ account }) => Datacenters.isOwn(deps.topology.datacenters, account))
        ? Effect.map(deps.usernameReservations.existsOrAbandon(reservations), (yes) => ({ yes }))
        : Effect.fail("the account does not belong to this datacenter")
    })
  ).pipe(Effect.andThen(serveAsPeer(deps)))
