/** The status page of a new account, and the links that confirm addresses. A link's key is all that a form needs. */
import type { AddressState } from "@rookery/store/internal/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import type { Answer } from "../../http/Answer.ts"
import type { ApiError } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, open, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import * as AccountChanges from "../accounts/AccountChanges.ts"
import { goTo } from "../auth/AuthorizeRoutes.ts"
import * as Secrets from "../auth/Secrets.ts"
import type { ChangeAddress, Needs } from "./AddressChanges.ts"
import * as Cells from "./Cells.ts"
import * as StatusLink from "./StatusLink.ts"
import * as StatusPages from "./StatusPages.ts"

const readForm = Input.texts("email", "key")

interface Opened {
  readonly request: Request
  readonly view: StatusPages.View
  readonly key: string
  readonly state: AddressState
}

type Step = (opened: Opened) => Effect.Effect<Answer, ApiError | StoreError>

const show: Step = ({ key, state, view }) =>
  Effect.succeed(
    state.waitsFor === "confirmation"
      ? StatusPages.unconfirmed(view, state, key, state.unconfirmed ?? "")
      : StatusPages.confirmed(view, state)
  )

const sendAgain = (change: ChangeAddress): Step => ({ key, request, state, view }) => {
  const again = goTo(`${StatusLink.path}?key=${key}`)
  const email = readForm(request.fields).email
  if (state.waitsFor !== "confirmation") return Effect.succeed(again)
  return change(request, state, email).pipe(
    Effect.as(again),
    Effect.catchTag("ApiError", (error) => Effect.succeed(StatusPages.unconfirmed(view, state, key, email, error)))
  )
}

/** Programs that check mails open their links, so only the form confirms. */
const ask: Step = ({ key, state, view }) => Effect.succeed(StatusPages.question(view, state, key))

const confirm = (deps: Needs): Step => ({ key, state, view }) =>
  Effect.gen(function*() {
    const after = yield* Cells.withAddress(
      deps,
      state.unconfirmed!,
      deps.joining.store.addresses.confirm(Secrets.digest(key))
    )
    if (after === "Invalid") return StatusPages.expired(view)
    if (after === "Taken") return StatusPages.taken(view)
    yield* AccountChanges.access(deps, after)
    deps.joining.proceed()
    return state.waitsFor === null ? StatusPages.changed(view, after) : StatusPages.confirmed(view, after)
  })

export const routes = (deps: Needs, change: ChangeAddress, hasWebApp: boolean): ReadonlyArray<Route> => {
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
    documented(pageOfKey("GET", StatusLink.path, show), {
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
    documented(pageOfKey("GET", StatusLink.confirmPath, ask), {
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
