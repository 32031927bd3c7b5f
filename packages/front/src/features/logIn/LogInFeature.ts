/** Second factors, passkeys and single sign-on (docs/community/log-in.md). */
import { RateLimits } from "@rookery/store/admission/RateLimits"
import { IdSource } from "@rookery/store/ids/IdSource"
import { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type * as AuthFeature from "../auth/AuthFeature.ts"
import type { Feature } from "../Feature.ts"
import * as ResetRoutes from "./factors/ResetRoutes.ts"
import * as MethodChanges from "./MethodChanges.ts"
import * as MethodRoutes from "./MethodRoutes.ts"
import * as LockoutRoutes from "./sso/LockoutRoutes.ts"
import * as OpenId from "./sso/OpenId.ts"
import * as ProviderRoutes from "./sso/ProviderRoutes.ts"
import * as SsoRoutes from "./sso/SsoRoutes.ts"
import * as StepRoutes from "./StepRoutes.ts"

export const make = (
  deps: Deps & AuthFeature.Shared
): Effect.Effect<Feature, never, FeatureLevelStore | IdSource | RateLimits | Scope.Scope> =>
  Effect.gen(function*() {
    const methodChanges = MethodChanges.makeLimiter(yield* RateLimits)
    const stores = { featureLevels: yield* FeatureLevelStore, ids: yield* IdSource }
    const needs = { ...deps, ...stores, methodChanges, openId: OpenId.make(deps.settings) }
    return {
      routes: [
        ...[MethodRoutes, ProviderRoutes, ResetRoutes, SsoRoutes, StepRoutes].flatMap(({ routes }) => routes(needs)),
        yield* LockoutRoutes.make(needs)
      ]
    }
  })
