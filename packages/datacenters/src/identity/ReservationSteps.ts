/**
 * The steps of username reservations. Each runs in the datacenter that decides about the names. One message has many
 * names.
 */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import { DatacenterUnreachable } from "@rookery/front/internal/features/auth/Registry"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import * as Datacenters from "../Datacenters.ts"
import { ask } from "../links/DatacenterCalls.ts"
import * as IdentityRequests from "../messages/requests/IdentityRequests.ts"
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

const runStepAt = (
  deps: Deps,
  owner: number,
  step: Step,
  reservations: ReadonlyArray<UsernameReservation>
): Effect.Effect<ReadonlyArray<boolean>, DatacenterUnreachable | StoreError> =>
  owner === deps.topology.datacenters.own
    ? runStepHere(deps, step, reservations)
    : askInParts(
      deps.topology,
      owner,
      reservations,
      (part) => ask(deps.topology, owner, IdentityRequests.usernameReservation, { step, claims: part })
    )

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
