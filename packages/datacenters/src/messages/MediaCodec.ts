/**
 * Encodes the pictures of posts. Contains the keys of their files but no URLs: each datacenter makes the URLs from the
 * keys.
 */
import type { MediaId } from "@rookery/domain/ids/Ids"
import * as Media from "@rookery/domain/media/Media"
import * as ByteCodec from "./ByteCodec.ts"
import { flagsOf, takeFlags } from "./FlagCodec.ts"

/** Most pictures of one post, and most bytes of one text. Both are above the limits of the product. */
const manyMax = 64
const textBytesMax = 64 * 1024

const putSize = (out: ByteCodec.ByteWriter, { height, width }: Media.Size): void => {
  ByteCodec.putNumber(out, width)
  ByteCodec.putNumber(out, height)
}

const put = (out: ByteCodec.ByteWriter, media: Media.Media): void => {
  const { blurhash, description, extension, focus, id, original, small, stem } = media
  ByteCodec.putId(out, id)
  ByteCodec.putByte(out, flagsOf(extension === "jpg", description !== null, focus !== null))
  ByteCodec.putText(out, stem)
  putSize(out, original)
  putSize(out, small)
  ByteCodec.putText(out, blurhash)
  if (description !== null) ByteCodec.putText(out, description)
  if (focus !== null) {
    ByteCodec.putFloat(out, focus.x)
    ByteCodec.putFloat(out, focus.y)
  }
}

/** Reads a stem. It becomes part of a URL, so only valid keys are accepted. */
const takeStem = (from: ByteCodec.ByteReader, extension: Media.Media["extension"]): string => {
  const stem = ByteCodec.takeText(from, textBytesMax)
  if (!Media.isKey(Media.keyOf(stem, "original", extension))) throw new RangeError("invalid key of a picture")
  return stem
}

/** Reads a width or height. 0 is refused, since clients divide by it. */
const takeSide = (from: ByteCodec.ByteReader): number => {
  const side = ByteCodec.takeCount(from)
  if (side === 0) throw new RangeError("a picture without pixels")
  return side
}

const takeSize = (from: ByteCodec.ByteReader): Media.Size => ({ width: takeSide(from), height: takeSide(from) })

const take = (from: ByteCodec.ByteReader): Media.Media => {
  const id = ByteCodec.takeId(from) as MediaId
  const [isJpg, isDescribed, isFocused] = takeFlags(from, 3)
  const extension = isJpg === true ? "jpg" : "webp"
  return {
    id,
    extension,
    stem: takeStem(from, extension),
    original: takeSize(from),
    small: takeSize(from),
    blurhash: ByteCodec.takeText(from, textBytesMax),
    description: isDescribed === true ? ByteCodec.takeText(from, textBytesMax) : null,
    focus: isFocused === true ? { x: ByteCodec.takeFloat(from), y: ByteCodec.takeFloat(from) } : null
  }
}

export const putAll = (out: ByteCodec.ByteWriter, media: ReadonlyArray<Media.Media>): void => {
  ByteCodec.putNumber(out, media.length)
  for (const one of media) put(out, one)
}

/** Reads the pictures of a post. Throws `RangeError` if they are invalid. */
export const takeAll = (from: ByteCodec.ByteReader): ReadonlyArray<Media.Media> => {
  const count = ByteCodec.takeNumber(from)
  if (count > manyMax) throw new RangeError("too many pictures")
  return Array.from({ length: count }, () => take(from))
}
