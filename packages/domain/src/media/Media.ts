/** Pictures of posts and profiles, and the keys under which they are stored. */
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

/** A picture of a post. {@link keyOf} gives the keys of its stored files. */
export const Media = Schema.Struct({
  id: MediaId,
  /** The first part of the keys, without form and extension. It is random, so nobody can guess a key. */
  stem: Schema.String,
  extension: Schema.Literals(["jpg", "webp"]),
  original: Size,
  small: Size,
  blurhash: Schema.String,
  description: Schema.NullOr(Schema.String),
  focus: Schema.NullOr(Focus)
})
export type Media = typeof Media.Type

/** The error for a post with pictures that cannot be used. */
export const unusable = "Validation failed: Media attachments must be yours, processed, and in no other post"

/** A picture in an edit of a post. Fields that are left out do not change. */
export const MediaEdit = Schema.Struct({
  id: MediaId,
  description: Schema.optionalKey(Schema.NullOr(Schema.String)),
  focus: Schema.optionalKey(Schema.NullOr(Focus))
})
export type MediaEdit = typeof MediaEdit.Type

const isSameFocus = (one: Focus | null, other: Focus | null): boolean => one?.x === other?.x && one?.y === other?.y

/** Whether an edit changes nothing in a post's pictures. */
export const isUnchanged = (media: ReadonlyArray<Media>, edits: ReadonlyArray<MediaEdit>): boolean =>
  media.length === edits.length && media.every((one, i) => {
    const { description = one.description, focus = one.focus, id } = edits[i]!
    return id === one.id && description === one.description && isSameFocus(focus, one.focus)
  })

/**
 * Stored forms of a picture: `original` and `small` (a preview) for posts, `avatar` and `header` for profiles. If a
 * profile picture is animated, `original` is the animation, and `avatar` or `header` shows its first frame.
 */
export type Form = "original" | "small" | "avatar" | "header"

const secret = /^[0-9a-f]{32}$/
const key = /^[0-9a-f]{2}\/[0-9]{1,19}-[0-9a-f]{32}-(?:original|small|avatar|header)\.(jpg|webp)$/

/**
 * Makes a stem. `random` has 32 hexadecimal digits; the first two are the folder, which spreads the files over 256
 * folders.
 */
export const stemOf = (id: bigint, random: string): string => {
  if (!secret.test(random)) throw new Error("the random part of a key is 32 hexadecimal digits")
  return `${random.slice(0, 2)}/${id}-${random}`
}

/** The key under which a file is stored and served. */
export const keyOf = (stem: string, form: Form, extension: Media["extension"]): string => `${stem}-${form}.${extension}`

/** Returns the key of the still version of a profile picture. */
export const stillKeyOf = (objectKey: string, which: "avatar" | "header"): string =>
  objectKey.replace("-original.", `-${which}.`)

/** Whether a text is a key in the format of {@link keyOf}. Check this before using a key that comes from outside. */
export const isKey = (text: string): boolean => key.test(text)

/** The id of the picture that a valid key ({@link isKey}) belongs to. */
export const idOf = (objectKey: string): MediaId => BigInt(objectKey.slice(3, objectKey.indexOf("-"))) as MediaId

/** The content type. It depends on our own extension only, never on what the client said about the file. */
export const typeOf = (name: string): string => name.endsWith(".jpg") ? "image/jpeg" : "image/webp"

/** Clients may cache pictures for ever, since a stored file never changes. */
export const cacheControl = "public, max-age=31536000, immutable"
