/** Removes the configuration's passwords and keys from a text. A server may repeat them in its error. */
import type { Configuration } from "@rookery/config/Load"
import * as NatsUrl from "@rookery/domain/servers/NatsUrl"
import * as PostgresUrl from "@rookery/domain/servers/PostgresUrl"
import * as SentinelUrl from "@rookery/domain/servers/SentinelUrl"
import * as UrlParts from "@rookery/domain/servers/UrlParts"
import { Redacted, Result } from "effect"

/** Shorter texts occur in ordinary words, where their replacement would reveal them. */
const lengthMin = 4

const base64 = (text: string): string => Buffer.from(text).toString("base64")

const inUrl = (url: string): ReadonlyArray<string | undefined> => {
  const postgres = Result.getOrUndefined(PostgresUrl.parse(url))
  if (postgres !== undefined) return [postgres.password, postgres.tls.keyPassword]
  const sentinel = SentinelUrl.parse(url)
  if (sentinel !== undefined) return [sentinel.password, sentinel.sentinelPassword]
  const login = /^(nats|tls):/i.test(url) ? NatsUrl.parse(url)?.login : undefined
  if (login !== undefined) return ["token" in login ? login.token : login.password]
  const parsed = URL.parse(url)
  if (parsed === null) return []
  const password = parsed.searchParams.get("password") ?? UrlParts.decode(parsed.password)
  // The last two are the forms of SMTP.
  return [password, base64(password), base64(`\0${UrlParts.decode(parsed.username)}\0${password}`)]
}

const secretsIn = (value: unknown): ReadonlyArray<string | undefined> => {
  if (Redacted.isRedacted(value)) return [String(Redacted.value(value))]
  if (Array.isArray(value)) return value.flatMap(secretsIn)
  return typeof value === "string" && value.includes("://") ? inUrl(value) : []
}

export const makeHider = (configuration: Configuration): (text: string) => string => {
  const credentials = configuration.links?.credentials
  const users = credentials === undefined ? [] : [credentials.own, ...Object.values(credentials.others)]
  const secrets = [...secretsIn(Object.values(configuration)), ...users.map(({ password }) => password)]
    .filter((secret): secret is string => secret !== undefined && secret.length >= lengthMin)
    .toSorted((one, other) => other.length - one.length)
  return (text) => secrets.reduce((rest, secret) => rest.replaceAll(secret, "***"), text)
}
