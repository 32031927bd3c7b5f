/** Splits URLs that name several servers, such as `nats://user:password@a:4222,b:4222`. `URL` refuses those. */

export interface Address {
  /** Without the brackets of an IPv6 address. */
  readonly host: string
  readonly port: number
}

export interface UrlParts {
  /** In lower case, without the colon. Empty if there is none. */
  readonly scheme: string
  /** Undefined if there is no `@`. */
  readonly user: string | undefined
  /** Undefined if no colon follows the user. */
  readonly password: string | undefined
  readonly addresses: ReadonlyArray<Address>
  /** The path and the query. */
  readonly rest: string
}

const addressesMax = 32

const addressOf = (text: string, defaultPort: number): Address | undefined => {
  const url = URL.parse(`any://${text.trim()}`)
  if (url === null || url.hostname === "") return undefined
  return { host: url.hostname.replace(/^\[|\]$/g, ""), port: url.port === "" ? defaultPort : Number(url.port) }
}

/** Decodes `%40` and the like. A `%` that starts no valid code stands for itself. */
export const decode = (text: string): string => {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/** Returns undefined if an address is not valid. The password ends at the last `@`, so it may contain any character. */
export const parse = (url: string, defaultPort: number): UrlParts | undefined => {
  const [start = "", scheme = ""] = /^([a-z+-]{1,30}):\/\//i.exec(url) ?? []
  const at = url.lastIndexOf("@")
  const [user, ...password] = at === -1 ? [] : url.slice(start.length, at).split(":")
  const afterLogin = url.slice(at === -1 ? start.length : at + 1)
  const hosts = afterLogin.split(/[/?#]/, 1)[0]!
  const addresses = hosts.split(",").map((text) => addressOf(text, defaultPort))
  if (addresses.length > addressesMax || !addresses.every((address) => address !== undefined)) return undefined
  return {
    scheme: scheme.toLowerCase(),
    user: user === undefined ? undefined : decode(user),
    password: password.length === 0 ? undefined : decode(password.join(":")),
    addresses,
    rest: afterLogin.slice(hosts.length)
  }
}

/** Returns `host:port`. */
export const format = ({ host, port }: Address): string => `${host.includes(":") ? `[${host}]` : host}:${port}`
