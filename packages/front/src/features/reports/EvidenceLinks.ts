/**
 * URLs of reported files. Browsers and apps load files without a token, so the URL is the permission: only moderators
 * get it, and it soon expires.
 */
import { createHmac, timingSafeEqual } from "node:crypto"
import type { Addresses } from "../../http/Addresses.ts"

export const path = "/reported-media/:folder/:name"

/** A URL stays the same for this many seconds, and is valid for one to two times as long. */
const periodSeconds = 1_800

const signatureOf = (secret: string, until: string): string => createHmac("sha256", secret).update(until).digest("hex")

export const urlOf = (
  { publicUrl }: Addresses,
  report: bigint,
  key: string,
  secret: string,
  now = Date.now()
): string => {
  const until = String((Math.floor(now / 1_000 / periodSeconds) + 2) * periodSeconds)
  return `${publicUrl}/reported-media/${key}?report=${report}&until=${until}&signature=${signatureOf(secret, until)}`
}

export const isValid = (secret: string, until: string, signature: string): boolean => {
  const [expected, given] = [Buffer.from(signatureOf(secret, until)), Buffer.from(signature)]
  return expected.length === given.length && timingSafeEqual(expected, given) && Number(until) * 1_000 > Date.now()
}
