/** Reads the address of NATS: one URL or several, separated by commas, as the tools of NATS take them. */
import * as UrlParts from "./UrlParts.ts"

export type Login = { readonly user: string; readonly password: string } | { readonly token: string }

export interface NatsUrl {
  readonly addresses: ReadonlyArray<UrlParts.Address>
  /** True if any URL starts with `tls:`. It then holds for all servers, also for those that the cluster announces. */
  readonly requiresTls: boolean
  /** Applies to all servers. */
  readonly login: Login | undefined
}

const defaultPort = 4_222
const schemes = new Set(["nats", "tls", ""])

const loginOf = ({ password, user }: UrlParts.UrlParts): Login | undefined => {
  if (user === undefined || user === "") return undefined
  return password === undefined ? { token: user } : { user, password }
}

/** Returns undefined if a URL is not valid, or if two have different logins. */
export const parse = (text: string): NatsUrl | undefined => {
  const urls = text.split(/, ?(?=(?:nats|tls):\/\/)/i).map((url) => UrlParts.parse(url, defaultPort))
  if (!urls.every((url) => url !== undefined) || !urls.every(({ scheme }) => schemes.has(scheme))) return undefined
  const logins = urls.map(loginOf).filter((login) => login !== undefined)
  if (new Set(logins.map((login) => JSON.stringify(login))).size > 1) return undefined
  return {
    addresses: urls.flatMap(({ addresses }) => addresses),
    requiresTls: urls.some(({ scheme }) => scheme === "tls"),
    login: logins[0]
  }
}

/** Formats it for people, without password or token. */
export const show = ({ addresses, login, requiresTls }: NatsUrl): string => {
  const who = login === undefined ? "" : "token" in login ? "***@" : `${login.user}:***@`
  return `${requiresTls ? "tls" : "nats"}://${who}${addresses.map(UrlParts.format).join(",")}`
}
