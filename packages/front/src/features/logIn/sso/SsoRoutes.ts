/** Sends people to the provider and takes them back: to log in, to link their account, or to confirm who they are. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Provider } from "@rookery/store/logIn/LogInStore"
import { Effect } from "effect"
import * as Proofs from "../../../admission/Proofs.ts"
import * as Answer from "../../../http/Answer.ts"
import { ApiError, notFound } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import { alsoFor, documented, personal, type Request, type Route, withRateClass } from "../../../http/Route.ts"
import { goTo } from "../../auth/AuthorizeRoutes.ts"
import * as Secrets from "../../auth/Secrets.ts"
import { anyAccount } from "../../RouteSteps.ts"
import * as BrowserSession from "../BrowserSession.ts"
import * as Finish from "../Finish.ts"
import * as MethodChanges from "../MethodChanges.ts"
import * as Owners from "../Owners.ts"
import * as Confirmation from "../passwords/Confirmation.ts"
import * as Paths from "../Paths.ts"
import * as StepPages from "../StepPages.ts"
import * as Steps from "../Steps.ts"
import * as NewMembers from "./NewMembers.ts"
import * as OpenId from "./OpenId.ts"
import * as Requirement from "./Requirement.ts"

const readPassword = Input.texts("password")
const readRefusal = Input.texts("error", "error_description")
const readInvitation = Input.texts("invite_code")
const readKey = Input.tokens("state")
const readLinkingKey = Input.tokens("key")

type Needs = NewMembers.Needs & Confirmation.Needs & MethodChanges.Needs & { readonly openId: OpenId.OpenId }

type AtProvider = Steps.Step<"provider">

const way = Finish.byProvider

const providerFailed = new ApiError({
  status: 502,
  error: "The provider did not answer, or did not accept this server. Try again later; the server's log has the reason"
})

/** The reason goes to the log, where the operator can act on it. */
const orRefuse = <A>(request: Request, call: Effect.Effect<A, string>): Effect.Effect<A, ApiError> =>
  Effect.catch(call, (reason) => Effect.andThen(Finish.logFailure(request, way, reason), Effect.fail(providerFailed)))

/** Shows that failure in the reader's language. */
const explained = (
  deps: Needs,
  { words }: Finish.Visit,
  again: string,
  answering: Finish.Answering
): Finish.Answering =>
  Effect.catchIf(answering, (error) => error === providerFailed, () => {
    const problem = words.steps.providerFailed(deps.ssoProvider.current()?.name ?? "")
    return Effect.succeed(StepPages.stopped(deps.settings, words, 502, problem, again))
  })

/** Linking and confirming begin on the page to which they return. */
const startOf = (
  { linkingKey, purpose, to }: Pick<AtProvider["data"], "linkingKey" | "purpose" | "to">,
  inviteCode = ""
): string => {
  if (linkingKey !== undefined) return Paths.withQuery(Paths.ssoLinking, { key: linkingKey })
  return purpose === "log in" ? Paths.ssoStart(to, inviteCode) : to
}

/** `hash` is that of the token or the browser for which the account is linked or confirmed. */
interface Member {
  readonly account: AccountId
  readonly hash: string
  readonly linkingKey?: string
}

/**
 * Whether the provider must ask who is there. A required link cannot be undone, so it must not go to whoever is still
 * logged in at the provider on a shared computer.
 */
const isFresh = (deps: Needs, purpose: AtProvider["data"]["purpose"]): boolean =>
  purpose === "confirm" || (purpose !== "log in" && Requirement.providerOf(deps) !== undefined)

/** Returns the address of the provider's page. */
const begin = (
  deps: Needs,
  request: Request,
  browser: BrowserSession.BrowserSession,
  purpose: AtProvider["data"]["purpose"],
  member?: Member
) =>
  Effect.gen(function*() {
    const provider = deps.ssoProvider.current()
    if (provider === undefined) return yield* Effect.fail(notFound("This server has no single sign-on"))
    const code = readInvitation(request.fields).invite_code
    const invitation = code === "" ? undefined : yield* deps.joining.store.invitations.byCode(code)
    const data = {
      to: Finish.destinationOf(request),
      purpose,
      issuer: provider.issuer,
      verifier: Secrets.mint(),
      nonce: Secrets.mint(),
      tokenHash: member?.hash ?? "",
      ...member?.linkingKey === undefined ? {} : { linkingKey: member.linkingKey },
      invitation: String(invitation?.id ?? "")
    }
    const state = yield* Steps.save(deps, Steps.make("provider", browser, member?.account ?? null, data))
    return yield* orRefuse(
      request,
      deps.openId.addressFor(provider, { ...data, state, isFresh: isFresh(deps, purpose) })
    )
  })

