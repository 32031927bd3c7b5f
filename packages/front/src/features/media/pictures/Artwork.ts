/** Makes the stored forms of the server's logo and of custom emoji. Each must fit into a row of the database. */
import type { Size } from "@rookery/domain/media/Media"
import { type EmojiPictures, rowBytesMax } from "@rookery/store/community/ArtworkStore"
import type { Sharp, WebpOptions } from "sharp"
import { decode, open, type Pixels, type Source } from "./Decoding.ts"
import { bytesOf, firstFrameOf, suitsLossless } from "./Encoding.ts"
import { NotAPicture } from "./PictureLimits.ts"

export interface Logo {
  /** PNG, 192 × 192. */
  readonly icon: Uint8Array
  /** WebP, 512 × 512. */
  readonly large: Uint8Array
  /** JPEG, 1200 × 630, with the logo in the middle. */
  readonly banner: Uint8Array
}

const within = (box: Size) => ({ height, width }: Size): Size => {
  const scale = Math.min(1, box.width / width, box.height / height)
  return { width: Math.max(1, Math.round(width * scale)), height: Math.max(1, Math.round(height * scale)) }
}

/** Tries the settings in order, and returns the first result that is small enough. */
const firstFitting = async <A>(settings: ReadonlyArray<A>, encode: (setting: A) => Sharp, bytesMax = rowBytesMax) => {
  for (const setting of settings) {
    const bytes = await bytesOf(encode(setting))
    if (bytes.length <= bytesMax) return bytes
  }
  throw new NotAPicture({
    reason: `It does not fit into ${rowBytesMax / 1_000} kB. Use fewer frames or a simpler picture`
  })
}

const qualities = [90, 60, 20]
const lossy = qualities.map((quality): WebpOptions => ({ quality }))

/** The settings for a first attempt, which keeps the colours of thin lines. None for a photo. */
const losslessFor = async (pixels: Pixels): Promise<ReadonlyArray<WebpOptions>> =>
  await suitsLossless(pixels) ? [{ lossless: true, effort: 2 }] : []

const clear = { r: 0, g: 0, b: 0, alpha: 0 }

export const logo = async (source: Source): Promise<Logo> => {
  const pixels = firstFrameOf(await decode(source, within({ width: 1_024, height: 512 })))
  const fitted = (width: number, height: number, background: string | typeof clear = clear) =>
    open(pixels).resize(width, height, { fit: "contain", background })
  const background = "#faf8f4"
  const margins = { top: 115, bottom: 115, left: 200, right: 200, background }
  return {
    icon: await firstFitting([false, true], (palette) => fitted(192, 192).png({ palette })),
    large: await firstFitting([...await losslessFor(pixels), ...lossy], (options) => fitted(512, 512).webp(options)),
    banner: await firstFitting(
      qualities,
      (quality) => fitted(800, 400, background).flatten({ background }).extend(margins).jpeg({ quality })
    )
  }
}

/** An emoji keeps its shape. An animated one gets smaller until it fits. */
export const emoji = async (source: Source): Promise<EmojiPictures> => {
  const boxOf = (height: number) => within({ width: 3 * height, height })
  const pixels = await decode(source, boxOf(128))
  const [first, lossless] = [firstFrameOf(pixels), await losslessFor(pixels)]
  const stillWithin = (bytesMax: number, options = [...lossless, ...lossy]) =>
    firstFitting(options, (setting) => open(first).webp(setting), bytesMax)
  if (pixels.frames === 1) return { still: await stillWithin(rowBytesMax), animated: null }
  const settings = [
    ...lossless.map((options) => ({ height: 128, options })),
    ...[128, 72, 48].map((height) => ({ height, options: { quality: 70, effort: 2 } }))
  ]
  const moving = ({ height, options }: typeof settings[number]) =>
    open(pixels).resize({ ...boxOf(height)(pixels), fit: "fill" }).webp({ ...pixels.timing, ...options })
  // The still picture is lossless only if the animation leaves room for that.
  const animated = await firstFitting(settings, moving, rowBytesMax - (await stillWithin(rowBytesMax, lossy)).length)
  return { still: await stillWithin(rowBytesMax - animated.length), animated }
}
