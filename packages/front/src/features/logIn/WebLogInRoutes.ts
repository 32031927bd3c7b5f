/**
 * Log-in, sign-up and log-out for the web app. The two pages leave a cookie in the browser. The app exchanges it for a
 * token, and then uses the public API like any other client.
 */
import { type OAuthStore, webAppClientId } from "@rookery/store/auth/OAuthStore"
import type { IdSource } from "@rookery/store/ids/IdSource"
import { Effect } from "effect"
import type { FairQueue } from "../../admission/FairQueue.ts"
import * as Proofs from "../../admission/Proofs.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { forbidden, unauthorized } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import {
  alsoFor,
  core,
  documented,
  entrance,
  open,
  personal,
  type Request,
  type Route,
  route,
  withRateClass
} from "../../http/Route.ts"
import * as AuthChanges from "../auth/AuthChanges.ts"
import { goTo, headersOf, problemOf } from "../auth/AuthorizeRoutes.ts"
import * as AuthSchemas from "../auth/AuthSchemas.ts"
import { giveToken } from "../auth/TokenRoutes.ts"
import * as InvitedGroups from "../groups/InvitedGroups.ts"
import * as BackendOnly from "../membersOnly/BackendOnly.ts"
import { leadsToGroup } from "../signUp/invitations/InvitationLink.ts"
import type { Joining } from "../signUp/Joining.ts"
import * as SignUpPageRoutes from "../signUp/SignUpPageRoutes.ts"
import * as AccountPages from "./AccountPages.ts"
import * as BrowserSession from "./BrowserSession.ts"
import { isFromOwnPage } from "./Cookies.ts"
import { deviceName } from "./DeviceName.ts"
import * as SecondFactor from "./factors/SecondFactor.ts"
import * as OtherWays from "./OtherWays.ts"
import { lockedOut, logIn } from "./passwords/LogIn.ts"
import type { LoginThrottle } from "./passwords/LoginThrottle.ts"
import { withQuery } from "./Paths.ts"
import * as RenewalCookies from "./renewal/RenewalCookies.ts"
import * as RenewalRoutes from "./renewal/RenewalRoutes.ts"
import * as Steps from "./Steps.ts"

const readForm = Input.texts("next", "username", "password")

interface Needs
  extends
    Pick<Deps, "accounts" | "bus" | "directory" | "registry" | "settings" | "tokens">,
    OtherWays.Needs,
    RenewalCookies.Needs
{
  readonly ids: IdSource["Service"]
  readonly joining: Joining | undefined
  readonly loginHashes: FairQueue
  readonly loginThrottle: LoginThrottle
  readonly oauth: OAuthStore["Service"]
  readonly signUpHashes: FairQueue
}

/** The app's page that gets the token, and then opens `next`. */
const signedInPath = "/signed-in"

export const tokenPath = "/log-in/token"

const nextMax = 2_000

/** Returns the path to open after the log-in. Addresses of other sites are replaced by the start page. */
const nextOf = (request: Request): string => {
  const next = readForm(request.fields).next
  return next.length <= nextMax && /^\/(?![/\\])[^\s\\]*$/.test(next) ? next : "/"
}

const entranceTo = (next: string): string => `${signedInPath}?${new URLSearchParams({ next }).toString()}`

/** Opens the app for a browser that has just logged in. */
export const enter = (next: string, headers: ReadonlyArray<string>): Answer.Answer => goTo(entranceTo(next), headers)

/**
 * The app's page that leads a new member through the first steps, and then opens `next`. Somebody who has come for a
 * group gets there at once, and the app offers the steps later.
 */
export const firstSteps = (next: string): string =>
  next === "/" ? "/welcome" : withQuery("/welcome", leadsToGroup(next) ? { next, later: "1" } : { next })

/** Puts the first steps before `to`, if that opens the app. */
export const afterSignUp = (to: string): string =>
  to.startsWith(`${signedInPath}?`)
    ? entranceTo(firstSteps(new URLSearchParams(to.slice(signedInPath.length)).get("next") ?? "/"))
    : to

const logInForm = (deps: Needs, request: Request) => {
  const next = nextOf(request)
  return { next, ways: OtherWays.links(deps, request, entranceTo(next)) }
}

