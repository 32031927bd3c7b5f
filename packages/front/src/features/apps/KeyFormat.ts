/**
 * The forms of what an app sends as its bearer token. Each names its key, and a key's id names the datacenter of its
 * app. Nothing here proves that a token is valid.
 */
import { Result } from "effect"
import { randomBytes } from "node:crypto"
import * as Secrets from "../auth/Secrets.ts"

export const newKeyId = (datacenter: number): string => `${datacenter}-${randomBytes(8).toString("hex")}`

export const isKeyId = (text: unknown): text is string =>
  typeof text === "string" && /^\d{1,2}-[0-9a-f]{16}$/.test(text)

export const newServerKey = (keyId: string): string => Secrets.mint(`rk_${keyId}_`)

export interface ServerToken {
  readonly keyId: string
  readonly secret: string
  /**
   * The app's id of the account that it acts for. It follows the secret after a colon, or percent-encoded after a tilde.
   * Only the latter is a valid WebSocket protocol.
   */
  readonly externalId: string | undefined
}

/** Returns an empty text, which is no id, for a broken escape. */
const unescaped = (text: string): string => Result.getOrElse(Result.try(() => decodeURIComponent(text)), () => "")

export const parseServerToken = (token: string): ServerToken | undefined => {
  const [, secret, keyId, mark, id] = /^(rk_(\d{1,2}-[0-9a-f]{16})_[\w-]{43})(?:([:~])(.*))?$/.exec(token) ?? []
  return secret === undefined ? undefined : { keyId: keyId!, secret, externalId: mark === "~" ? unescaped(id!) : id }
}

/** Returns the header of a JWT. Undefined if the text is none. */
export const headerOf = (token: string): { readonly alg?: unknown; readonly kid?: unknown } | undefined => {
  const parts = token.split(".", 4)
  if (parts.length !== 3) return undefined
  try {
    return Object(JSON.parse(Buffer.from(parts[0]!, "base64url").toString()))
  } catch {
    return undefined
  }
}

/** Tokens from OAuth have at most this length, and all tokens of apps are longer. */
const oauthLengthMax = 46

/** One comparison, so that requests with tokens from OAuth pay nothing for the other kinds. */
export const mayBeOfApp = (token: string): boolean => token.length > oauthLengthMax

/** Returns the id of the key that a server key or a signed token names. */
export const keyIdOf = (token: string): string | undefined => {
  if (!mayBeOfApp(token)) return undefined
  const keyId = parseServerToken(token)?.keyId ?? headerOf(token)?.kid
  return isKeyId(keyId) ? keyId : undefined
}

/** Returns the number of the datacenter of the token's app. */
export const datacenterOf = (token: string): number | undefined => {
  const keyId = keyIdOf(token)
  return keyId === undefined ? undefined : Number.parseInt(keyId)
}
