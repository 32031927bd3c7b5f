/** Video and audio. Their routes are those of pictures, in the folder `media`. */
import { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { ConversionStore } from "@rookery/store/video/ConversionStore"
import { Effect, type Scope } from "effect"
import type { FrontSettings } from "../../Settings.ts"
import type { MediaUpload } from "../media/MediaUpload.ts"
import * as ClipUpload from "./ClipUpload.ts"
import * as ConversionWorker from "./ConversionWorker.ts"
import * as Ffmpeg from "./Ffmpeg.ts"
import * as Remux from "./Remux.ts"
import * as VideoSettings from "./VideoSettings.ts"
import * as WorkFolder from "./WorkFolder.ts"

export const make = (
  settings: FrontSettings,
  mediaUpload: MediaUpload
): Effect.Effect<ClipUpload.ClipUpload, never, AttachmentStore | ConversionStore | MediaStore | Scope.Scope> =>
  Effect.gen(function*() {
    const video = VideoSettings.of(settings)
    const bytesMax = settings.limits.videoBytesMax
    const needs = {
      attachments: yield* AttachmentStore,
      conversions: yield* ConversionStore,
      converter: video.programs === undefined ? Remux.make(video) : Ffmpeg.make(video.programs, video, bytesMax),
      objects: yield* MediaStore,
      video
    }
    if (bytesMax > 0) yield* WorkFolder.maintain(video.folder)
    const onAdded = bytesMax > 0 ? yield* ConversionWorker.start(needs) : () => {}
    return ClipUpload.make({ ...needs, mediaUpload, onAdded }, bytesMax)
  })
