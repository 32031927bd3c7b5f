/** Stores pictures in a bucket of any S3-compatible store. Uses four kinds of requests, signed by `aws4fetch`. */
import * as Media from "@rookery/domain/media/Media"
import * as Breaker from "@rookery/observe/Breaker"
import { AwsClient } from "aws4fetch"
import { Effect, Layer, Option, Redacted, Schedule, Stream } from "effect"
import { createHash } from "node:crypto"
import { Readable } from "node:stream"
import { StoreError } from "../StoreError.ts"
import { type ByteRange, type ListedObject, type MediaObject, MediaStore } from "./MediaStore.ts"

export interface Settings {
  /** URL without the bucket and without a slash at the end, such as `https://s3.eu-central-1.amazonaws.com`. */
  readonly endpoint: string
  readonly bucket: string
  readonly region: string
  readonly accessKeyId: string
  readonly secretAccessKey: Redacted.Redacted
  /** Whether the bucket is part of the path. Otherwise it is part of the host name. */
  readonly pathStyle: boolean
}

/** Timeouts in milliseconds: until the response headers of one request arrive, and for the whole operation. */
const attemptMillisMax = 10_000
const operationMillisMax = 30_000
const retriesMax = 2
const backoff = Schedule.jittered(Schedule.exponential("100 millis"))

const removalsAtOnce = 8
/** Maximum number of characters to keep of the store's error message. */
const reasonMax = 300

/** A failed request. `isTemporary` means that a retry may help. */
class S3Failure extends Error {
  readonly isTemporary: boolean
  constructor(reason: string, isTemporary: boolean, cause?: unknown) {
    super(reason, { cause })
    this.isTemporary = isTemporary
  }
}

interface S3Request {
  readonly method: "GET" | "PUT" | "DELETE"
  /** The key of an object, or a query about the bucket. */
  readonly key: string
  readonly headers?: Record<string, string>
  readonly body?: Uint8Array<ArrayBuffer>
  /** Status codes to accept besides successful ones. */
  readonly expected: ReadonlyArray<number>
}

const addressOf = ({ bucket, endpoint, pathStyle }: Settings): string => {
  if (pathStyle) return `${endpoint}/${bucket}`
  const url = new URL(endpoint)
  return `${url.protocol}//${bucket}.${url.host}`
}

const sha256 = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex")

const asker = (settings: Settings) => {
  const base = addressOf(settings)
  const client = new AwsClient({
    accessKeyId: settings.accessKeyId,
    secretAccessKey: Redacted.value(settings.secretAccessKey),
    region: settings.region,
    service: "s3",
    retries: 0
  })
  const breaker = Breaker.make("media")
  const send = async ({ body, expected, headers, key, method }: S3Request, signal: AbortSignal): Promise<Response> => {
    const hash = { "x-amz-content-sha256": sha256(body ?? new Uint8Array()) }
    const response = await client.fetch(`${base}/${key}`, {
      method,
      signal,
      headers: { ...headers, ...hash },
      ...(body === undefined ? {} : { body })
    })
    if (response.ok || expected.includes(response.status)) return response
    const message = (await response.text()).slice(0, reasonMax)
    throw new S3Failure(
      `${method} failed with status ${response.status}: ${message}`,
      response.status >= 500 || response.status === 429
    )
  }
  return (operation: string, ask: S3Request): Effect.Effect<Response, StoreError> =>
    Effect.tryPromise({
      try: (signal) => send(ask, signal),
      catch: (cause) =>
        cause instanceof S3Failure ? cause : new S3Failure("the object store did not answer", true, cause)
    }).pipe(
      Effect.timeoutOrElse({
        duration: attemptMillisMax,
        orElse: () => Effect.fail(new S3Failure("the object store took too long", true))
      }),
      (request) => breaker.guard(request, (failure) => failure.isTemporary),
      Effect.retry({
        while: (failure) => failure instanceof S3Failure && failure.isTemporary,
        times: retriesMax,
        schedule: backoff
      }),
      Effect.timeoutOrElse({
        duration: operationMillisMax,
        orElse: () => Effect.fail(new S3Failure("the object store took too long", false))
      }),
      Effect.mapError((cause) => new StoreError({ operation, cause }))
    )
}

