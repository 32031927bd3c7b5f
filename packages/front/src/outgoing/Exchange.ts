/**
 * Sends one HTTP request to another site. It uses Node's `http`, because `fetch` and undici fail on a `100 Continue`
 * that they did not ask for.
 */
import { Data } from "effect"
import * as http from "node:http"
import * as https from "node:https"
import { isIP } from "node:net"
import { addAbortSignal, pipeline, type Transform } from "node:stream"
import * as tls from "node:tls"
import { urlToHttpOptions } from "node:url"
import { createBrotliDecompress, createUnzip, createZstdDecompress } from "node:zlib"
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
  readonly headers: http.IncomingHttpHeaders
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

/** Room for the bytes that a decoder reads ahead of us, in a body that is cut. */
const readAheadBytes = 256 * 1024

const decoders: ReadonlyMap<string, () => Transform> = new Map<string, () => Transform>([
  ["gzip", createUnzip],
  ["x-gzip", createUnzip],
  ["deflate", createUnzip],
  ["br", createBrotliDecompress],
  ["zstd", createZstdDecompress]
])

/** Each layer of compression takes the memory of a decoder. */
const layersMax = 5

/** Passes the chunks on, and fails after the one that exceeds `bytesMax`. */
async function* limited(chunks: AsyncIterable<Buffer>, bytesMax: number, tooLarge: RequestFailed) {
  let size = 0
  for await (const chunk of chunks) {
    yield chunk
    if ((size += chunk.length) > bytesMax) throw tooLarge
  }
}

const bodyOf = async (response: http.IncomingMessage, { bytesMax, cutsBody }: Request): Promise<Buffer> => {
  const tooLarge = new RequestFailed({ reason: "tooLarge", message: `the response has more than ${bytesMax} bytes` })
  const codings = response.headers["content-encoding"]?.toLowerCase().split(",") ?? []
  const layers = codings.flatMap((coding) => decoders.get(coding.trim()) ?? [])
  if (layers.length > layersMax) throw new Error(`the response is compressed more than ${layersMax} times`)
  // Compressed data can go on for ever without yielding a byte, so each layer has a limit too.
  const packedMax = 2 * bytesMax + (cutsBody === true ? readAheadBytes : 1_024)
  // An error destroys the decoder, and so reaches the loop below.
  const body = layers.reduceRight<AsyncIterable<Buffer>>(
    (packed, makeDecoder) => pipeline(limited(packed, packedMax, tooLarge), makeDecoder(), () => {}),
    response
  )
  const chunks: Array<Buffer> = []
  let size = 0
  for await (const chunk of body) {
    chunks.push(chunk)
    size += chunk.length
    if (size <= bytesMax) continue
    if (cutsBody === true) return Buffer.concat(chunks, bytesMax)
    throw tooLarge
  }
  return Buffer.concat(chunks)
}

/** TLS names no IP address. */
const servernameOf = (url: URL): string => isIP(hostOf(url)) === 0 ? url.hostname : ""

/** Returns the final response, whose body is not read yet. */
const respond = (url: URL, options: https.RequestOptions, body?: Uint8Array): Promise<http.IncomingMessage> =>
  new Promise((resolve, reject) => {
    const request = (url.protocol === "https:" ? https : http).request(url, {
      ...options,
      maxHeaderSize: headerBytesMax
    })
    // The bytes are limit enough. Node would drop the later headers without a word.
    request.maxHeadersCount = 0
    request.on("response", resolve).on("connect", resolve).on("error", reject)
    request.on("close", () => reject(new Error("the connection closed"))).end(body)
  })

/** Node tries the addresses in turn. It calls `lookup` only for a name; a literal host is the checked address. */
const direct = ({ addresses }: Destination): https.RequestOptions & { readonly autoSelectFamily: true } => {
  const all = addresses.map((address) => ({ address, family: isIP(address) }))
  return { agent: false, autoSelectFamily: true, lookup: (_name, _options, done) => void setImmediate(done, null, all) }
}

/** The proxy gets the address instead of the name, so that it cannot resolve the name to another one. */
const tunnel = async (
  proxy: URL,
  { addresses, url }: Destination,
  signal: AbortSignal
): Promise<https.RequestOptions> => {
  const isSecure = url.protocol === "https:"
  const path = `${isIP(addresses[0]!) === 6 ? `[${addresses[0]}]` : addresses[0]}:${url.port || (isSecure ? 443 : 80)}`
  const { auth } = urlToHttpOptions(proxy)
  const headers = { host: path, ...auth && { "proxy-authorization": `Basic ${Buffer.from(auth).toString("base64")}` } }
  const options = { method: "CONNECT", path, headers, agent: false, servername: servernameOf(proxy), signal }
  const { socket, statusCode } = await respond(new URL(proxy.origin), options)
  addAbortSignal(signal, socket)
  if (statusCode !== 200) throw new Error(`the proxy answered ${statusCode}`)
  const secured = () => tls.connect({ socket, host: hostOf(url), servername: servernameOf(url) })
  return { createConnection: isSecure ? secured : () => socket }
}

/** Sends a request without any check of its address. `connection` can say how to reach the host. */
export const send = async (
  request: Request,
  signal: AbortSignal,
  connection: https.RequestOptions = {}
): Promise<Response> => {
  const url = new URL(request.url)
  const headers = { "accept-encoding": "gzip, br", ...request.headers, host: url.host }
  const response = await respond(url, { ...connection, method: request.method, headers, signal }, request.body)
  const firstValues = Object.entries(response.headersDistinct).map(([name, values]) => [name, values![0]])
  const head: Head = { status: response.statusCode!, headers: Object.fromEntries(firstValues) }
  // These statuses have no body, even if they name its compression.
  const isEmpty = head.status === 204 || head.status === 304 || request.wantsBody?.(head) === false
  return { ...head, url, body: isEmpty ? Buffer.alloc(0) : await bodyOf(response, request) }
}

/**
 * Sends a request to addresses that were checked, on a connection of its own. It resolves no host name. The connection
 * is closed when `signal` aborts. The caller must see to that, also after a success.
 */
export const exchange = async (to: Destination, request: Request, signal: AbortSignal): Promise<Response> =>
  send(
    { ...request, url: to.url.href },
    signal,
    to.proxy === undefined ? direct(to) : await tunnel(to.proxy, to, signal)
  )
