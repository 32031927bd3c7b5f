/**
 * Reads the address of a Redis that Sentinels manage: `redis+sentinel://user:password@a:26379,b:26379/name/database`.
 * The login is that of Redis. The Sentinels' own is in the query: `sentinelUsername` and `sentinelPassword`.
 */
import * as UrlParts from "./UrlParts.ts"

export interface SentinelUrl {
  readonly sentinels: ReadonlyArray<UrlParts.Address>
  /** The name under which the Sentinels monitor the primary. */
  readonly name: string
  readonly database: number
  /** For Redis and the Sentinels. */
  readonly usesTls: boolean
  readonly username: string | undefined
  readonly password: string | undefined
  readonly sentinelUsername: string | undefined
  readonly sentinelPassword: string | undefined
}

const defaultPort = 26_379
const parameters = new Set(["sentinelUsername", "sentinelPassword"])

/** Returns undefined for other schemes, and if the URL is not valid. */
export const parse = (text: string): SentinelUrl | undefined => {
  const url = UrlParts.parse(text, defaultPort)
  if (url?.scheme !== "redis+sentinel" && url?.scheme !== "rediss+sentinel") return undefined
  const [, name, database = "0", query = ""] = /^\/([^/?#]+)(?:\/([0-9]{1,5}))?(?:\?(.*))?$/.exec(url.rest) ?? []
  // Generated passwords often contain `+`, and hardly ever a space.
  const given = new URLSearchParams(query.replaceAll("+", "%2B"))
  if (name === undefined || ![...given.keys()].every((key) => parameters.has(key))) return undefined
  return {
    sentinels: url.addresses,
    name: UrlParts.decode(name),
    database: Number(database),
    usesTls: url.scheme === "rediss+sentinel",
    username: url.user === "" ? undefined : url.user,
    password: url.password,
    sentinelUsername: given.get("sentinelUsername") ?? undefined,
    sentinelPassword: given.get("sentinelPassword") ?? undefined
  }
}
