/**
 * Tells drawings, such as charts, screenshots and pixel art, from photos. Lossy WebP and JPEG store one colour for 2×2
 * pixels, which turns a thin red line on blue purple. Lossless WebP keeps the line, but makes a photo five times as large.
 */
import type { Size } from "@rookery/domain/media/Media"

/** One or more frames of the given size, one below the other, with one byte for each channel. */
export interface Raster extends Size {
  readonly data: Buffer
  readonly channels: 1 | 2 | 3 | 4
  readonly frames: number
}

/** A picture is judged by about this many pixels, in whole rows, so that the event loop waits only about 10 ms. */
const samplePixels = 100_000

/** The largest difference between neighbours that counts as a photo's grain, of 255. More is an edge. */
const grainMax = 24

/** Most pixels of a drawing are smooth. Of the others, up to a fifth are grain in screenshots, and about half in photos. */
const shares = { smoothMin: 0.6, grainMax: 0.25 }

/** A palette of few colours gives even a photo small smooth areas, so a drawing needs a larger share of them. */
const palette = { coloursMax: 64, smoothMin: 0.85 }

/** A `pattern` has few colours and many edges. It may be pixel art, or a photo with a small palette. */
export type Content = "drawing" | "pattern" | "photo"

/** A pixel is `smooth` if it repeats its left or upper neighbour, continues their gradient, or cannot be seen. */
const textureAt = ({ channels, data, width }: Raster, at: number): "smooth" | "grain" | "edge" => {
  if (channels === 4 && data[at + 3] === 0) return "smooth"
  const rowBytes = width * channels
  let fromLeft = 0, fromAbove = 0, fromGradient = 0
  for (let i = at; i < at + channels; i++) {
    const step = data[i]! - data[i - channels]!
    fromLeft = Math.max(fromLeft, Math.abs(step))
    fromAbove = Math.max(fromAbove, Math.abs(data[i]! - data[i - rowBytes]!))
    fromGradient = Math.max(fromGradient, Math.abs(step - (data[i - rowBytes]! - data[i - rowBytes - channels]!)))
  }
  if (fromLeft === 0 || fromAbove === 0 || fromGradient <= 1) return "smooth"
  return Math.max(fromLeft, fromAbove) <= grainMax ? "grain" : "edge"
}

/** Judge a picture before it is scaled. Scaling blends thin lines with their background, which looks like grain. */
export const contentOf = (pixels: Raster): Content => {
  const { channels, data, frames, height, width } = pixels
  const [rows, rowBytes] = [height * frames, width * channels]
  const counts = { smooth: 0, grain: 0, edge: 0 }
  const colours = new Set<number>()
  // An odd step does not keep to the same rows of a grid or of each frame.
  const step = Math.floor(rows * width / samplePixels) | 1
  for (let row = 1; row < rows; row += step) {
    for (let at = row * rowBytes + channels; at < (row + 1) * rowBytes; at += channels) {
      counts[textureAt(pixels, at)]++
      if (colours.size <= palette.coloursMax) colours.add(data.readUIntBE(at, channels))
    }
  }
  const { edge, grain, smooth } = counts
  const hasFewColours = colours.size <= palette.coloursMax
  const { smoothMin } = hasFewColours ? palette : shares
  if (smooth >= smoothMin * (smooth + grain + edge) && grain <= shares.grainMax * (grain + edge)) return "drawing"
  return hasFewColours ? "pattern" : "photo"
}
