/**
 * The parts of a front that many features share. Front.ts makes them. A module names those that it uses, as in
 * `Pick<Deps, "accounts" | "settings">`. Other stores and caches belong to their features: see features/Feature.ts.
 */
import type { Bus } from "@rookery/bus/Bus"
import type { ShardDirectory } from "@rookery/protocol/ShardDirectory"
import type { AccountStore } from "@rookery/store/accounts/AccountStore"
import type { FollowStore } from "@rookery/store/relations/FollowStore"
import type { ActorCalls } from "./ActorCalls.ts"
import type { Overload } from "./admission/Overload.ts"
import type { WatchedTables } from "./cache/WatchedTables.ts"
import type { RemoteProfiles } from "./features/accounts/FeaturedProfiles.ts"
import type { Registry } from "./features/auth/Registry.ts"
import type { TokensAndKeys } from "./features/auth/Tokens.ts"
import type { GroupLookup } from "./features/groups/GroupLookup.ts"
import type { NotificationSubjects } from "./features/notifications/NotificationSubjects.ts"
import type { Hydration } from "./read/Hydration.ts"
import type { Interactions } from "./read/Interactions.ts"
import type { Reader } from "./read/Reader.ts"
import type { RemotePosts } from "./read/RemotePosts.ts"
import type { Skeleton } from "./read/Skeleton.ts"
import type { ViewerContext } from "./read/ViewerContext.ts"
import type { FrontSettings } from "./Settings.ts"

export interface Deps {
  readonly settings: FrontSettings
  readonly overload: Overload
  readonly tables: WatchedTables
  readonly bus: Bus["Service"]
  readonly directory: ShardDirectory
  readonly calls: ActorCalls
  readonly accounts: AccountStore["Service"]
  readonly follows: FollowStore["Service"]
  readonly groups: GroupLookup
  readonly tokens: TokensAndKeys
  readonly notificationSubjects: NotificationSubjects

  // The read pipeline.
  readonly skeleton: Skeleton
  readonly hydration: Hydration
  /** Holds filters, hashtags and followees too. */
  readonly blocksAndMutes: ViewerContext
  readonly interactions: Interactions
  readonly reader: Reader

  // The ports to other datacenters.
  readonly registry: Registry
  readonly remotePosts: RemotePosts
  readonly remoteProfiles: RemoteProfiles
}
