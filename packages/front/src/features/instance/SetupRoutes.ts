/**
 * The page of a set-up link. It gives the server its owner, name, description and contact address, and asks who may join
 * and who may read. The link's key is the only proof that the form needs: other sites do not know it.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as InstanceSettings from "@rookery/domain/instance/InstanceSettings"
import * as SignUp from "@rookery/domain/signUp/SignUp"
import type { Words } from "@rookery/domain/words/Words"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { IdSource } from "@rookery/store/ids/IdSource"
import type { SetupChoices } from "@rookery/store/instance/InstanceStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { FairQueue } from "../../admission/FairQueue.ts"
import type { Deps } from "../../Deps.ts"
import type { Answer } from "../../http/Answer.ts"
import { type ApiError, invalid } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, open, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import { optionsOf } from "../../Settings.ts"
import * as AccountChanges from "../accounts/AccountChanges.ts"
import { headersOf, problemOf } from "../auth/AuthorizeRoutes.ts"
import * as Secrets from "../auth/Secrets.ts"
import * as BrowserSession from "../logIn/BrowserSession.ts"
import * as SecondFactor from "../logIn/factors/SecondFactor.ts"
import { logIn } from "../logIn/passwords/LogIn.ts"
import type { LoginThrottle } from "../logIn/passwords/LoginThrottle.ts"
import type * as Requirement from "../logIn/sso/Requirement.ts"
import { enter, firstSteps } from "../logIn/WebLogInRoutes.ts"
import { anyAccount } from "../RouteSteps.ts"
import { problemsOf } from "../signUp/FieldProblems.ts"
import type { Joining } from "../signUp/Joining.ts"
import { makeSignUp } from "../signUp/SignUpRoutes.ts"
import type { Instance } from "./Instance.ts"
import * as SettingsInput from "./SettingsInput.ts"
import * as SetupLink from "./SetupLink.ts"
import * as SetupPages from "./SetupPages.ts"

const readForm = Input.texts("key", "account", "username", "email", "password", "otp", "sign_up", "readers")
const readSettings = Input.texts(...Object.values(SettingsInput.fieldNames))
const sentCode = Input.has("otp")

interface Needs
  extends
    Pick<Deps, "accounts" | "bus" | "directory" | "hydration" | "registry" | "settings" | "tokens">,
    Pick<Requirement.Needs, "ssoProvider">
{
  readonly ids: IdSource["Service"]
  readonly instance: Instance
  readonly joining: Joining | undefined
  readonly loginHashes: FairQueue
  readonly loginThrottle: LoginThrottle
  readonly oauth: OAuthStore["Service"]
  readonly signUpHashes: FairQueue
}

/** Longer than a request may take. If its front dies, the link works again after this time. */
const reservationMillis = 30_000

const formOf = ({ instance, settings }: Needs, request: Request): SetupPages.Form => {
  const { account, email, key, password, readers, sign_up: chosen, username } = readForm(request.fields)
  const modes = SignUp.modes.filter((mode) => instance.isSignUpLimited !== true || !SignUp.admitsStrangers(mode))
  const mode = modes.find((one) => one === chosen) ??
    SignUp.modeOf(optionsOf(settings).sign_up, instance.isSignUpLimited !== true)
  const suggested = mode !== "open" || optionsOf(settings).members_only ? "members" : "everybody"
  return {
    key,
    hasAccount: account === "existing",
    username: username.trim(),
    email: email.trim(),
    password: request.method === "POST" ? password : "",
    mode,
    modes,
    readers: SetupPages.readers.find((one) => one === readers) ?? suggested
  }
}

/** Whoever has the link runs the server, so `BACKEND_ONLY`, reserved names and required single sign-on do not apply. */
const forOwner = (deps: Needs): Needs => ({
  ...deps,
  settings: { ...deps.settings, isBackendOnly: false, reservedUsernames: [] },
  ssoProvider: { current: () => undefined }
})

/** Nor do the mode of sign-up and blocks. */
const createOwner = (deps: Needs, request: Request, { email, username }: SetupPages.Form) =>
  makeSignUp({ ...forOwner(deps), joining: undefined })(request, {
    username,
    email,
    password: readForm(request.fields).password,
    agreement: true,
    isVouchedFor: true
  })

/** Fails with 422 and a sentence for the page. */
const findOwner = (deps: Needs, request: Request, words: Words, name: string, device: string) =>
  Effect.gen(function*() {
    if ((yield* deps.accounts.byUsername(name))?.remote === true) {
      return yield* Effect.fail(invalid(words.setup.elsewhere))
    }
    const password = readForm(request.fields).password
    const attempt = { way: "page", address: request.address(), name, password, device, isGone: request.isGone } as const
    const otp = readForm(request.fields).otp
    const owner = yield* logIn(forOwner(deps), { ...attempt, otp })
    if (owner !== undefined && !(yield* deps.oauth.isLockedOut(owner))) return owner
    return yield* Effect.fail(invalid(words.wrongPassword))
  })

