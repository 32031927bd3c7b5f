/**
 * Creates the accounts of an import if there are several datacenters. It reserves their usernames first, thousands at a
 * time. The import stops if a datacenter that decides about some of them cannot be reached.
 */
import * as UsernameReservations from "@rookery/datacenters/identity/UsernameReservations"
import * as UsernameReservationStore from "@rookery/datacenters/identity/UsernameReservationStore"
import type { Linked } from "@rookery/datacenters/Topology"
import * as BulkImport from "@rookery/store/graph/BulkImport"
import { Effect, identity } from "effect"
import { AdminError } from "../AdminError.ts"
import { type ImportAccounts, some, STAYS } from "./ImportPeople.ts"

const areTaken = (names: ReadonlyArray<string>) =>
  new AdminError({
    message: `${
      some(names)
    }: these names are taken in another datacenter, are those of deleted accounts, or were reserved by an import that was stopped less than a minute ago; ${STAYS}`
  })

const unreachable = ({ datacenter, reason }: { readonly datacenter: string; readonly reason: string }) =>
  new AdminError({
    message:
      `the datacenter ${datacenter}, which decides about some of the names, does not answer (${reason}): start it or repair the link ("rookery datacenters status"); ${STAYS}`
  })

/**
 * Until the scope closes, this also answers other datacenters about usernames that an interrupted import reserved. No
 * front may be running that could answer them.
 */
export const make = (topology: Linked) =>
  Effect.gen(function*() {
    const reservations = { topology, usernameReservations: yield* UsernameReservationStore.make }
    yield* UsernameReservations.serve(reservations)
    const importAccounts: ImportAccounts = (accounts, around = identity) =>
      Effect.gen(function*() {
        const creating = UsernameReservations.createAccounts(
          reservations,
          accounts,
          around(BulkImport.importReservedAccounts(accounts))
        )
        const made = yield* Effect.catchTag(creating, "DatacenterUnreachable", unreachable)
        if ("_tag" in made) return yield* areTaken(made.usernames)
        if (made.length < accounts.length) {
          return yield* new AdminError({ message: `reserving names took too long; ${STAYS}` })
        }
        return made
      })
    return importAccounts
  })
