/** How commands reach other datacenters, for example to reserve the usernames of new accounts. */
import { load } from "@rookery/config/Load"
import * as SiteExport from "@rookery/datacenters/apps/SiteExport"
import * as SiteImport from "@rookery/datacenters/apps/SiteImport"
import * as SecretOwner from "@rookery/datacenters/http/SecretOwner"
import * as Registry from "@rookery/datacenters/identity/Registry"
import { AskRefused, LinkDown } from "@rookery/datacenters/links/DatacenterLinks"
import { Refused } from "@rookery/datacenters/Refused"
import type { Linked } from "@rookery/datacenters/Topology"
import { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import * as FrontPorts from "@rookery/front/OtherDatacenters"
import { reasonOf } from "@rookery/observe/ReasonOf"
import type { ImportingApp } from "@rookery/store/imports/ImportWrites"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as OtherDatacenters from "../../dependencies/OtherDatacenters.ts"
import * as CellNats from "../../local/CellNats.ts"
import * as Derive from "../../programs/Derive.ts"
import { AdminError } from "../AdminError.ts"
import { importHere } from "../graph/ImportPeople.ts"
import * as ImportReserved from "../graph/ImportReserved.ts"

/** Undefined with one datacenter. The links stay open until the scope closes. */
export const link = Effect.flatMap(
  load,
  (configuration) =>
    CellNats.startIfStopped(configuration).pipe(
      Effect.mapError(({ message }) => new AdminError({ message })),
      Effect.andThen(OtherDatacenters.link(configuration, "rookery cli", Derive.retryPolicy(configuration)))
    )
)

/**
 * The start of the secrets that a command makes. Without a topology in the settings the database knows it: a secret
 * without a number would be looked for in the first datacenter.
 */
export const secretPrefix = Effect.gen(function*() {
  const configured = OtherDatacenters.secretPrefix(yield* load)
  if (configured !== "") return configured
  const sql = yield* SqlClient.SqlClient
  const [found] = yield* sql<{ own: number }>`SELECT number AS own FROM gossip_datacenters WHERE own`
  return found === undefined ? "" : SecretOwner.prefixOf(found)
})

/** For single accounts. The links stay open until the scope closes. */
export const registry = Effect.gen(function*() {
  const linked = yield* link
  return linked === undefined ? (yield* FrontPorts.none).registry : yield* Registry.make(linked)
})

/** For many accounts. The links stay open until the scope closes. */
export const importAccounts = Effect.gen(function*() {
  const linked = yield* link
  return linked === undefined ? importHere : yield* ImportReserved.make(linked)
})

/** For the import of an app's data. The links stay open until the scope closes. */
export const forImport = Effect.gen(function*() {
  const [linked, { cellAccountsMax }] = [yield* link, yield* load]
  return {
    importAccounts: linked === undefined ? importHere : yield* ImportReserved.make(linked),
    siteFor: (app: ImportingApp, spreads: boolean | null, readPicture: SiteImport.ReadPicture) =>
      linked === undefined || (linked.datacenters.site === undefined && spreads === null)
        ? Effect.undefined
        : SiteImport.make({ ...linked, cellAccountsMax }, app, spreads, explainFailure, readPicture)
  }
})

/** Returns the other cells, for the export of an app that has spread its accounts. */
export const forExport = (app: ImportingApp) =>
  Effect.map(requireLinks, (linked) => SiteExport.cells(linked, app, explainFailure))

/** For commands that need other datacenters. The links stay open until the scope closes. */
export const requireLinks = Effect.gen(function*() {
  return (yield* link) ??
    (yield* new AdminError({
      message: "there is only one datacenter: set TOPOLOGY, DATACENTER and LINK_CREDENTIALS as for its servers"
    }))
})

/** Returns the number of another datacenter. */
export const numberOf = ({ datacenters, links }: Linked, name: string): Effect.Effect<number, AdminError> =>
  links.datacenters.includes(name)
    ? Effect.succeed(datacenters.names.indexOf(name))
    : Effect.fail(
      new AdminError({ message: `"${name}" is not one of the other datacenters: ${links.datacenters.join(", ")}` })
    )

/** Describes the failure of a command that is safe to repeat. */
export const explainFailure = (error: unknown): AdminError => {
  if (error instanceof Refused) return new AdminError({ message: error.message })
  const isRemote = error instanceof LinkDown || error instanceof AskRefused || error instanceof DatacenterUnreachable
  const problem = isRemote ? `a request to ${error.datacenter} failed (${error.reason})` : reasonOf(error)
  return new AdminError({ message: `${problem}. Run the same command again; that is safe` })
}