/** Says what is wrong with the account: beside its fields, or above the form. */
const refusalOf = (words: Words, error: ApiError, hasCode: boolean): SetupPages.Refusal => {
  if (error instanceof SecondFactor.Missing) {
    return { status: 422, problem: words.steps[hasCode ? "wrongCode" : "secondStep"], needsCode: true }
  }
  const problems = problemsOf(words, error)
  const refusal = { status: error.status, headers: headersOf(error), problems }
  if (Object.keys(problems).length > 0) return refusal
  return { ...refusal, problem: error.status === 422 ? error.error : problemOf(words, error) }
}

const settingsProblems = (words: Words, { problems }: SettingsInput.SettingsInput) =>
  Object.fromEntries(problems.map(({ detail: { error }, name }) => [
    SettingsInput.fieldNames[name],
    { ERR_BLANK: words.blank, ERR_TOO_LONG: words.tooLong(InstanceSettings.lengthMax[name]) }[error] ?? words.badEmail
  ]))

/** Runs `getOwner` and completes the set-up, unless another one is under way or has been faster. */
const claim = (
  { instance: { store } }: Needs,
  key: string,
  change: SetupChoices,
  getOwner: Effect.Effect<AccountId, ApiError | StoreError>
): Effect.Effect<AccountId | "Busy" | "Invalid", ApiError | StoreError> =>
  Effect.gen(function*() {
    const keyHash = Secrets.digest(key)
    const reservation = yield* store.reserveSetup(keyHash, reservationMillis)
    if (reservation !== "Reserved") return reservation
    const release = Effect.catch(
      store.releaseSetup(keyHash),
      (error) => Effect.logWarning("the set-up link stays reserved", error)
    )
    const owner = yield* Effect.onError(getOwner, () => release)
    return (yield* store.completeSetup(keyHash, owner, change)) ? owner : "Invalid"
  })

const submit = (deps: Needs, hasWebApp: boolean) => (request: Request): Effect.Effect<Answer, ApiError | StoreError> =>
  Effect.gen(function*() {
    const { instance, settings } = deps
    const words = wordsFor(request)
    const form = formOf(deps, request)
    if (!(yield* SetupLink.isValid(instance, form.key))) return SetupPages.expired(settings, words)
    const input = SettingsInput.read((name) =>
      settings.fixedBy?.[name] === undefined ? readSettings(request.fields)[SettingsInput.fieldNames[name]] : undefined
    )
    const again = (refusal: SetupPages.Refusal) => SetupPages.form(settings, words, form, input.change, refusal)
    if (input.problems.length > 0) return again({ status: 422, problems: settingsProblems(words, input) })
    // A program that was written before the page asked sends no answers, and changes neither option.
    const { readers, sign_up: chosen } = readForm(request.fields)
    if (chosen !== "" && chosen !== form.mode) return again({ status: 422, problem: words.setup.chooseMode })
    if (readers !== "" && readers !== form.readers) return again({ status: 422, problem: words.setup.chooseReaders })
    const change = settings.isBackendOnly === true ? input.change : {
      ...input.change,
      ...chosen !== "" && { sign_up: form.mode },
      ...readers !== "" && { members_only: form.readers === "members" }
    }

    const browser = yield* BrowserSession.read(deps, request)
    const getOwner = form.hasAccount
      ? findOwner(deps, request, words, form.username, browser.device)
      : createOwner(deps, request, form)
    const owner = yield* Effect.catchTag(claim(deps, form.key, change, getOwner), "ApiError", Effect.succeed)
    if (owner === "Invalid") return SetupPages.expired(settings, words)
    if (owner === "Busy") return again({ status: 409, problem: words.setup.busy })
    if (typeof owner === "object") return again(refusalOf(words, owner, sentCode(request.fields)))

    yield* instance.reload
    yield* AccountChanges.access(deps, yield* anyAccount(deps, owner))
    if (!hasWebApp) return SetupPages.done(settings, words)
    return enter(form.hasAccount ? "/" : firstSteps("/"), yield* BrowserSession.logIn(deps, browser, owner))
  })

export const routes = (deps: Needs, hasWebApp: boolean): ReadonlyArray<Route> => [
  // Terminals and chat programs open links for a preview, so only the form uses up the key.
  documented(
    route(
      "GET",
      SetupLink.path,
      open,
      (request) =>
        Effect.map(SetupLink.isValid(deps.instance, readForm(request.fields).key), (isValid) =>
          isValid
            ? SetupPages.form(deps.settings, wordsFor(request), formOf(deps, request))
            : SetupPages.expired(deps.settings, wordsFor(request)))
    ),
    {
      summary: "The page that gives a new server its owner",
      input: readForm,
      ignored: ["password", "otp"],
      answer: Output.page
    }
  ),
  documented(withRateClass("log-in", route("POST", SetupLink.path, open, submit(deps, hasWebApp))), {
    summary: "The form that gives a new server its owner",
    input: [readForm, readSettings],
    answer: Output.page
  })
]
