/** Reads the outermost boxes of an MP4 or MOV file, without loading its frames. */
import { type FileHandle, open } from "node:fs/promises"

interface Place {
  readonly type: string
  readonly position: number
  /** With the header. It may reach beyond the end of the file. */
  readonly length: number
}

/** Two for each second of the longest clip, which is what recorders write. */
const boxesMax = 50_000

async function* placesIn(file: FileHandle, size: number): AsyncGenerator<Place> {
  const buffer = Buffer.alloc(16)
  for (let position = 0, boxes = 0; position + 8 <= size && boxes < boxesMax; boxes++) {
    await file.read({ buffer: buffer.fill(0xff), position })
    // 1 says that the length has 64 bits, and 0 that the box is the last.
    const stated = buffer.readUInt32BE(0)
    const length = stated === 1 ? Number(buffer.readBigUInt64BE(8)) : stated || size - position
    if (length < 8) return
    yield { type: buffer.toString("latin1", 4, 8), position, length }
    position += length
  }
}

/** Phones append data of their own, which is no box. So only these count. */
const needed = new Set(["moov", "moof", "mdat"])

/** Whether a box with frames or their index reaches beyond the end of the file. Converters just stop there. */
export const isCutOff = async (path: string): Promise<boolean> => {
  await using file = await open(path)
  const { size } = await file.stat()
  for await (const { length, position, type } of placesIn(file, size)) {
    if (position + length > size) return needed.has(type)
  }
  return false
}

/** Returns the box `moov`, which describes the tracks, with its header. */
export const movieOf = async (path: string): Promise<Buffer | undefined> => {
  await using file = await open(path)
  const { size } = await file.stat()
  for await (const { length, position, type } of placesIn(file, size)) {
    if (type !== "moov") continue
    return (await file.read({ buffer: Buffer.alloc(Math.min(length, size - position)), position })).buffer
  }
  return undefined
}
