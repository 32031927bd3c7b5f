/** Sign-up: an app creates an account for a person and gets a token for it. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import * as Usernames from "@rookery/domain/accounts/Usernames"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { reasonMax, type WaitsFor } from "@rookery/domain/signUp/SignUp"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { AccountRow, NewAccount, SignUpFacts, TakenField } from "@rookery/store/accounts/AccountStore"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { IdSource } from "@rookery/store/ids/IdSource"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect, Schema } from "effect"
import type { FairQueue } from "../../admission/FairQueue.ts"
import * as Proofs from "../../admission/Proofs.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { networkOf } from "../../http/ClientAddress.ts"
import { type ApiError, type Detail, invalid, ssoRequired } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import * as Input from "../../http/input/Input.ts"
import { documented, type Request, type Route, route, token, withRateClass } from "../../http/Route.ts"
import * as AuthSchemas from "../auth/AuthSchemas.ts"
import { giveToken, tokenEntity } from "../auth/TokenRoutes.ts"
import { blank, passwordProblem } from "../logIn/passwords/NewPassword.ts"
import * as PasswordRules from "../logIn/passwords/PasswordRules.ts"
import * as Passwords from "../logIn/passwords/Passwords.ts"
import * as Requirement from "../logIn/sso/Requirement.ts"
import * as Cells from "./Cells.ts"
import * as Addressee from "./invitations/Addressee.ts"
import * as Joining from "./Joining.ts"

export interface Needs
  extends Pick<Deps, "accounts" | "directory" | "registry" | "settings">, Pick<Requirement.Needs, "ssoProvider">
{
  /** Without it, only the mode applies: there are no invitations, blocks or confirmations. */
  readonly joining: Joining.Joining | undefined
  readonly ids: IdSource["Service"]
  readonly oauth: OAuthStore["Service"]
  readonly signUpHashes: FairQueue
}

export const usernameMax = 30

const decodeSignUp = Input.decoder(Schema.Struct({
  username: Schema.optionalKey(Input.Text),
  email: Schema.optionalKey(Input.Text),
  password: Schema.optionalKey(Schema.String),
  agreement: Schema.optionalKey(Input.Flag),
  reason: Input.maybe(Input.Text),
  invite_code: Input.maybe(Input.shortText(200)),
  follow_inviter: Schema.optionalKey(Input.Flag),
  locale: Input.maybe(Input.Text)
}))

type Details = Record<string, Array<Detail>>

type IsReserved = ReturnType<typeof Usernames.makeIsReserved>

export const usernameProblem = (username: string, isReserved: IsReserved): Detail | undefined => {
  if (username === "") return blank
  if (!/^[a-z0-9_]+$/i.test(username)) {
    return { error: "ERR_INVALID", description: "must contain only letters, numbers and underscores" }
  }
  if (username.length > usernameMax) {
    return { error: "ERR_TOO_LONG", description: `is too long (maximum is ${usernameMax} characters)` }
  }
  return isReserved(username) ? { error: "ERR_RESERVED", description: "is reserved" } : undefined
}

const taken: Detail = { error: "ERR_TAKEN", description: "has already been taken" }

export const emailDetails = {
  taken,
  invalid: { error: "ERR_INVALID", description: "is not a valid e-mail address" },
  blocked: { error: "ERR_BLOCKED", description: "is not allowed on this server" }
} satisfies Record<string, Detail>

const emailProblem = (email: string): Detail | undefined => {
  if (email === "") return blank
  return EmailAddress.isPublic(email) ? undefined : emailDetails.invalid
}

const longReason: Detail = { error: "ERR_TOO_LONG", description: `is too long (maximum is ${reasonMax} characters)` }

export interface SignUp extends Omit<Joining.Visitor, "address"> {
  readonly username: string
  /** May be empty if there is no password. */
  readonly email: string
  /** Null for a person who logs in through another service. */
  readonly password: string | null
  readonly agreement: boolean
  /** Whether that service has confirmed the address. */
  readonly isEmailVerified?: boolean | undefined
  /** Why the person wants to join, for the moderators. */
  readonly reason?: string | undefined
  readonly locale?: string | undefined
  /** Whether the person wants to follow the maker of their invitation. */
  readonly followsInviter?: boolean | undefined
}

