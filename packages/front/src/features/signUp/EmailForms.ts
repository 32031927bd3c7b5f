/** The forms in which blocks compare addresses and domains. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import { domainToASCII } from "node:url"
import * as Secrets from "../auth/Secrets.ts"

/** Returns a domain in lower-case ASCII, as mail servers see it. Undefined if the text is not a domain. */
export const domainOf = (text: string): string | undefined => {
  const typed = text.trim().replace(/^(?:@|\*\.)/, "").replace(/\.$/, "")
  return EmailAddress.isValid(`a@${typed}`) ? domainToASCII(typed) || undefined : undefined
}

const hostOf = (email: string): string => {
  const host = EmailSpellings.keyOf(email).split("@").at(-1)!
  return domainOf(host) ?? host
}

/** Returns the domain of an address and all domains above it. */
export const domainsOf = (email: string): ReadonlyArray<string> =>
  hostOf(email).split(".").map((_, i, labels) => labels.slice(i).join("."))

/** The SHA-256 of an address in lower case, without the dots and the `+suffix` of its name, as in Mastodon. */
export const canonicalHashOf = (email: string): string =>
  Secrets.digest(`${email.split(/[+@]/, 1)[0]!.replaceAll(".", "").toLowerCase()}@${hostOf(email)}`)
