/**
 * A small S3 server for tests, with the requests that Rookery uses. It checks the signature (AWS Signature Version 4)
 * and the body hash of every request. It implements the published rules itself, so it also finds errors in the client's
 * library.
 */
import { Effect, type Scope } from "effect"
import { createHash, createHmac, randomUUID } from "node:crypto"
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"

export interface Options {
  readonly bucket: string
  readonly region: string
  readonly accessKeyId: string
  readonly secretAccessKey: string
  /** If set, requests need it. */
  readonly sessionToken?: string
  /** What the key may not do. As at Amazon, a key that may not list gets 403 for a missing object. */
  readonly denied?: ReadonlyArray<"list" | "get" | "put" | "delete">
  /** As with Object Lock, data needs a checksum. */
  readonly isLocked?: boolean
  /** Sees each request first. If it returns true, it has dealt with it. */
  readonly intercept?: (request: IncomingMessage, response: ServerResponse) => boolean
}

interface StoredObject {
  readonly bytes: Buffer
  readonly headers: Readonly<Record<string, string>>
}

export interface TestObjectServer {
  /** `http://127.0.0.1:PORT` */
  readonly endpoint: string
  readonly objects: ReadonlyMap<string, StoredObject>
  /** Makes the next `count` requests fail with 503. */
  readonly failNext: (count: number) => void
  /** Closes the port and all connections. `start` opens it again, with the same objects. */
  readonly stop: Effect.Effect<void>
  readonly start: Effect.Effect<void>
}

const sha256 = (data: string | Buffer): string => createHash("sha256").update(data).digest("hex")
const hmac = (key: string | Buffer, data: string): Buffer => createHmac("sha256", key).update(data).digest()

const credential =
  /^AWS4-HMAC-SHA256 Credential=([^/]+)\/(\d{8})\/([^/]+)\/s3\/aws4_request, ?SignedHeaders=([^,]+), ?Signature=([0-9a-f]{64})$/

/** Computes the correct signature of a request. */
const signatureOf = (request: IncomingMessage, day: string, signed: string, options: Options): string => {
  const url = new URL(request.url!, "http://host")
  const query = [...url.searchParams].map(([name, value]) => `${encodeURIComponent(name)}=${encodeURIComponent(value)}`)
    .sort().join("&")
  const headers = signed.split(";").map((name) =>
    `${name}:${String(request.headers[name] ?? "").trim().replaceAll(/ +/g, " ")}\n`
  ).join("")
  const canonical = [request.method, url.pathname, query, headers, signed, request.headers["x-amz-content-sha256"]]
    .join("\n")
  const scope = `${day}/${options.region}/s3/aws4_request`
  const toSign = ["AWS4-HMAC-SHA256", request.headers["x-amz-date"], scope, sha256(canonical)].join("\n")
  const key = [options.region, "s3", "aws4_request"].reduce<Buffer>(hmac, hmac(`AWS4${options.secretAccessKey}`, day))
  return hmac(key, toSign).toString("hex")
}

/** Checks a request. Returns an error code, or undefined if the request is valid. */
const refusalOf = (request: IncomingMessage, body: Buffer, options: Options): string | undefined => {
  const [, id, day, region, signed, signature] = credential.exec(request.headers.authorization ?? "") ?? []
  if (id !== options.accessKeyId || region !== options.region) return "InvalidAccessKeyId"
  if (!["host", "x-amz-content-sha256", "x-amz-date"].every((name) => signed!.split(";").includes(name))) {
    return "AccessDenied"
  }
  if (request.headers["x-amz-security-token"] !== options.sessionToken) return "ExpiredToken"
  // The signature must cover the body, by its SHA-256 or by its MD5.
  const hashes = [sha256(body), ...signed!.split(";").includes("content-md5") ? ["UNSIGNED-PAYLOAD"] : []]
  if (!hashes.includes(String(request.headers["x-amz-content-sha256"]))) return "XAmzContentSHA256Mismatch"
  return signatureOf(request, day!, signed!, options) === signature ? undefined : "SignatureDoesNotMatch"
}