/** Checks the fields of a sign-up. `words` are names of the server that a password should not consist of. */
const problems = (
  { agreement, email, password, reason = "", username }: SignUp,
  isReserved: IsReserved,
  words: ReadonlyArray<string>
): Details => {
  const details: Details = {}
  const add = (field: string, problem: Detail | undefined) => {
    if (problem !== undefined) details[field] = [problem]
  }
  add("username", usernameProblem(username, isReserved))
  if (email !== "" || password !== null) add("email", emailProblem(email))
  if (password !== null) add("password", passwordProblem(password, [...words, username, ...email.split("@", 2)]))
  add("agreement", agreement ? undefined : { error: "ERR_ACCEPTED", description: "must be accepted" })
  add("reason", TextLength.fits(reason, reasonMax) ? undefined : longReason)
  return details
}

/**
 * Adds errors for a username or e-mail address that is taken, so that people see all problems at once. Invalid fields
 * are skipped.
 */
const addTaken = (deps: Needs, details: Details, username: string, email: string) =>
  Effect.gen(function*() {
    if (details["username"] === undefined && (yield* deps.accounts.byUsername(username)) !== undefined) {
      details["username"] = [taken]
    }
    if (details["email"] !== undefined) return
    if ((yield* deps.accounts.credentials(email)) !== undefined || (yield* Cells.hasAddressElsewhere(deps, email))) {
      details["email"] = [taken]
    }
  })

const labels: Readonly<Record<string, string>> = {
  username: "Username",
  email: "E-mail",
  password: "Password",
  agreement: "Agreement",
  reason: "Reason"
}

const refusal = (details: Details) => {
  const sentences = Object.entries(details).flatMap(([field, list]) =>
    list.map(({ description }) => `${labels[field]} ${description}`)
  )
  return invalid(`Validation failed: ${sentences.join(", ")}`, details)
}

export const makeAccount = (
  { registry }: Pick<Needs, "registry">,
  account: NewAccount
): Effect.Effect<AccountRow | TakenField, ApiError | StoreError> =>
  Cells.orNameUnavailable(registry.createAccount(account))

/** Checks the fields, and adds what the blocks of addresses demand to the terms. */
const check = (deps: Needs, isReserved: IsReserved, request: Request, input: SignUp) =>
  Effect.gen(function*() {
    const { email, inviteCode, isVouchedFor, username } = input
    const terms = yield* Joining.termsFor(deps, { address: request.address(), inviteCode, isVouchedFor })
    const details = problems(input, isReserved, PasswordRules.wordsOf(deps.settings))
    const verdict = deps.joining === undefined || email === "" || details["email"] !== undefined
      ? "Admitted"
      : yield* Joining.judgeEmail(deps.joining, email, request.address(), terms.invitation)
    if (verdict === "Blocked") details["email"] = [emailDetails.blocked]
    yield* addTaken(deps, details, username, email)
    if (Object.keys(details).length > 0) {
      // People who are invited also choose names that are taken.
      yield* Proofs.ofInvitation(request, terms.invitation)
      return yield* Effect.fail(refusal(details))
    }
    if (terms.invitation && deps.joining) yield* Addressee.check({ ...deps, joining: deps.joining }, terms.invitation)
    yield* Proofs.ofSignUp(request, terms.invitation)
    return { ...terms, needsApproval: terms.needsApproval || verdict === "NeedsApproval" }
  })

const isProven = ({ email, isEmailVerified }: SignUp, { invitation }: Joining.Terms): boolean =>
  isEmailVerified === true || Joining.provesAddress(invitation, email)

const factsOf = (deps: Needs, request: Request, input: SignUp, terms: Joining.Terms): SignUpFacts => ({
  isApproved: !terms.needsApproval,
  isConfirmed: isProven(input, terms) || input.email === "" || deps.joining === undefined ||
    !Joining.needsConfirmation(deps.settings),
  isAddressProven: isProven(input, terms),
  reason: terms.needsApproval ? input.reason?.trim() ?? "" : "",
  invitedBy: terms.invitation?.account ?? null,
  invitation: terms.invitation?.id,
  followsInviter: terms.invitation !== undefined && input.followsInviter === true,
  isVouchedFor: input.isVouchedFor === true,
  isGroupOnly: terms.invitation !== undefined && !Joining.invitesToServer(deps.settings, terms.invitation),
  ip: Joining.ipOf(request.address()),
  locale: Input.languageOf(input.locale ?? "") ?? wordsFor(request).language.code
})

export interface Joined {
  readonly id: AccountId
  /** Set if the account is pending. */
  readonly waitsFor: WaitsFor | undefined
}

