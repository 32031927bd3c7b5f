/**
 * Lets people choose a new password when they forgot theirs, with a link that they get by e-mail or from an operator.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { RateLimits } from "@rookery/store/admission/RateLimits"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { Provider } from "@rookery/store/logIn/LogInStore"
import type { MailStore } from "@rookery/store/mail/MailStore"
import { Effect } from "effect"
import type { FairQueue } from "../../../admission/FairQueue.ts"
import type { Watched } from "../../../cache/WatchedTables.ts"
import type { Deps } from "../../../Deps.ts"
import { networkOf } from "../../../http/ClientAddress.ts"
import { ssoRequired, tooMany } from "../../../http/Errors.ts"
import { wordsFor } from "../../../http/input/AcceptLanguage.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import { documented, open, type Request, type Route, route, withRateClass } from "../../../http/Route.ts"
import * as AccountChanges from "../../accounts/AccountChanges.ts"
import { forgotPath } from "../../auth/AuthorizePages.ts"
import { headersOf } from "../../auth/AuthorizeRoutes.ts"
import * as Secrets from "../../auth/Secrets.ts"
import { contactOf } from "../../instance/InstanceJson.ts"
import type { MailSender } from "../../mail/MailSender.ts"
import { explain } from "../../pages/Refusals.ts"
import { anyAccount } from "../../RouteSteps.ts"
import { problemsOf } from "../../signUp/FieldProblems.ts"
import * as BrowserSession from "../BrowserSession.ts"
import * as Requirement from "../sso/Requirement.ts"
import * as StepPages from "../StepPages.ts"
import { nameKeyOf } from "./LoginThrottle.ts"
import { hashFor } from "./NewPassword.ts"
import * as OtherWaysIn from "./OtherWaysIn.ts"
import * as RecoveryPages from "./RecoveryPages.ts"
import * as ResetLink from "./ResetLink.ts"

const readForm = Input.texts("username", "key", "password")

interface Needs extends Pick<Deps, "accounts" | "bus" | "hydration" | "settings" | "tokens"> {
  readonly mails: MailStore["Service"]
  readonly mailSender: MailSender | undefined
  readonly oauth: OAuthStore["Service"]
  readonly rateLimits: RateLimits["Service"]
  readonly signUpHashes: FairQueue
  readonly ssoProvider: Watched<Provider | undefined>
}

const windowSeconds = 3_600
/**
 * Mails that one network may ask for in the window, and mails for one name, so that nobody fills a stranger's mailbox.
 */
const perNetworkMax = 20
const perNameMax = 3

const nameMax = 320

const askForLink = (deps: Needs) => {
  const networks = deps.rateLimits.limiter({ name: "recoveries of a network", limit: perNetworkMax, windowSeconds })
  const names = deps.rateLimits.limiter({ name: "recoveries of a name", limit: perNameMax, windowSeconds })
  return (request: Request, name: string) =>
    Effect.gen(function*() {
      const used = yield* networks.take(networkOf(request.address()))
      const usage = used.isAllowed ? yield* names.take(nameKeyOf(yield* deps.accounts.currentLogin(name))) : used
      if (!usage.isAllowed) return yield* Effect.fail(tooMany(usage.limit, usage.resetAt))
      // Only former names are looked up before the answer, so its time does not tell whether the account exists.
      yield* deps.mails.add({ kind: "recovery", login: name, language: wordsFor(request).language.code })
      deps.mailSender?.wake()
    })
}

