/** Splits bytes into the boxes of which MP4, MOV and HEIF consist (ISO/IEC 14496-12). */

export interface Box {
  readonly type: string
  readonly data: Buffer
}

/** A photo has a few properties, and a link to them for each of its tiles. A clip's index has fewer boxes. */
const boxesMax = 4_096

export const boxesOf = (bytes: Buffer | undefined): ReadonlyArray<Box> => {
  const boxes: Array<Box> = []
  if (bytes === undefined) return boxes
  for (let at = 0; at + 8 <= bytes.length && boxes.length < boxesMax;) {
    // Size 1 means that 64 bits follow, and 0 that the box takes the rest.
    const stated = bytes.readUInt32BE(at)
    const start = stated === 1 ? 16 : 8
    const size = stated === 1 ? Number(bytes.readBigUInt64BE(at + 8)) : stated || bytes.length - at
    if (size < start) break
    boxes.push({ type: bytes.toString("latin1", at + 4, at + 8), data: bytes.subarray(at + start, at + size) })
    at += size
  }
  return boxes
}

/** Returns the content of the first box of a type. */
export const find = (boxes: ReadonlyArray<Box>, type: string): Buffer | undefined =>
  boxes.find((box) => box.type === type)?.data
