/** Makes tokens and client secrets: 256 random bits, of which we store only the SHA-256. */
import { hash, randomBytes } from "node:crypto"

/** `prefix` is the setting `secretPrefix`. */
export const mint = (prefix = ""): string => prefix + randomBytes(32).toString("base64url")

/** Whether a text has the format of secrets from `mint`, with or without a prefix. */
export const isSecret = (text: string): boolean => /^(?:\d{1,2}\.)?[A-Za-z0-9_-]{43}$/.test(text)

/** Returns the SHA-256 as hexadecimal digits. */
export const digest = (secret: string): string => hash("sha256", secret, "hex")
