/** The page that asks for the second factor, and the one that logs in with a passkey alone. */
import { isSecondFactor } from "@rookery/store/logIn/LogInStore"
import { Effect } from "effect"
import * as Proofs from "../../admission/Proofs.ts"
import { notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, type Route } from "../../http/Route.ts"
import { goTo, headersOf } from "../auth/AuthorizeRoutes.ts"
import * as Secrets from "../auth/Secrets.ts"
import { withWait } from "../pages/Refusals.ts"
import * as Codes from "./factors/Codes.ts"
import * as Passkeys from "./factors/Passkeys.ts"
import * as Finish from "./Finish.ts"
import * as Owners from "./Owners.ts"
import * as Paths from "./Paths.ts"
import * as StepPages from "./StepPages.ts"
import * as Steps from "./Steps.ts"

const readForm = Input.texts("credential", "otp")
const readKey = Input.tokens("key")

type Needs = Finish.Needs

type SecondStep = Steps.Step<"second factor">

/** Shows the page. People who come from the provider get here also if they have no second factor. */
const ask = (deps: Needs, visit: Finish.Visit, step: SecondStep, refusal?: StepPages.Refusal): Finish.Answering =>
  Effect.gen(function*() {
    const methods = yield* deps.oauth.methods(step.account!)
    if (!methods.some(isSecondFactor)) {
      yield* Proofs.ofAccount(visit.request, step.account!)
      return yield* Finish.logIn(deps, visit, step, step.account!, step.data.way)
    }
    const party = Passkeys.partyOf(deps.settings)
    return StepPages.secondFactor(deps.settings, visit.words, {
      key: step.key,
      hasApp: methods.some(({ kind }) => kind === "totp"),
      passkeyOptions: party !== undefined && methods.some(({ kind }) => kind === "passkey")
        ? Passkeys.requestOptions(party, step.data.challenge, "second factor", methods)
        : undefined
    }, refusal)
  })

const answer = (deps: Needs, visit: Finish.Visit, step: SecondStep): Finish.Answering => {
  const { request, words } = visit
  const { challenge, way } = step.data
  const account = step.account!
  const texts = words.steps
  const assertion = Passkeys.assertionOf(readForm(request.fields).credential)
  const again = (reason: string, refusal: StepPages.Refusal) =>
    Effect.andThen(Finish.logFailure(request, way, reason, account), ask(deps, visit, step, refusal))
  const check = assertion === undefined
    ? Codes.use(deps.oauth, account, readForm(request.fields).otp)
    : Passkeys.verify(deps, account, challenge, "second factor", assertion)
  return Effect.flatMap(Effect.catchTag(check, "ApiError", Effect.succeed), (result) => {
    if (result === true) return Finish.logIn(deps, visit, step, account, way)
    return result === false
      ? again("wrong second factor", { status: 422, problem: assertion ? texts.wrongPasskey : texts.wrongCode })
      : again("too many wrong codes", {
        status: 429,
        problem: withWait(words, texts.tooManyCodes, result),
        headers: headersOf(result)
      })
  })
}

const secondStep = (deps: Needs, method: "GET" | "POST", take: typeof answer): Route =>
  Finish.pageRoute(deps, method, Paths.proceed, (visit) =>
    Effect.flatMap(
      Steps.find(deps, "second factor", visit.browser, readKey(visit.request.fields).key),
      (step) => step === undefined ? Effect.succeed(Finish.withoutStep(deps, visit)) : take(deps, visit, step)
    ))

const askForPasskey = (deps: Needs, { browser, words }: Finish.Visit, to: string, refusal: StepPages.Refusal) =>
  Effect.gen(function*() {
    const party = Passkeys.partyOf(deps.settings)
    if (party === undefined) return yield* Effect.fail(notFound("Passkeys need a server with an https address"))
    const challenge = Secrets.mint()
    const key = yield* Steps.save(deps, Steps.make("passkey", browser, null, { to, challenge }))
    const options = Passkeys.requestOptions(party, challenge, "alone")
    return StepPages.passkey(deps.settings, words, key, options, { ...refusal, headers: browser.headers })
  })

const byPasskey = (deps: Needs, visit: Finish.Visit): Finish.Answering =>
  Effect.gen(function*() {
    const { browser, request, words } = visit
    const step = yield* Steps.find(deps, "passkey", browser, readKey(request.fields).key)
    if (step === undefined) return StepPages.expired(deps.settings, words)
    const assertion = Passkeys.assertionOf(readForm(request.fields).credential)
    const owner = assertion && (yield* Owners.ofHandle(deps, Passkeys.handleIn(assertion)))
    // Only the owner's datacenter has the public key. It gets the challenge, and the browser sends the form again.
    if (owner?.isRemote === true) {
      if (!(yield* Steps.end(deps, step))) return StepPages.expired(deps.settings, words)
      const key = yield* Owners.saveStep(deps, owner, Steps.make("passkey", browser, null, step.data))
      return { ...goTo(Paths.withQuery(Paths.passkey, { key })), status: 307 }
    }
    if (
      owner !== undefined && (yield* Passkeys.verify(deps, owner.account, step.data.challenge, "alone", assertion!))
    ) {
      yield* Proofs.ofAccount(request, owner.account, Finish.roundTrip)
      return yield* Finish.logIn(deps, visit, step, owner.account, "passkey")
    }
    yield* Finish.logFailure(request, "passkey", "wrong passkey", owner?.account)
    yield* Steps.end(deps, step)
    return yield* askForPasskey(deps, visit, step.data.to, { status: 422, problem: words.steps.wrongPasskey })
  })

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(secondStep(deps, "GET", ask), {
    summary: "The page that asks for a second factor",
    input: readKey,
    answer: Output.page
  }),
  documented(secondStep(deps, "POST", answer), {
    summary: "The form with a second factor",
    input: [readKey, readForm],
    answer: Output.page
  }),
  documented(
    Finish.pageRoute(
      deps,
      "GET",
      Paths.passkey,
      (visit) => askForPasskey(deps, visit, Finish.destinationOf(visit.request), {})
    ),
    { summary: "The page that logs in with a passkey alone", input: Finish.readDestination, answer: Output.page }
  ),
  documented(Finish.pageRoute(deps, "POST", Paths.passkey, (visit) => byPasskey(deps, visit)), {
    summary: "The form with a passkey",
    input: [readKey, readForm],
    ignored: ["otp"],
    answer: Output.page
  })
]
