/** Video and audio. Their routes are those of pictures, in the folder `media`. */
import { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { ConversionStore } from "@rookery/store/video/ConversionStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import type { MediaUpload } from "../media/MediaUpload.ts"
import * as ClipUpload from "./ClipUpload.ts"
import * as ConversionWorker from "./ConversionWorker.ts"
import * as Ffmpeg from "./Ffmpeg.ts"
import * as Remux from "./Remux.ts"
import * as VideoSettings from "./VideoSettings.ts"
import * as WorkFolder from "./WorkFolder.ts"

export interface Shared {
  /** Previews of clips are processed like other pictures. */
  readonly makeClipUpload: (mediaUpload: MediaUpload) => ClipUpload.ClipUpload
}

type Stores = AttachmentStore | ConversionStore | MediaStore

export const make = (
  { settings }: Pick<Deps, "settings">
): Effect.Effect<Feature & { readonly shared: Shared }, never, Stores | Scope.Scope> =>
  Effect.gen(function*() {
    const video = VideoSettings.of(settings)
    const bytesMax = settings.limits.videoBytesMax
    const needs = {
      attachments: yield* AttachmentStore,
      conversions: yield* ConversionStore,
      converter: video.programs === undefined ? Remux.make(video) : Ffmpeg.make(video.programs, video, bytesMax),
      objects: yield* MediaStore,
      reserve: settings.disks,
      video
    }
    if (bytesMax > 0) yield* WorkFolder.maintain(video.folder)
    const onAdded = bytesMax > 0 ? yield* ConversionWorker.start(needs) : () => {}
    const makeClipUpload = (mediaUpload: MediaUpload) => ClipUpload.make({ ...needs, mediaUpload, onAdded }, bytesMax)
    return { shared: { makeClipUpload } }
  })
