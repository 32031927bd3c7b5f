/** Reads and writes the chunks of PNG files. */
import { promisify } from "node:util"
import { crc32, deflate, deflateSync } from "node:zlib"
import { tooManyParts } from "./PictureLimits.ts"

export interface Chunk {
  readonly type: string
  readonly data: Buffer
}

const signature = Buffer.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a])

/** Some encoders write a chunk for each row. */
const chunksMax = 100_000

/** Yields the complete chunks of a file, and none if it is not a PNG. Throws `NotAPicture` after too many. */
export const chunksOf = function*(file: Buffer): Generator<Chunk> {
  if (!file.subarray(0, signature.length).equals(signature)) return
  for (let at = signature.length, count = 1; at + 12 <= file.length; count++) {
    if (count > chunksMax) throw tooManyParts("chunks", chunksMax)
    const length = file.readUInt32BE(at)
    if (at + 12 + length > file.length) return
    yield { type: file.toString("latin1", at + 4, at + 8), data: file.subarray(at + 8, at + 8 + length) }
    at += 12 + length
  }
}

const written = ({ data, type }: Chunk): ReadonlyArray<Buffer> => {
  const [length, name, sum] = [Buffer.alloc(4), Buffer.from(type, "latin1"), Buffer.alloc(4)]
  length.writeUInt32BE(data.length)
  sum.writeUInt32BE(crc32(data, crc32(name)))
  return [length, name, data, sum]
}

export const fileOf = (chunks: ReadonlyArray<Chunk>): Buffer => Buffer.concat([signature, ...chunks.flatMap(written)])

/** Encodes rows of `width` pixels with three bytes each. */
export const ofRgb = async (pixels: Uint8Array, width: number): Promise<Buffer> => {
  const rowBytes = 3 * width
  const height = pixels.length / rowBytes
  // Width and height follow; then 8 bits for each channel, and the type for RGB.
  const header = Buffer.from([0, 0, 0, 0, 0, 0, 0, 0, 8, 2, 0, 0, 0])
  header.writeUInt32BE(width, 0)
  header.writeUInt32BE(height, 4)
  // Each row starts with its filter, 0 for none.
  const rows = Buffer.alloc(height * (1 + rowBytes))
  for (let y = 0; y < height; y++) rows.set(pixels.subarray(y * rowBytes, (y + 1) * rowBytes), y * (1 + rowBytes) + 1)
  const data = await promisify(deflate)(rows)
  return fileOf([{ type: "IHDR", data: header }, { type: "IDAT", data }, { type: "IEND", data: Buffer.alloc(0) }])
}

/** Bytes of the signature and the first chunk, which is always `IHDR`. */
const startBytes = 33

/** Adds an ICC profile to a file that has none. */
export const withProfile = (file: Buffer, profile: Buffer): Buffer => {
  // The profile's name, its end, and the compression method.
  const data = Buffer.concat([Buffer.from("icc\0\0", "latin1"), deflateSync(profile)])
  return Buffer.concat([file.subarray(0, startBytes), ...written({ type: "iCCP", data }), file.subarray(startBytes)])
}
