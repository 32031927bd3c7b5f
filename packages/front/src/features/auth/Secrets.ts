/** Makes tokens and client secrets: 246 random bits or more, of which we store only the SHA-256. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { hash, randomBytes } from "node:crypto"

/** For a secret that belongs to no account. `prefix` is the setting `secretPrefix`. */
export const mint = (prefix = ""): string => prefix + randomBytes(32).toString("base64url")

/**
 * The last two characters of an account's secret have 12 bits: the account's machine number, and this mark. Other secrets
 * end with two zero bits, which pad their 32 bytes. So all have the form that every release and load balancer expects.
 */
const mark = 0b01

const mintOn = (machine: number | undefined, prefix?: string): string =>
  machine === undefined
    ? mint(prefix)
    : mint(prefix).slice(0, -2) + Buffer.of(machine >> 2, machine << 6 | mark << 4).toString("base64url").slice(0, 2)

/** The machine number of the secret's account (decision 217). It only says where to check the secret. */
export const machineOf = (secret: string): number | undefined => {
  if (!isSecret(secret)) return undefined
  const bits = Buffer.from(`${secret.slice(-2)}A`, "base64url").readUInt16BE() >> 4
  return (bits & 0b11) === mark ? bits >> 2 : undefined
}

/** For a secret that is stored with an account, if there is one. */
export const mintFor = (account: AccountId | null, prefix?: string): string =>
  mintOn(account === null ? undefined : Snowflake.machineOf(account), prefix)

/** For a secret of the account that has the secret `other`. */
export const mintLike = (other: string, prefix?: string): string => mintOn(machineOf(other), prefix)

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
