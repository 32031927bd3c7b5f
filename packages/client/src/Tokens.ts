/** Keeps the token from the app's callback, and asks for a new one shortly before it expires. */
import { decodeJwt } from "jose/jwt/decode"
import { RookeryError } from "./RookeryError.ts"
import { orAborted } from "./Waiting.ts"

/** A `Response` has the token as its text. */
type Callback = () => string | Promise<string | Response>

export type TokenSource = string | Callback

export interface Tokens {
  /** Requests that need a token at the same time share one call of the callback. */
  readonly get: () => Promise<string | undefined>
  /** Forgets a token that the server has refused. Returns whether another one can be had. */
  readonly drop: (token: string | undefined) => boolean
}

/** After a redirect, the app's login page comes with the status 200. It must not be kept as a token. */
const tokenPattern = /^[!-~]+$/

/** The part of its lifetime after which a token is replaced. */
const usedPart = 0.9

/** Uses no time of day, since the device's clock may be wrong. A token that is no JWT lasts until it is refused. */
const lifetimeMillisOf = (token: string): number => {
  const { exp = Infinity, iat = 0 } = token.split(".").length === 3 ? decodeJwt(token) : {}
  return 1_000 * (exp - iat)
}

/** The error page of the app's server must not be sent as a token: Rookery's 401 would count as a final refusal. */
const ask = async (callback: Callback): Promise<unknown> => {
  const result = await callback()
  if (!(result instanceof Response)) return result
  if (!result.ok) throw new Error(`its response has the status ${result.status}`)
  return (await result.text()).trim()
}

export const make = (source: TokenSource | undefined, timeoutMillis: number): Tokens => {
  if (typeof source !== "function") return { get: () => Promise.resolve(source), drop: () => false }
  let current: { readonly token: string; readonly renewAt: number } | undefined
  let renewing: Promise<string> | undefined

  const renew = async (): Promise<string> => {
    try {
      const token = await orAborted(ask(source), AbortSignal.timeout(timeoutMillis))
      if (typeof token !== "string" || !tokenPattern.test(token)) {
        throw new TypeError("it must return only the token, as a string or a Response")
      }
      current = { token, renewAt: Date.now() + usedPart * lifetimeMillisOf(token) }
      return token
    } catch (cause) {
      throw new RookeryError(`The callback for tokens has failed: ${String(cause)}`, { code: "no_token", cause })
    }
  }

  return {
    get: () =>
      current !== undefined && Date.now() < current.renewAt
        ? Promise.resolve(current.token)
        : renewing ??= renew().finally(() => renewing = undefined),
    drop: (token) => {
      if (current?.token === token) current = undefined
      return true
    }
  }
}