type Create<A> = (request: Request, input: SignUp) => Effect.Effect<A, ApiError | StoreError>

/**
 * Returns the function that creates accounts. It fails with 422 if a field is wrong, blocked or taken; the error's
 * `details` name the fields. It fails with 403 if this person may not sign up.
 *
 * With `where` = `site`, another cell may get the account. The caller must then go on with `Cells.welcome`.
 */
export const makeJoin = (deps: Needs, where: "here" | "site" = "here"): Create<Joined> => {
  const isReserved = Usernames.makeIsReserved(deps.settings.reservedUsernames ?? Usernames.reservedByDefault)
  const { joining, registry } = deps
  return (request, input) =>
    Effect.gen(function*() {
      if (input.password !== null && Requirement.providerOf(deps)) return yield* Effect.fail(ssoRequired)
      const terms = yield* check(deps, isReserved, request, input)
      const { email, password, username } = input
      const passwordHash = password === null
        ? null
        : yield* deps.signUpHashes(networkOf(request.address()), Passwords.hashPassword(password), request.isGone)
      const id = yield* where === "here"
        ? Cells.ownAccountId(deps)
        : Cells.newAccountId(deps, terms.invitation?.account)
      const shard = deps.directory.shardOf(String(id))
      const visitor = { address: request.address(), isVouchedFor: input.isVouchedFor }
      const signUp = factsOf(deps, request, input, yield* Joining.withSurgeCheck(deps, visitor, terms))
      const create = Cells.createAccount(deps, {
        id,
        shard,
        username,
        email: email || null,
        passwordHash,
        admin: false,
        displayName: Joining.displayNameOf(terms.invitation),
        signUp
      })
      const created = yield* terms.invitation && joining
        ? Joining.withInvitation<object, TakenField>({ joining, registry }, terms.invitation, id, create)
        : create
      if (typeof created === "string") {
        // Another sign-up took the name or address after the check above.
        return yield* Effect.fail(refusal({ [created]: [taken] }))
      }
      if (Cells.isHere(deps, id)) yield* Cells.settleIn(deps, id, request.address())
      if (!signUp.isConfirmed) return { id, waitsFor: "confirmation" }
      return { id, waitsFor: signUp.isApproved ? undefined : "approval" }
    })
}

/** Like `makeJoin`, but returns only the id. */
export const makeSignUp = (deps: Needs): Create<AccountId> => {
  const join = makeJoin(deps)
  return (request, input) => Effect.map(join(request, input), ({ id }) => id)
}

/** Gives the new account a token of the app that has signed it up. */
const firstToken = Effect.fnUntraced(function*(deps: Needs, request: Request, account: AccountId) {
  const { appId } = request.identity!
  const scopes = [...request.identity!.scopes].join(" ")
  if (Cells.isHere(deps, account)) return yield* giveToken(deps, appId, account, scopes)
  const app = (yield* deps.oauth.appById(appId))!
  const access = { kind: "token", clientId: app.clientId, scopes, app } as const
  const secret = yield* Cells.welcome(deps, { account, address: request.address(), access })
  return tokenEntity(secret, scopes, yield* Clock.currentTimeMillis)
})

/** The token of a pending account begins to work when the account is opened. */
export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const join = makeJoin(deps, "site")
  return [
    documented(
      withRateClass(
        "sign-up",
        route("POST", "/api/v1/accounts", token("write:accounts"), (request) =>
          Effect.gen(function*() {
            const { agreement = false, email = "", password = "", username = "", ...more } = yield* decodeSignUp(
              request.fields
            )
            const optional = {
              reason: more.reason ?? "",
              inviteCode: more.invite_code ?? "",
              locale: more.locale ?? "",
              followsInviter: more.follow_inviter
            }
            const { id } = yield* join(request, { username, email, password, agreement, ...optional })
            return Answer.json(yield* firstToken(deps, request, id))
          }))
      ),
      {
        summary: "Sign up, with a client's token. The new token works once the account is confirmed and approved",
        input: decodeSignUp,
        fields: {
          agreement: "Whether the person accepts the rules and the terms",
          reason: "For the moderators, if the server approves accounts",
          follow_inviter: "Whether to follow the maker of the invitation"
        },
        required: ["username", "email", "password", "agreement"],
        answer: AuthSchemas.Token,
        errors: {
          403: "Sign-up is closed to this person, or the server requires single sign-on",
          422: "`details` names what is wrong"
        }
      }
    )
  ]
}
