/** Sends one request, with its token, time limit and retries. */
import createFetchClient from "openapi-fetch"
import { errorOf, isTemporary, RookeryError } from "./RookeryError.ts"
import type { CallOptions, KeyedPath, KeyOptions, Method } from "./Routes.ts"
import * as Tokens from "./Tokens.ts"
import { orAborted, pauseAfter, sleep } from "./Waiting.ts"

export interface ClientOptions {
  /** The address of the server, such as `https://feed.example.org`. */
  url: string
  /** A token, or a function that gets a new signed token from your server. Without one, the client is a visitor. */
  token?: Tokens.TokenSource | undefined
  /** How often a failed request is sent again, where that is safe. Default: 3. */
  retries?: number
  /** The time limit of one attempt. Default: 30 seconds. An upload gets at least 10 minutes. */
  timeoutMillis?: number
  /** How many requests a minute the live lists may send on average, to stay up to date. Default: 30. */
  liveRequestsPerMinute?: number
  /** Headers for every request. */
  headers?: Record<string, string>
  /** Replaces the global `fetch`. */
  fetch?: (request: Request) => Promise<Response>
}

export interface Sent extends CallOptions, KeyOptions {
  readonly path?: object | undefined
  /** Parameters, or a finished query. */
  readonly query?: object | string | undefined
  readonly body?: object | undefined
  readonly retries?: number
}

export interface Received {
  /** The JSON, or the `Response` with its unread body if it is of another type. */
  readonly data: unknown
  readonly headers: Headers
}

export type Send = (method: Method, route: string, sent?: Sent) => Promise<Received>

/** With this header, a server key asks for its app's ids of accounts. */
export const externalIdsHeader = "x-rookery-external-ids"

const uploadMillis = 600_000

/** If the server asks for a longer pause, the request fails, and the caller decides. */
const retryAfterSecondsMax = 60

/** The type check fails if the server has other such routes. */
const keyed: Readonly<Record<string, true>> = {
  "/api/v1/statuses": true,
  "/api/x/app/accounts/{external_id}/notifications": true
} satisfies Record<KeyedPath, true>

/** `crypto.randomUUID` is missing on pages without HTTPS. */
const randomKey = (): string => crypto.getRandomValues(new Uint32Array(4)).join("-")

const hasFile = (body: object = {}): boolean => Object.values(body).some((value) => value instanceof Blob)

/** Rookery takes an object or a list as one part with its JSON. */
const formOf = (body: object = {}): FormData => {
  const form = new FormData()
  for (const [name, value] of Object.entries(body)) {
    if (value === undefined || value === null) continue
    form.append(name, typeof value === "string" || value instanceof Blob ? value : JSON.stringify(value))
  }
  return form
}

/** The server has not begun to handle a request that it refuses with 429, and has not seen one without a token. */
const hadNoEffect = ({ code, status }: RookeryError): boolean => status === 429 || code === "no_token"

type AnyRoutes = Record<string, Record<Method, { responses: Record<200 | 400, { content: { "*/*": unknown } }> }>>

export const make = (options: ClientOptions): Send => {
  const { timeoutMillis = 30_000, url } = options
  const tokens = Tokens.make(options.token, timeoutMillis)
  const fetcher = createFetchClient<AnyRoutes>({ baseUrl: new URL(url).href, headers: options.headers ?? {} })

  /** The time limit covers a JSON body. The body of a stream or a file ends only with the caller's signal. */
  const attempt = async (method: Method, route: string, sent: Sent, headers: object): Promise<Received> => {
    const { body, path, query, signal } = sent
    const limit = new AbortController()
    const cancelled = signal === undefined ? limit.signal : AbortSignal.any([limit.signal, signal])
    const timer = setTimeout(() => limit.abort(), Math.max(timeoutMillis, hasFile(body) ? uploadMillis : 0))
    let isSent = false
    const transmit = (request: Request): Promise<Response> => {
      isSent = true
      return (options.fetch ?? fetch)(request)
    }
    try {
      const { error, response } = await fetcher.request(method, route, {
        params: { path, query: typeof query === "string" ? {} : query },
        ...typeof query === "string" && { querySerializer: () => query },
        body: hasFile(body) ? formOf(body) : body,
        headers,
        fetch: transmit,
        parseAs: "stream",
        signal: cancelled
      } as never)
      if (!response.ok) throw errorOf(response, error)
      const isJson = response.headers.get("content-type")?.startsWith("application/json") === true
      return { data: isJson ? await orAborted(response.json(), cancelled) : response, headers: response.headers }
    } catch (cause) {
      signal?.throwIfAborted()
      // No retry helps with input that cannot be made into a request.
      if (cause instanceof RookeryError || !isSent) throw cause
      if (limit.signal.aborted) throw new RookeryError(`${url} did not respond in time`, { code: "timeout" })
      throw new RookeryError(`The request to ${url} has failed: ${String(cause)}`, { code: "network", cause })
    } finally {
      clearTimeout(timer)
    }
  }

  return async (method, route, sent = {}) => {
    const { retries = options.retries ?? 3, signal } = sent
    const key = method === "post" && keyed[route] ? sent.idempotencyKey || randomKey() : undefined
    const isRepeatable = method === "get" || key !== undefined
    let [failures, hasRenewed] = [0, false]
    while (true) {
      let token: string | undefined
      try {
        token = await orAborted(tokens.get(), signal)
        return await attempt(method, route, sent, { authorization: token && `Bearer ${token}`, "idempotency-key": key })
      } catch (error) {
        if (error instanceof RookeryError && error.status === 401 && tokens.drop(token) && !hasRenewed) {
          hasRenewed = true
          continue
        }
        if (!isTemporary(error) || !(isRepeatable || hadNoEffect(error))) throw error
        if (++failures > retries || (error.retryAfterSeconds ?? 0) > retryAfterSecondsMax) throw error
        await sleep(pauseAfter(failures, error), signal)
      }
    }
  }
}

/**
 * Returns the query of the next page, if there is one. The rest of the link has the server's public address, which
 * need not be the one that this client uses.
 */
export const nextQueryOf = ({ headers }: Received): string | undefined => {
  const link = headers.get("link")?.split("<").find((one) => one.includes('>; rel="next"'))
  return link === undefined ? undefined : new URL(link.slice(0, link.indexOf(">"))).search.slice(1)
}
