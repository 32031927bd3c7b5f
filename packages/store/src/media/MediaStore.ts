/**
 * Port for storing the bytes of pictures and clips. An object is written once, under a key that we choose
 * (domain/media/Media.ts), and never changes.
 */
import { Context, Effect, type Stream } from "effect"
import type { Readable } from "node:stream"
import { buffer } from "node:stream/consumers"
import { StoreError } from "../StoreError.ts"

/** Bytes `start` to `end` (inclusive) of an object with `total` bytes. */
export interface MediaObject {
  readonly total: number
  readonly start: number
  readonly end: number
  /** The caller must read the stream to its end or destroy it. */
  readonly bytes: Readable
}

/** From `start` to `end` (inclusive), or to the end of the object. */
export interface ByteRange {
  readonly start: number
  readonly end?: number
}

/** The last bytes of an object, or all of it if it is shorter. At least one. */
export interface Suffix {
  readonly last: number
}

export interface ListedObject {
  readonly key: string
  /** In bytes. */
  readonly size: number
}

export class MediaStore extends Context.Service<MediaStore, {
  /** Stores the whole object or nothing. The key determines the content type. */
  readonly put: (key: string, bytes: Uint8Array) => Effect.Effect<void, StoreError>
  /** Like `put`, for a file of any size. It is read piece by piece. */
  readonly putFile: (key: string, path: string) => Effect.Effect<void, StoreError>
  /** Returns undefined if there is no such object. A range that starts beyond the end returns the whole object. */
  readonly get: (key: string, range?: ByteRange | Suffix) => Effect.Effect<MediaObject | undefined, StoreError>
  /** Deletes objects. Missing ones are no error. */
  readonly remove: (keys: ReadonlyArray<string>) => Effect.Effect<void, StoreError>
  /** All objects with a valid key, ordered by the folder in their key. */
  readonly list: Stream.Stream<ListedObject, StoreError>
}>()("rookery/store/MediaStore") {}

/** Reads a picture, or a range of it, into memory. Returns undefined if there is no such object. */
export const readPart = (
  objects: Pick<MediaStore["Service"], "get">,
  key: string,
  range?: ByteRange
): Effect.Effect<{ readonly bytes: Uint8Array; readonly total: number } | undefined, StoreError> =>
  Effect.flatMap(objects.get(key, range), (found) =>
    found === undefined ? Effect.undefined : Effect.tryPromise({
      try: async () => ({ bytes: await buffer(found.bytes), total: found.total }),
      catch: (cause) => new StoreError({ operation: "MediaStore.readPart", cause })
    }))
