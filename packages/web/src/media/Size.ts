/** How large a picture is shown. A scale of 1 shows one of its pixels as one CSS pixel. */
import type { Picture } from "../api/Api.ts"

export interface Size {
  readonly width: number
  readonly height: number
}

export const sizeOf = ({ meta }: Picture, version: "original" | "small" = "original"): Size => {
  const size = meta?.[version]
  return { width: size?.width ?? 1_600, height: size?.height ?? 900 }
}

/** Tall pictures are mostly screenshots and text, wide ones panoramas. Ordinary photographs are neither. */
export const shapeOf = ({ height, width }: Size): "tall" | "wide" | undefined =>
  height > 2 * width ? "tall" : width > 3 * height ? "wide" : undefined

/** A screenshot from a phone cannot be read if it is narrower than this, in CSS pixels. */
export const readableMin = 320

/** The short side of a picture that scrolls, in CSS pixels. Longer lines of text are hard to follow. */
const readableMax = 720

export interface Scales {
  /** Shows the whole picture. Nothing smaller is of use. */
  readonly whole: number
  /** The picture opens with this one. */
  readonly opening: number
  readonly max: number
}

/** A picture opens whole, unless that makes it a strip. Then it fills the frame in one direction, and scrolls. */
export const scalesOf = (picture: Size, frame: Size): Scales => {
  const whole = Math.min(1, frame.width / picture.width, frame.height / picture.height)
  const shape = shapeOf(picture)
  const side = shape === "tall" ? "width" : "height"
  const isStrip = shape !== undefined && whole * picture[side] < readableMin
  const opening = isStrip ? Math.min(1, frame[side] / picture[side], readableMax / picture[side]) : whole
  return { whole, opening, max: Math.max(2, 4 * opening) }
}
