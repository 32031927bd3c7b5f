/** Which files the server takes now. */
import * as FileFormats from "@rookery/domain/files/FileFormats"
import { type FrontSettings, optionsOf } from "../../Settings.ts"

type Settings = Pick<FrontSettings, "limits" | "options">

export const megabyte = 1_024 * 1_024

/** A file is held in memory like a picture, so `MEDIA_MAX_BYTES` limits it too. */
export const bytesMax = (settings: Settings): number =>
  Math.min(optionsOf(settings).file_megabytes * megabyte, settings.limits.uploadBytesMax)

export const kinds = (settings: Settings): ReadonlyArray<FileFormats.Kind> =>
  bytesMax(settings) === 0 ? [] : optionsOf(settings).file_kinds

/** For the description of the server. A limit of 0 tells clients not to offer files. */
export const announced = (settings: Settings) => {
  const chosen = kinds(settings)
  return {
    mimeTypes: FileFormats.ofKinds(chosen).map(FileFormats.typeOf),
    limits: { file_kinds: chosen, file_size_limit: chosen.length === 0 ? 0 : bytesMax(settings) }
  }
}
