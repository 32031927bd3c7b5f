/** The ports through which a front uses other datacenters. The package `datacenters` implements them. */
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { Context, Effect } from "effect"
import { Availability } from "./datacenters/Availability.ts"
import { Cells } from "./datacenters/Cells.ts"
import type { FetchOptions } from "./datacenters/FirstOptions.ts"
import { Propagation } from "./datacenters/Propagation.ts"
import { ScatterGather } from "./datacenters/ScatterGather.ts"
import * as FeaturedProfiles from "./features/accounts/FeaturedProfiles.ts"
import * as Registry from "./features/auth/Registry.ts"
import type { RemoteGroups } from "./features/groups/GroupLookup.ts"
import type { RemoteCounts } from "./features/insights/RemoteCounts.ts"
import type { OtherInstances } from "./features/instance/OtherInstances.ts"
import * as RequestForwarder from "./http/RequestForwarder.ts"
import * as RemotePosts from "./read/RemotePosts.ts"
import type { FrontSettings } from "./Settings.ts"

export interface OtherDatacenters {
  readonly forwarder: RequestForwarder.RequestForwarder
  readonly registry: Registry.Registry
  /** Left out for a single datacenter. */
  readonly instances?: OtherInstances
  readonly availability?: Availability
  readonly cells?: Cells
  /** Only for a datacenter that may lack the owner's options when the front starts. */
  readonly fetchOptions?: FetchOptions | undefined
  readonly propagation?: Propagation
  readonly scatterGather?: ScatterGather
  readonly remoteCounts?: RemoteCounts
  readonly remoteGroups?: RemoteGroups
  readonly remotePosts: RemotePosts.RemotePosts
  readonly remoteProfiles: FeaturedProfiles.RemoteProfiles
  /** Settings that depend on the datacenter. */
  readonly settings: Pick<FrontSettings, "pictureUrls" | "remoteMediaUrl" | "secretPrefix">
}

/** Gives the effect those ports that features take from the context. */
export const provide = ({ availability, cells, propagation, scatterGather }: OtherDatacenters) =>
  Effect.provideContext(
    Context.mergeAll(
      availability ? Context.make(Availability, availability) : Context.empty(),
      cells ? Context.make(Cells, cells) : Context.empty(),
      propagation ? Context.make(Propagation, propagation) : Context.empty(),
      scatterGather ? Context.make(ScatterGather, scatterGather) : Context.empty()
    )
  )

/** For a single datacenter. */
export const none = Effect.gen(function*() {
  const registry = Registry.local(yield* AccountStore, yield* OAuthStore)
  return {
    forwarder: RequestForwarder.none,
    registry,
    remotePosts: RemotePosts.none,
    remoteProfiles: FeaturedProfiles.none,
    settings: {}
  } satisfies OtherDatacenters
})
