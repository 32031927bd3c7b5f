/** Sends requests to an S3-compatible store, signed by `aws4fetch`, with time limits and retries. */
import * as Breaker from "@rookery/observe/Breaker"
import { AwsClient } from "aws4fetch"
import { Effect, Schedule } from "effect"
import { createHash } from "node:crypto"
import { createReadStream } from "node:fs"
import { isIP } from "node:net"
import { StoreError } from "../StoreError.ts"
import * as Credentials from "./Credentials.ts"
import { textOf } from "./Xml.ts"

interface Bucket {
  /** URL without the bucket and without a slash at the end, such as `https://s3.eu-central-1.amazonaws.com`. */
  readonly endpoint: string
  readonly bucket: string
  readonly region: string
  /** Whether the bucket is part of the path. If false, the bucket is part of the host name where possible. */
  readonly pathStyle: boolean
}

export type Settings = Bucket & Credentials.Source

/** Timeouts in milliseconds: until the response headers of one request arrive, and for the whole operation. */
const attemptMillisMax = 10_000
export const operationMillisMax = 30_000
/** The timeout of an upload grows by the file's transfer time at this speed. */
const slowestBytesPerMilli = 1_000
const retriesMax = 2
const backoff = Schedule.jittered(Schedule.exponential("100 millis"))

/** Maximum number of characters to keep of the store's error message. */
const reasonMax = 300

/** The store's response to a failed request. Both fields are undefined if there was no response. */
export interface Refusal {
  readonly status?: number
  /** Such as `NoSuchKey`. The status alone does not tell a missing key from a missing bucket or a wrong endpoint. */
  readonly code?: string | undefined
}

/** A failed request. `shouldRetry` decides the client's own quick retries; `withRetries` uses `isTransient`. */
class S3Failure extends Error {
  readonly shouldRetry: boolean
  readonly refusal: Refusal
  constructor(reason: string, shouldRetry: boolean, details: { cause?: unknown; refusal?: Refusal } = {}) {
    super(reason, { cause: details.cause })
    this.shouldRetry = shouldRetry
    this.refusal = details.refusal ?? {}
  }
}

export const refusalOf = ({ cause }: StoreError): Refusal => cause instanceof S3Failure ? cause.refusal : {}

/** Error codes that are retryable with any status: the store is busy, or the request was damaged in transit. */
const transientCodes = new Set([
  "BadDigest",
  "ConditionalRequestConflict",
  "IncompleteBody",
  "InternalError",
  "OperationAborted",
  "PriorRequestNotComplete",
  "RequestLimitExceeded",
  "RequestThrottled",
  "RequestTimeout",
  "ServiceUnavailable",
  "SlowDown",
  "Throttling",
  "XAmzContentSHA256Mismatch"
])

const isTransientRefusal = ({ code = "", status = 500 }: Refusal): boolean =>
  (status >= 500 && status !== 501) || status === 408 || status === 429 || transientCodes.has(code)

/** Whether a retry may succeed: the store gave no response, or a retryable error. */
export const isTransient = (error: StoreError): boolean =>
  error.cause instanceof Breaker.BreakerOpen ||
  (error.cause instanceof S3Failure && isTransientRefusal(error.cause.refusal))

/** Retries transient errors for half a minute, so that a short outage does not fail a long backup. */
export const withRetries = <A, R>(request: Effect.Effect<A, StoreError, R>): Effect.Effect<A, StoreError, R> =>
  Effect.retry(request, { while: isTransient, times: 5, schedule: Schedule.exponential("1 second") })

/** The retryable error for a truncated response body. */
export const truncatedResponse = (operation: string, cause?: unknown): StoreError =>
  new StoreError({ operation, cause: new S3Failure("the answer of the object store is incomplete", true, { cause }) })

/** Keeps only `Code` and `Message` of an XML error. Other elements may echo the request's session token. */
const parseFailure = (text: string, method: string, status: number, canRenewCredentials = false): S3Failure => {
  const refusal = { status, code: textOf(text, "Code") }
  const message = refusal.code === undefined ? text : `${refusal.code}: ${textOf(text, "Message") ?? ""}`
  const reason = `${method} failed with status ${status}: ${message.slice(0, reasonMax)}`
  return new S3Failure(reason, isTransientRefusal(refusal) || canRenewCredentials, { refusal })
}