const logInPages = (deps: Needs): ReadonlyArray<Route> => [
  documented(
    entrance(route(
      "GET",
      AccountPages.logInPath,
      open,
      (request) =>
        Effect.map(
          BrowserSession.read(deps, request),
          (browser) => AccountPages.logIn(deps.settings, wordsFor(request), browser, logInForm(deps, request))
        )
    )),
    {
      summary: "The log-in page of the web app",
      input: readForm,
      ignored: ["username", "password"],
      answer: Output.page
    }
  ),
  documented(
    withRateClass(
      "log-in",
      route("POST", AccountPages.logInPath, open, (request) =>
        Effect.gen(function*() {
          const words = wordsFor(request)
          const browser = yield* BrowserSession.read(deps, request)
          const name = readForm(request.fields).username.trim()
          const again = (status: number, problem: string, headers: ReadonlyArray<string> = []) =>
            AccountPages.logIn(deps.settings, words, browser, {
              ...logInForm(deps, request),
              name,
              status,
              problem,
              headers
            })
          if (!BrowserSession.hasCsrfToken(browser, request)) return again(403, words.outdated)
          const password = readForm(request.fields).password
          return yield* logIn(deps, {
            way: "page",
            address: request.address(),
            name,
            password,
            device: browser.device,
            isGone: request.isGone,
            prove: request.prove
          }).pipe(
            Effect.flatMap((account) =>
              account === undefined
                ? Effect.succeed(again(422, words.wrongPassword))
                : Effect.map(BrowserSession.logIn(deps, browser, account), (headers) => enter(nextOf(request), headers))
            ),
            Effect.catchTag(
              "ApiError",
              (error) =>
                error instanceof SecondFactor.Missing
                  ? Effect.map(Steps.afterPassword(deps, browser, error.account, entranceTo(nextOf(request))), goTo)
                  : Effect.succeed(again(error.status, problemOf(words, error), headersOf(error)))
            )
          )
        }))
    ),
    { summary: "The form of the log-in page", input: [readForm, BrowserSession.readToken], answer: Output.page }
  )
]

/** Gives the app a token for the person who has just logged in. */
const exchange = (deps: Needs) =>
  route(
    "POST",
    tokenPath,
    open,
    (request) =>
      Effect.gen(function*() {
        if (!isFromOwnPage(deps, request.headers)) {
          return yield* Effect.fail(forbidden("Only this server's own pages can get a token here"))
        }
        const browser = yield* BrowserSession.read(deps, request)
        if ((yield* BrowserSession.lockedOut(deps, browser)) !== undefined) return yield* Effect.fail(lockedOut(423))
        const { account } = browser
        const app = yield* deps.oauth.appByClientId(webAppClientId)
        if (account === undefined || app === undefined) return yield* Effect.fail(unauthorized("Log in first"))
        yield* BackendOnly.checkLogIn(deps, account)
        yield* Proofs.ofAccount(request, account)
        // A new member's first page may be their group.
        if (deps.joining) yield* InvitedGroups.joined(deps.joining.store.invitations, account)
        const token = yield* giveToken(deps, app.id, account, app.scopes, deviceName(request.headers["user-agent"]))
        const headers = yield* RenewalCookies.set(deps, request.headers, String(account), token.access_token)
        return { ...Answer.json(token), headers }
      })
  )

/** Ends the token of the request, and the log-in of its browser. */
const logOut = (deps: Needs) => personal("POST", "/log-out", "read", (request, me) =>
  Effect.gen(function*() {
    const { tokenHash } = request.identity!
    yield* deps.oauth.revoke(tokenHash)
    yield* AuthChanges.tokenRevoked(deps, tokenHash)
    yield* BrowserSession.logOut(deps, yield* BrowserSession.read(deps, request))
    return { ...Answer.json({}), headers: RenewalCookies.clear(deps, String(me.id)) }
  }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  ...logInPages(deps).map(core),
  ...SignUpPageRoutes.routes(deps, {
    nextOf,
    waysFor: (request, inviteCode, next) => OtherWays.toSignUp(deps, request, entranceTo(next), inviteCode),
    welcome: (next, headers) => enter(firstSteps(next), headers)
  }),
  documented(core(withRateClass("log-in", exchange(deps))), {
    summary: "Exchange the cookie of a log-in for a token. Only for the web app",
    answer: AuthSchemas.Token,
    errors: {
      401: "Nobody is logged in",
      403: "Another site sent the request, or only the staff can log in",
      423: "The account is suspended or frozen"
    }
  }),
  ...RenewalRoutes.routes(deps),
  documented(alsoFor("lockedOut")(logOut(deps)), {
    summary: "End my token, and the log-in of its browser",
    answer: Output.empty
  })
]
