/** Checks the JWTs that an app's server signs for its users. */
import * as Apps from "@rookery/domain/apps/Apps"
import { Effect } from "effect"
import { errors, type JWTPayload, jwtVerify } from "jose"
import { createPublicKey } from "node:crypto"
import { type ApiError, unauthorized } from "../../http/Errors.ts"
import * as Scopes from "../auth/Scopes.ts"
import type { Key } from "./Keys.ts"

/** Tokens cannot choose another. Its keys have a public half, so the database holds nothing that can sign. */
const algorithm = "ES256"

export const lifetimeSecondsMax = 3_600

/** How far the app's clock may be ahead of ours. Expiry has no such allowance. */
const clockSeconds = 60

export interface Names {
  readonly username: string | undefined
  readonly displayName: string | undefined
  /** The name of the cell or datacenter that is to store a new account. */
  readonly datacenter: string | undefined
}

export interface Claims extends Names {
  readonly keyId: string
  readonly externalId: string
  readonly scopes: ReadonlySet<string>
  /** Milliseconds since 1970. */
  readonly expiresAt: number
}

export const refusal = (why: string): ApiError => unauthorized(`The signed token is invalid: ${why}`)

const expired = unauthorized("The signed token has expired")

const refusalOf = (audience: string) => (error: unknown): ApiError => {
  if (error instanceof errors.JWTExpired) return expired
  if (error instanceof errors.JOSEAlgNotAllowed) return refusal(`its algorithm must be ${algorithm}`)
  if (error instanceof errors.JWSSignatureVerificationFailed) return refusal("its signature is wrong")
  if (!(error instanceof errors.JWTClaimValidationFailed)) return refusal("it is not a well-formed JWT")
  if (error.claim === "aud") return refusal(`"aud" must be ${audience}`)
  return refusal(`"${error.claim}" is ${error.reason === "missing" ? "missing" : "not acceptable"}`)
}

/** An app's ids are often numbers. Larger ones than these have lost digits. */
const textOf = (claim: unknown): string | undefined =>
  typeof claim === "string" || Number.isSafeInteger(claim) ? String(claim) : undefined

const claimsOf = (key: Key, payload: JWTPayload): Effect.Effect<Claims, ApiError> => {
  const [issuedAt, expiresAt, now] = [payload.iat!, payload.exp!, Date.now() / 1_000]
  if (expiresAt <= now) return Effect.fail(expired)
  if (issuedAt > now + clockSeconds) return Effect.fail(refusal(`"iat" is in the future`))
  // A second more, since a library may read the clock once for each of the two claims.
  if (expiresAt - issuedAt > lifetimeSecondsMax + 1) {
    return Effect.fail(refusal(`"exp" may be at most ${lifetimeSecondsMax} seconds after "iat"`))
  }
  const externalId = textOf(payload.sub) ?? ""
  if (!Apps.isExternalId(externalId)) return Effect.fail(refusal(`"sub" is a string that ${Apps.externalIdRule}`))
  const given = payload["scope"] ?? null
  const asked = given === null ? [...key.scopes] : Scopes.parse(textOf(given) ?? "")
  if (!asked?.length || !asked.every((scope) => Scopes.covers(key.scopes, scope))) {
    return Effect.fail(refusal(`"scope" must name scopes that the key has, separated by spaces`))
  }
  return Effect.succeed({
    keyId: key.id,
    externalId,
    scopes: new Set(asked),
    expiresAt: expiresAt * 1_000,
    username: textOf(payload["preferred_username"]),
    displayName: textOf(payload["name"]),
    datacenter: textOf(payload["datacenter"])
  })
}

/** Fails with 401, and says what is wrong. `key` is the signing key that the token's header names. */
export const verify = (token: string, key: Key, audience: string): Effect.Effect<Claims, ApiError> =>
  Effect.tryPromise({
    try: () =>
      jwtVerify(token, createPublicKey(key.verifier), {
        algorithms: [algorithm],
        audience: [audience, `${audience}/`],
        requiredClaims: ["sub", "iat", "exp"],
        clockTolerance: clockSeconds
      }),
    catch: refusalOf(audience)
  }).pipe(Effect.flatMap(({ payload }) => claimsOf(key, payload)))
