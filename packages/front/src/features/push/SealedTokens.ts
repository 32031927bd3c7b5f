/**
 * Apps compare the access token in a message with theirs, to find its account. So a subscription keeps its token,
 * encrypted with a secret that is neither in the database nor in backups.
 */
import { Redacted } from "effect"
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from "node:crypto"

const cipherName = "aes-256-gcm"
const nonceBytes = 12
const tagBytes = 16

/** Each token has its own key, so a sealed token opens only in its own subscription. */
const keyOf = (secret: Redacted.Redacted, tokenHash: string): Buffer =>
  Buffer.from(hkdfSync("sha256", Redacted.value(secret), tokenHash, "push token", 32))

export const seal = (secret: Redacted.Redacted, tokenHash: string, token: string): string => {
  const nonce = randomBytes(nonceBytes)
  const cipher = createCipheriv(cipherName, keyOf(secret, tokenHash), nonce)
  return Buffer.concat([nonce, cipher.update(token), cipher.final(), cipher.getAuthTag()]).toString("base64url")
}

/** Undefined if the token was sealed with another secret. */
export const open = (secret: Redacted.Redacted, tokenHash: string, sealed: string): string | undefined => {
  const bytes = Buffer.from(sealed, "base64url")
  const cipher = createDecipheriv(cipherName, keyOf(secret, tokenHash), bytes.subarray(0, nonceBytes))
  cipher.setAuthTag(bytes.subarray(-tagBytes))
  try {
    return Buffer.concat([cipher.update(bytes.subarray(nonceBytes, -tagBytes)), cipher.final()]).toString()
  } catch {
    return undefined
  }
}