const logIn = (deps: Needs, visit: Finish.Visit, { data }: AtProvider, person: OpenId.Person) =>
  Effect.gen(function*() {
    const owner = yield* Owners.ofHandle(deps, OpenId.handleOf(person))
    if (owner === undefined) {
      return yield* NewMembers.begin(deps, visit, person, yield* orRefuse(visit.request, person.profile), data)
    }
    yield* Proofs.ofAccount(visit.request, owner.account, Finish.roundTrip)
    const key = yield* Owners.saveStep(deps, owner, Steps.secondFactor(visit.browser, owner.account, way, data.to))
    return goTo(Paths.withQuery(Paths.proceed, { key }))
  })

/** Returns false if another account has the identity. */
const link = (deps: Needs, request: Request, account: AccountId, person: OpenId.Person) =>
  Effect.gen(function*() {
    if (((yield* Owners.ofHandle(deps, OpenId.handleOf(person)))?.account ?? account) !== account) return false
    if (!(yield* NewMembers.link(deps, account, person))) return false
    yield* MethodChanges.announce(deps, request, account, "added sso")
    return true
  })

/** Undefined also if the account was linked meanwhile: its password must not replace that identity. */
const findLinking = Effect.fnUntraced(function*(deps: Needs, { browser }: Finish.Visit, key: string | undefined) {
  const step = yield* Steps.find(deps, "linking", browser, key)
  return step !== undefined && (yield* Requirement.useOf(deps, step.account!)) === "linking" ? step : undefined
})

/** With these errors nothing is broken: the person has cancelled, or may not use this server. */
const declined = new Set(["access_denied", "consent_required", "interaction_required", "login_required"])

const reasonMax = 300

const finish = (
  deps: Needs,
  visit: Finish.Visit,
  step: AtProvider,
  provider: Provider,
  again: string
): Finish.Answering =>
  Effect.gen(function*() {
    const { request, words } = visit
    const { purpose, to, tokenHash } = step.data
    const texts = words.steps
    const stop = (status: number, ...sentences: ReadonlyArray<(provider: string) => string>) => {
      const problem = sentences.map((sentence) => sentence(provider.name)).join(" ")
      return StepPages.stopped(deps.settings, words, status, problem, again)
    }
    const { error, error_description: description } = readRefusal(request.fields)
    if (error !== "") {
      yield* Finish.logFailure(request, way, `the provider sent ${error}: ${description}`.slice(0, reasonMax))
      return declined.has(error) ? stop(403, texts.cancelled) : yield* Effect.fail(providerFailed)
    }
    const attempt = { ...step.data, state: step.key, isFresh: isFresh(deps, purpose) }
    const person = yield* orRefuse(request, deps.openId.identify(provider, attempt, request.rawQuery))
    if (purpose === "log in") return yield* logIn(deps, visit, step, person)
    const account = step.account!
    if (purpose !== "confirm" && attempt.isFresh && person.isStale) return stop(403, texts.notAskedAgain)
    if (purpose === "link") {
      const isLinked = yield* link(deps, request, account, person)
      return isLinked ? goTo(to) : stop(409, texts.linkedToOther, texts.useOtherIdentity)
    }
    if (purpose === "link and log in") {
      const linking = yield* findLinking(deps, visit, step.data.linkingKey)
      if (linking === undefined) return StepPages.expired(deps.settings, words)
      if (!(yield* link(deps, request, account, person))) return stop(409, texts.linkedToOther, texts.useOtherIdentity)
      yield* Proofs.ofAccount(request, account, Finish.roundTrip)
      return yield* Finish.logIn(deps, visit, linking, account, way)
    }
    if ((yield* deps.oauth.methodOwner(OpenId.handleOf(person))) !== account) {
      return stop(403, texts.notYours, texts.useOtherIdentity)
    }
    // Even without the time of a log-in, a token was not enough: this browser has the person's session at the provider.
    if (person.isStale) return stop(403, texts.notAskedAgain)
    yield* deps.oauth.useIdentity(account)
    yield* Steps.saveForToken(deps.oauth, "confirmed", tokenHash, account, {})
    return goTo(to)
  })

const comeBack = (deps: Needs, visit: Finish.Visit): Finish.Answering =>
  Effect.gen(function*() {
    const provider = deps.ssoProvider.current()
    const step = yield* Steps.find(deps, "provider", visit.browser, readKey(visit.request.fields).state)
    if (step === undefined || provider?.issuer !== step.data.issuer || !(yield* Steps.end(deps, step))) {
      return StepPages.expired(deps.settings, visit.words)
    }
    const again = startOf(step.data, (yield* NewMembers.invitationOf(deps, step.data))?.code)
    return yield* explained(deps, visit, again, finish(deps, visit, step, provider, again))
  })

