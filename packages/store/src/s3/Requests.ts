/** Sends requests to an S3-compatible store through Amazon's SDK, with time limits, retries and a circuit breaker. */
import type * as Sdk from "@aws-sdk/client-s3"
import * as Breaker from "@rookery/observe/Breaker"
import { Effect, Schedule } from "effect"
import type { IncomingMessage } from "node:http"
import { isIP } from "node:net"
import { StoreError } from "../StoreError.ts"
import * as Credentials from "./Credentials.ts"
import * as Dates from "./Dates.ts"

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
const silenceMillisMax = 300_000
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

/** Error codes that are never retryable. If one follows the status 200, the SDK reports the status 503. */
const finalCodes = new Set(["EntityTooSmall", "InvalidPart", "InvalidPartOrder", "NoSuchUpload"])

const isTransientRefusal = ({ code = "", status = 500 }: Refusal): boolean =>
  !finalCodes.has(code) &&
  ((status >= 500 && status !== 501) || status === 408 || status === 429 || transientCodes.has(code))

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

type Name =
  | `${"Get" | "Put" | "Delete"}Object`
  | `${"Create" | "Complete" | "Abort"}MultipartUpload`
  | "CreateBucket"
  | "ListMultipartUploads"
  | "ListObjectsV2"
  | "UploadPart"
type Command<N extends Name> = InstanceType<(typeof Sdk)[`${N}Command`]>
type Input<N extends Name> = Omit<Command<N>["input"], "Bucket">
export type Output<N extends Name> = Awaited<ReturnType<ReturnType<Command<N>["resolveMiddleware"]>>>["output"]

/**
 * Sends a command of the SDK to the bucket. An input with a stream is a function, since each attempt needs a new stream.
 * Its signal aborts when the attempt ends. `moreMillis` is added to the time limits.
 */
export type S3Client = <N extends Name>(
  operation: string,
  name: N,
  input: Input<N> | ((ended: AbortSignal) => Input<N>),
  moreMillis?: number
) => Effect.Effect<Output<N>, StoreError>

/** Only a process that uses a bucket pays the time and memory for the SDK. */
export const loadSdk: Effect.Effect<typeof Sdk> = Effect.runSync(
  Effect.cached(Effect.uninterruptible(Effect.promise(() => import("@aws-sdk/client-s3"))))
)

/** Returns the URL of the bucket. */
const urlOf = ({ bucket, endpoint, pathStyle }: Bucket): URL => {
  const { host, hostname, protocol } = new URL(endpoint)
  const isAddress = isIP(hostname) !== 0 || hostname.startsWith("[")
  // Amazon's wildcard certificates do not match a bucket name with dots.
  const lacksCertificate = bucket.includes(".") && hostname.endsWith(".amazonaws.com")
  return new URL(
    pathStyle || isAddress || lacksCertificate ? `${endpoint}/${bucket}` : `${protocol}//${bucket}.${host}`
  )
}

/** The SDK takes an option that is missing here from the environment, or from `~/.aws`. */
export const configOf = (bucket: Bucket, credentials: Credentials.Credentials): Sdk.S3ClientConfig => ({
  endpoint: bucket.endpoint,
  // The SDK's rules for addresses and regions are Amazon's, and other stores allow more, such as the region `my_site`.
  // So the provider decides both, and `region` only passes the SDK's check.
  region: "us-east-1",
  endpointProvider: () => ({
    url: urlOf(bucket),
    properties: { authSchemes: [{ name: "sigv4", signingName: "s3", signingRegion: bucket.region, properties: {} }] }
  }),
  // Without credentials, or in the mode "auto", the SDK asks the instance metadata service.
  credentials: { ...credentials },
  defaultsMode: "standard",
  authSchemePreference: ["sigv4"],
  useDualstackEndpoint: false,
  useFipsEndpoint: false,
  // The breaker must see each attempt.
  maxAttempts: 1,
  retryMode: "standard",
  // Many stores refuse the SDK's own checksums. Uploads have an MD5 instead.
  requestChecksumCalculation: "WHEN_REQUIRED",
  responseChecksumValidation: "WHEN_REQUIRED",
  expectContinueHeader: false,
  // With the default of 50, slow downloads would hold up all other requests.
  requestHandler: { httpAgent: { maxSockets: Infinity }, httpsAgent: { maxSockets: Infinity } }
})

