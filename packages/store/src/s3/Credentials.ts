/** Provides the credentials for S3: a fixed access key, or a role's temporary credentials, renewed before expiry. */
import { Redacted } from "effect"
import * as Roles from "./Roles.ts"

export type Source =
  | {
    readonly accessKeyId: string
    readonly secretAccessKey: Redacted.Redacted
    readonly sessionToken?: Redacted.Redacted | undefined
  }
  | { readonly role: Roles.Role }

export interface Credentials {
  readonly accessKeyId: string
  readonly secretAccessKey: string
  readonly sessionToken?: string
}

export interface Provider {
  /** Returns the same object for as long as the credentials stay the same. */
  readonly get: () => Promise<Credentials>
  /** Reports credentials that the store has refused. Returns whether `get` may return new credentials. */
  readonly discard: (refused: Credentials) => boolean
}

/** Milliseconds. Amazon has new credentials ready at least five minutes before expiry. */
const renewBeforeMillis = 240_000
/** Minimum pause between two requests for credentials, since the platforms have rate limits. */
const pauseMillis = 1_000

const ofRole = (role: Roles.Role, now: () => number): Provider => {
  let current: Roles.Temporary | undefined
  let renewal: Promise<Roles.Temporary> | undefined
  let pausedUntil = 0
  const renew = (): Promise<Roles.Temporary> => {
    if (renewal !== undefined && now() < pausedUntil) return renewal
    pausedUntil = Number.POSITIVE_INFINITY
    renewal = Roles.assume(role).then((fresh) => current = fresh).finally(() => pausedUntil = now() + pauseMillis)
    return renewal
  }
  return {
    get: async () => {
      if (current === undefined || now() >= current.expiresAt) return await renew()
      // Renew in the background. If renewals keep failing, requests get the error once the credentials expire.
      if (now() >= current.expiresAt - renewBeforeMillis) renew().catch(() => {})
      return current
    },
    discard: (refused) => {
      if (current === refused) current = undefined
      return true
    }
  }
}

/** `now` returns the time in milliseconds since 1970. */
export const make = (source: Source, now: () => number = Date.now): Provider => {
  if ("role" in source) return ofRole(source.role, now)
  const { accessKeyId, secretAccessKey, sessionToken } = source
  const fixed = {
    accessKeyId,
    secretAccessKey: Redacted.value(secretAccessKey),
    ...(sessionToken === undefined ? {} : { sessionToken: Redacted.value(sessionToken) })
  }
  return { get: () => Promise.resolve(fixed), discard: () => false }
}