/** Returns the object's key. The bucket may be in the host name or in the path. */
const keyOf = (request: IncomingMessage, bucket: string): string | undefined => {
  const path = new URL(request.url!, "http://host").pathname
  if (request.headers.host?.startsWith(`${bucket}.`) === true) return path.slice(1)
  return path.startsWith(`/${bucket}/`) ? path.slice(bucket.length + 2) : undefined
}

const refuse = (response: ServerResponse, status: number, code: string): void => {
  response.writeHead(status, { "content-type": "application/xml" }).end(`<Error><Code>${code}</Code></Error>`)
}

const send = (request: IncomingMessage, response: ServerResponse, { bytes, headers }: StoredObject): void => {
  const range = /^bytes=(\d*)-(\d*)$/.exec(request.headers.range ?? "")
  if (range === null) return void response.writeHead(200, { ...headers, "content-length": bytes.length }).end(bytes)
  const start = range[1] === "" ? Math.max(0, bytes.length - Number(range[2])) : Number(range[1])
  const end = Math.min(bytes.length - 1, range[1] === "" || range[2] === "" ? Infinity : Number(range[2]))
  if (start >= bytes.length) return refuse(response, 416, "InvalidRange")
  const part = bytes.subarray(start, end + 1)
  const where = { "content-length": part.length, "content-range": `bytes ${start}-${end}/${bytes.length}` }
  response.writeHead(206, { ...headers, ...where }).end(part)
}

/** Small, so that tests need several pages. */
const pageSize = 2

const queryOf = (request: IncomingMessage): URLSearchParams => new URL(request.url!, "http://host").searchParams

const sendList = (
  request: IncomingMessage,
  response: ServerResponse,
  objects: ReadonlyMap<string, StoredObject>
): void => {
  const query = queryOf(request)
  const [after, prefix] = [atob(query.get("continuation-token") ?? ""), query.get("prefix") ?? ""]
  const isListed = (key: string) =>
    key.startsWith(prefix) && !(query.has("delimiter") && key.includes("/", prefix.length))
  const keys = [...objects.keys()].filter((key) => key > after && isListed(key)).sort()
  const contents = keys.slice(0, pageSize).map((key) =>
    `<Contents><Key>${key}</Key><Size>${objects.get(key)!.bytes.length}</Size></Contents>`
  )
  const next = keys.length > pageSize
    ? `<NextContinuationToken>${btoa(keys[pageSize - 1]!)}</NextContinuationToken>`
    : ""
  response.writeHead(200, { "content-type": "application/xml" }).end(
    `<ListBucketResult><IsTruncated>${next !== ""}</IsTruncated>${next}${contents.join("")}</ListBucketResult>`
  )
}

const bodyOf = async (request: IncomingMessage): Promise<Buffer> => {
  const chunks: Array<Buffer> = []
  for await (const chunk of request) chunks.push(chunk as Buffer)
  return Buffer.concat(chunks)
}

/** The unfinished multipart uploads by their ids. */
type Uploads = Map<string, { readonly key: string; readonly parts: Array<Buffer> }>

const answerUpload = (
  { body, key, request }: { readonly request: IncomingMessage; readonly key: string; readonly body: Buffer },
  response: ServerResponse,
  objects: Map<string, StoredObject>,
  uploads: Uploads
): void => {
  const query = queryOf(request)
  const answer = (root: string, content: string) => void response.end(`<${root}>${content}</${root}>`)
  if (request.method === "GET") {
    const all = Array.from(uploads, ([id, one]) => `<Upload><Key>${one.key}</Key><UploadId>${id}</UploadId></Upload>`)
    return answer("ListMultipartUploadsResult", all.join(""))
  }
  const id = query.get("uploadId") ?? randomUUID()
  if (query.has("uploads")) {
    uploads.set(id, { key, parts: [] })
    return answer("InitiateMultipartUploadResult", `<UploadId>${id}</UploadId>`)
  }
  const parts = uploads.get(id)?.parts
  if (parts === undefined) return refuse(response, 404, "NoSuchUpload")
  if (request.method === "PUT") {
    parts[Number(query.get("partNumber")) - 1] = body
    return void response.writeHead(200, { etag: `"${sha256(body)}"` }).end()
  }
  uploads.delete(id)
  if (request.method === "DELETE") return void response.writeHead(204).end()
  objects.set(key, { bytes: Buffer.concat(parts), headers: {} })
  answer("CompleteMultipartUploadResult", `<Key>${key}</Key>`)
}

