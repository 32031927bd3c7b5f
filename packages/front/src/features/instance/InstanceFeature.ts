/** What the server says about itself, its set-up, and its owner's settings. */
import { SharedResults } from "@rookery/store/cache/SharedResults"
import { IdSource } from "@rookery/store/ids/IdSource"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type * as AuthFeature from "../auth/AuthFeature.ts"
import type { Feature } from "../Feature.ts"
import { signUpPath } from "../logIn/AccountPages.ts"
import * as Requirement from "../logIn/sso/Requirement.ts"
import * as AdminSettingsRoutes from "./AdminSettingsRoutes.ts"
import * as ChecklistRoutes from "./ChecklistRoutes.ts"
import type { Instance } from "./Instance.ts"
import * as InstanceRoutes from "./InstanceRoutes.ts"
import * as SetupRoutes from "./SetupRoutes.ts"
import * as Totals from "./Totals.ts"
import * as UnsupportedRoutes from "./UnsupportedRoutes.ts"
import * as WellKnownRoutes from "./WellKnownRoutes.ts"

export interface Shared {
  readonly totals: Totals.Totals
}

export const make = (
  deps: Deps & AuthFeature.Shared & { readonly instance: Instance },
  hasWebApp: boolean
): Effect.Effect<Feature & { readonly shared: Shared }, never, IdSource | SharedResults> =>
  Effect.gen(function*() {
    const sharing = { results: yield* SharedResults, isSaving: deps.overload.isSaving }
    const accounts = deps.remotePosts.discovery.accounts(deps.accounts)
    const totals = yield* Totals.make(accounts, sharing, deps.settings.totalsSecondsMax)
    const activity = yield* Totals.makeActivity(accounts, sharing, deps.settings.totalsSecondsMax)
    const hold = yield* deps.tables.watch(["server_options", "sign_up_hold"], deps.joining.store.hold.current)
    const holdsAllSignUps = (): boolean => {
      const current = hold.current()
      return current !== undefined && current.networks.length === 0 && current.endsAt.getTime() > Date.now()
    }
    const signUpUrl = (): string | null =>
      hasWebApp && Requirement.providerOf(deps) ? deps.settings.publicUrl + signUpPath : null
    const needs = { ...deps, activity, ids: yield* IdSource, totals }
    return {
      routes: [
        ...InstanceRoutes.routes({ ...needs, holdsAllSignUps, signUpUrl }),
        ...AdminSettingsRoutes.routes(needs),
        ...ChecklistRoutes.routes(needs),
        ...SetupRoutes.routes(needs, hasWebApp),
        ...WellKnownRoutes.routes(needs),
        ...UnsupportedRoutes.routes
      ],
      shared: { totals }
    }
  })
