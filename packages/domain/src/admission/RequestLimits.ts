/**
 * Rate limits of the API. Every route belongs to one class. If Mastodon has a limit, ours is the same (see its
 * config/initializers/rack_attack.rb and app/lib/rate_limiter.rb).
 */

export interface Allowance {
  /** Requests in one window. */
  readonly limit: number
  readonly windowSeconds: number
}

const minutes = 60
const hours = 3_600

const perWindow = (limit: number, windowSeconds: number): Allowance => ({ limit, windowSeconds })

/** Undefined means no limit. */
export type RequestLimits = Readonly<Record<LimitName, Allowance | undefined>>

export const defaults = {
  // For each IP address, all requests. Ten accounts behind one address can each read up to their own limit.
  address: perWindow(15_000, 5 * minutes),
  // For each IP address, requests without a person's token.
  anonymous: perWindow(300, 5 * minutes),
  "wrong-token": perWindow(300, 5 * minutes),
  "sign-up": perWindow(5, 30 * minutes),
  // Mastodon allows 25 log-ins. Each takes three requests here: log in, allow, get the token.
  "log-in": perWindow(75, 5 * minutes),
  "new-app": perWindow(5, 10 * minutes),
  // For each token, which belongs to one app of one person. By default, not for those of the web app.
  app: perWindow(300, 5 * minutes),
  // For each account.
  read: perWindow(1_500, 5 * minutes),
  write: perWindow(300, 5 * minutes),
  search: perWindow(300, 5 * minutes),
  stream: perWindow(300, 5 * minutes),
  post: perWindow(300, 3 * hours),
  delete: perWindow(30, 30 * minutes),
  follow: perWindow(400, 24 * hours),
  report: perWindow(400, 24 * hours),
  upload: perWindow(30, 30 * minutes)
}

export type LimitName = keyof typeof defaults

/**
 * Whether nobody has set this limit, not even to the same numbers. Only then does it make room for many people at one
 * address: an operator's limit counts every request.
 */
export const isDefault = (limits: RequestLimits, name: LimitName): boolean => limits[name] === defaults[name]

/** Classes that are limited for each IP address, since nobody has logged in yet. */
export const addressClasses = ["sign-up", "log-in", "new-app"] as const

/** Classes that are limited for each account. Requests without a person's token count as `anonymous` instead. */
export const accountClasses = [
  "read",
  "write",
  "search",
  "stream",
  "post",
  "delete",
  "follow",
  "report",
  "upload"
] as const

/** `file` counts only towards the limit `address`. `probe` (health checks) never counts. */
export type RouteClass = (typeof addressClasses)[number] | (typeof accountClasses)[number] | "file" | "probe"

const names = Object.keys(defaults) as ReadonlyArray<LimitName>

const mapNames = (allowanceOf: (name: LimitName) => Allowance | undefined): RequestLimits =>
  Object.fromEntries(names.map((name) => [name, allowanceOf(name)])) as Record<LimitName, Allowance | undefined>

export const none: RequestLimits = mapNames(() => undefined)

const limitMax = 1_000_000_000
const windowSecondsMax = 7 * 24 * hours

/** Parses `300/60` or `off`. Returns undefined for anything else. */
const readAllowance = (text: string): { readonly allowance: Allowance | undefined } | undefined => {
  if (text === "off") return { allowance: undefined }
  const [, limit, windowSeconds] = /^([0-9]{1,10})\/([0-9]{1,6})$/.exec(text) ?? []
  const allowance = perWindow(Number(limit), Number(windowSeconds))
  const isAllowed = allowance.limit >= 1 && allowance.limit <= limitMax &&
    allowance.windowSeconds >= 1 && allowance.windowSeconds <= windowSecondsMax
  return isAllowed ? { allowance } : undefined
}

const isName = (name: string): name is LimitName => Object.hasOwn(defaults, name)

/**
 * Parses limits such as `read=3000/300,write=off`: 3,000 reads in 300 seconds, any number of writes. Other limits keep
 * their defaults. `off` alone turns all limits off. Returns undefined for an invalid text.
 */
export const parse = (text: string): RequestLimits | undefined => {
  if (text === "off") return none
  const limits: Record<LimitName, Allowance | undefined> = { ...defaults }
  for (const item of text.split(",")) {
    const [name = "", value = "", ...rest] = item.trim().split("=")
    const read = readAllowance(value)
    if (!isName(name) || read === undefined || rest.length > 0) return undefined
    limits[name] = read.allowance
  }
  return limits
}

/** Formats limits as text that {@link parse} can read. */
export const format = (limits: RequestLimits): string =>
  names.map((name) => {
    const allowance = limits[name]
    return `${name}=${allowance === undefined ? "off" : `${allowance.limit}/${allowance.windowSeconds}`}`
  }).join(",")
