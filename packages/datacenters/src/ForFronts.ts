/** Connects a front to the other datacenters: implements its ports, and answers their questions. */
import { Bus } from "@rookery/bus/Bus"
import * as Invalidations from "@rookery/entities/Invalidations"
import type { Registry as RegistryPort } from "@rookery/front/features/auth/Registry"
import * as ClientAddress from "@rookery/front/http/ClientAddress"
import type { OtherDatacenters } from "@rookery/front/OtherDatacenters"
import type { FrontSettings } from "@rookery/front/Settings"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as AppCells from "./apps/AppCells.ts"
import * as ImportAnswers from "./apps/ImportAnswers.ts"
import * as RemoteGroups from "./groups/RemoteGroups.ts"
import * as Forwarder from "./http/Forwarder.ts"
import * as ForwardingLimits from "./http/ForwardingLimits.ts"
import * as SecretOwner from "./http/SecretOwner.ts"
import * as Instances from "./identity/Instances.ts"
import * as Registry from "./identity/Registry.ts"
import * as RemoteLogIns from "./identity/RemoteLogIns.ts"
import * as RemoteCounts from "./insights/RemoteCounts.ts"
import * as FrontCells from "./links/FrontCells.ts"
import * as FrontScatterGather from "./links/FrontScatterGather.ts"
import * as Probes from "./links/Probes.ts"
import * as RemotePosts from "./posts/RemotePosts.ts"
import * as Propagating from "./profiles/Propagating.ts"
import * as RemoteProfiles from "./profiles/RemoteProfiles.ts"
import * as OwnersOptions from "./restrictions/OwnersOptions.ts"
import * as RestrictionsLive from "./restrictions/RestrictionsLive.ts"
import * as Site from "./site/Site.ts"
import { remoteOwnerOf, type Topology } from "./Topology.ts"

/**
 * Returns the URL of a picture's folder, by the picture's id. If its datacenter has no media URL, any front forwards
 * requests for it.
 */
export const remoteMediaUrl =
  (topology: Pick<Topology, "datacenters" | "media">, publicUrl: string) => (id: bigint): string | undefined => {
    const owner = remoteOwnerOf(topology, id)
    return owner === undefined ? undefined : topology.media[owner] ?? `${publicUrl}/media`
  }

/** No cache has a new account, but the announcement wakes the runner that sends its profile (gossip/WakeUps.ts). */
const announcingAccounts = (bus: Bus["Service"], registry: RegistryPort): RegistryPort => ({
  ...registry,
  createAccount: (account) =>
    Effect.tap(
      registry.createAccount(account),
      (made) => typeof made === "string" ? Effect.void : Invalidations.accountsChanged(bus, [made.id])
    )
})

/** The connection ends with the scope. `more` overrides individual limits. */
export const connect = (
  settings: FrontSettings,
  given: Topology,
  more: Partial<ForwardingLimits.ForwardingLimits> = {}
) =>
  Effect.gen(function*() {
    const { limits, publicUrl, trustedProxies = [] } = settings
    const topology = yield* RestrictionsLive.addTo(yield* Probes.watch(given))
    yield* Registry.serve(topology)
    yield* RemoteLogIns.serve(topology)
    yield* Instances.serve(topology)
    const registry = announcingAccounts(yield* Bus, yield* Registry.make(topology))
    const site = topology.datacenters.site === undefined
      ? undefined
      : yield* Site.make(topology, registry.createAccount)
    yield* ImportAnswers.serve(topology, settings)
    const remotePosts = yield* RemotePosts.make(topology, limits)
    const propagation = yield* Propagating.make(topology, remotePosts.owners)
    const others: OtherDatacenters = {
      availability: FrontCells.availability(topology),
      fetchOptions: yield* OwnersOptions.make(topology),
      propagation,
      forwarder: yield* Forwarder.make(topology, {
        limits: { ...limits, ...ForwardingLimits.defaults, ...more },
        addressOf: ClientAddress.make(trustedProxies),
        addressesMax: limits.loginFailuresPerAddress,
        addressesSeconds: limits.loginWindowSeconds
      }),
      registry: { ...registry, site, appCells: yield* AppCells.make(topology), logIns: RemoteLogIns.make(topology) },
      instances: Instances.make(topology),
      cells: FrontCells.make(topology, yield* SqlClient.SqlClient),
      scatterGather: FrontScatterGather.make(topology),
      remoteCounts: yield* RemoteCounts.make(topology),
      remoteGroups: RemoteGroups.make(topology, propagation),
      remotePosts,
      remoteProfiles: yield* RemoteProfiles.make(topology),
      settings: {
        secretPrefix: SecretOwner.prefixOf(topology.datacenters),
        remoteMediaUrl: remoteMediaUrl(topology, publicUrl),
        pictureUrls: topology.media.flatMap((url) => url ?? [])
      }
    }
    return others
  })
