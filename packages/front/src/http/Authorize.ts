/**
 * Checks whether a caller may use a route. Fails with 401 for an invalid token, and with 403 for a missing scope or a
 * suspended person.
 */
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { IncomingHttpHeaders } from "node:http"
import type { Identity } from "../features/auth/Identity.ts"
import * as Scopes from "../features/auth/Scopes.ts"
import type { Tokens } from "../features/auth/Tokens.ts"
import * as StatusLink from "../features/signUp/StatusLink.ts"
import { type ApiError, forbidden, invalid, loginDisabled, unauthorized } from "./Errors.ts"
import type { Fields } from "./input/Fields.ts"
import * as Input from "./input/Input.ts"
import type { Access } from "./Route.ts"

const readToken = Input.tokens("access_token")
const sentToken = Input.has("access_token")

/** Leaves room for the claims of a signed token. */
const tokenLengthMax = 4_096

/** Returns the token from the header, or from the query for clients that cannot set headers. */
export const tokenOf = (headers: IncomingHttpHeaders, fields: Fields): string | undefined => {
  const header = headers.authorization
  if (header !== undefined) return /^bearer +(\S+) *$/i.exec(header)?.[1] ?? ""
  const { access_token: token } = readToken(fields)
  return token === "" ? undefined : token
}

/** Whether the headers or the query contain a token. */
export const hasToken = (headers: IncomingHttpHeaders, query: Fields): boolean =>
  headers.authorization !== undefined || sentToken(query)

const judge = (access: Access, identity: Identity | undefined): ApiError | undefined => {
  if (access.kind === "open") return undefined
  if (identity === undefined) return unauthorized()
  if (identity.waitsFor !== undefined) {
    if (access.alsoAdmits !== "pending") return StatusLink.refusals[identity.waitsFor]
  } else if (identity.suspended && access.alsoAdmits !== "lockedOut") {
    return loginDisabled
  }
  const isAdmittedKey = access.admitsKeys === true && identity.key !== undefined
  if (access.kind === "person" && identity.account === undefined && !isAdmittedKey) {
    return invalid("This method requires an authenticated user")
  }
  // A program's own token may see everything that anyone may see.
  if (access.scope === undefined || (access.kind === "optional" && identity.account === undefined)) return undefined
  return Scopes.covers(identity.scopes, access.scope) ? undefined : forbidden()
}

const admit = (access: Access, identity: Identity | undefined): Effect.Effect<Identity | undefined, ApiError> => {
  const refusal = judge(access, identity)
  return refusal === undefined ? Effect.succeed(identity) : Effect.fail(refusal)
}

/**
 * Returns the caller. Undefined without a token, if the route allows that. `resolve` loads tokens that `peek` does not
 * know.
 */
export const authorize = (
  peek: Tokens["peek"],
  resolve: (token: string) => Effect.Effect<Identity | undefined, ApiError | StoreError>,
  access: Access,
  headers: IncomingHttpHeaders,
  fields: Fields
): Effect.Effect<Identity | undefined, ApiError | StoreError> => {
  if (access.kind === "open") return Effect.succeed(undefined)
  const sent = tokenOf(headers, fields)
  if (sent === undefined) return access.kind === "optional" ? Effect.succeed(undefined) : Effect.fail(unauthorized())
  // A malformed token is looked up too, so that it counts as a wrong one.
  const token = sent.length > tokenLengthMax ? "" : sent
  const known = peek(token)
  return known === undefined
    ? Effect.flatMap(resolve(token), (identity) => admit(access, identity))
    : admit(access, known)
}