/** Cancels an unused response body, so that the connection can be used again. */
const discard = (response: Response) => Effect.promise(() => response.body?.cancel() ?? Promise.resolve())

const objectOf = (response: Response): MediaObject => {
  const length = Number(response.headers.get("content-length"))
  const [, start, end, total] =
    /^bytes (\d+)-(\d+)\/(\d+)$/.exec(response.headers.get("content-range") ?? "")?.map(Number) ??
      [0, 0, length - 1, length]
  const bytes = response.body === null ? Readable.from([]) : Readable.fromWeb(response.body)
  return { total: total!, start: start!, end: end!, bytes }
}

const rangeHeader = ({ end, start }: ByteRange) => ({ range: `bytes=${start}-${end ?? ""}` })

const demand = (key: string): string => {
  if (!Media.isKey(key)) throw new Error("invalid object key")
  return key
}

/**
 * The text of the first element with this name. Our keys, sizes and the tokens of pages have no characters that XML
 * escapes.
 */
const textOf = (xml: string, name: string): string | undefined => xml.split(`<${name}>`, 2)[1]?.split("<", 1)[0]

/** Reads an answer of ListObjectsV2: its objects, and the query for the next page. */
const pageOf = (xml: string): readonly [ReadonlyArray<ListedObject>, Option.Option<string>] => {
  const objects = xml.split("<Contents>").slice(1).map((one) => ({
    key: textOf(one, "Key") ?? "",
    size: Number(textOf(one, "Size"))
  }))
  const token = textOf(xml, "NextContinuationToken")
  return [
    objects.filter(({ key }) => Media.isKey(key)),
    token ? Option.some(`&continuation-token=${encodeURIComponent(token)}`) : Option.none()
  ]
}

export const layer = (settings: Settings): Layer.Layer<MediaStore> => {
  const ask = asker(settings)
  const get = (key: string, range?: ByteRange): Effect.Effect<MediaObject | undefined, StoreError> => {
    const request: S3Request = {
      method: "GET",
      key,
      expected: [404, 416],
      ...(range === undefined ? {} : { headers: rangeHeader(range) })
    }
    return Effect.flatMap(ask("MediaStore.get", request), (response) => {
      if (response.status === 404) return Effect.as(discard(response), undefined)
      if (response.status === 416) return Effect.andThen(discard(response), get(key))
      return Effect.succeed(objectOf(response))
    })
  }
  const put = (key: string, bytes: Uint8Array) =>
    ask("MediaStore.put", {
      method: "PUT",
      key: demand(key),
      body: new Uint8Array(bytes),
      // For a CDN that reads the bucket directly.
      headers: { "content-type": Media.typeOf(key), "cache-control": Media.cacheControl },
      expected: []
    })
  const remove = (key: string) => ask("MediaStore.remove", { method: "DELETE", key: demand(key), expected: [404] })
  const listPage = (query: string) =>
    Effect.flatMap(
      ask("MediaStore.list", { method: "GET", key: `?list-type=2${query}`, expected: [] }),
      (response) =>
        Effect.tryPromise(() => response.text()).pipe(
          Effect.timeout(operationMillisMax),
          Effect.mapBoth({
            onSuccess: pageOf,
            onFailure: (cause) => new StoreError({ operation: "MediaStore.list", cause })
          })
        )
    )
  return Layer.succeed(MediaStore, {
    list: Stream.paginate("", listPage),
    put: (key, bytes) => Effect.flatMap(Effect.suspend(() => put(key, bytes)), discard),
    get: (key, range) => Media.isKey(key) ? get(key, range) : Effect.succeed(undefined),
    remove: (keys) =>
      Effect.forEach(keys, (key) => Effect.flatMap(Effect.suspend(() => remove(key)), discard), {
        concurrency: removalsAtOnce,
        discard: true
      })
  })
}
