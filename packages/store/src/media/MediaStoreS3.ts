/** Stores pictures in a bucket of any S3-compatible store. */
import * as Media from "@rookery/domain/media/Media"
import { Effect, Layer, Stream } from "effect"
import * as Bodies from "../s3/Bodies.ts"
import * as Listing from "../s3/Listing.ts"
import * as Probes from "../s3/Probes.ts"
import * as Requests from "../s3/Requests.ts"
import type { StoreError } from "../StoreError.ts"
import { type ByteRange, type MediaObject, MediaStore, type Suffix } from "./MediaStore.ts"

export type Settings = Requests.Settings

const removalsAtOnce = 8
/** The timeout of an upload grows by the file's transfer time at this speed. */
const slowestBytesPerMilli = 1_000

const objectOf = (response: Requests.Output<"GetObject">): MediaObject => {
  const { ContentLength: length = 0, ContentRange = "" } = response
  const [, start, end, total] = /^bytes (\d+)-(\d+)\/(\d+)$/.exec(ContentRange)?.map(Number) ??
    [0, 0, length - 1, length]
  return { total: total!, start: start!, end: end!, bytes: Requests.bodyOf(response) }
}

const rangeHeader = (range: ByteRange | Suffix): string =>
  "last" in range ? `bytes=-${range.last}` : `bytes=${range.start}-${range.end ?? ""}`

const demand = (key: string): string => {
  if (!Media.isKey(key)) throw new Error("invalid object key")
  return key
}

const storeOf = (s3: Requests.S3Client, probes: Probes.Probes): MediaStore["Service"] => {
  const get = (key: string, range?: ByteRange | Suffix): Effect.Effect<MediaObject | undefined, StoreError> =>
    s3("MediaStore.get", "GetObject", { Key: key, Range: range && rangeHeader(range) }).pipe(
      Effect.map(objectOf),
      Effect.catch((error) => {
        const { code, status } = Requests.refusalOf(error)
        if (code === "NoSuchKey") return Effect.undefined
        if (status === 416 && range !== undefined) return get(key)
        if (code !== "AccessDenied") return Effect.fail(error)
        return Effect.flatMap(probes.hidesMissingKeys, (hides) => hides ? Effect.undefined : Effect.fail(error))
      })
    )
  const put = (key: string, open: (signal: AbortSignal) => Bodies.Body, moreMillis?: number) => {
    // The headers are for a CDN that reads the bucket directly.
    const object = { Key: demand(key), ContentType: Media.typeOf(key), CacheControl: Media.cacheControl }
    return Effect.asVoid(s3("MediaStore.put", "PutObject", (ended) => ({ ...object, ...open(ended) }), moreMillis))
  }
  const remove = (key: string) => Requests.remove(s3, "MediaStore.remove", demand(key))
  const watched = <A>(request: Effect.Effect<A, StoreError>) =>
    Effect.tapError(request, () => Effect.sync(probes.noteFailure))
  return {
    list: Stream.filter(Listing.list(s3, "MediaStore.list"), ({ key }) => Media.isKey(key)),
    put: (key, bytes) => watched(Effect.suspend(() => put(key, () => Bodies.ofBytes(bytes)))),
    putFile: (key, path) =>
      Effect.flatMap(
        Bodies.ofFile("MediaStore.put", path),
        ({ open, size }) => watched(put(key, open, size / slowestBytesPerMilli))
      ),
    get: (key, range) => Media.isKey(key) ? watched(get(key, range)) : Effect.undefined,
    remove: (keys) =>
      keys.length === 0 ? Effect.void : watched(Effect.andThen(
        // Callers forget what is deleted, and some stores confirm deletions in a bucket that they do not have.
        probes.bucketExists,
        Effect.forEach(keys, (key) => Effect.suspend(() => remove(key)), { concurrency: removalsAtOnce, discard: true })
      ))
  }
}

/** Returns the store and the checks of its bucket. It sends no request yet. */
export const make = (settings: Settings): { readonly store: MediaStore["Service"]; readonly probes: Probes.Probes } => {
  const s3 = Requests.makeClient(settings)
  const probes = Probes.make(s3)
  return { store: storeOf(s3, probes), probes }
}

export const layer = (settings: Settings): Layer.Layer<MediaStore> => Layer.succeed(MediaStore, make(settings).store)
