/**
 * Keeps e-mail addresses unique in a site (docs/decisions/0206). A cell that wants an address locks its hash in the
 * cell that decides about it, asks the others whether they have the address, and then writes it. The deciding cell
 * remembers who has locked a hash before. Only those cells must answer, so one that is away stops few sign-ups.
 */
import * as UsernameSlots from "@rookery/domain/internal/accounts/UsernameSlots"
import { DatacenterUnreachable } from "@rookery/front/internal/features/auth/Registry"
import { emailKey } from "@rookery/store/internal/accounts/AccountStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect, Schedule } from "effect"
import { createHash, randomUUID } from "node:crypto"
import * as Datacenters from "../Datacenters.ts"
import { ask } from "../links/DatacenterCalls.ts"
import * as IdentityRequests from "../messages/requests/IdentityRequests.ts"
import * as SiteRequests from "../messages/requests/SiteRequests.ts"
import * as Topology from "../Topology.ts"
import { answerCells, askCells } from "./CellCalls.ts"
import type { AddressClaim, CellStore } from "./CellStore.ts"

export interface Deps {
  readonly topology: Topology.Linked
  readonly store: CellStore
}

/** A lock that a crash has left ends by itself. Its holder gives up long before. */
const lockMillis = 60_000
const holdMillis = 20_000
const whileLocked = Schedule.spaced(100).pipe(Schedule.upTo({ times: 30 }))

/** Cells that are added have no slots, so the result never changes. */
const deciderOf = (datacenters: Datacenters.Datacenters, email: string): number => {
  const owner = Datacenters.usernameOwnerOf(datacenters, email)
  if (datacenters.cells.includes(owner)) return owner
  const deciders = datacenters.cells.filter((cell) => Datacenters.hasSlots(datacenters, cell))
  return deciders[UsernameSlots.slotOf(email) % deciders.length] ?? datacenters.cells[0]!
}

const unreachable = ({ topology }: Deps, cell: number, reason: string) =>
  new DatacenterUnreachable({ datacenter: Topology.nameOf(topology, cell), reason })

type Call<A> = Effect.Effect<A, DatacenterUnreachable | StoreError>

const lock = ({ store, topology }: Deps, decider: number, claim: AddressClaim): Call<ReadonlyArray<number> | null> =>
  decider === claim.cell
    ? store.lockAddress(claim, lockMillis)
    : Effect.map(ask(topology, decider, SiteRequests.lockAddress, claim), ({ cells }) => cells)

const unlock = ({ store, topology }: Deps, decider: number, claim: AddressClaim): Effect.Effect<void> => {
  const call: Call<unknown> = decider === claim.cell
    ? store.unlockAddress(claim)
    : ask(topology, decider, SiteRequests.unlockAddress, claim)
  return Effect.catch(Effect.asVoid(call), (error) => Effect.logWarning("an address stays locked for a minute", error))
}

/** Whether another cell says that it has an account with this address. Fails if one of `required` does not answer. */
export const isElsewhere = (deps: Deps, email: string, required: ReadonlyArray<number> = []): Call<boolean> =>
  Effect.flatMap(askCells(deps.topology, IdentityRequests.emailAddress, { email }), (answers) => {
    if (answers.some(({ answer }) => answer?.known)) return Effect.succeed(true)
    const away = answers.find(({ answer, cell }) => answer === undefined && required.includes(cell))
    return away ? Effect.fail(unreachable(deps, away.cell, "it may have the address")) : Effect.succeed(false)
  })

/** Runs `write`, which gives an account of this cell the address, unless another cell has it. Then undefined. */
export const claim = <A, E>(
  deps: Deps,
  typed: string,
  write: Effect.Effect<A, E>
): Effect.Effect<A | undefined, DatacenterUnreachable | E | StoreError> =>
  Effect.gen(function*() {
    const { datacenters } = deps.topology
    const email = emailKey(typed)
    const decider = deciderOf(datacenters, email)
    const key = createHash("sha256").update(email).digest().readInt32BE()
    const wanted = { key, cell: datacenters.own, lock: randomUUID() }
    const earlier = yield* Effect.repeat(lock(deps, decider, wanted), {
      until: (cells) => cells !== null,
      schedule: whileLocked
    })
    if (earlier === null) return yield* unreachable(deps, decider, "the address is locked")
    return yield* isElsewhere(deps, email, earlier).pipe(
      Effect.flatMap((isTaken) => isTaken ? Effect.undefined : write),
      // After other failures the write may still commit, so the lock stays.
      Effect.tap(() => unlock(deps, decider, wanted)),
      Effect.tapError((error) => error instanceof DatacenterUnreachable ? unlock(deps, decider, wanted) : Effect.void),
      Effect.timeoutOrElse({ duration: holdMillis, orElse: () => unreachable(deps, wanted.cell, "it took too long") })
    )
  })

/** Answers the other cells until the scope closes. */
export const serve = ({ store, topology }: Deps) =>
  Effect.andThen(
    answerCells(
      topology,
      SiteRequests.lockAddress,
      (wanted, cell) => Effect.map(store.lockAddress({ ...wanted, cell }, lockMillis), (cells) => ({ cells }))
    ),
    answerCells(
      topology,
      SiteRequests.unlockAddress,
      (wanted, cell) => Effect.as(store.unlockAddress({ ...wanted, cell }), {})
    )
  )
