/** The preview of a clip without a picture: audio without a cover, and video on a server without ffmpeg. */
import type { Size } from "@rookery/domain/media/Media"
import { crc32, deflateSync } from "node:zlib"

const longSide = 640
const darkGrey = 0x28

const chunk = (type: string, data: Buffer): Buffer => {
  const bytes = Buffer.concat([Buffer.alloc(4), Buffer.from(type), data, Buffer.alloc(4)])
  bytes.writeUInt32BE(data.length)
  bytes.writeUInt32BE(crc32(bytes.subarray(4, -4)), bytes.length - 4)
  return bytes
}

/**
 * Returns a grey PNG with the proportions of `shape`. It is made here, since the image library cannot load everywhere.
 */
export const of = (shape: Size = { width: 16, height: 9 }): Uint8Array => {
  const scaled = (side: number) => Math.max(1, Math.round(side * longSide / Math.max(shape.width, shape.height)))
  const [width, height] = [scaled(shape.width), scaled(shape.height)]
  const header = Buffer.alloc(13)
  header.writeUInt32BE(width)
  header.writeUInt32BE(height, 4)
  // Bits of each pixel.
  header[8] = 8
  // Each row begins with its filter.
  const row = Buffer.alloc(1 + width).fill(darkGrey, 1)
  return Buffer.concat([
    Buffer.from("89504e470d0a1a0a", "hex"),
    chunk("IHDR", header),
    chunk("IDAT", deflateSync(Buffer.alloc(height * row.length, row))),
    chunk("IEND", Buffer.alloc(0))
  ])
}
