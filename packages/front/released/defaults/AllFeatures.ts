/** `AllFeatures` for programs that were written against a release. */
import * as LaterStores from "@rookery/store/internal/releases/LaterStores"
import { Effect } from "effect"
import type { Deps } from "../../src/Deps.ts"
import * as Live from "../../src/features/AllFeatures.ts"
import * as GroupLookupLive from "../../src/features/groups/GroupLookupLive.ts"
import { type WithReleasedRemotePosts, withRemotePosts } from "./Defaults.ts"
import { withGroups, type WithReleasedGroups } from "./Groups.ts"

export * from "../../src/features/AllFeatures.ts"

/** @public */
export const make = Effect.fnUntraced(
  function*(given: WithReleasedRemotePosts<WithReleasedGroups<Deps>>, host: Live.Host) {
    const deps = withRemotePosts<WithReleasedGroups<Deps>>(given)
    const groups = deps.groups ?? (yield* GroupLookupLive.make(deps))
    const features = yield* Live.make(withGroups<Deps>({ ...deps, groups }), host)
    return { ...features, isDenied: features.networkAccess.isDenied }
  },
  (made) => LaterStores.provide(made)
)
