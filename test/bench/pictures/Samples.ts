/** Generates large pictures that are about as hard to compress as real ones. */
import { findBinary } from "@rookery/cluster/servers/Binaries"
import { execFile } from "node:child_process"
import { join } from "node:path"
import { promisify } from "node:util"

export interface Sample {
  readonly name: string
  readonly path: string
}

/** Pixels of one grain. Noise in every pixel would be much harder to compress than a photo. */
const grain = 8

/** Writes a picture, or an animation if there are several frames. The path's extension gives the format. */
const writeNoise = async (path: string, width: number, frameHeight: number, frames = 1): Promise<string> => {
  // Not at the top, so that the process that converts starts without it, as a front does.
  const { default: sharp } = await import("sharp")
  const height = frameHeight * frames
  const noise = { type: "gaussian", mean: 128, sigma: 40 } as const
  const create = { width: width / grain, height: height / grain, channels: 3, background: "black", noise } as const
  const pixels = await sharp({ create }).resize(width, height).raw().toBuffer()
  const picture = sharp(pixels, { raw: { width, height, channels: 3, pageHeight: frameHeight } })
  await (frames > 1 ? picture.gif({ effort: 1, dither: 0 }) : picture).toFile(path)
  return path
}

const writeHeic = async (encoder: string, jpeg: string): Promise<string> => {
  const path = jpeg.replace(/\.jpg$/, ".heic")
  await promisify(execFile)(encoder, ["-p", "preset=ultrafast", "-o", path, jpeg])
  return path
}

/** libheif's command, since sharp writes no HEIC. Debian has it in `libheif-examples`. */
export const heicEncoder = (): string | undefined => findBinary("heif-enc")

/** Writes the pictures into `folder`. Without an encoder, it leaves out HEIC. */
export const writeSamples = async (folder: string): Promise<ReadonlyArray<Sample>> => {
  const photos = [
    { size: "12 megapixels", path: await writeNoise(join(folder, "12.jpg"), 4_000, 3_000) },
    { size: "48 megapixels", path: await writeNoise(join(folder, "48.jpg"), 8_000, 6_000) }
  ]
  const samples = photos.map(({ path, size }) => ({ name: `JPEG, ${size}`, path }))
  const encoder = heicEncoder()
  if (encoder !== undefined) {
    for (const { path, size } of photos) samples.push({ name: `HEIC, ${size}`, path: await writeHeic(encoder, path) })
  }
  return [
    ...samples,
    { name: "PNG, 1080×30000", path: await writeNoise(join(folder, "long.png"), 1_080, 30_000) },
    { name: "GIF, 480×480, 150 frames", path: await writeNoise(join(folder, "moving.gif"), 480, 480, 150) }
  ]
}
