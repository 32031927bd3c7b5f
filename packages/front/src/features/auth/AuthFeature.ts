/** Apps, OAuth, sign-up, log-in and password recovery. */
import { RateLimits } from "@rookery/store/admission/RateLimits"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { IdSource } from "@rookery/store/ids/IdSource"
import type { Provider } from "@rookery/store/logIn/LogInStore"
import type { SignUpStore } from "@rookery/store/signUp/SignUpStore"
import { Effect, type Scope } from "effect"
import * as FairQueue from "../../admission/FairQueue.ts"
import type { Watched } from "../../cache/WatchedTables.ts"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import { logInPath } from "../logIn/AccountPages.ts"
import * as LoginThrottle from "../logIn/passwords/LoginThrottle.ts"
import * as RecoveryRoutes from "../logIn/passwords/RecoveryRoutes.ts"
import * as WebLogInRoutes from "../logIn/WebLogInRoutes.ts"
import type * as MailFeature from "../mail/MailFeature.ts"
import * as Joining from "../signUp/Joining.ts"
import * as SignUpRoutes from "../signUp/SignUpRoutes.ts"
import * as AppRoutes from "./AppRoutes.ts"
import * as AuthChanges from "./AuthChanges.ts"
import * as AuthorizeRoutes from "./AuthorizeRoutes.ts"
import * as TokenRoutes from "./TokenRoutes.ts"

/** What every route needs that checks or sets a password. */
export interface Shared {
  readonly joining: Joining.Joining
  readonly oauth: OAuthStore["Service"]
  /** Queues for password hashes: one for log-ins, one for sign-ups. */
  readonly loginHashes: FairQueue.FairQueue
  readonly signUpHashes: FairQueue.FairQueue
  readonly loginThrottle: LoginThrottle.LoginThrottle
  readonly ssoProvider: Watched<Provider | undefined>
}

export const make = (
  deps: Deps & MailFeature.Shared,
  hasWebApp: boolean
): Effect.Effect<
  Feature & { readonly shared: Shared },
  never,
  IdSource | OAuthStore | RateLimits | Scope.Scope | SignUpStore
> =>
  Effect.gen(function*() {
    const { limits } = deps.settings
    const rateLimits = yield* RateLimits
    const hashes = { waitingMax: limits.hashesWaiting, waitingPerKey: limits.hashesWaitingPerNetwork }
    const oauth = yield* OAuthStore
    const shared = {
      joining: yield* Joining.make(deps),
      oauth,
      ssoProvider: yield* deps.tables.watch(["sso_provider"], oauth.provider),
      loginHashes: FairQueue.make({ ...hashes, atOnce: limits.loginHashesAtOnce }),
      signUpHashes: FairQueue.make({ ...hashes, atOnce: limits.signUpHashesAtOnce }),
      loginThrottle: LoginThrottle.make(rateLimits, limits)
    }
    const needs = { ...deps, ...shared, ids: yield* IdSource, rateLimits }
    return {
      routes: [
        ...AppRoutes.routes(needs),
        ...TokenRoutes.routes(needs),
        ...AuthorizeRoutes.routes(needs),
        ...SignUpRoutes.routes(needs),
        ...RecoveryRoutes.routes(needs, hasWebApp ? logInPath : undefined),
        ...hasWebApp ? WebLogInRoutes.routes(needs) : []
      ],
      listener: AuthChanges.listener(deps),
      shared
    }
  })
