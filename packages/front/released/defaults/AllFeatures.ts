/** `AllFeatures` for programs that were written against a release. */
import { Effect } from "effect"
import type { Deps } from "../../src/Deps.ts"
import * as Live from "../../src/features/AllFeatures.ts"
import * as GroupLookupLive from "../../src/features/groups/GroupLookupLive.ts"
import { type Without, type WithReleasedRemotePosts, withRemotePosts } from "./Defaults.ts"

export * from "../../src/features/AllFeatures.ts"

/** @public */
export const make = Effect.fnUntraced(
  function*(given: WithReleasedRemotePosts<Without<Deps, "groups">>, host: Live.Host) {
    const deps = withRemotePosts<Without<Deps, "groups">>(given)
    const features = yield* Live.make({ ...deps, groups: deps.groups ?? (yield* GroupLookupLive.make(deps)) }, host)
    return { ...features, isDenied: features.networkAccess.isDenied }
  }
)
