/** The OAuth page where a person logs in and then allows or denies an app. It works without scripts. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { statusPath } from "@rookery/domain/moderation/Sanctions"
import type { Words } from "@rookery/domain/words/Words"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect } from "effect"
import type { FairQueue } from "../../admission/FairQueue.ts"
import * as Proofs from "../../admission/Proofs.ts"
import type { Deps } from "../../Deps.ts"
import type { Answer } from "../../http/Answer.ts"
import { type ApiError, oauthError } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { core, documented, entrance, open, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import * as BrowserSession from "../logIn/BrowserSession.ts"
import * as SecondFactor from "../logIn/factors/SecondFactor.ts"
import * as OtherWays from "../logIn/OtherWays.ts"
import { logIn } from "../logIn/passwords/LogIn.ts"
import type { LoginThrottle } from "../logIn/passwords/LoginThrottle.ts"
import * as Steps from "../logIn/Steps.ts"
import * as BackendOnly from "../membersOnly/BackendOnly.ts"
import { wantsPage } from "../pages/Html.ts"
import { explain, withWait } from "../pages/Refusals.ts"
import { activeAccount } from "../RouteSteps.ts"
import type { Joining } from "../signUp/Joining.ts"
import * as AuthorizePages from "./AuthorizePages.ts"
import * as AuthorizeRequest from "./AuthorizeRequest.ts"
import * as Secrets from "./Secrets.ts"

const readForm = Input.texts("step", "username", "password")

interface Needs extends Pick<Deps, "accounts" | "registry" | "settings">, OtherWays.Needs {
  readonly joining: Joining | undefined
  readonly loginHashes: FairQueue
  readonly loginThrottle: LoginThrottle
  readonly oauth: OAuthStore["Service"]
}

type AuthRequest = AuthorizeRequest.AuthorizeRequest
type Answering = Effect.Effect<Answer, ApiError | StoreError>

/** Redirects with status 303, so that the browser uses GET next. */
export const goTo = (location: string, headers: ReadonlyArray<string> = []): Answer<""> => ({
  status: 303,
  body: "",
  type: "text/plain; charset=utf-8",
  headers: ["location", location, ...headers]
})

/** Answers browsers with a page, and other clients with the JSON error of the contract. */
const refuse = (deps: Needs, request: Request, { back, description, error }: AuthorizeRequest.Refusal): Answering =>
  wantsPage(request)
    ? Effect.succeed(AuthorizePages.refused(deps.settings, description, back, wordsFor(request)))
    : Effect.fail(oauthError(error === "invalid_client" ? 401 : 400, error, description))

/** Runs `step` for a valid authorization request and refuses any other. */
const withAuthRequest = (
  deps: Needs,
  request: Request,
  step: (authRequest: AuthRequest, browser: BrowserSession.BrowserSession) => Answering
): Answering =>
  Effect.gen(function*() {
    const outcome = yield* AuthorizeRequest.read(deps, request.fields)
    if (outcome._tag === "Refused") return yield* refuse(deps, request, outcome)
    return yield* step(outcome.request, yield* BrowserSession.read(deps, request))
  })

const show = (
  deps: Needs,
  request: Request,
  authRequest: AuthRequest,
  browser: BrowserSession.BrowserSession
): Answering => {
  const words = wordsFor(request)
  const ways = OtherWays.links(deps, request, AuthorizePages.addressOf(authRequest))
  return browser.account === undefined || authRequest.forceLogin
    ? Effect.map(
      BrowserSession.lockedOut(deps, browser),
      (lockedOut) =>
        lockedOut === undefined || authRequest.forceLogin
          ? AuthorizePages.login(deps.settings, authRequest, browser, { ways }, words)
          : goTo(statusPath)
    )
    : Effect.map(
      activeAccount(deps, browser.account),
      (row) => AuthorizePages.consent(deps.settings, authRequest, browser, row.username, words)
    )
}

/** Explains a failed log-in to people. */
export const problemOf = (words: Words, error: ApiError): string =>
  error.status === 429 ? withWait(words, words.tooManyGuesses, error) : explain(words, error)

/** Returns the headers of a page that shows the error. An error with status 303 leads on to a page of its own. */
export const headersOf = ({ headers = [], retryAfter, status }: ApiError): ReadonlyArray<string> => {
  if (status === 303) return headers
  return retryAfter === undefined ? [] : ["retry-after", String(retryAfter)]
}

