/** Makes the stored forms of a picture from its pixels, so no metadata such as place, camera or author is kept. */
import type { Size } from "@rookery/domain/media/Media"
import { encode as blurhashOf } from "blurhash"
import type { Region, Sharp, WebpOptions } from "sharp"
import { decode, differ, open, orRefuse, type Pixels, type Source } from "./Decoding.ts"
import type { Content } from "./Drawings.ts"
import {
  linkSize,
  type NotAPicture,
  originalSize,
  profileFrameSize,
  smallSize,
  tooSlow,
  webpSideMax
} from "./PictureLimits.ts"

export interface Encoded {
  readonly bytes: Uint8Array
  readonly size: Size
}

/** A picture for a post. */
export interface Prepared {
  readonly extension: "jpg" | "webp"
  readonly original: Encoded
  readonly small: Encoded
  readonly blurhash: string
}

/** A picture for a profile. */
export interface Cropped {
  readonly still: Uint8Array
  /** Undefined unless the picture is animated. */
  readonly animated: Uint8Array | undefined
}

/** A rectangle in fractions of the upright picture, from 0 to 1. */
export interface Part extends Size {
  readonly left: number
  readonly top: number
}

const quality = { still: 86, animated: 75 }
const hashPixels = 32

export const firstFrameOf = (pixels: Pixels): Pixels => ({
  ...pixels,
  data: pixels.data.subarray(0, pixels.data.length / pixels.frames),
  frames: 1
})

const isTooLongForWebp = ({ height, width }: Size): boolean => Math.max(width, height) > webpSideMax

/** Photographs become JPEG. Drawings, animations and pictures with transparency become WebP, if it can hold them. */
const extensionOf = (pixels: Pixels): Prepared["extension"] =>
  (pixels.isPhoto && pixels.channels === 3) || isTooLongForWebp(pixels) ? "jpg" : "webp"

/** Progressive and optimised JPEG needs the whole picture in memory again, which is too much for the longest ones. */
const asJpeg = (picture: Sharp, size: Size, content: Content): Sharp => {
  const isOptimised = !isTooLongForWebp(size)
  return picture.flatten({ background: "white" }).jpeg({
    quality: quality.still,
    progressive: isOptimised,
    optimiseCoding: isOptimised,
    chromaSubsampling: content === "drawing" ? "4:4:4" : "4:2:0"
  })
}

export const bytesOf = (picture: Sharp): Promise<Buffer> => orRefuse(() => picture.toBuffer())

/** How many times the bytes of lossy WebP a lossless form may have. Most drawings need between half and twice as many. */
const growthMax = { drawing: 4, pattern: 1 }

/** Lossless encoding needs about 20 more bytes of memory for each pixel of a frame. */
const losslessPixelsMax = 3_840 * 4_320

/** Scaling blends the colours of a drawing into thousands. Rounding them by up to 4 of 255 halves the size. */
const losslessOptions = {
  exact: { lossless: true, quality: 50, effort: 2 },
  scaled: { nearLossless: true, quality: 40, effort: 2 }
}

const lossyOptionsOf = ({ frames }: Pixels): WebpOptions =>
  frames > 1 ? { quality: quality.animated, effort: 2 } : { quality: quality.still, effort: 4 }

const losslessOptionsOf = (pixels: Pixels, size: Size, region?: Region): WebpOptions =>
  losslessOptions[pixels.isScaled || differ(size, region ?? pixels) ? "scaled" : "exact"]

/** Encodes the whole picture in a size, or as much of the middle of `region` as fits that shape. */
const webpOf = (pixels: Pixels, options: WebpOptions, { height, width }: Size, region?: Region): Promise<Buffer> => {
  const picture = region === undefined ? open(pixels) : open(pixels).extract(region)
  const fit = region === undefined ? "fill" : "cover"
  return bytesOf(picture.resize(width, height, { fit }).webp({ ...pixels.frames > 1 && pixels.timing, ...options }))
}

/** Whether a lossless form is worth an attempt. For a pattern, only the bytes of a first frame can tell. */
export const suitsLossless = async (pixels: Pixels, size: Size = pixels, region?: Region): Promise<boolean> => {
  if (pixels.content !== "pattern") return pixels.content === "drawing"
  const lengthWith = async (options: WebpOptions) => (await webpOf(firstFrameOf(pixels), options, size, region)).length
  const lossless = await lengthWith(losslessOptionsOf(pixels, size, region))
  return lossless <= growthMax.pattern * await lengthWith(lossyOptionsOf(pixels))
}

