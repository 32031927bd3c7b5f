/**
 * Issues and revokes tokens. A client gets a token for a code, for its own secret or, if the settings allow it, for a
 * person's password.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { OAuthApp, OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect, Schema } from "effect"
import { createHash } from "node:crypto"
import type { FairQueue } from "../../admission/FairQueue.ts"
import * as Proofs from "../../admission/Proofs.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { networkOf } from "../../http/ClientAddress.ts"
import { type ApiError, oauthError } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { core, documented, open, personal, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import { logIn } from "../logIn/passwords/LogIn.ts"
import type { LoginThrottle } from "../logIn/passwords/LoginThrottle.ts"
import type * as Requirement from "../logIn/sso/Requirement.ts"
import { activeAccount } from "../RouteSteps.ts"
import type { Joining } from "../signUp/Joining.ts"
import * as AuthChanges from "./AuthChanges.ts"
import * as AuthSchemas from "./AuthSchemas.ts"
import * as Clients from "./Clients.ts"
import * as Secrets from "./Secrets.ts"

interface Needs
  extends Pick<Deps, "accounts" | "bus" | "registry" | "settings" | "tokens">, Pick<Requirement.Needs, "ssoProvider">
{
  readonly joining: Joining | undefined
  readonly loginHashes: FairQueue
  readonly loginThrottle: LoginThrottle
  readonly oauth: OAuthStore["Service"]
}

const decodeToken = Input.decoder(Schema.Struct({
  grant_type: Schema.optionalKey(Input.Text),
  client_id: Schema.optionalKey(Input.Text),
  client_secret: Schema.optionalKey(Input.Text),
  scope: Schema.optionalKey(Schema.NullOr(Input.Text)),
  code: Schema.optionalKey(Schema.NullOr(Input.Text)),
  redirect_uri: Schema.optionalKey(Schema.NullOr(Input.Text)),
  code_verifier: Schema.optionalKey(Schema.NullOr(Input.Text)),
  username: Schema.optionalKey(Input.Text),
  password: Schema.optionalKey(Schema.String),
  otp: Schema.optionalKey(Input.Text)
}))

type TokenInput = Effect.Success<ReturnType<typeof decodeToken>>

const decodeRevoke = Input.decoder(Schema.Struct({
  client_id: Schema.optionalKey(Input.Text),
  client_secret: Schema.optionalKey(Input.Text),
  token: Schema.optionalKey(Input.Text)
}))

export const tokenEntity = (token: string, scopes: string, createdAt: number) => ({
  access_token: token,
  token_type: "Bearer" as const,
  scope: scopes,
  created_at: Math.floor(createdAt / 1_000)
})

/** Creates a token and returns the `Token` entity. */
export const giveToken = (
  deps: Pick<Needs, "oauth" | "settings">,
  appId: bigint,
  account: AccountId | null,
  scopes: string,
  device?: string
) =>
  Effect.gen(function*() {
    const token = Secrets.mintFor(account, deps.settings.secretPrefix)
    const createdAt = yield* Clock.currentTimeMillis
    yield* deps.oauth.createToken({ tokenHash: Secrets.digest(token), appId, account, scopes, createdAt, device })
    return tokenEntity(token, scopes, createdAt)
  })

const grantedScopes = (app: OAuthApp, requested: string | null | undefined): Effect.Effect<string, ApiError> => {
  const scopes = Clients.grantable(app, requested)
  return scopes === undefined
    ? Effect.fail(oauthError(400, "invalid_scope", "The requested scope is invalid, unknown, or malformed."))
    : Effect.succeed(scopes.join(" "))
}

type Granted = Effect.Effect<ReturnType<typeof tokenEntity>, ApiError | StoreError>

/** The S256 challenge for a PKCE verifier. */
const challengeOf = (verifier: string): string => createHash("sha256").update(verifier).digest("base64url")

const invalidCode = oauthError(
  400,
  "invalid_grant",
  "The provided authorization grant is invalid, expired, revoked, does not match the redirection URI used in the " +
    "authorization request, or was issued to another client."
)

const byCode = (deps: Needs, app: OAuthApp, input: TokenInput, request: Request): Granted =>
  Effect.gen(function*() {
    const { code, code_verifier: verifier, redirect_uri: redirectUri } = input
    if (!code) return yield* Effect.fail(oauthError(400, "invalid_request", "Missing required parameter: code."))
    const token = Secrets.mintLike(code, deps.settings.secretPrefix)
    const createdAt = yield* Clock.currentTimeMillis
    const redeemed = yield* deps.oauth.redeem({
      codeHash: Secrets.digest(code),
      appId: app.id,
      redirectUri: redirectUri ?? "",
      challenge: verifier ? challengeOf(verifier) : null,
      tokenHash: Secrets.digest(token),
      createdAt
    })
    if (redeemed._tag === "Granted") {
      yield* Proofs.ofAccount(request, redeemed.account)
      return tokenEntity(token, redeemed.scopes, createdAt)
    }
    const revoked = redeemed._tag === "Reused" ? redeemed.revoked : []
    for (const tokenHash of revoked) yield* AuthChanges.tokenRevoked(deps, tokenHash)
    return yield* Effect.fail(invalidCode)
  })

