/** Secrets and signatures of the Standard Webhooks specification. */
import { createHmac, randomBytes } from "node:crypto"

const prefix = "whsec_"

export const newSecret = (): string => prefix + randomBytes(32).toString("base64")

/** Returns the headers that prove the id, the time and the body, with one signature for each secret. */
export const headersOf = (
  secrets: ReadonlyArray<string>,
  id: string,
  nowMillis: number,
  body: Uint8Array
): Readonly<Record<string, string>> => {
  const seconds = Math.floor(nowMillis / 1_000)
  const sign = (secret: string): string =>
    createHmac("sha256", Buffer.from(secret.slice(prefix.length), "base64"))
      .update(`${id}.${seconds}.`).update(body).digest("base64")
  return {
    "webhook-id": id,
    "webhook-timestamp": String(seconds),
    "webhook-signature": secrets.map((secret) => `v1,${sign(secret)}`).join(" ")
  }
}
