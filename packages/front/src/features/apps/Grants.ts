/** Checks server keys and signed tokens. That needs only the keys, so every datacenter can do it. */
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { ApiError } from "../../http/Errors.ts"
import type { FrontSettings } from "../../Settings.ts"
import * as Secrets from "../auth/Secrets.ts"
import * as KeyFormat from "./KeyFormat.ts"
import type * as Keys from "./Keys.ts"
import * as SignedTokens from "./SignedTokens.ts"

/** What a token has proved. */
export interface Grant {
  readonly key: Keys.Key
  /** Undefined for a server key that acts for nobody. */
  readonly externalId: string | undefined
  readonly claims?: SignedTokens.Claims
}

export interface Grants {
  readonly keys: Keys.Keys
  /** Returns the grant if it needs no work. Its key may have expired. */
  readonly peek: (token: string) => Grant | undefined
  /** Fails with 401 for a signed token that is invalid. */
  readonly load: (token: string) => Effect.Effect<Grant | undefined, ApiError | StoreError>
}

export const make = (keys: Keys.Keys, { limits, publicUrl }: FrontSettings): Grants => {
  /** By the token's hash. It saves checking the signature for each request. */
  const verified = new Map<string, SignedTokens.Claims>()

  const peek = (token: string): Grant | undefined => {
    const server = KeyFormat.parseServerToken(token)
    if (server !== undefined) {
      const key = keys.peek(server.keyId)
      const isRight = key?.kind === "server" && key.verifier === Secrets.digest(server.secret)
      return isRight ? { key, externalId: server.externalId } : undefined
    }
    const claims = verified.get(Secrets.digest(token))
    const key = claims && keys.peek(claims.keyId)
    return key && claims && claims.expiresAt > Date.now() ? { key, externalId: claims.externalId, claims } : undefined
  }

  const load = Effect.fnUntraced(function*(token: string) {
    const server = KeyFormat.parseServerToken(token)
    if (server !== undefined) return yield* Effect.map(keys.find(server.keyId), () => peek(token))
    const header = KeyFormat.headerOf(token)
    if (header === undefined) return undefined
    const key = KeyFormat.isKeyId(header.kid) ? yield* keys.find(header.kid) : undefined
    if (key?.kind !== "signing") return yield* Effect.fail(SignedTokens.refusal(`"kid" names no signing key`))
    const claims = yield* SignedTokens.verify(token, key, publicUrl)
    RecentKeys.put(verified, Secrets.digest(token), claims, limits.tokensCached)
    return peek(token)
  })

  return { keys, peek, load }
}