/** A file that is sent piece by piece. */
export interface FileBody {
  readonly path: string
  readonly size: number
  readonly sha256: string
  /** In base64. */
  readonly md5?: string
}

/** Hashes a file before the upload, since the signature covers the hash. */
export const fileBody = (operation: string, path: string): Effect.Effect<FileBody, StoreError> =>
  Effect.tryPromise({
    try: async (signal) => {
      const hash = createHash("sha256")
      const md5 = createHash("md5")
      const file = createReadStream(path, { signal })
      for await (const piece of file) {
        hash.update(piece)
        md5.update(piece)
      }
      return { path, size: file.bytesRead, sha256: hash.digest("hex"), md5: md5.digest("base64") }
    },
    catch: (cause) => new StoreError({ operation, cause })
  })

interface S3Request {
  readonly method: "GET" | "PUT" | "POST" | "DELETE"
  /** The key of an object, or a query about the bucket. */
  readonly key: string
  readonly headers?: Record<string, string>
  readonly body?: Uint8Array<ArrayBuffer> | FileBody
  /** Added to the time limits. */
  readonly moreMillis?: number
}

/** Sends a signed request, and fails unless the status means success. The caller must read or discard the body. */
export type S3Client = (operation: string, request: S3Request) => Effect.Effect<Response, StoreError>

/** Returns the URL of the bucket. */
export const urlOf = ({ bucket, endpoint, pathStyle }: Bucket): string => {
  const { host, hostname, protocol } = new URL(endpoint)
  const isAddress = isIP(hostname) !== 0 || hostname.startsWith("[")
  // Amazon's wildcard certificates do not match a bucket name with dots.
  const lacksCertificate = bucket.includes(".") && hostname.endsWith(".amazonaws.com")
  return pathStyle || isAddress || lacksCertificate ? `${endpoint}/${bucket}` : `${protocol}//${bucket}.${host}`
}

const sha256 = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex")

/** A bucket with Object Lock refuses data without a checksum. MD5 is the checksum that all stores support. */
const checksumOf = (body: S3Request["body"]): Record<string, string> => {
  const md5 = body === undefined || "path" in body ? body?.md5 : createHash("md5").update(body).digest("base64")
  return md5 === undefined ? {} : { "content-md5": md5 }
}

/** Returns the options of `fetch` that send a body. `signal` closes the body's file. */
const fetchOptionsOf = ({ body, headers: given }: S3Request, signal: AbortSignal): RequestInit => {
  const headers = { ...given, ...checksumOf(body) }
  if (body === undefined || !("path" in body)) {
    const hash = { "x-amz-content-sha256": sha256(body ?? new Uint8Array()) }
    return { headers: { ...headers, ...hash }, ...(body === undefined ? {} : { body }) }
  }
  return {
    headers: { ...headers, "x-amz-content-sha256": body.sha256, "content-length": String(body.size) },
    // A failure of the file reaches `fetch` through the iterator.
    body: ReadableStream.from(createReadStream(body.path, { signal }).on("error", () => {})),
    duplex: "half",
    // Otherwise `fetch` keeps a copy of the whole body, in case of a redirect.
    redirect: "error"
  }
}

const extraMillis = ({ body, moreMillis = 0 }: S3Request): number =>
  moreMillis + (body !== undefined && "path" in body ? body.size / slowestBytesPerMilli : 0)

/** Error codes for temporary credentials that have expired or were revoked. */
const expiredCredentialCodes = new Set(["ExpiredToken", "InvalidToken", "TokenRefreshRequired", "InvalidAccessKeyId"])

