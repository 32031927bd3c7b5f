/** Sign-up: an app creates an account for a person and gets a token for it. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import * as Usernames from "@rookery/domain/accounts/Usernames"
import { AccountId } from "@rookery/domain/ids/Ids"
import type { AccountRow, NewAccount, TakenField } from "@rookery/store/accounts/AccountStore"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { IdSource } from "@rookery/store/ids/IdSource"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { FairQueue } from "../../admission/FairQueue.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { networkOf } from "../../http/ClientAddress.ts"
import { type ApiError, forbidden, invalid, unavailable } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import { type Request, type Route, route, token, withRateClass } from "../../http/Route.ts"
import { rememberNetwork } from "./passwords/LogIn.ts"
import { blank, type Detail, passwordProblem } from "./passwords/NewPassword.ts"
import * as PasswordRules from "./passwords/PasswordRules.ts"
import * as Passwords from "./passwords/Passwords.ts"
import { giveToken } from "./TokenRoutes.ts"

interface Needs extends Pick<Deps, "accounts" | "directory" | "registry" | "settings"> {
  readonly ids: IdSource["Service"]
  readonly oauth: OAuthStore["Service"]
  readonly signUpHashes: FairQueue
}

export const usernameMax = 30

const decodeSignUp = Input.decoder(Schema.Struct({
  username: Schema.optionalKey(Input.Text),
  email: Schema.optionalKey(Input.Text),
  password: Schema.optionalKey(Schema.String),
  agreement: Schema.optionalKey(Input.Flag)
}))

type Details = Record<string, Array<Detail>>

type IsReserved = ReturnType<typeof Usernames.makeIsReserved>

const usernameProblem = (username: string, isReserved: IsReserved): Detail | undefined => {
  if (username === "") return blank
  if (!/^[a-z0-9_]+$/i.test(username)) {
    return { error: "ERR_INVALID", description: "must contain only letters, numbers and underscores" }
  }
  if (username.length > usernameMax) {
    return { error: "ERR_TOO_LONG", description: `is too long (maximum is ${usernameMax} characters)` }
  }
  return isReserved(username) ? { error: "ERR_RESERVED", description: "is reserved" } : undefined
}

const emailProblem = (email: string): Detail | undefined => {
  if (email === "") return blank
  return EmailAddress.isPublic(email)
    ? undefined
    : { error: "ERR_INVALID", description: "is not a valid e-mail address" }
}

export interface SignUp {
  readonly username: string
  readonly email: string
  readonly password: string
  readonly agreement: boolean
}

/** Checks the fields of a sign-up. `words` are names of the server that a password should not consist of. */
const problems = (
  { agreement, email, password, username }: SignUp,
  isReserved: IsReserved,
  words: ReadonlyArray<string>
): Details => {
  const details: Details = {}
  const add = (field: string, problem: Detail | undefined) => {
    if (problem !== undefined) details[field] = [problem]
  }
  add("username", usernameProblem(username, isReserved))
  add("email", emailProblem(email))
  add("password", passwordProblem(password, [...words, username, ...email.split("@", 2)]))
  add("agreement", agreement ? undefined : { error: "ERR_ACCEPTED", description: "must be accepted" })
  return details
}

const taken: Detail = { error: "ERR_TAKEN", description: "has already been taken" }

/**
 * Adds errors for a username or e-mail address that is taken, so that people see all problems at once. Invalid fields
 * are skipped.
 */
const addTaken = (deps: Needs, details: Details, username: string, email: string) =>
  Effect.gen(function*() {
    if (details["username"] === undefined && (yield* deps.accounts.byUsername(username)) !== undefined) {
      details["username"] = [taken]
    }
    if (details["email"] === undefined && (yield* deps.accounts.credentials(email)) !== undefined) {
      details["email"] = [taken]
    }
  })

const labels: Readonly<Record<string, string>> = {
  username: "Username",
  email: "E-mail",
  password: "Password",
  agreement: "Agreement"
}

const refusal = (details: Details) => {
  const sentences = Object.entries(details).flatMap(([field, list]) =>
    list.map(({ description }) => `${labels[field]} ${description}`)
  )
  return invalid(`Validation failed: ${sentences.join(", ")}`, details)
}

const make = (
  { registry }: Needs,
  account: NewAccount
): Effect.Effect<AccountRow | TakenField, ApiError | StoreError> =>
  Effect.catchTag(
    registry.createAccount(account),
    "DatacenterUnreachable",
    ({ datacenter }) =>
      Effect.fail(
        unavailable(
          `The datacenter ${datacenter}, which gives out this name, cannot be reached: try again later, or choose another name`,
          5
        )
      )
  )

/**
 * Returns a function that creates accounts. It fails with 422 if a field is wrong or taken; the error's `details` name
 * the fields. It fails with 403 if nobody may sign up.
 */
export const makeSignUp = (deps: Needs) => {
  const isReserved = Usernames.makeIsReserved(deps.settings.reservedUsernames ?? Usernames.reservedByDefault)
  return (request: Request, input: SignUp): Effect.Effect<AccountId, ApiError | StoreError> =>
    Effect.gen(function*() {
      if (!deps.settings.registrationsOpen) return yield* Effect.fail(forbidden("Registrations are closed"))
      const { email, password, username } = input
      const details = problems(input, isReserved, PasswordRules.wordsOf(deps.settings))
      yield* addTaken(deps, details, username, email)
      if (Object.keys(details).length > 0) return yield* Effect.fail(refusal(details))
      const passwordHash = yield* deps.signUpHashes(
        networkOf(request.address()),
        Passwords.hashPassword(password),
        request.isGone
      )
      const id = AccountId.make(yield* Effect.mapError(deps.ids.mint, () => unavailable()))
      const shard = deps.directory.shardOf(String(id))
      const created = yield* make(deps, { id, shard, username, email, passwordHash, admin: false })
      if (typeof created === "string") {
        // Another sign-up took the name or address after the check above.
        return yield* Effect.fail(refusal({ [created]: [taken] }))
      }
      yield* rememberNetwork(deps, id, request.address())
      return id
    })
}

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const signUp = makeSignUp(deps)
  return [
    withRateClass(
      "sign-up",
      route("POST", "/api/v1/accounts", token("write:accounts"), (request) =>
        Effect.gen(function*() {
          const { agreement = false, email = "", password = "", username = "" } = yield* decodeSignUp(request.fields)
          const id = yield* signUp(request, { username, email, password, agreement })
          const { appId, scopes } = request.identity!
          return Answer.json(yield* giveToken(deps, appId, id, [...scopes].join(" ")))
        }))
    )
  ]
}
