/** Reads and checks a program's request to use an account, from the authorize page (RFC 6749 and 7636). */
import type { OAuthApp } from "@rookery/store/auth/OAuthStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import type { ApiError } from "../../http/Errors.ts"
import type { Fields } from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"
import * as Clients from "./Clients.ts"
import * as RedirectUri from "./RedirectUri.ts"

const stateMax = 4_096

/** A SHA-256 in base64url. */
const challengePattern = /^[A-Za-z0-9_-]{43}$/

export const decode = Input.decoder(Schema.Struct({
  client_id: Schema.optionalKey(Input.Text),
  redirect_uri: Schema.optionalKey(Input.Text),
  response_type: Schema.optionalKey(Input.Text),
  scope: Schema.optionalKey(Input.Text),
  state: Schema.optionalKey(Input.Text),
  code_challenge: Schema.optionalKey(Input.Text),
  code_challenge_method: Schema.optionalKey(Input.Text),
  force_login: Schema.optionalKey(Input.Flag)
}))

type RequestInput = Effect.Success<ReturnType<typeof decode>>

export interface AuthorizeRequest {
  readonly app: OAuthApp
  readonly redirectUri: string
  /** Where the authorization code goes. */
  readonly target: RedirectUri.Target
  readonly scopes: ReadonlyArray<string>
  readonly state: string | undefined
  /** The PKCE challenge, for method S256. Null if the program does not use PKCE. */
  readonly challenge: string | null
  /** Whether the person must log in again. */
  readonly forceLogin: boolean
}

interface Problem {
  readonly error: string
  readonly description: string
}

/** A link back to the program, which contains the error. */
export interface Return {
  readonly location: string
  readonly target: RedirectUri.Target
}

/**
 * An invalid request. The person sees a page and may follow `back`. There is no automatic redirect: anybody can
 * register a program, and could then use links to this server to send people anywhere (RFC 9700, 4.11.2).
 */
export interface Refusal extends Problem {
  readonly _tag: "Refused"
  readonly back?: Return
}

export type Outcome = Refusal | { readonly _tag: "Asked"; readonly request: AuthorizeRequest }

const refused = (error: string, description: string): Outcome => ({ _tag: "Refused", error, description })

/** Returns the redirect URI with `answer` and the program's `state` added. The URI's own query stays as it is. */
export const backTo = (
  redirectUri: string,
  state: string | undefined,
  answer: Readonly<Record<string, string>>
): string => {
  // `URL` encodes letters beyond ASCII, which a header cannot contain.
  const { href } = new URL(redirectUri)
  const added = new URLSearchParams({ ...answer, ...(state === undefined ? {} : { state }) })
  return `${href}${href.includes("?") ? "&" : "?"}${added.toString()}`
}

const problemOf = (input: RequestInput): Problem | undefined => {
  const { code_challenge: challenge, code_challenge_method: method } = input
  if (input.response_type !== "code") {
    return {
      error: "unsupported_response_type",
      description: "The authorization server does not support this response type."
    }
  }
  if (challenge === undefined) {
    return method === undefined
      ? undefined
      : { error: "invalid_request", description: "Missing required parameter: code_challenge." }
  }
  // The default method is `plain`, which protects nobody.
  if (method !== "S256") return { error: "invalid_request", description: "The code_challenge_method must be S256." }
  return challengePattern.test(challenge)
    ? undefined
    : { error: "invalid_request", description: "The code_challenge is malformed." }
}

const judge = (app: OAuthApp, redirectUri: string, target: RedirectUri.Target, input: RequestInput): Outcome => {
  const { state } = input
  const scopes = Clients.grantable(app, input.scope)
  const problem = problemOf(input) ??
    (scopes === undefined
      ? { error: "invalid_scope", description: "The requested scope is invalid, unknown, or malformed." }
      : undefined)
  if (problem === undefined) {
    const challenge = input.code_challenge ?? null
    return {
      _tag: "Asked",
      request: { app, redirectUri, target, scopes: scopes!, state, challenge, forceLogin: input.force_login ?? false }
    }
  }
  if (target.kind === "person") return refused(problem.error, problem.description)
  const answer = { error: problem.error, error_description: problem.description }
  return { _tag: "Refused", ...problem, back: { location: backTo(redirectUri, state, answer), target } }
}

/** A parameter without a value counts as left out (RFC 6749, 3.1). A program may still expect its empty state back. */
const withoutEmpty = (fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name, value]) => value !== "" || name === "state"))

/** Reads and checks the request. Every step of the page does this again, since the fields come from the browser. */
export const read = (
  deps: Pick<Deps, "registry" | "settings">,
  fields: Fields
): Effect.Effect<Outcome, ApiError | StoreError> =>
  Effect.gen(function*() {
    const input = yield* decode(withoutEmpty(fields))
    const app = yield* Clients.find(deps, input.client_id ?? "")
    if (app === undefined) {
      return refused("invalid_client", "Client authentication failed due to unknown client.")
    }
    const { redirect_uri: redirectUri = "" } = input
    // Check the rule again, since older registrations had a weaker one.
    const target = RedirectUri.isAmong(app.redirectUris, redirectUri)
      ? RedirectUri.targetOf(redirectUri, deps.settings.publicUrl)
      : undefined
    if (target === undefined) {
      return refused("invalid_request", "The redirect URI included is not valid.")
    }
    if ((input.state ?? "").length > stateMax) return refused("invalid_request", "The state is too long.")
    return judge(app, redirectUri, target, input)
  })

/** Returns the fields of the same request, without `force_login`. */
export const fieldsOf = (
  { app, challenge, redirectUri, scopes, state }: AuthorizeRequest
): ReadonlyArray<readonly [string, string]> => [
  ["client_id", app.clientId],
  ["redirect_uri", redirectUri],
  ["response_type", "code"],
  ["scope", scopes.join(" ")],
  ...(state === undefined ? [] : [["state", state] as const]),
  ...(challenge === null ? [] : [["code_challenge", challenge] as const, ["code_challenge_method", "S256"] as const])
]
