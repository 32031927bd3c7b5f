/** Makes tokens and client secrets: 256 random bits, of which we store only the SHA-256. */
import { hash, randomBytes } from "node:crypto"

/** `prefix` is the setting `secretPrefix`. */
export const mint = (prefix = ""): string => prefix + randomBytes(32).toString("base64url")

/**
 * Makes a secret that no datacenter stores, so that requests with it are not forwarded. Its number is above those of all
 * datacenters. `prefix` is the setting `secretPrefix`.
 */
export const mintUnstored = (prefix = ""): string => mint(prefix === "" ? "" : "99.")

/** The prefixes that keys from this datacenter may have. The first datacenter had none while it was alone. */
export const ownPrefixes = (prefix = ""): ReadonlyArray<string> => prefix === "0." ? [prefix, ""] : [prefix]

/** Whether a text has the format of secrets from `mint`, with or without a prefix. */
export const isSecret = (text: string): boolean => /^(?:\d{1,2}\.)?[A-Za-z0-9_-]{43}$/.test(text)

/** Returns the SHA-256 as hexadecimal digits. */
export const digest = (secret: string): string => hash("sha256", secret, "hex")