const enter = (
  deps: Needs,
  request: Request,
  authRequest: AuthRequest,
  browser: BrowserSession.BrowserSession
): Answering => {
  const words = wordsFor(request)
  const { password, username } = readForm(request.fields)
  const name = username.trim()
  const to = AuthorizePages.addressOf(authRequest)
  const ways = OtherWays.links(deps, request, to)
  const again = (status: number, problem: string, headers: ReadonlyArray<string> = []) =>
    AuthorizePages.login(deps.settings, authRequest, browser, { status, problem, name, headers, ways }, words)
  return logIn(deps, {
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
        : Effect.map(
          BrowserSession.logIn(deps, browser, account),
          (headers) => goTo(to, headers)
        )
    ),
    Effect.catchTag(
      "ApiError",
      (error) =>
        error instanceof SecondFactor.Missing
          ? Effect.map(Steps.afterPassword(deps, browser, error.account, to), goTo)
          : Effect.succeed(again(error.status, problemOf(words, error), headersOf(error)))
    )
  )
}

const allow = (deps: Needs, words: Words, authRequest: AuthRequest, account: AccountId): Answering =>
  Effect.gen(function*() {
    const { app, challenge, redirectUri, scopes, state } = authRequest
    yield* BackendOnly.checkLogIn(deps, account)
    const code = Secrets.mintFor(account, deps.settings.secretPrefix)
    yield* deps.oauth.createCode({
      codeHash: Secrets.digest(code),
      appId: app.id,
      account,
      redirectUri,
      challenge,
      scopes: scopes.join(" "),
      expiresAt: (yield* Clock.currentTimeMillis) + deps.settings.limits.codeMillis
    })
    return authRequest.target.kind === "person"
      ? AuthorizePages.code(deps.settings, authRequest, code, words)
      : goTo(AuthorizeRequest.backTo(redirectUri, state, { code }))
  })

const deny = (deps: Needs, words: Words, authRequest: AuthRequest): Answer =>
  authRequest.target.kind === "person"
    ? AuthorizePages.denied(deps.settings, authRequest, words)
    : goTo(AuthorizeRequest.backTo(authRequest.redirectUri, authRequest.state, {
      error: "access_denied",
      error_description: "The resource owner or authorization server denied the request."
    }))

const act = (
  deps: Needs,
  request: Request,
  authRequest: AuthRequest,
  browser: BrowserSession.BrowserSession
): Answering => {
  const words = wordsFor(request)
  if (!BrowserSession.hasCsrfToken(browser, request)) {
    return wantsPage(request)
      ? Effect.succeed(AuthorizePages.stale(deps.settings, authRequest, browser.headers, words))
      : Effect.fail(oauthError(403, "invalid_request", "Only the form of this page can send this request."))
  }
  const { step } = readForm(request.fields)
  if (step === "log_in") return enter(deps, request, authRequest, browser)
  if (step === "log_out") {
    return Effect.as(BrowserSession.logOut(deps, browser), goTo(AuthorizePages.addressOf(authRequest)))
  }
  if (step === "deny") return Effect.succeed(deny(deps, words, authRequest))
  // The login may have expired while the page was open.
  if (step !== "allow" || browser.account === undefined) return show(deps, request, authRequest, browser)
  return Effect.andThen(Proofs.ofAccount(request, browser.account), allow(deps, words, authRequest, browser.account))
}

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(
    core(entrance(
      route(
        "GET",
        AuthorizePages.path,
        open,
        (request) => withAuthRequest(deps, request, (authRequest, browser) => show(deps, request, authRequest, browser))
      )
    )),
    {
      summary: "The page on which a person logs in, and allows or denies a client",
      input: AuthorizeRequest.decode,
      fields: {
        response_type: "`code`",
        scope: "Scopes, separated by spaces. Default: `read`",
        code_challenge: "For PKCE",
        code_challenge_method: "`S256`"
      },
      required: ["client_id", "redirect_uri", "response_type"],
      answer: Output.page
    }
  ),
  documented(
    core(
      withRateClass(
        "log-in",
        route(
          "POST",
          AuthorizePages.path,
          open,
          (request) =>
            withAuthRequest(deps, request, (authRequest, browser) => act(deps, request, authRequest, browser))
        )
      )
    ),
    {
      summary: "The form of that page",
      input: [AuthorizeRequest.decode, readForm, BrowserSession.readToken],
      answer: Output.page
    }
  )
]
