/** Makes the allowed pictures that need the most memory. They are plain, so they are quickly made. */
import * as Png from "@rookery/front/features/media/pictures/Png"
import { readFileSync } from "node:fs"
import { constants, deflateRawSync } from "node:zlib"
import sharp from "sharp"

/** Like lines of text: a drawing with too many colours for a palette, which is stored without loss. */
const screenshot = (width: number, height: number): Promise<Buffer> => {
  const pixels = Buffer.alloc(3 * width * height, 255)
  for (let row = 0; row < height; row++) {
    for (let x = row * 7 % 40; x < width; x += 40) {
      pixels.writeUIntBE(row * x * 2_654_435 % 2 ** 23, 3 * (row * width + x), 3)
    }
  }
  return sharp(pixels, { raw: { width, height, channels: 3 } }).png({ compressionLevel: 1 }).toBuffer()
}

/** A stream of zlib with this many megabytes of zeros. One compressed megabyte is repeated. */
const zeros = (megabytes: number): Buffer => {
  const one = deflateRawSync(Buffer.alloc(1e6), { finishFlush: constants.Z_FULL_FLUSH })
  const checksum = Buffer.of(0, 0, 0, 1)
  checksum.writeUInt16BE(megabytes * 1e6 % 65_521)
  const lastBlock = Buffer.of(3, 0)
  return Buffer.concat([Buffer.of(0x78, 0x9c), Buffer.alloc(megabytes * one.length, one), lastBlock, checksum])
}

/** With 16 bits for each of four channels. */
const deepPng = (width: number, height: number, isInterlaced: boolean): Buffer => {
  const header = Buffer.from([0, 0, 0, 0, 0, 0, 0, 0, 16, 6, 0, 0, Number(isInterlaced)])
  header.writeUInt32BE(width, 0)
  header.writeUInt32BE(height, 4)
  const data = zeros(Math.ceil((8 * width + 2) * height / 1e6))
  return Png.fileOf([{ type: "IHDR", data: header }, { type: "IDAT", data }, { type: "IEND", data: Buffer.alloc(0) }])
}

/** Its frames differ, since encoders merge equal ones. */
const animation = (side: number, frames: number): Promise<Buffer> => {
  const film = Buffer.concat(Array.from({ length: frames }, (_, n) => Buffer.alloc(side * side, n % 2 * 255)))
  return sharp(film, { raw: { width: side, height: side * frames, channels: 1, pageHeight: side } })
    .gif({ effort: 1, colours: 2 }).toBuffer()
}

const heif = (name: string): Buffer =>
  readFileSync(new URL(`../../packages/front/test/fixtures/heif/${name}`, import.meta.url))

export const make = async (): Promise<Readonly<Record<string, Buffer>>> => {
  const long = await screenshot(1_440, 11_500)
  return {
    "a screenshot": long,
    "a second screenshot": long,
    "the widest PNG": deepPng(65_500, 3_800, false),
    "an interlaced PNG": deepPng(10_000, 7_000, true),
    "an animation": await animation(4_096, 2),
    "a deep AVIF": heif("deep.avif"),
    "a phone's HEIC": heif("large.heic"),
    "a deep HEIC": heif("deep.heic")
  }
}