const fromPage = (
  deps: Needs,
  visit: Finish.Visit,
  purpose: "confirm" | "log in",
  member?: Member
): Finish.Answering => {
  const { browser, request, words } = visit
  if (deps.ssoProvider.current() === undefined) {
    return Effect.succeed(StepPages.stopped(deps.settings, words, 404, words.steps.noProvider))
  }
  const leave = Effect.map(begin(deps, request, browser, purpose, member), (url) => goTo(url, browser.headers))
  return explained(
    deps,
    visit,
    startOf({ purpose, to: Finish.destinationOf(request) }, readInvitation(request.fields).invite_code),
    leave
  )
}

const offerLinking = (deps: Needs, visit: Finish.Visit): Finish.Answering =>
  Effect.gen(function*() {
    const { browser, request, words } = visit
    const step = yield* findLinking(deps, visit, readLinkingKey(request.fields).key)
    const provider = deps.ssoProvider.current()
    if (step === undefined || provider === undefined) return Finish.withoutStep(deps, visit)
    const member = { account: step.account!, hash: Steps.holderOf(browser), linkingKey: step.key }
    const { username } = yield* anyAccount(deps, member.account)
    const page = Effect.map(
      begin(deps, request, browser, "link and log in", member),
      (url) => StepPages.linking(deps.settings, words, provider.name, username, url)
    )
    return yield* explained(deps, visit, Paths.withQuery(Paths.ssoLinking, { key: step.key }), page)
  })

/** Suspended and frozen people get no token, so their browser is confirmed. */
const confirmBrowser = (deps: Needs, visit: Finish.Visit): Finish.Answering =>
  Effect.flatMap(BrowserSession.lockedOut(deps, visit.browser), (account) =>
    account === undefined
      ? Effect.succeed(StepPages.expired(deps.settings, visit.words))
      : fromPage(deps, visit, "confirm", { account, hash: Steps.holderOf(visit.browser) }))

/** These read and set the browser's cookie, so that nobody can pass the address to another person. */
const fromApp = (deps: Needs, purpose: "confirm" | "link", summary: string): Route =>
  documented(
    withRateClass(
      "log-in",
      personal("POST", `${Paths.sso}/${purpose}`, "write", (request, me) =>
        Effect.gen(function*() {
          if (purpose === "link") {
            yield* Confirmation.confirm(deps, request, me, readPassword(request.fields).password, "link")
            yield* MethodChanges.count(deps, me.id)
          }
          const browser = yield* BrowserSession.read(deps, request)
          const url = yield* begin(deps, request, browser, purpose, {
            account: me.id,
            hash: request.identity!.tokenHash
          })
          return { ...Answer.json({ url }), headers: browser.headers }
        }))
    ),
    {
      summary,
      fields: {
        to: "The path on this server that opens afterwards",
        ...(purpose === "link" ? { password: "The current password" } : {})
      },
      input: [Finish.readDestination, readInvitation, ...purpose === "link" ? [readPassword] : []],
      ignored: ["invite_code"],
      answer: Output.object({
        url: Output.about(
          Output.Url,
          "The provider's page. It works only in the browser that has the cookie of this answer"
        )
      }),
      errors: { 404: "The server has no single sign-on", 502: "The provider does not answer" }
    }
  )

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(Finish.pageRoute(deps, "GET", Paths.sso, (visit) => fromPage(deps, visit, "log in")), {
    summary: "Leads to the provider, to log in",
    input: [Finish.readDestination, readInvitation],
    answer: Output.page
  }),
  documented(Finish.pageRoute(deps, "GET", Paths.ssoConfirm, (visit) => confirmBrowser(deps, visit)), {
    summary: "Leads somebody who is locked out to the provider, to confirm who they are",
    input: Finish.readDestination,
    answer: Output.page
  }),
  documented(Finish.pageRoute(deps, "GET", Paths.ssoLinking, (visit) => offerLinking(deps, visit)), {
    summary: "The page that follows the password of somebody who must link their account",
    input: readLinkingKey,
    answer: Output.page
  }),
  documented(Finish.pageRoute(deps, "GET", Paths.ssoCallback, (visit) => comeBack(deps, visit)), {
    summary: "Where the provider sends people back to",
    input: [readKey, readRefusal],
    answer: Output.page
  }),
  ...NewMembers.routes(deps),
  fromApp(deps, "link", "Link my account to my identity at the provider"),
  alsoFor("lockedOut")(
    fromApp(deps, "confirm", "Log in at the provider again. For ten minutes, that replaces the password that I lack")
  )
]