/** Error codes for temporary credentials that have expired or were revoked. */
const expiredCredentialCodes = new Set(["ExpiredToken", "InvalidToken", "TokenRefreshRequired", "InvalidAccessKeyId"])

const sender = (settings: Settings) => {
  const credentials = Credentials.make(settings)
  const clients = new WeakMap<Credentials.Credentials, Sdk.S3Client>()
  return async (sdk: typeof Sdk, name: Name, inputOf: (ended: AbortSignal) => object, abortSignal: AbortSignal) => {
    const current = await credentials.get()
    const client = clients.get(current) ?? Dates.ignoreIn(new sdk.S3Client(configOf(settings, current)))
    clients.set(current, client)
    const ended = new AbortController()
    try {
      const Command = sdk[`${name}Command`] as new(input: object) => object
      const command = new Command({ ...inputOf(ended.signal), Bucket: settings.bucket })
      return await client.send(command as never, { abortSignal })
    } catch (cause) {
      const { $fault, $metadata, message, name: errorName } = cause as Partial<Sdk.S3ServiceException> & Error
      const status = $metadata?.httpStatusCode
      if (status === undefined || status < 300) throw cause
      // The SDK's error is dropped, since its other fields may echo the request's session token.
      const refusal = { status, code: $fault === undefined ? undefined : errorName }
      const detail = refusal.code === undefined ? "the answer is not from S3" : `${refusal.code}: ${message}`
      const canRenewCredentials = expiredCredentialCodes.has(errorName) && credentials.discard(current)
      const reason = `${name} failed with status ${status}: ${detail.slice(0, reasonMax)}`
      throw new S3Failure(reason, isTransientRefusal(refusal) || canRenewCredentials, { refusal })
    } finally {
      ended.abort()
    }
  }
}

/** `dependency` names the circuit breaker in the metrics. */
export const makeClient = (settings: Settings, dependency = "media"): S3Client => {
  const send = sender(settings)
  const breaker = Breaker.make(dependency)
  return (operation, name, input, moreMillis = 0) =>
    Effect.flatMap(loadSdk, (sdk) =>
      Effect.tryPromise({
        try: (signal) => send(sdk, name, typeof input === "function" ? input : () => input, signal) as Promise<never>,
        catch: (cause) =>
          cause instanceof S3Failure ? cause : new S3Failure("the object store did not answer", true, { cause })
      }).pipe(
        Effect.timeoutOrElse({
          duration: attemptMillisMax + moreMillis,
          orElse: () => Effect.fail(new S3Failure("the object store took too long", true))
        }),
        // A refusal such as "no such key" shows that the store works. So the refusal passes through the breaker wrapped
        // as a success, and `flatten` unwraps it.
        Effect.map(Effect.succeed),
        Effect.catchIf((failure) => !failure.shouldRetry, (failure) => Effect.succeed(Effect.fail(failure))),
        (attempt) =>
          Effect.flatten(breaker.guard<Effect.Effect<never, S3Failure>, S3Failure, never>(attempt, () => true)),
        Effect.retry({
          while: (failure) => failure instanceof S3Failure && failure.shouldRetry,
          times: retriesMax,
          schedule: backoff
        }),
        Effect.timeoutOrElse({
          duration: operationMillisMax + moreMillis,
          orElse: () => Effect.fail(new S3Failure("the object store took too long", false))
        }),
        Effect.mapError((cause) => new StoreError({ operation, cause }))
      ))
}

/** Returns the bytes of an object. The caller must read or destroy the stream. It fails if the store falls silent. */
export const bodyOf = ({ Body }: Output<"GetObject">): IncomingMessage => {
  const body = Body as IncomingMessage
  return body.setTimeout(silenceMillisMax, () => {
    // With bytes in the buffer, it is the reader that pauses.
    if (body.readableLength === 0) body.destroy(new Error("the object store took too long"))
  })
}

/** Deletes an object. A missing object is no error, but a missing bucket is. */
export const remove = (s3: S3Client, operation: string, key: string): Effect.Effect<void, StoreError> =>
  s3(operation, "DeleteObject", { Key: key }).pipe(
    Effect.asVoid,
    Effect.catchIf((error) => refusalOf(error).code === "NoSuchKey", () => Effect.void)
  )
