/** Pictures, videos, audio and other files of posts and profiles, and the keys under which they are stored. */
import { Schema } from "effect"
import { MediaId } from "../ids/Ids.ts"

/** Width and height in pixels. */
export const Size = Schema.Struct({ width: Schema.Int, height: Schema.Int })
export type Size = typeof Size.Type

/**
 * The most important point of a picture, from -1 to 1 in both directions. (0, 0) is the centre, (-1, 1) is top left.
 */
export const Focus = Schema.Struct({ x: Schema.Number, y: Schema.Number })
export type Focus = typeof Focus.Type

/** A video or an audio file. `gifv` is a video without sound. */
export const Clip = Schema.Struct({
  type: Schema.Literals(["video", "gifv", "audio"]),
  key: Schema.String,
  seconds: Schema.Finite,
  /** Bits per second of the whole file. */
  bitrate: Schema.Int,
  /** The upright size, and the average number of frames per second. Left out for audio. */
  frames: Schema.optionalKey(Schema.Struct({ ...Size.fields, rate: Schema.Finite }))
})
export type Clip = typeof Clip.Type

/** A document, a text or an archive. It is stored as it was uploaded. */
export const File = Schema.Struct({
  key: Schema.String,
  name: Schema.String,
  /** A name in FileFormats.ts, or one of a later version. */
  format: Schema.String,
  /** In bytes. */
  size: Schema.Int
})
export type File = typeof File.Type

/** The stored files of a picture. {@link keyOf} gives their keys. */
export const Picture = Schema.Struct({
  /** The first part of the keys, without form and extension. It is random, so nobody can guess a key. */
  stem: Schema.String,
  extension: Schema.Literals(["jpg", "webp"]),
  original: Size,
  small: Size,
  blurhash: Schema.String
})
export type Picture = typeof Picture.Type

/**
 * An attachment of a post. If it has a clip, the picture is the clip's preview, and if it has a file, a placeholder. So
 * versions that know neither show a picture.
 */
export const Media = Schema.Struct({
  id: MediaId,
  ...Picture.fields,
  description: Schema.NullOr(Schema.String),
  focus: Schema.NullOr(Focus),
  clip: Schema.optionalKey(Clip),
  file: Schema.optionalKey(File)
})
export type Media = typeof Media.Type

/** The error for a post with pictures that cannot be used. */
export const unusable = "Validation failed: Media attachments must be yours, processed, and in no other post"

/** A picture in an edit of a post. Fields that are left out do not change. */
export const MediaEdit = Schema.Struct({
  id: MediaId,
  description: Schema.optionalKey(Schema.NullOr(Schema.String)),
  focus: Schema.optionalKey(Schema.NullOr(Focus)),
  /** Another preview for a clip. Its files are stored already. */
  preview: Schema.optionalKey(Picture)
})
export type MediaEdit = typeof MediaEdit.Type

const isSameFocus = (one: Focus | null, other: Focus | null): boolean => one?.x === other?.x && one?.y === other?.y

/** Whether an edit changes nothing in a post's pictures. */
export const isUnchanged = (media: ReadonlyArray<Media>, edits: ReadonlyArray<MediaEdit>): boolean =>
  media.length === edits.length && media.every((one, i) => {
    const { description = one.description, focus = one.focus, id, preview } = edits[i]!
    return id === one.id && description === one.description && isSameFocus(focus, one.focus) && preview === undefined
  })

/**
 * Stored forms of a picture: `original` and `small` (a preview) for posts, `avatar` and `header` for profiles. If a
 * profile picture is animated, `original` is the animation, and `avatar` or `header` shows its first frame.
 */
export type Form = "original" | "small" | "avatar" | "header"

/** Content types by extension. `bin` is an upload as it came ({@link isAsUploaded}). */
const types = {
  jpg: "image/jpeg",
  webp: "image/webp",
  mp4: "video/mp4",
  m4a: "audio/mp4",
  mp3: "audio/mpeg",
  bin: "application/octet-stream"
} as const
export type Extension = keyof typeof types

const secret = /^[0-9a-f]{32}$/
const key = /^[0-9a-f]{2}\/[0-9]{1,19}-[0-9a-f]{32}-(?:original|small|avatar|header)\.(jpg|webp|mp4|m4a|mp3|bin)$/

/**
 * Makes a stem. `random` has 32 hexadecimal digits; the first two are the folder, which spreads the files over 256
 * folders.
 */
export const stemOf = (id: bigint, random: string): string => {
  if (!secret.test(random)) throw new Error("the random part of a key is 32 hexadecimal digits")
  return `${random.slice(0, 2)}/${id}-${random}`
}

/** The key under which a file is stored and served. */
export const keyOf = (stem: string, form: Form, extension: Extension): string => `${stem}-${form}.${extension}`

/** Returns the key of the still version of a profile picture. */
export const stillKeyOf = (objectKey: string, which: "avatar" | "header"): string =>
  objectKey.replace("-original.", `-${which}.`)

/** Whether a text is a key in the format of {@link keyOf}. Check this before using a key that comes from outside. */
export const isKey = (text: string): boolean => key.test(text)

/** The id of the picture that a valid key ({@link isKey}) belongs to. */
export const idOf = (objectKey: string): MediaId => BigInt(objectKey.slice(3, objectKey.indexOf("-"))) as MediaId

/** The content type. It depends on our own extension only, never on what the client said about the file. */
export const typeOf = (name: string): string => types[name.slice(name.lastIndexOf(".") + 1) as Extension] ?? types.webp

/** Whether a valid key or its name belongs to a picture. Other objects are too large to be held in memory. */
export const isPicture = (name: string): boolean => typeOf(name).startsWith("image/")

/**
 * Whether the object is an attached file, or a clip that waits for its conversion. Only its row tells which. The clip
 * may have location data, so it is never served.
 */
export const isAsUploaded = (name: string): boolean => name.endsWith(".bin")

/** Clients may cache pictures for ever, since a stored file never changes. */
export const cacheControl = "public, max-age=31536000, immutable"
