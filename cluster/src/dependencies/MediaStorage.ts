/** Connects a process to the place of its pictures. */
import * as Outages from "@rookery/observe/Outages"
import { MediaStore } from "@rookery/store/media/MediaStore"
import * as MediaStoreFolder from "@rookery/store/media/MediaStoreFolder"
import * as MediaStoreS3 from "@rookery/store/media/MediaStoreS3"
import { loadSdk, refusalOf } from "@rookery/store/s3/Requests"
import { Data, Effect, Layer } from "effect"
import { chownAdvice, isDenied } from "../servers/Ownership.ts"
import { awaitDependency, type DependencyError, type RetryPolicy } from "./AwaitDependency.ts"
import * as DependencyWatch from "./DependencyWatch.ts"

/** Where pictures are stored. */
export type MediaPlace =
  | { readonly kind: "folder"; readonly folder: string }
  | { readonly kind: "s3"; readonly settings: MediaStoreS3.Settings }

/** Pictures cannot be stored in the configured folder. */
class MediaFolderUnusable
  extends Data.TaggedError("MediaFolderUnusable")<{ readonly folder: string; readonly cause: unknown }>
{
  override get message(): string {
    const { code } = (this.cause ?? {}) as NodeJS.ErrnoException
    const hint = code === "EEXIST" || code === "ENOTDIR" ? "a part of the path is a file, not a folder: " : ""
    return `MEDIA_FOLDER ${this.folder} cannot be used: ${hint}${
      this.cause instanceof Error ? this.cause.message : String(this.cause)
    }${isDenied(this.cause) ? `: ${chownAdvice(this.folder)}` : ""}`
  }
}

/** Creates a missing folder. */
export const layer = (media: MediaPlace) =>
  media.kind === "folder" ? layerMediaFolder(media.folder) : MediaStoreS3.layer(media.settings)

const layerMediaFolder = (folder: string) =>
  MediaStoreFolder.layer(folder).pipe(
    Layer.catch(({ cause }) => Layer.effect(MediaStore, Effect.fail(new MediaFolderUnusable({ folder, cause }))))
  )

/** Milliseconds. Stores charge for each request, and a check that writes takes five. */
const lookMillis = 10_000
const probeMillis = 10_000
const startMillisMax = 2_000

const layerWatchedBucket = (settings: MediaStoreS3.Settings, retryPolicy: RetryPolicy) =>
  Layer.unwrap(Effect.gen(function*() {
    const { probes, store } = MediaStoreS3.make(settings)
    const url = settings.endpoint
    // Loading must not use up the time of the first probe.
    yield* loadSdk
    // Only a missing bucket stops the start. The watch reports all other failures, and everything but pictures works.
    const probe = probes.bucketExists.pipe(
      Effect.catchIf((error) => refusalOf(error).code !== "NoSuchBucket", () => Effect.void),
      Effect.timeoutOption(startMillisMax)
    )
    yield* awaitDependency({ name: `The bucket ${settings.bucket}`, setting: "S3_BUCKET", url, probe, retryPolicy })
    Outages.requestCheck("S3")
    const watch = DependencyWatch.layer({
      name: "S3",
      part: "media",
      url,
      probe: probes.health,
      lookMillis,
      probeMillis,
      meanwhile: "pictures cannot be uploaded, and possibly not shown"
    })
    return Layer.merge(Layer.succeed(MediaStore, store), watch)
  }))

/** For a process that keeps running: it waits until a bucket exists, and then watches it. */
export const layerWatched = (
  media: MediaPlace,
  retryPolicy: RetryPolicy
): Layer.Layer<MediaStore, DependencyError | MediaFolderUnusable> =>
  media.kind === "folder" ? layerMediaFolder(media.folder) : layerWatchedBucket(media.settings, retryPolicy)
