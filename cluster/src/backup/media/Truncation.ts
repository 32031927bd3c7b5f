/**
 * Detects truncation of a media file that has no checksum yet, from the length fields and end markers of MP4, RIFF and
 * JPEG. Rookery's encoders write no trailing data. A file of another format passes, unless the header is all zeros.
 */
import * as Media from "@rookery/domain/media/Media"

/** The longest header of a box of MP4. */
const HEADER_BYTES = 16
const JPEG_START = 0xffd8
const JPEG_END = 0xffd9

export interface Detector {
  readonly add: (bytes: Buffer) => void
  /** Describes the damage, if any. Call after the last `add`. */
  readonly fault: () => string | undefined
}

export const makeDetector = (key: string): Detector => {
  let head = Buffer.alloc(0)
  let tail = Buffer.alloc(0)
  let size = 0
  /** The offset of the next MP4 box. Undefined after a box that extends to the end of the file. */
  let nextBox: number | undefined = 0
  const hasBoxes = (): boolean => head.toString("latin1", 4, 8) === "ftyp"

  const add = (bytes: Buffer): void => {
    if (head.length < HEADER_BYTES) head = Buffer.concat([head, bytes.subarray(0, HEADER_BYTES)])
    const window = Buffer.concat([tail, bytes])
    size += bytes.length
    tail = window.subarray(-HEADER_BYTES)
    while (hasBoxes() && nextBox !== undefined && nextBox + 8 <= size) {
      const box = window.subarray(window.length - (size - nextBox))
      const isLong = box.readUInt32BE(0) === 1
      if (isLong && box.length < HEADER_BYTES) return
      const length = isLong ? Number(box.readBigUInt64BE(8)) : box.readUInt32BE(0)
      nextBox = length < 8 ? undefined : nextBox + length
    }
  }

  const isCutOff = (): boolean => {
    if (size < HEADER_BYTES) return true
    if (hasBoxes()) return nextBox !== undefined && nextBox !== size
    if (head.toString("latin1", 0, 4) === "RIFF") return head.readUInt32LE(4) + 8 > size
    return key.endsWith(".jpg") && head.readUInt16BE(0) === JPEG_START &&
      tail.readUInt16BE(HEADER_BYTES - 2) !== JPEG_END
  }

  const fault = (): string | undefined => {
    if (Media.isAsUploaded(key)) return undefined
    return isCutOff() ? "is cut off" : head.every((byte) => byte === 0) ? "begins with zeros" : undefined
  }
  return { add, fault }
}
