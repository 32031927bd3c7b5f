/** Sets, uses and deletes the cookies of `RenewalCookies.ts`. No other route reads them. */
import { type OAuthStore, webAppClientId } from "@rookery/store/auth/OAuthStore"
import { Effect, Schema } from "effect"
import * as Proofs from "../../../admission/Proofs.ts"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { tokenOf } from "../../../http/Authorize.ts"
import { ApiError, forbidden } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import {
  alsoFor,
  core,
  documented,
  open,
  personal,
  type Request,
  type Route,
  route,
  withRateClass
} from "../../../http/Route.ts"
import * as AccountJson from "../../accounts/AccountJson.ts"
import * as Secrets from "../../auth/Secrets.ts"
import * as BackendOnly from "../../membersOnly/BackendOnly.ts"
import { anyAccount } from "../../RouteSteps.ts"
import { isFromOwnPage } from "../Cookies.ts"
import * as RenewalCookies from "./RenewalCookies.ts"

interface Needs extends Pick<Deps, "accounts" | "settings">, RenewalCookies.Needs {
  readonly oauth: OAuthStore["Service"]
}

const decodeAccount = Input.decoder(Schema.Struct({ account_id: Input.Id }))

const requireOwnPage = (deps: Needs, { headers }: Request): Effect.Effect<void, ApiError> =>
  isFromOwnPage(deps, headers)
    ? Effect.void
    : Effect.fail(forbidden("Only this server's own pages can send this request"))

const isWebApp = ({ oauth }: Needs, appId: bigint) =>
  Effect.map(oauth.appByClientId(webAppClientId), (app) => app?.id === appId)

/** Undefined unless the token is a valid one of the web app. A suspended person needs it to read why, and to appeal. */
const ownerOf = Effect.fnUntraced(function*(deps: Needs, token: string) {
  const [found] = yield* deps.oauth.tokens([Secrets.digest(token)])
  if (found === undefined || found.account === null || !(yield* isWebApp(deps, found.appId))) return undefined
  const isClosed = found.owner?.isSuspended !== false && !(yield* deps.oauth.isLockedOut(found.account))
  return isClosed || !(yield* BackendOnly.mayLogIn(deps, found.account)) ? undefined : found.account
})

const renew = (deps: Needs) =>
  route(
    "POST",
    RenewalCookies.renewPath,
    open,
    Effect.fnUntraced(function*(request) {
      yield* requireOwnPage(deps, request)
      const id = String((yield* decodeAccount(request.fields)).account_id)
      const token = RenewalCookies.tokenIn(deps, request.headers, id)
      const owner = token === undefined ? undefined : yield* ownerOf(deps, token)
      if (token === undefined || owner === undefined || String(owner) !== id) {
        const headers = RenewalCookies.clear(deps, id)
        return yield* Effect.fail(new ApiError({ status: 401, error: "This login has ended", headers }))
      }
      yield* Proofs.ofAccount(request, owner)
      const { acct, avatar, display_name } = AccountJson.entity(yield* anyAccount(deps, owner), deps.settings)
      return Answer.json({ access_token: token, acct, display_name, avatar })
    })
  )

const remember = (deps: Needs) =>
  personal(
    "POST",
    "/log-in/remember",
    "read",
    Effect.fnUntraced(function*(request, me) {
      yield* requireOwnPage(deps, request)
      if (!(yield* isWebApp(deps, request.identity!.appId))) {
        return yield* Effect.fail(forbidden("Only a token of the web app can be remembered"))
      }
      const token = tokenOf(request.headers, request.fields)!
      return { ...Answer.json({}), headers: yield* RenewalCookies.set(deps, request.headers, String(me.id), token) }
    })
  )

const forget = (deps: Needs) =>
  route(
    "POST",
    "/log-in/forget",
    open,
    Effect.fnUntraced(function*(request) {
      yield* requireOwnPage(deps, request)
      const { account_id } = yield* decodeAccount(request.fields)
      return { ...Answer.json({}), headers: RenewalCookies.clear(deps, String(account_id)) }
    })
  )

const otherSite = "Another site sent the request"

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(core(withRateClass("log-in", renew(deps))), {
    summary: "Get the token back from an account's renewal cookie. Only for the web app",
    input: decodeAccount,
    answer: Output.object({
      ...Output.each(["access_token", "acct", "display_name"], Output.Text),
      avatar: Output.Url
    }),
    errors: { 401: "The login has ended. The cookie is deleted", 403: otherSite }
  }),
  documented(alsoFor("lockedOut")(remember(deps)), {
    summary: "Set the renewal cookie for my token. Only for the web app",
    answer: Output.empty,
    errors: { 403: `${otherSite}, or the token belongs to another app` }
  }),
  documented(forget(deps), {
    summary: "Delete an account's renewal cookie, also after its token has ended. Only for the web app",
    input: decodeAccount,
    answer: Output.empty,
    errors: { 403: otherSite }
  })
]
