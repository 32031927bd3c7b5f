/**
 * The HTTP client for URLs that users choose. It reaches only allowed addresses (AddressRule.ts), checks each redirect
 * again, and limits bytes, time and the requests to each host.
 */
import * as RateWindows from "@rookery/domain/structures/RateWindows"
import { Effect } from "effect"
import { Resolver } from "node:dns/promises"
import { isIP } from "node:net"
import * as AddressRule from "./AddressRule.ts"
import { exchange, type Head, type Request, RequestFailed, type Response } from "./Exchange.ts"

export { RequestFailed }

export interface OutgoingSettings {
  /** The URL of an HTTP proxy that allows CONNECT. It may have a username and password. */
  readonly proxy?: string | undefined
  /** Addresses and networks that may be reached although they are not public. None unless set. */
  readonly allowedNetworks?: ReadonlyArray<string>
  /** Returns the addresses of a host name. Default: the system's DNS servers are asked. */
  readonly resolve?: (name: string, signal: AbortSignal) => Promise<ReadonlyArray<string>>
  /** Answers in place of the network, which is then never used. Undefined refuses the request. */
  readonly standIn?: (url: URL) => { readonly type: string; readonly body: Buffer } | undefined
}

/** Why a server with a `standIn` refuses a connection. That also goes for its mail server and its identity provider. */
export const noOtherSite = "this server contacts no other site"

export interface Limits {
  /** For a whole request: DNS, redirects and the body. In milliseconds. */
  readonly millisMax: number
  /** Only GET follows redirects. With 0, a redirect is returned like any other response. */
  readonly redirectsMax: number
  /** These count for each host name, and for each address, since anybody can give an address many names. */
  readonly perHostAtOnce: number
  readonly perHostPerMinute: number
}

/** An address that passed a request on to another one. */
export interface Hop {
  readonly url: URL
  readonly isPermanent: boolean
}

interface WithHops {
  readonly hops: ReadonlyArray<Hop>
}

export interface GuardedClient {
  /** Succeeds with a response of any status. The `hops` of the request count as redirects, and begin its own. */
  readonly send: (request: Request & Partial<WithHops>) => Effect.Effect<Response & WithHops, RequestFailed>
}

const hostsMax = 10_000

/** Unlike `dns.lookup`, this can be cancelled, and a slow name blocks none of the threads that hash passwords. */
export const askDns = async (name: string, signal: AbortSignal): Promise<ReadonlyArray<string>> => {
  const resolver = new Resolver({ timeout: 2_000, tries: 2 })
  signal.addEventListener("abort", () => resolver.cancel())
  const [four, six] = await Promise.allSettled([resolver.resolve4(name), resolver.resolve6(name)])
  if (four.status === "rejected" && six.status === "rejected") throw four.reason
  return [four, six].flatMap((answer) => answer.status === "fulfilled" ? answer.value : [])
}

const failure = (reason: RequestFailed["reason"], message: string): RequestFailed =>
  new RequestFailed({ reason, message })

const isRedirect = ({ headers, status }: Head): boolean =>
  [301, 302, 303, 307, 308].includes(status) && headers.location !== undefined

/** Returns a function that runs work for some hosts, or throws if one of them is at a limit. */
const makeHostLimits = ({ perHostAtOnce, perHostPerMinute }: Limits) => {
  const minutes = RateWindows.make(60_000, hostsMax)
  const active = new Map<string, number>()
  const count = (host: string, change: number): void => {
    const now = (active.get(host) ?? 0) + change
    if (now === 0) active.delete(host)
    else active.set(host, now)
  }
  return async <A>(hosts: ReadonlyArray<string>, work: () => Promise<A>): Promise<A> => {
    const full = hosts.find((host) =>
      (active.get(host) ?? 0) >= perHostAtOnce || minutes.at(host).used >= perHostPerMinute
    )
    if (full !== undefined) throw failure("busy", `too many requests to ${full}`)
    for (const host of hosts) {
      minutes.at(host).used++
      count(host, 1)
    }
    try {
      return await work()
    } finally {
      for (const host of hosts) count(host, -1)
    }
  }
}

/** Each client counts its own requests. */
export const make = (settings: OutgoingSettings | undefined, limits: Limits): GuardedClient => {
  const isAllowed = AddressRule.allowing(settings?.allowedNetworks ?? [])
  const proxy = settings?.proxy === undefined ? undefined : new URL(settings.proxy)
  const resolve = settings?.resolve ?? askDns
  const withinLimits = makeHostLimits(limits)

  const sendOnce = async (url: URL | null, request: Request, signal: AbortSignal): Promise<Response> => {
    if (url === null) throw failure("forbidden", "the URL is not valid")
    if (settings?.standIn !== undefined) {
      const page = settings.standIn(url)
      if (page === undefined) throw failure("forbidden", noOtherSite)
      return { url, status: 200, headers: { "content-type": page.type }, body: page.body }
    }
    const problem = AddressRule.problemOf(url)
    if (problem !== undefined) throw failure("forbidden", problem)
    const host = AddressRule.hostOf(url)
    const addresses = (isIP(host) === 0 ? await resolve(host, signal) : [host]).filter(isAllowed)
    if (addresses.length === 0) throw failure("forbidden", `${host} has no public address`)
    signal.throwIfAborted()
    return withinLimits([...new Set([host, addresses[0]!])], () => exchange({ url, addresses, proxy }, request, signal))
  }

  const follow = async (given: Request & Partial<WithHops>, signal: AbortSignal): Promise<Response & WithHops> => {
    const follows = (head: Head) => limits.redirectsMax > 0 && given.method !== "POST" && isRedirect(head)
    const request = { ...given, wantsBody: (head: Head) => !follows(head) && given.wantsBody?.(head) !== false }
    const from = async (url: URL | null, hops: ReadonlyArray<Hop>): Promise<Response & WithHops> => {
      const response = await sendOnce(url, request, signal)
      if (!follows(response)) return { ...response, hops }
      if (hops.length >= limits.redirectsMax) throw failure("tooManyRedirects", `more than ${hops.length} redirects`)
      // Node reads headers as Latin-1, and browsers read this one as UTF-8.
      const location = Buffer.from(response.headers.location!, "latin1").toString()
      const hop = { url: response.url, isPermanent: response.status === 301 || response.status === 308 }
      return from(URL.parse(location, response.url.href), [...hops, hop])
    }
    return from(URL.parse(given.url), given.hops ?? [])
  }

  return {
    send: (request) =>
      Effect.suspend(() => {
        const end = new AbortController()
        return Effect.tryPromise({
          try: () => follow(request, end.signal),
          catch: (cause) => cause instanceof RequestFailed ? cause : failure("unreachable", String(cause))
        }).pipe(
          Effect.timeoutOrElse({
            duration: limits.millisMax,
            orElse: () => Effect.fail(failure("timeout", `no complete response in ${limits.millisMax} ms`))
          }),
          Effect.ensuring(Effect.sync(() => end.abort()))
        )
      })
  }
}
