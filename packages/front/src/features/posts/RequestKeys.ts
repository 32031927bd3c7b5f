/** Keys that identify repeated requests to publish, which get the first result on any front. */
import { createHash, randomInt } from "node:crypto"
import type { Request } from "../../http/Route.ts"

const sevenCharacters = (): string => randomInt(36 ** 7).toString(36).padStart(7, "0")

/** 72 random bits, for one account and one day. Postgres stores and logs a key twice, and pads it after 15 bytes. */
export const random = (): string => `r${sevenCharacters()}${sevenCharacters()}`

export const isRandom = (key: string): boolean => key.startsWith("r")

/** The key comes from the client's `Idempotency-Key`, or is random. */
export const of = (request: Request): string => {
  const key = request.headers["idempotency-key"]
  return typeof key === "string" && key !== "" ? `c:${createHash("sha256").update(key).digest("hex")}` : random()
}
