/** The entries of a backup that hold the content of a media file. */
import * as Media from "@rookery/domain/media/Media"
import { Effect, Stream } from "effect"

/** Files that are read or written at the same time. */
export const FILES_AT_ONCE = 8

export interface MediaEntry {
  readonly kind: "picture" | "piece"
  readonly key: string
  readonly bytes: Buffer
  /** Set on the last piece of a file that turned out to be damaged. A restore discards all pieces of that file. */
  readonly isVoid?: boolean
}

/**
 * Returns the entries of a media file. A picture is read eagerly, so that callers can prefetch several pictures. Other
 * files are streamed, and never held in memory. If `content` fails and `onFailure` succeeds, the file is left out.
 */
export const of = <E, R, E2, R2>(
  key: string,
  content: Stream.Stream<Uint8Array, E, R>,
  onFailure: (error: E) => Effect.Effect<void, E2, R2>
): Effect.Effect<Stream.Stream<MediaEntry, E2, R | R2>, E2, R | R2> => {
  if (Media.isPicture(key)) {
    return Effect.matchEffect(Stream.runCollect(content), {
      onSuccess: (all) =>
        Effect.succeed(Stream.succeed<MediaEntry>({ kind: "picture", key, bytes: Buffer.concat(all) })),
      onFailure: (error) => Effect.as(onFailure(error), Stream.empty)
    })
  }
  const end: MediaEntry = { kind: "piece", key, bytes: Buffer.alloc(0) }
  let hasBegun = false
  return Effect.succeed(content.pipe(
    Stream.filter((bytes) => bytes.length > 0),
    Stream.map(({ buffer, byteOffset, length }): MediaEntry => {
      hasBegun = true
      return { kind: "piece", key, bytes: Buffer.from(buffer, byteOffset, length) }
    }),
    Stream.concat(Stream.succeed(end)),
    Stream.catch((error) =>
      Stream.fromIterableEffect(Effect.as(onFailure(error), hasBegun ? [{ ...end, isVoid: true }] : []))
    )
  ))
}
