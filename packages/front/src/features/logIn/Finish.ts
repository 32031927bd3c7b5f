/** The end of a log-in in several steps, and what its pages share. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Words } from "@rookery/domain/words/Words"
import * as Logs from "@rookery/observe/Logs"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Answer } from "../../http/Answer.ts"
import type { ApiError } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import * as Input from "../../http/input/Input.ts"
import { core, open, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import { goTo } from "../auth/AuthorizeRoutes.ts"
import * as BackendOnly from "../membersOnly/BackendOnly.ts"
import { anyAccount } from "../RouteSteps.ts"
import type { Joining } from "../signUp/Joining.ts"
import * as StatusLink from "../signUp/StatusLink.ts"
import * as BrowserSession from "./BrowserSession.ts"
import * as Paths from "./Paths.ts"
import * as Requirement from "./sso/Requirement.ts"
import * as StepPages from "./StepPages.ts"
import * as Steps from "./Steps.ts"

export const readDestination = Input.texts("to")

/** Requests of a log-in with the provider or a passkey: one that begins it, and one that can only follow that. */
export const roundTrip = 2

/** The only way that logs a browser in while single sign-on is required. */
export const byProvider = "single sign-on"

export interface Needs
  extends Pick<Deps, "accounts" | "registry" | "settings">, Pick<Requirement.Needs, "ssoProvider">
{
  readonly joining: Joining
  readonly oauth: OAuthStore["Service"]
}

export interface Visit {
  readonly request: Request
  readonly words: Words
  readonly browser: BrowserSession.BrowserSession
}

export type Answering = Effect.Effect<Answer, ApiError | StoreError>

/** Makes a route for browsers. Errors that `handle` leaves become a page. */
export const pageRoute = (
  deps: Needs,
  method: "GET" | "POST",
  path: string,
  handle: (visit: Visit) => Answering
): Route =>
  core(withRateClass(
    "log-in",
    route(method, path, open, (request) => {
      const words = wordsFor(request)
      return BrowserSession.read(deps, request).pipe(
        Effect.flatMap((browser) => handle({ request, words, browser })),
        Effect.catchTag(
          "ApiError",
          (error) => Effect.succeed(StepPages.failed(deps.settings, words, error))
        )
      )
    })
  ))

/** An authorization request has up to 4,096 characters of state, and they are percent-encoded. */
const toMax = 15_000

/** Returns the path to open at the end. Addresses of other sites are replaced by the start page. */
export const destinationOf = ({ fields }: Request): string => {
  const to = readDestination(fields).to
  return to.length <= toMax && /^\/(?![/\\])[!-~]*$/.test(to) ? to : "/"
}

export const logFailure = (request: Request, way: string, reason: string, account?: AccountId): Effect.Effect<void> =>
  Effect.annotateLogs(Effect.logInfo(Logs.names.logInFailed), {
    way,
    address: request.address(),
    reason,
    ...(account === undefined ? {} : { account: String(account) })
  })

/** Answers a page whose step has ended. Back opens it again after every log-in, which is no error. */
export const withoutStep = (deps: Needs, { request, words }: Visit): Answer =>
  request.method === "GET" && BrowserSession.hasLoggedIn(deps, request)
    ? goTo("/")
    : StepPages.expired(deps.settings, words)

/** Uses up the step, and logs the browser in. Call it only when the account has given all proofs that it needs. */
export const logIn = (
  deps: Needs,
  { browser, request, words }: Visit,
  step: { readonly key: string; readonly data: { readonly to: string } },
  account: AccountId,
  way: string
): Answering =>
  Effect.gen(function*() {
    if (!(yield* Steps.end(deps, step))) return StepPages.expired(deps.settings, words)
    yield* BackendOnly.checkLogIn(deps, account)
    if (way === byProvider) yield* deps.oauth.useIdentity(account)
    const use = way === byProvider ? "everything" : yield* Requirement.useOf(deps, account)
    if (use === "nothing") {
      yield* logFailure(request, way, "single sign-on is required", account)
      const again = Paths.ssoStart(step.data.to, "")
      return StepPages.stopped(deps.settings, words, 403, words.requiredSignOn.refused, again)
    }
    if (use === "linking") {
      const key = yield* Steps.save(deps, Steps.make("linking", browser, account, { to: step.data.to }))
      return goTo(Paths.withQuery(Paths.ssoLinking, { key }))
    }
    const found = yield* deps.accounts.credentials((yield* anyAccount(deps, account)).username)
    if (found?.waitsFor) {
      const page = yield* StatusLink.make(deps, account)
      return goTo(page, BrowserSession.rememberSignUp(deps, StatusLink.keyIn(page)))
    }
    const headers = yield* BrowserSession.logIn(deps, browser, account)
    const facts = { way, address: request.address(), account: String(account) }
    yield* Effect.annotateLogs(Effect.logInfo(Logs.names.loggedIn), facts)
    return goTo(step.data.to, headers)
  })
