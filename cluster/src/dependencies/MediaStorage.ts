/** Connects a process to the place of its pictures. */
import { MediaStore } from "@rookery/store/media/MediaStore"
import * as MediaStoreFolder from "@rookery/store/media/MediaStoreFolder"
import * as MediaStoreS3 from "@rookery/store/media/MediaStoreS3"
import { Data, Effect, Layer } from "effect"

/** Where pictures are stored. */
export type MediaPlace =
  | { readonly kind: "folder"; readonly folder: string }
  | { readonly kind: "s3"; readonly settings: MediaStoreS3.Settings }

/** Pictures cannot be stored in the configured folder. */
class MediaFolderUnusable
  extends Data.TaggedError("MediaFolderUnusable")<{ readonly folder: string; readonly cause: unknown }>
{
  override get message(): string {
    return `MEDIA_FOLDER ${this.folder} cannot be used: ${
      this.cause instanceof Error ? this.cause.message : String(this.cause)
    }`
  }
}

/** Creates a missing folder. */
export const layer = (media: MediaPlace) =>
  media.kind === "folder" ? layerMediaFolder(media.folder) : MediaStoreS3.layer(media.settings)

const layerMediaFolder = (folder: string) =>
  MediaStoreFolder.layer(folder).pipe(
    Layer.catch(({ cause }) => Layer.effect(MediaStore, Effect.fail(new MediaFolderUnusable({ folder, cause }))))
  )