const storedHeaders = ["content-type", "cache-control"] as const

const makeHandler =
  (options: Options, objects: Map<string, StoredObject>, uploads: Uploads, failing: { count: number }) =>
  async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const body = await bodyOf(request)
    if (options.intercept?.(request, response) === true) return
    if (failing.count > 0) {
      failing.count--
      return refuse(response, 503, "SlowDown")
    }
    const refusal = refusalOf(request, body, options)
    if (refusal !== undefined) return refuse(response, 403, refusal)
    const key = keyOf(request, options.bucket)
    if (key === undefined) return refuse(response, 404, "NoSuchBucket")
    const action = key === "" ? "list" : request.method!.toLowerCase()
    const isHidden = (denied: string) => denied === "list" && action === "get" && !objects.has(key)
    if (options.denied?.some((denied) => denied === action || isHidden(denied)) === true) {
      return refuse(response, 403, "AccessDenied")
    }
    // As stores do that lack Amazon's newer checksums.
    if (Object.keys(request.headers).some((name) => name.includes("checksum") || name === "x-amz-trailer")) {
      return refuse(response, 501, "NotImplemented")
    }
    const md5 = request.headers["content-md5"]
    if (md5 === undefined && request.method === "PUT" && options.isLocked === true) {
      return refuse(response, 400, "InvalidRequest")
    }
    if (md5 !== undefined && md5 !== createHash("md5").update(body).digest("base64")) {
      return refuse(response, 400, "BadDigest")
    }
    if (queryOf(request).has("uploads") || queryOf(request).has("uploadId")) {
      return answerUpload({ request, key, body }, response, objects, uploads)
    }
    if (request.method === "PUT") {
      if (request.headers["content-length"] === undefined) return refuse(response, 411, "MissingContentLength")
      const headers = Object.fromEntries(storedHeaders.map((name) => [name, request.headers[name] ?? ""]))
      objects.set(key, { bytes: body, headers })
      return void response.writeHead(200).end()
    }
    if (request.method === "DELETE") {
      objects.delete(key)
      return void response.writeHead(204).end()
    }
    if (key === "") return sendList(request, response, objects)
    const found = objects.get(key)
    return found === undefined ? refuse(response, 404, "NoSuchKey") : send(request, response, found)
  }

const listen = (server: Server, port = 0) =>
  Effect.callback<void>((resume) => void server.listen(port, "127.0.0.1", () => resume(Effect.void)))

const close = (server: Server) =>
  Effect.callback<void>((resume) => {
    server.close(() => resume(Effect.void))
    server.closeAllConnections()
  })

/** Starts the server. It stops when the scope closes. Later changes of `options` take effect. */
export const make = (options: Options): Effect.Effect<TestObjectServer, never, Scope.Scope> =>
  Effect.gen(function*() {
    const objects = new Map<string, StoredObject>()
    const failing = { count: 0 }
    const handle = makeHandler(options, objects, new Map(), failing)
    const server = createServer((request, response) => void handle(request, response))
    yield* Effect.acquireRelease(listen(server), () => close(server))
    const { port } = server.address() as AddressInfo
    return {
      endpoint: `http://127.0.0.1:${port}`,
      objects,
      failNext: (count) => void (failing.count = count),
      stop: close(server),
      start: listen(server, port)
    }
  })
