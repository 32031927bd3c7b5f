/**
 * Which pictures are accepted, and the sizes in which they are stored. Together these limits bound the memory of one
 * upload.
 */
import type { Size } from "@rookery/domain/media/Media"
import { Schema } from "effect"

/** The file is not a picture of a supported format, or it exceeds a limit. `reason` is shown to people. */
export class NotAPicture extends Schema.TaggedError<NotAPicture>()("NotAPicture", {
  reason: Schema.String,
  /** What the file is instead, such as `a PDF document`. */
  kind: Schema.optionalKey(Schema.String)
}) {}

export const accepted = "JPEG, PNG, GIF, WebP, AVIF or HEIC"

export const unsupported = (kind: string): NotAPicture =>
  new NotAPicture({ kind, reason: `The file is ${kind}, not a picture of a supported type (${accepted})` })

export const unsupportedAnimation = (format: string): NotAPicture =>
  new NotAPicture({ reason: `Animated ${format} is not supported. Save the animation as GIF, WebP or PNG` })

export const damaged = (): NotAPicture => new NotAPicture({ reason: "The picture is damaged or incomplete" })

/** Maximum duration of each step: decoding, and each encoding. */
export const secondsMax = 60

export const tooSlow = (): NotAPicture =>
  new NotAPicture({ reason: `The picture takes too long to convert (maximum is ${secondsMax} seconds)` })

/** For the decoder of HEIC, whose needs its header does not tell. */
export const heicMegabytesMax = 700

export const needsTooMuchMemory = (): NotAPicture =>
  new NotAPicture({ reason: `The picture needs too much memory to convert (maximum is ${heicMegabytesMax} MB)` })

/** The limit of JPEG. */
const sideMax = 65_500
const framesMax = 2_000
/** Drawing a frame needs several copies of it. */
const framePixelsMax = 4_096 * 4_096
/** For formats that cannot be decoded row by row. It is above the 64 million pixels of a phone's camera. */
const wholePixelsMax = 70_000_000
/** The decoder of AVIF needs twice the memory for each pixel. This is above 8K. */
const avifPixelsMax = 35_000_000

/** What a file's header says. */
export interface Header extends Size {
  readonly frames: number
  /** The name of the format, if its decoder holds the whole picture in memory. */
  readonly decodedWhole?: string | undefined
  /** Whether the format is one that cameras write. */
  readonly isPhoto?: boolean
}

const count = (value: number): string => value.toLocaleString("en-US")

/** A file of millions of tiny parts costs far more than its bytes. */
export const tooManyParts = (what: string, maximum: number): NotAPicture =>
  new NotAPicture({ reason: `The picture's file has too many ${what} (maximum is ${count(maximum)})` })

/** Throws `NotAPicture` with the limit that a picture exceeds. `pixelsMax` counts all frames together. */
export const check = ({ decodedWhole, frames, height, width }: Header, pixelsMax: number): void => {
  const pixels = width * height
  const atMost = (value: number, maximum: number, what: string, where = ""): void => {
    if (value > maximum) throw new NotAPicture({ reason: `${what} (maximum is ${count(maximum)}${where})` })
  }
  const side = Math.max(width, height)
  atMost(side, sideMax, `The picture is ${count(side)} pixels ${width > height ? "wide" : "tall"}`)
  if (frames > 1) {
    atMost(frames, framesMax, `The animation has ${count(frames)} frames`)
    atMost(pixels, framePixelsMax, `The animation has ${count(pixels)} pixels in each frame`)
    atMost(pixels * frames, pixelsMax, `The animation has ${count(pixels * frames)} pixels in all frames together`)
    return
  }
  const what = `The picture has ${count(pixels)} pixels`
  const wholeMax = decodedWhole === "AVIF" ? avifPixelsMax : wholePixelsMax
  if (decodedWhole !== undefined) atMost(pixels, Math.min(wholeMax, pixelsMax), what, ` for ${decodedWhole}`)
  atMost(pixels, pixelsMax, what)
}

/** WebP cannot store a longer side. */
export const webpSideMax = 16_383

const scaled = ({ height, width }: Size, scale: number): Size => {
  // The small addition keeps a side that is scaled to a whole number from being rounded down.
  const side = (length: number): number => Math.max(1, Math.floor(length * Math.min(1, scale) + 1e-6))
  return { width: side(width), height: side(height) }
}

const scaleTo = ({ height, width }: Size, pixels: number): number => Math.sqrt(pixels / (width * height))

/** Scales a size down to at most `pixels` pixels. */
export const fit = (size: Size, pixels: number): Size => scaled(size, scaleTo(size, pixels))

const originalPixels = 3_840 * 2_160
const smallPixels = 640 * 360

/** Long screenshots and panoramas keep their short side up to this length, so that text stays readable. */
const longOriginal = { side: 1_440, pixels: 7_680 * 4_320 }
/** Timelines show the top of a tall picture at the width of their column. Tall begins above a phone's screen. */
const tallSmall = { ratio: 2.5, width: 600 }

/** Pixels of all frames of a stored animation, and of its preview. They are in memory at once, with 4 bytes each. */
const filmPixels = 40_000_000
const smallFilmPixels = 16_000_000

const frameSize = (size: Size, pixels: number): Size =>
  scaled(size, Math.min(scaleTo(size, pixels), webpSideMax / Math.max(size.width, size.height)))

/**
 * Whether all frames may be in memory unscaled, to recognise a drawing. They have no more pixels than the longest
 * stored picture. An animated PNG passes through WebP.
 */
export const fitsUnscaled = ({ height, width }: Size, frames: number): boolean =>
  width * height * frames <= longOriginal.pixels && (frames === 1 || Math.max(width, height) <= webpSideMax)

/** The size in which a picture of a post is stored. */
export const originalSize = (size: Size, frames: number): Size => {
  if (frames > 1) return frameSize(size, Math.min(originalPixels, filmPixels / frames))
  const readable = Math.min(longOriginal.side / Math.min(size.width, size.height), scaleTo(size, longOriginal.pixels))
  return scaled(size, Math.max(scaleTo(size, originalPixels), readable))
}

/** The size of the preview, which always shows the whole picture. */
export const smallSize = (size: Size, frames: number): Size => {
  if (frames > 1) return frameSize(size, Math.min(smallPixels, smallFilmPixels / frames))
  if (size.height <= size.width * tallSmall.ratio) return fit(size, smallPixels)
  const sharp = Math.min(tallSmall.width / size.width, scaleTo(size, originalPixels))
  return scaled(size, Math.max(scaleTo(size, smallPixels), sharp))
}

/** The same for a link's picture, which is always WebP. */
export const linkSize = (size: Size, frames: number): Size => frameSize(smallSize(size, frames), Infinity)

/** The encoder's limit for the milliseconds of a frame, and for how often an animation plays. */
const timingMax = 65_535

export const timingOf = (delays: ReadonlyArray<number>, loop: number): { delay: Array<number>; loop: number } => ({
  delay: delays.map((delay) => Math.min(delay, timingMax)),
  loop: Math.min(loop, timingMax)
})

/** The size of each frame of an animated avatar or header, and of the frames that it is cut from. */
export const profileFrameSize = (size: Size, frames: number): Size => frameSize(size, smallFilmPixels / frames)