const byProgram = (deps: Needs, app: OAuthApp, input: TokenInput): Granted =>
  Effect.flatMap(grantedScopes(app, input.scope), (scopes) => giveToken(deps, app.id, null, scopes))

const wrongPassword = oauthError(
  400,
  "invalid_grant",
  "The username or the password is wrong, or the account is disabled."
)

/** The password grant. The app, which has proved its identity, and the network together count as a known device. */
const byPassword = (
  deps: Needs,
  app: OAuthApp,
  input: TokenInput,
  { address: addressOf, isGone, prove }: Request
): Granted =>
  Effect.gen(function*() {
    const address = addressOf()
    const scopes = yield* grantedScopes(app, input.scope)
    const account = yield* logIn(deps, {
      way: "password grant",
      address,
      name: input.username ?? "",
      password: input.password ?? "",
      otp: input.otp,
      device: `${app.clientId} ${networkOf(address)}`,
      isGone,
      prove
    })
    return account === undefined ? yield* Effect.fail(wrongPassword) : yield* giveToken(deps, app.id, account, scopes)
  })

const grant = (deps: Needs, request: Request, app: OAuthApp, input: TokenInput): Granted => {
  if (input.grant_type === "authorization_code") return byCode(deps, app, input, request)
  return input.grant_type === "password" ? byPassword(deps, app, input, request) : byProgram(deps, app, input)
}

/** The supported grant types, which the discovery document lists too. */
export const grantTypes = (hasPasswordGrant: boolean): ReadonlyArray<string> => [
  "authorization_code",
  "client_credentials",
  ...(hasPasswordGrant ? ["password"] : [])
]

const create = (deps: Needs) => {
  const supported = grantTypes(deps.settings.passwordGrant)
  return route("POST", "/oauth/token", open, (request) =>
    Effect.gen(function*() {
      const input = yield* decodeToken(request.fields)
      if (input.grant_type === undefined) {
        return yield* Effect.fail(oauthError(400, "invalid_request", "Missing required parameter: grant_type."))
      }
      if (!supported.includes(input.grant_type)) {
        return yield* Effect.fail(oauthError(400, "unsupported_grant_type", "The grant type is not supported here."))
      }
      const app = yield* Clients.authenticate(deps, request, input)
      return Answer.json(yield* grant(deps, request, app, input))
    }))
}

const notYourToken = oauthError(403, "unauthorized_client", "You are not authorized to revoke this token")

const revoke = (deps: Needs) => route("POST", "/oauth/revoke", open, (request) =>
  Effect.gen(function*() {
    const input = yield* decodeRevoke(request.fields)
    const app = yield* Effect.mapError(
      Clients.authenticate(deps, request, input),
      (error) => Clients.isInvalidClient(error) ? notYourToken : error
    )
    if (input.token === undefined) {
      return yield* Effect.fail(oauthError(400, "invalid_request", "Missing required parameter: token."))
    }
    const tokenHash = Secrets.digest(input.token)
    const token = yield* deps.oauth.token(tokenHash)
    if (token !== undefined && token.appId !== app.id) return yield* Effect.fail(notYourToken)
    yield* deps.oauth.revoke(tokenHash)
    yield* AuthChanges.tokenRevoked(deps, tokenHash)
    return Answer.json({})
  }))

/** Returns those claims of OpenID Connect that Rookery supports. */
const userinfo = (deps: Needs, method: "GET" | "POST") =>
  personal(method, "/oauth/userinfo", "profile", (_, me) =>
    Effect.map(activeAccount(deps, me.id), (row) => {
      const account = AccountJson.entity(row, deps.settings)
      return Answer.json({
        iss: `${deps.settings.publicUrl}/`,
        sub: account.uri,
        name: account.display_name,
        preferred_username: account.username,
        profile: account.url,
        picture: account.avatar
      })
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(core(withRateClass("log-in", create(deps))), {
    summary: "Get a token. The client's id and secret can also be sent as HTTP Basic authentication",
    input: decodeToken,
    fields: {
      grant_type: "`authorization_code`, `client_credentials`, or `password` if the server allows it",
      code: "From `/oauth/authorize`",
      code_verifier: "For PKCE",
      scope: "Scopes, separated by spaces. Default: `read`",
      otp: "The code of a second factor, with a password"
    },
    required: ["grant_type"],
    answer: AuthSchemas.Token,
    errors: { 400: "The grant or the scope is invalid", 401: "The client is unknown, or its secret is wrong" }
  }),
  documented(revoke(deps), {
    summary: "Revoke a token",
    input: decodeRevoke,
    required: ["token"],
    answer: Output.empty,
    errors: { 403: "The token belongs to another client, or the secret is wrong" }
  }),
  ...(["GET", "POST"] as const).map((method) =>
    documented(core(userinfo(deps, method)), { summary: "Who I am, for OpenID Connect", answer: AuthSchemas.UserInfo })
  )
]
