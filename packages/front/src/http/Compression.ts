/** Compresses pages, and the answers of the API that Compressible.ts allows. */
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import { Array as Arrays, Effect } from "effect"
import Negotiator from "negotiator"
import { promisify } from "node:util"
import { brotliCompressSync, constants, gzip, gzipSync, zstdCompressSync } from "node:zlib"
import type { Answer } from "./Answer.ts"
import * as BufferPool from "./BufferPool.ts"
import * as Compressible from "./Compressible.ts"
import type { Request, Route } from "./Route.ts"
import * as Vary from "./Vary.ts"

type Asking = Pick<Request, "headers">

const compress = promisify(gzip)

/** Smaller answers fit into one packet anyway. */
const bytesMin = 1_400

/** A larger answer of the API could keep all other requests waiting for over 10 ms. */
const bytesMax = 512 * 1024

const varying = "Accept-Encoding"
const vary = ["vary", varying]

const fastest = {
  zstd: { info: true, params: { [constants.ZSTD_c_compressionLevel]: 1 } },
  br: { info: true, params: { [constants.BROTLI_PARAM_QUALITY]: 0, [constants.BROTLI_PARAM_LGWIN]: 18 } },
  gzip: { info: true, level: constants.Z_BEST_SPEED }
}

/**
 * Returns the bytes of a result of zlib with the option `info`. Only a major collection frees a zlib engine, which
 * would keep its output buffer of 16 kB until then: a megabyte a second at the peak of a large server. The field is not
 * part of Node's documented interface; without it, this only returns the bytes.
 */
const outputOf = (result: unknown): Uint8Array => {
  const { buffer, engine } = result as { readonly buffer: Buffer; readonly engine: Record<string, unknown> }
  engine["_outBuffer"] = undefined
  return buffer
}

/**
 * All three make a page of posts about equally small, but gzip takes more than twice as long. They run on this thread:
 * handing a page to another one costs more CPU time than compressing it.
 */
const encoders = {
  zstd: (body: Answer["body"]): Uint8Array => outputOf(zstdCompressSync(body, fastest.zstd)),
  br: (body: Answer["body"]): Uint8Array => outputOf(brotliCompressSync(body, fastest.br)),
  gzip: (body: Answer["body"]): Uint8Array => outputOf(gzipSync(body, fastest.gzip))
}

const cheapestFirst = ["zstd", "br", "gzip"] as const

/**
 * Returns those of `offered` that the client accepts, its favourites first. `*` stands only for gzip, since a client
 * that sends it may be older than the others.
 */
export const accepted = <Name extends string>(request: Asking, offered: ReadonlyArray<Name>): Array<Name> => {
  const header = request.headers["accept-encoding"]?.toLowerCase()
  if (header === undefined) return []
  const preferred = [...offered.filter((name) => name === "gzip" || header.includes(name)), "identity"]
  // @ts-expect-error The published types lack the options of version 1.
  const ranked = new Negotiator(request).encodings(preferred, { preferred })
  return Arrays.takeWhile(ranked, (name) => name !== "identity") as Array<Name>
}

export const acceptsGzip = (request: Asking): boolean => accepted(request, ["gzip"]).length > 0

type Source = Pick<Answer, "body">

const compressed = new WeakMap<Source, Promise<Uint8Array>>()

const compressOnce = (source: Source): Promise<Uint8Array> =>
  compressed.get(source) ?? compressed.set(source, compress(source.body, fastest.gzip).then(outputOf)).get(source)!

/**
 * Compresses the body with gzip if the client accepts it. It uses another thread. Answers that have their body from the
 * same `source` share the result.
 */
export const gzipped = (request: Asking, answer: Answer, source: Source = answer): Effect.Effect<Answer> => {
  const headers = [...(answer.headers ?? []), ...vary]
  if (!acceptsGzip(request) || answer.body.length < bytesMin) return Effect.succeed({ ...answer, headers })
  return Effect.map(Effect.promise(() => compressOnce(source)), (body) => ({
    ...answer,
    body,
    headers: [...headers, "content-encoding", "gzip"]
  }))
}

/** A strong tag promises the same bytes. A 304 does not tell what they would be, so all who accept an encoding get a weak one. */
const withWeakTag = (headers: ReadonlyArray<string>): ReadonlyArray<string> =>
  headers.map((value, at) => at % 2 === 1 && headers[at - 1] === "etag" && value[0] === '"' ? `W/${value}` : value)

const isWorthIt = ({ body, status, stream }: Answer): boolean =>
  status === 200 && stream === undefined && body.length >= bytesMin && body.length <= bytesMax

/** Nearly all clients send one of a few `Accept-Encoding` headers. */
const knownHeadersMax = 64

/** Returns a function that turns a route's answer into what the client gets. While `isBusy`, it saves the CPU time. */
export const forApi = (isOn: boolean, isBusy: () => boolean) => {
  const routes = new Map<Route, boolean>()
  const takes = (route: Route): boolean =>
    routes.get(route) ?? routes.set(route, Compressible.isRoute(route)).get(route)!
  const byHeader = new Map<string | undefined, ReadonlyArray<keyof typeof encoders>>()
  const encodingFor = (request: Asking): keyof typeof encoders | undefined => {
    const header = request.headers["accept-encoding"]
    if (!byHeader.has(header)) RecentKeys.put(byHeader, header, accepted(request, cheapestFirst), knownHeadersMax)
    return byHeader.get(header)![0]
  }
  return (route: Route, request: Asking, answer: Answer): Answer => {
    // The datacenter that has answered a forwarded request has chosen already.
    if (!isOn || !takes(route) || Vary.names(answer.headers, varying)) return answer
    const encoding = encodingFor(request)
    const own = encoding === undefined ? answer.headers : answer.headers && withWeakTag(answer.headers)
    const headers = own === undefined ? vary : [...own, ...vary]
    if (encoding === undefined || !isWorthIt(answer) || isBusy() || Compressible.hasTicket(answer.body)) {
      return { ...answer, headers }
    }
    const body = encoders[encoding](answer.body)
    if (body.length >= Buffer.byteLength(answer.body)) return { ...answer, headers }
    if (answer.isPooled === true && typeof answer.body !== "string") BufferPool.release(answer.body)
    return { ...answer, body, isPooled: false, headers: [...headers, "content-encoding", encoding] }
  }
}
