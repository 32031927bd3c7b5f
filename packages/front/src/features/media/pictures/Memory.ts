/**
 * Estimates the memory that a conversion needs from the picture's pixels, so that large pictures do not run together.
 * `test/faults/largePictures` tries the largest ones on a small server.
 */
import { type Header, originalSize } from "./PictureLimits.ts"

/** For all conversions of a process. */
export const megabytesMax = 800

/** The largest picture leaves this much, which an ordinary photo needs. So it does not hold up everybody else. */
const leftForOthers = 150

/** Measured. A picture that may be a drawing is examined unscaled, and then encoded without loss. */
const bytesPerPixel = { decodedWhole: 12, avif: 24, photo: 15, drawing: 30 }

export const megabytesOf = (header: Header): number => {
  const { decodedWhole, frames, height, isPhoto, width } = header
  const stored = originalSize(header, frames)
  const decoder = decodedWhole === "AVIF" ? bytesPerPixel.avif : bytesPerPixel.decodedWhole
  const decoding = decodedWhole === undefined ? 0 : decoder * width * height
  const encoding = isPhoto === true
    ? bytesPerPixel.photo * stored.width * stored.height
    : bytesPerPixel.drawing * width * height * frames
  return Math.min(Math.ceil((decoding + encoding) / 1e6), megabytesMax - leftForOthers)
}
