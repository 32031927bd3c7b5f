/** Signs URLs that expire. Browsers and apps load files without a token, so the URL itself must be the permission. */
import { createHmac, timingSafeEqual } from "node:crypto"

export interface Signed {
  /** Seconds since 1970. With a scope, a dot and the scope follow. */
  readonly expires: string
  readonly signature: string
}

/** `prefix` is signed with the time, and names what a URL opens. `now` is in milliseconds since 1970. */
export interface UrlSigner {
  /** A `scope` is signed too, so nobody can remove it. A reader that knows no scopes takes it for a fraction of a second. */
  readonly sign: (secret: string, prefix: string, now: number, scope?: bigint) => Signed
  /** Returns for how many more whole seconds the URL is valid; 0 if it has expired or none of the secrets signed it. */
  readonly secondsLeft: (secrets: ReadonlyArray<string>, prefix: string, signed: Signed, now: number) => number
}

export const scopeOf = ({ expires }: Signed): string | undefined => expires.split(".")[1]

/**
 * A URL stays the same for one period, so that clients can cache its file, and is valid for one more. `encode` turns the
 * HMAC into the text of the signature.
 */
export const make = (periodSeconds: number, encode: (hmac: Buffer) => string): UrlSigner => {
  const signatureOf = (secret: string, text: string) => encode(createHmac("sha256", secret).update(text).digest())
  return {
    sign: (secret, prefix, now, scope) => {
      const seconds = (Math.floor(now / 1_000 / periodSeconds) + 2) * periodSeconds
      const expires = scope === undefined ? String(seconds) : `${seconds}.${scope}`
      return { expires, signature: signatureOf(secret, prefix + expires) }
    },
    secondsLeft: (secrets, prefix, { expires, signature }, now) => {
      const given = Buffer.from(signature)
      const isSigned = secrets.some((secret) => {
        const expected = Buffer.from(signatureOf(secret, prefix + expires))
        return expected.length === given.length && timingSafeEqual(expected, given)
      })
      return isSigned ? Math.max(0, Number.parseInt(expires) - Math.ceil(now / 1_000)) : 0
    }
  }
}