const forgotRoutes = (deps: Needs): ReadonlyArray<Route> => {
  const ask = askForLink(deps)
  return [
    documented(
      route(
        "GET",
        forgotPath,
        open,
        (request) =>
          Effect.map(
            BrowserSession.read(deps, request),
            (browser) => RecoveryPages.forgot(deps, wordsFor(request), browser)
          )
      ),
      { summary: "The page for a forgotten password", answer: Output.page }
    ),
    documented(
      withRateClass(
        "log-in",
        route("POST", forgotPath, open, (request) =>
          Effect.gen(function*() {
            const words = wordsFor(request)
            const browser = yield* BrowserSession.read(deps, request)
            const name = readForm(request.fields).username.trim()
            if (deps.settings.mail === undefined || name === "" || name.length > nameMax) {
              return RecoveryPages.forgot(deps, words, browser)
            }
            if (!BrowserSession.hasCsrfToken(browser, request)) {
              return RecoveryPages.forgot(deps, words, browser, { status: 403, problem: words.outdated })
            }
            return yield* ask(request, name).pipe(
              Effect.as(RecoveryPages.sent(deps, words)),
              Effect.catchTag(
                "ApiError",
                (error) =>
                  Effect.succeed(RecoveryPages.forgot(deps, words, browser, {
                    status: error.status,
                    headers: headersOf(error),
                    problem: words.tooManyMails
                  }))
              )
            )
          }))
      ),
      {
        summary: "The form that asks for a link to choose a new password",
        input: [readForm, BrowserSession.readToken],
        ignored: ["key", "password"],
        answer: Output.page
      }
    )
  ]
}

const resetRoutes = (deps: Needs, logInPath: string | undefined): ReadonlyArray<Route> => {
  const keyOf = (request: Request): string => readForm(request.fields).key
  /** Returns the account that the link belongs to. */
  const ownerOf = (request: Request) =>
    Effect.gen(function*() {
      const id = yield* deps.oauth.keyOwner(Secrets.digest(keyOf(request)), "password")
      return id === undefined ? undefined : yield* anyAccount(deps, id)
    })
  const waysOf = (account: AccountId) =>
    Effect.map(
      deps.oauth.methods(account),
      (methods) => ({ methods, provider: deps.ssoProvider.current(), contact: contactOf(deps.settings) })
    )
  const show = Effect.fnUntraced(function*(request: Request) {
    const words = wordsFor(request)
    const row = yield* ownerOf(request)
    if (row === undefined) return RecoveryPages.expired(deps.settings, words)
    if ((yield* Requirement.useOf(deps, row.id)) === "nothing") {
      return StepPages.failed(deps.settings, words, ssoRequired)
    }
    const ways = yield* waysOf(row.id)
    return RecoveryPages.reset(deps.settings, words, { key: keyOf(request), username: row.username, ways })
  })
  const save = Effect.fnUntraced(function*(request: Request) {
    const words = wordsFor(request)
    const row = yield* ownerOf(request)
    const found = row && (yield* deps.accounts.credentials(row.username))
    if (row === undefined || found === undefined) return RecoveryPages.expired(deps.settings, words)
    const ways = yield* waysOf(row.id)
    const chosen = OtherWaysIn.chosenIn(request.fields, ways.methods)
    const password = readForm(request.fields).password
    const hash = yield* Effect.catchTag(hashFor(deps, request, found, password, "password"), "ApiError", Effect.succeed)
    if (hash === ssoRequired) return StepPages.failed(deps.settings, words, ssoRequired)
    if (typeof hash !== "string") {
      return RecoveryPages.reset(deps.settings, words, {
        key: keyOf(request),
        username: found.username,
        ways,
        chosen,
        status: hash.status,
        headers: headersOf(hash),
        problem: problemsOf(words, hash)["password"] ?? explain(words, hash)
      })
    }
    if ((yield* deps.oauth.resetPassword(Secrets.digest(keyOf(request)), hash, chosen)) === undefined) {
      return RecoveryPages.expired(deps.settings, words)
    }
    yield* AccountChanges.access(deps, row)
    deps.mailSender?.wake()
    return RecoveryPages.done(deps.settings, words, logInPath, yield* waysOf(row.id))
  })
  // Programs that check mails open their links, so only the form uses up the key.
  return [
    documented(route("GET", ResetLink.path, open, show), {
      summary: "The page on which people choose a new password",
      input: readForm,
      ignored: ["username", "password"],
      answer: Output.page
    }),
    documented(withRateClass("log-in", route("POST", ResetLink.path, open, save)), {
      summary: "The form with a new password",
      input: readForm,
      ignored: ["username"],
      answer: Output.page
    })
  ]
}

/** `logInPath` is the web app's log-in page, if there is one. */
export const routes = (deps: Needs, logInPath?: string): ReadonlyArray<Route> => [
  ...forgotRoutes(deps),
  ...resetRoutes(deps, logInPath)
]
