/** What the server accepts, and whether a draft is ready to be posted. */
import type { Kind } from "@rookery/domain/files/FileFormats"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { Instance } from "../api/Api.ts"
import { type Draft, hasEqualOptions, type Part, writtenOptions } from "./drafts/Draft.ts"
import { needsLaterTime } from "./drafts/Schedule.ts"
import { isBlank, partsOf } from "./drafts/ThreadParts.ts"

export interface Limits {
  readonly characters: number
  readonly pictures: number
  readonly pictureBytes: number
  /** Also those of video, audio and files. */
  readonly pictureTypes: ReadonlyArray<string>
  /** 0 if the server takes no video and audio. */
  readonly clipBytes: number
  /** Whether the server has ffmpeg. Only then it takes WebM, and makes previews. */
  readonly convertsClips: boolean
  /** The limit for documents, text and archives. Missing or 0 if the server takes none. */
  readonly fileBytes?: number
  readonly fileKinds?: ReadonlyArray<Kind>
  readonly descriptionCharacters: number
  readonly options: number
  readonly optionCharacters: number
}

/** Applies until the server's configuration is loaded. The server checks everything again. */
const usual: Limits = {
  characters: 500,
  pictures: 4,
  pictureBytes: Infinity,
  pictureTypes: [],
  clipBytes: Infinity,
  convertsClips: false,
  descriptionCharacters: 1_500,
  options: 4,
  optionCharacters: 50
}

export const limitsOf = (instance: Instance | undefined): Limits => {
  if (instance === undefined) return usual
  const { mediaAttachments: media, polls, statuses } = instance.configuration
  return {
    characters: statuses.maxCharacters,
    pictures: statuses.maxMediaAttachments,
    pictureBytes: media.imageSizeLimit,
    pictureTypes: media.supportedMimeTypes,
    clipBytes: media.videoSizeLimit,
    convertsClips: media.supportedMimeTypes.includes("video/webm"),
    fileKinds: media.fileKinds,
    fileBytes: media.fileSizeLimit,
    descriptionCharacters: media.descriptionLimit,
    options: polls.maxOptions,
    optionCharacters: polls.maxCharactersPerOption
  }
}

/** Returns how many characters are left. Negative if there are too many. */
export const charactersLeft = ({ text, warning }: Part, { characters }: Limits): number =>
  characters - TextLength.charactersOfPost(text, warning)

const isPartReady = ({ pictures, poll, text, warning = "" }: Part, limits: Limits): boolean => {
  if (text.trim() === "" && warning.trim() === "" && pictures.length === 0) return false
  if (!TextLength.fitsInPost(text, limits.characters, warning)) return false
  return poll === undefined || writtenOptions(poll).length >= 2 && !hasEqualOptions(poll)
}

/** Whether the server would accept the draft. Blank posts of a thread are left out. */
export const isReady = (draft: Draft, limits: Limits, now: number): boolean => {
  if (needsLaterTime(draft, now)) return false
  const written = partsOf(draft).filter((part) => !isBlank(part))
  return written.length > 0 && written.every((part) => isPartReady(part, limits))
}

export const isClipType = (type: string): boolean => type.startsWith("video/") || type.startsWith("audio/")

export const isMediaType = (type: string): boolean => isClipType(type) || type.startsWith("image/")

export const takesFiles = ({ fileBytes = 0 }: Limits): boolean => fileBytes > 0

/** A file without a type may be of any kind. */
export const bytesMaxOf = (type: string, { clipBytes, fileBytes = 0, pictureBytes }: Limits): number => {
  if (isMediaType(type)) return isClipType(type) ? clipBytes : pictureBytes
  const mayBeMedia = type === "" || /octet-stream|ogg|mp4|matroska|flac/.test(type)
  return fileBytes > 0 && !mayBeMedia ? fileBytes : Math.max(clipBytes, pictureBytes)
}

/**
 * Many systems do not know HEIC, so their browsers give such files no type. The server then decides, by the content.
 */
export const mayBePicture = (type: string, { pictureTypes }: Limits): boolean =>
  type === "" || type === "application/octet-stream" || pictureTypes.length === 0 || pictureTypes.includes(type)

/** What the dialog for choosing pictures offers. It needs the endings of HEIC files where it does not know their type. */
export const acceptedFiles = ({ pictureTypes }: Limits): string =>
  [...pictureTypes.filter(isMediaType), ...(pictureTypes.includes("image/heic") ? [".heic", ".heif", ".hif"] : [])]
    .join(",")

/** The names of the best-known formats, by one of their types. */
const formatNames = {
  "image/jpeg": "JPEG",
  "image/png": "PNG",
  "image/gif": "GIF",
  "image/webp": "WebP",
  "image/avif": "AVIF",
  "image/heic": "HEIC",
  "video/mp4": "MP4",
  "video/quicktime": "MOV",
  "video/webm": "WebM",
  "audio/mpeg": "MP3",
  "audio/mp4": "M4A",
  "audio/ogg": "Ogg",
  "audio/flac": "FLAC",
  "audio/wav": "WAV"
}

export const acceptedFormats = ({ pictureTypes }: Limits): ReadonlyArray<string> =>
  Object.entries(formatNames).flatMap(([type, name]) => pictureTypes.includes(type) ? [name] : [])
