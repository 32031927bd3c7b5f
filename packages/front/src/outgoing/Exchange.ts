/** Sends one HTTP request to addresses that were checked, on a connection of its own. It resolves no host name. */
import { Data } from "effect"
import type { IncomingHttpHeaders } from "node:http"
import { isIP, type LookupFunction } from "node:net"
import type * as Undici from "undici"
import { hostOf } from "./AddressRule.ts"

/**
 * `forbidden`: the URL or its address is not allowed. `busy`: its host has had its share of requests, and nothing was
 * sent. `unreachable`: DNS, the connection, TLS or HTTP failed.
 */
export class RequestFailed extends Data.TaggedError("RequestFailed")<{
  readonly reason: "forbidden" | "busy" | "unreachable" | "timeout" | "tooLarge" | "tooManyRedirects"
  readonly message: string
}> {}

export interface Head {
  readonly status: number
  /** Of a header that is repeated, the first value. */
  readonly headers: IncomingHttpHeaders
}

export interface Request {
  readonly url: string
  /** Default: GET. */
  readonly method?: "GET" | "POST"
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: Uint8Array
  /** The most bytes of the response's body, after decompression. */
  readonly bytesMax: number
  /** Whether a longer body is cut. Otherwise the request fails. */
  readonly cutsBody?: boolean
  /** If it returns false, the body is not read, and is empty. */
  readonly wantsBody?: (head: Head) => boolean
}

export interface Response extends Head {
  /** After redirects. */
  readonly url: URL
  readonly body: Buffer
}

export interface Destination {
  readonly url: URL
  /** At least one. */
  readonly addresses: ReadonlyArray<string>
  readonly proxy: URL | undefined
}

/** Security policies and cookies of large sites exceed Node's 16 kB. The rest is room for the status line. */
const headerBytesMax = 65 * 1024

/** Room for the bytes that undici reads ahead of us, in a body that is cut. */
const readAheadBytes = 256 * 1024

/** Returns the dispatcher for one request, and the origin that it must connect to. */
const routeOf = (undici: typeof Undici, to: Destination, maxResponseSize: number, signal: AbortSignal) => {
  const { addresses, proxy, url } = to
  const options = { maxResponseSize, maxHeaderSize: headerBytesMax, allowH2: false }
  // The caller limits the time.
  const connect = { signal, timeout: 0, allowH2: false }
  if (proxy === undefined) {
    // Node tries the addresses in turn. It calls `lookup` only for a name; a literal host is the checked address.
    const all = addresses.map((address) => ({ address, family: isIP(address) }))
    const lookup: LookupFunction = (_name, _options, answer) => void setImmediate(answer, null, all)
    const dispatcher = new undici.Client(url.origin, {
      ...options,
      connect: { ...connect, lookup, autoSelectFamily: true }
    })
    return { dispatcher, origin: url.origin }
  }
  const toProxy = undici.buildConnector(connect)
  const dispatcher = new undici.ProxyAgent({
    ...options,
    uri: proxy.href,
    proxyTunnel: true,
    requestTls: { ...connect, servername: isIP(hostOf(url)) === 0 ? url.hostname : "" },
    // ProxyAgent would send a proxy's IP address as the name for TLS, which Node deprecates.
    clientFactory: (origin) =>
      new undici.Client(origin, { connect: (target, done) => toProxy({ ...target, servername: "" }, done) })
  })
  // The proxy gets the address instead of the name, so that it cannot resolve the name to another one.
  const address = isIP(addresses[0]!) === 6 ? `[${addresses[0]}]` : addresses[0]
  return { dispatcher, origin: new URL(`${url.protocol}//${address}:${url.port}`).origin }
}

const bodyOf = async (body: AsyncIterable<Buffer>, { bytesMax, cutsBody }: Request): Promise<Buffer> => {
  const tooLarge = new RequestFailed({ reason: "tooLarge", message: `the response has more than ${bytesMax} bytes` })
  const chunks: Array<Buffer> = []
  let size = 0
  try {
    for await (const chunk of body) {
      chunks.push(chunk)
      size += chunk.length
      if (size <= bytesMax) continue
      if (cutsBody === true) return Buffer.concat(chunks, bytesMax)
      throw tooLarge
    }
  } catch (cause) {
    throw (cause as NodeJS.ErrnoException).code === "UND_ERR_RES_EXCEEDED_MAX_SIZE" ? tooLarge : cause
  }
  return Buffer.concat(chunks)
}

/** The connection is closed when `signal` aborts. The caller must see to that, also after a success. */
export const exchange = async (to: Destination, request: Request, signal: AbortSignal): Promise<Response> => {
  // Only a process that sends a request pays the time and memory for the library.
  const undici = await import("undici")
  signal.throwIfAborted()
  const { url } = to
  // Compressed data can go on for ever without yielding a byte, so each layer of compression has a limit too.
  const maxSize = 2 * request.bytesMax + (request.cutsBody === true ? readAheadBytes : 1_024)
  const { dispatcher, origin } = routeOf(undici, to, maxSize, signal)
  signal.addEventListener("abort", () => void dispatcher.destroy())
  const decompress = undici.interceptors.decompress({ maxSize, skipErrorResponses: false })
  const { body, headers, statusCode: status } = await dispatcher.compose(decompress).request({
    origin,
    method: request.method ?? "GET",
    path: url.pathname + url.search,
    headers: { "accept-encoding": "gzip, br", ...request.headers, host: url.host },
    body: request.body ?? null,
    reset: true,
    signal
  })
  const firstValues = Object.entries(headers).map(([name, value]) => [name, Array.isArray(value) ? value[0] : value])
  const head: Head = { status, headers: Object.fromEntries(firstValues) }
  return { ...head, url, body: request.wantsBody?.(head) === false ? Buffer.alloc(0) : await bodyOf(body, request) }
}