const sender = (settings: Settings) => {
  const base = urlOf(settings)
  const credentials = Credentials.make(settings)
  // An `AwsClient` caches derived signing keys, so reuse the signer while the credentials last.
  const signers = new WeakMap<Credentials.Credentials, AwsClient>()
  return async (request: S3Request, signal: AbortSignal): Promise<Response> => {
    const { key, method } = request
    const current = await credentials.get()
    const signer = signers.get(current) ??
      new AwsClient({ ...current, region: settings.region, service: "s3", retries: 0 })
    signers.set(current, signer)
    const ended = new AbortController()
    const response = await signer.fetch(`${base}/${key}`, { method, signal, ...fetchOptionsOf(request, ended.signal) })
      .finally(() => ended.abort())
    if (response.ok) return response
    const text = await response.text()
    const code = textOf(text, "Code")
    const canRenewCredentials = code !== undefined && expiredCredentialCodes.has(code) && credentials.discard(current)
    throw parseFailure(text, method, response.status, canRenewCredentials)
  }
}

/** `dependency` names the circuit breaker in the metrics. */
export const makeClient = (settings: Settings, dependency = "media"): S3Client => {
  const send = sender(settings)
  const breaker = Breaker.make(dependency)
  return (operation, request) =>
    Effect.tryPromise({
      try: (signal) => send(request, signal),
      catch: (cause) =>
        cause instanceof S3Failure ? cause : new S3Failure("the object store did not answer", true, { cause })
    }).pipe(
      Effect.timeoutOrElse({
        duration: attemptMillisMax + extraMillis(request),
        orElse: () => Effect.fail(new S3Failure("the object store took too long", true))
      }),
      // A refusal such as "no such key" shows that the store works. So the refusal passes through the breaker wrapped
      // as a success, and `flatten` unwraps it.
      Effect.map(Effect.succeed),
      Effect.catchIf((failure) => !failure.shouldRetry, (failure) => Effect.succeed(Effect.fail(failure))),
      (attempt) =>
        Effect.flatten(breaker.guard<Effect.Effect<Response, S3Failure>, S3Failure, never>(attempt, () => true)),
      Effect.retry({
        while: (failure) => failure instanceof S3Failure && failure.shouldRetry,
        times: retriesMax,
        schedule: backoff
      }),
      Effect.timeoutOrElse({
        duration: operationMillisMax + extraMillis(request),
        orElse: () => Effect.fail(new S3Failure("the object store took too long", false))
      }),
      Effect.mapError((cause) => new StoreError({ operation, cause }))
    )
}

/** Sends a request, and reads the whole response. */
export const requestText = (s3: S3Client, operation: string, request: S3Request): Effect.Effect<string, StoreError> =>
  Effect.flatMap(s3(operation, request), (response) =>
    Effect.tryPromise(() => response.text()).pipe(
      Effect.timeout(operationMillisMax + extraMillis(request)),
      Effect.mapError((cause) => truncatedResponse(operation, cause))
    ))

/**
 * Like {@link requestText}, and fails unless the response is a complete XML document with this root. A store may send the
 * status 200 before the work is done, and then an error.
 */
export const requestXml = (
  s3: S3Client,
  operation: string,
  request: S3Request,
  root: string
): Effect.Effect<string, StoreError> =>
  Effect.flatMap(requestText(s3, operation, request), (text) => {
    if (text.includes("<Error")) return new StoreError({ operation, cause: parseFailure(text, request.method, 200) })
    const isWhole = text.includes(`</${root}>`) || (text.includes(`<${root}`) && text.trimEnd().endsWith("/>"))
    return isWhole ? Effect.succeed(text) : truncatedResponse(operation)
  })

/** Cancels an unused response body, so that the connection can be used again. */
export const discard = (response: Response): Effect.Effect<void> =>
  Effect.promise(() => response.body?.cancel() ?? Promise.resolve())

/** Deletes an object. A missing object is no error, but a missing bucket is. */
export const remove = (s3: S3Client, operation: string, key: string): Effect.Effect<void, StoreError> =>
  s3(operation, { method: "DELETE", key }).pipe(
    Effect.flatMap(discard),
    Effect.catchIf((error) => refusalOf(error).code === "NoSuchKey", () => Effect.void)
  )
