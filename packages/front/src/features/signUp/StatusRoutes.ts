/**
 * The status page of a new account, and the links that confirm addresses. A link's key is all that a form needs.
 * Only the browser in which the account was made is logged in by it: the address may be a stranger's.
 */
import { isSecondFactor } from "@rookery/store/logIn/LogInStore"
import type { AddressState } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as Proofs from "../../admission/Proofs.ts"
import type { Answer } from "../../http/Answer.ts"
import type { ApiError } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, open, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import * as AccountChanges from "../accounts/AccountChanges.ts"
import { goTo } from "../auth/AuthorizeRoutes.ts"
import * as Secrets from "../auth/Secrets.ts"
import * as BrowserSession from "../logIn/BrowserSession.ts"
import * as Requirement from "../logIn/sso/Requirement.ts"
import { enter, firstSteps } from "../logIn/WebLogInRoutes.ts"
import type * as AddressChanges from "./AddressChanges.ts"
import * as Cells from "./Cells.ts"
import * as InvitationLink from "./invitations/InvitationLink.ts"
import * as StatusLink from "./StatusLink.ts"
import * as StatusPages from "./StatusPages.ts"

type Needs = AddressChanges.Needs & Pick<Cells.Needs, "oauth"> & Requirement.Needs

const readForm = Input.texts("email", "key")

interface Opened {
  readonly request: Request
  readonly view: StatusPages.View
  readonly key: string
  readonly state: AddressState
}

type Step = (opened: Opened) => Effect.Effect<Answer, ApiError | StoreError>

const firstPageOf = ({ joining }: Needs, { id }: AddressState) =>
  Effect.map(
    joining.store.invitations.groupsOfNewcomer(id),
    (groups) => firstSteps(InvitationLink.groupPage(groups) ?? "/")
  )

/** Whether the link is of a new account that was made in this browser. */
const isOwnSignUp = (deps: Needs, { request, state }: Opened): Effect.Effect<boolean, StoreError> => {
  const key = BrowserSession.signUpKey(deps, request)
  return key === undefined || state.waitsFor !== "confirmation"
    ? Effect.succeed(false)
    : Effect.map(deps.joining.store.addresses.stateByKey(Secrets.digest(key), "sign-up"), (own) => own?.id === state.id)
}

const show = (deps: Needs): Step => ({ key, request, state, view }) =>
  Effect.gen(function*() {
    if (state.waitsFor === "confirmation") return StatusPages.unconfirmed(view, state, key, state.unconfirmed ?? "")
    if (state.waitsFor === "approval") return StatusPages.awaitsApproval(view)
    const { account } = yield* BrowserSession.read(deps, request)
    return StatusPages.ready(view, yield* firstPageOf(deps, state), account === state.id)
  })

const sendAgain = (change: AddressChanges.ChangeAddress): Step => ({ key, request, state, view }) => {
  const again = goTo(`${StatusLink.path}?key=${key}`)
  const email = readForm(request.fields).email
  if (state.waitsFor !== "confirmation") return Effect.succeed(again)
  return change(request, state, email).pipe(
    Effect.as(again),
    Effect.catchTag("ApiError", (error) => Effect.succeed(StatusPages.unconfirmed(view, state, key, email, error)))
  )
}

/**
 * Programs that check mails open their links, so only the form confirms. It sends itself in the browser of the sign-up,
 * whose cookie they lack.
 */
const ask = (deps: Needs): Step => (opened) =>
  Effect.map(isOwnSignUp(deps, opened), (isOwn) => StatusPages.question(opened.view, opened.state, opened.key, isOwn))

const confirm = (deps: Needs): Step => (opened) =>
  Effect.gen(function*() {
    const { key, request, state, view } = opened
    const mayLogIn = view.hasWebApp && deps.settings.isBackendOnly !== true && (yield* isOwnSignUp(deps, opened)) &&
      !(yield* deps.oauth.methods(state.id)).some(isSecondFactor) &&
      // An account without a link has signed up with a password, before single sign-on was required.
      (yield* Requirement.useOf(deps, state.id)) !== "linking"
    const after = yield* Cells.withAddress(
      deps,
      state.unconfirmed!,
      deps.joining.store.addresses.confirm(Secrets.digest(key))
    )
    if (after === "Invalid") return StatusPages.expired(view)
    if (after === "Taken") return StatusPages.taken(view)
    yield* Proofs.ofAccount(request, after.id)
    yield* AccountChanges.access(deps, after)
    deps.joining.proceed()
    if (state.waitsFor === null) return StatusPages.changed(view, after)
    if (!mayLogIn || after.waitsFor !== null) return yield* show(deps)({ ...opened, state: after })
    const headers = yield* BrowserSession.logIn(deps, yield* BrowserSession.read(deps, request), after.id)
    return enter(yield* firstPageOf(deps, after), headers)
  })

export const routes = (deps: Needs, change: AddressChanges.ChangeAddress, hasWebApp: boolean): ReadonlyArray<Route> => {
  const pageOfKey = (method: "GET" | "POST", path: string, step: Step): Route =>
    route(method, path, open, (request) => {
      const view = { settings: deps.settings, words: wordsFor(request), hasWebApp }
      const key = readForm(request.fields).key
      return Effect.flatMap(
        deps.joining.store.addresses.stateByKey(Secrets.digest(key), path === StatusLink.path ? "sign-up" : "email"),
        (state) => state === undefined ? Effect.succeed(StatusPages.expired(view)) : step({ request, view, key, state })
      )
    })
  return [
    documented(pageOfKey("GET", StatusLink.path, show(deps)), {
      summary: "The page that says what a new account waits for",
      input: readForm,
      ignored: ["email"],
      answer: Output.page
    }),
    documented(withRateClass("log-in", pageOfKey("POST", StatusLink.path, sendAgain(change))), {
      summary: "The form that sends the mail to confirm an address again",
      input: readForm,
      answer: Output.page
    }),
    documented(pageOfKey("GET", StatusLink.confirmPath, ask(deps)), {
      summary: "The page of the link that confirms an address",
      input: readForm,
      ignored: ["email"],
      answer: Output.page
    }),
    documented(withRateClass("log-in", pageOfKey("POST", StatusLink.confirmPath, confirm(deps))), {
      summary: "The form that confirms an address",
      input: readForm,
      ignored: ["email"],
      answer: Output.page
    })
  ]
}