/** Like `webpOf`, but chooses between lossy and lossless. */
const asWebp = async (pixels: Pixels, size: Size, region?: Region): Promise<Buffer> => {
  const { content, frames } = pixels
  const encode = (options: WebpOptions) => webpOf(pixels, options, size, region)
  const lossy = lossyOptionsOf(pixels)
  if (content === "photo") return encode(lossy)
  if (size.width * size.height > losslessPixelsMax) return encode({ ...lossy, smartSubsample: content === "drawing" })
  const plain = await encode(lossy)
  if (frames > 1 && !await suitsLossless(pixels, size, region)) return plain
  const sharper = await encode(losslessOptionsOf(pixels, size, region)).catch((refusal: NotAPicture) => {
    if (refusal.reason === tooSlow().reason) return plain
    throw refusal
  })
  return sharper.length <= growthMax[content] * plain.length ? sharper : plain
}

const hashOf = async (pixels: Pixels): Promise<string> => {
  const { data, info } = await open(firstFrameOf(pixels)).resize(hashPixels, hashPixels, { fit: "fill" }).ensureAlpha()
    .raw().toBuffer({ resolveWithObject: true })
  return blurhashOf(new Uint8ClampedArray(data), info.width, info.height, 4, 4)
}

export const prepare = async (source: Source): Promise<Prepared> => {
  const pixels = await decode(source, originalSize)
  const { content, frames } = pixels
  const extension = extensionOf(pixels)
  const encode = async ({ height, width }: Size): Promise<Encoded> => {
    const size = { width, height }
    if (extension === "webp") return { bytes: await asWebp(pixels, size), size }
    return { bytes: await bytesOf(asJpeg(open(pixels).resize({ ...size, fit: "fill" }), size, content)), size }
  }
  const original = await encode(pixels)
  // Clients show the preview in timelines, so it moves too.
  const preview = smallSize(pixels, frames)
  const scaled = differ(preview, pixels) ? await encode(preview) : original
  // Scaling adds colours, and so bytes, to a drawing. In an animation that can be megabytes. A still picture keeps its
  // preview, since the original may need a hundred times the memory in a timeline.
  const small = frames > 1 && original.bytes.length < scaled.bytes.length ? original : scaled
  return { extension, original, small, blurhash: await hashOf(pixels) }
}

export const still = async (source: Source): Promise<Encoded & { readonly blurhash: string }> => {
  const pixels = firstFrameOf(await decode(source, linkSize))
  const size = { width: pixels.width, height: pixels.height }
  return { bytes: await asWebp(pixels, size), size, blurhash: await hashOf(pixels) }
}

/** Returns the pixels from `start` for `length`, both fractions of `side`. There is at least one. */
const spanOf = (side: number, start: number, length: number): readonly [first: number, count: number] => {
  const count = Math.min(side, Math.max(1, Math.round(length * side)))
  return [Math.min(side - count, Math.round(start * side)), count]
}

/** Returns the largest region of the given shape in the middle of `part`. */
const regionOf = (picture: Size, part: Part, shape: Size): Region => {
  const excess = (part.width * picture.width / shape.width) / (part.height * picture.height / shape.height)
  const kept = { width: part.width / Math.max(1, excess), height: part.height * Math.min(1, excess) }
  const [left, width] = spanOf(picture.width, part.left + (part.width - kept.width) / 2, kept.width)
  const [top, height] = spanOf(picture.height, part.top + (part.height - kept.height) / 2, kept.height)
  return { left, top, width, height }
}

const whole: Part = { left: 0, top: 0, width: 1, height: 1 }

export const crop = async (source: Source, shape: Size, part = whole): Promise<Cropped> => {
  const pixels = await decode(
    source,
    (size, frames) => frames > 1 ? profileFrameSize(size, frames) : originalSize(size, frames)
  )
  const region = regionOf(pixels, part, shape)
  const still = await asWebp(firstFrameOf(pixels), shape, region)
  if (pixels.frames === 1) return { still, animated: undefined }
  return { still, animated: await asWebp(pixels, profileFrameSize(shape, pixels.frames), region) }
}
