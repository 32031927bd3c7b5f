/**
 * Finds damage in a file that has no checksum yet, by what its format says of its length. Our own encoders have written
 * these files, so nothing follows their ends. A file that does not begin like its format passes, unless with zeros.
 */
import * as Media from "@rookery/domain/internal/media/Media"

/** The longest header of a box of MP4. */
const HEADER_BYTES = 16
const [JPEG_START, JPEG_END] = [0xffd8, 0xffd9]

export interface Watcher {
  readonly add: (bytes: Buffer) => void
  /** After the last bytes. */
  readonly fault: () => string | undefined
}

export const watch = (key: string): Watcher => {
  let [head, tail] = [Buffer.alloc(0), Buffer.alloc(0)]
  let size = 0
  /** Where the next box of an MP4 file begins. Undefined after one that reaches to the end, whatever that is. */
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
