/** Makes the stored forms of a picture from its pixels, so no metadata such as place, camera or author is kept. */
import type { Size } from "@rookery/domain/internal/media/Media"
import { encode as blurhashOf } from "blurhash"
import sharp, { type Region, type Sharp } from "sharp"
import { decode, orRefuse, type Pixels } from "./Decoding.ts"
import { originalSize, profileFrameSize, secondsMax, smallSize, webpSideMax } from "./PictureLimits.ts"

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

const quality = { still: 86, animated: 75 }
const hashPixels = 32

export const open = ({ channels, data, frames, height, width }: Pixels): Sharp => {
  const raw = { width, height: height * frames, channels, ...(frames > 1 ? { pageHeight: height } : {}) }
  return sharp(data, { raw, animated: frames > 1 }).timeout({ seconds: secondsMax })
}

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
const asJpeg = (picture: Sharp, size: Size): Sharp => {
  const isOptimised = !isTooLongForWebp(size)
  return picture.flatten({ background: "white" })
    .jpeg({ quality: quality.still, progressive: isOptimised, optimiseCoding: isOptimised })
}

const asWebp = (picture: Sharp, { frames, timing }: Pixels): Sharp =>
  picture.webp(frames > 1 ? { ...timing, quality: quality.animated, effort: 2 } : { quality: quality.still, effort: 4 })

export const bytesOf = (picture: Sharp): Promise<Buffer> => orRefuse(() => picture.toBuffer())

const hashOf = async (pixels: Pixels): Promise<string> => {
  const { data, info } = await open(firstFrameOf(pixels)).resize(hashPixels, hashPixels, { fit: "fill" }).ensureAlpha()
    .raw().toBuffer({ resolveWithObject: true })
  return blurhashOf(new Uint8ClampedArray(data), info.width, info.height, 4, 4)
}

export const prepare = async (file: Uint8Array, pixelsMax: number): Promise<Prepared> => {
  const pixels = await decode(file, pixelsMax, originalSize)
  const extension = extensionOf(pixels)
  const encode = async ({ height, width }: Size): Promise<Encoded> => {
    const scaled = open(pixels).resize(width, height, { fit: "fill" })
    const size = { width, height }
    return { bytes: await bytesOf(extension === "jpg" ? asJpeg(scaled, size) : asWebp(scaled, pixels)), size }
  }
  const original = await encode(pixels)
  // Clients show the preview in timelines, so it moves too.
  const preview = smallSize(pixels, pixels.frames)
  const small = preview.width === pixels.width && preview.height === pixels.height ? original : await encode(preview)
  return { extension, original, small, blurhash: await hashOf(pixels) }
}

export const still = async (file: Uint8Array, pixelsMax: number): Promise<Encoded & { readonly blurhash: string }> => {
  const pixels = firstFrameOf(await decode(file, pixelsMax, smallSize))
  const size = { width: pixels.width, height: pixels.height }
  return { bytes: await bytesOf(asWebp(open(pixels), pixels)), size, blurhash: await hashOf(pixels) }
}

/** Cropping first scales the whole picture to cover the shape. So only this many times the shape's length is used. */
const cropSlack = 6

/** Returns the part to crop from: the top of a very tall picture, the middle of a very wide one, or else all of it. */
const regionOf = (picture: Size, shape: Size): Region => {
  const width = Math.min(picture.width, Math.ceil(cropSlack * picture.height * shape.width / shape.height))
  const height = Math.min(picture.height, Math.ceil(cropSlack * picture.width * shape.height / shape.width))
  return { left: Math.floor((picture.width - width) / 2), top: 0, width, height }
}

export const crop = async (file: Uint8Array, pixelsMax: number, shape: Size): Promise<Cropped> => {
  const pixels = await decode(
    file,
    pixelsMax,
    (size, frames) => frames > 1 ? profileFrameSize(size, frames) : originalSize(size, frames)
  )
  const [first, region] = [firstFrameOf(pixels), regionOf(pixels, shape)]
  const cut = open(first).extract(region).resize({ ...shape, fit: "cover", position: "attention" })
  const still = await bytesOf(asWebp(cut, first))
  if (pixels.frames === 1) return { still, animated: undefined }
  const frames = open(pixels).extract(region).resize({ ...profileFrameSize(shape, pixels.frames), fit: "cover" })
  return { still, animated: await bytesOf(asWebp(frames, pixels)) }
}
