/** A server that only its members can read. It has no routes, but guards those of all other features. */
import type { Deps } from "../../Deps.ts"
import type { Route } from "../../http/Route.ts"
import { optionsOf } from "../../Settings.ts"
import type { Instance } from "../instance/Instance.ts"
import * as MembersOnly from "./MembersOnly.ts"

export const make = (deps: Deps, instance: Instance, routes: ReadonlyArray<Route>): ReadonlyArray<Route> => {
  // Rendered posts and accounts contain the URLs of media, which are signed only in this mode.
  instance.onMembersOnlyChange(deps.hydration.clear)
  return MembersOnly.guard(
    routes,
    () => optionsOf(deps.settings).members_only,
    instance.mediaLinks,
    () => deps.settings.isBackendOnly === true
  )
}
