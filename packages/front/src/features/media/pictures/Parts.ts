/**
 * Counts the parts of JPEG, GIF, WebP and HEIF before the decoder sees them. It keeps a record of each part, or searches all
 * of them for each frame, while it reads the header. That step has no time limit, and cannot be stopped. PNG is counted
 * in Png.ts.
 */
import { boxesOf } from "../IsoBoxes.ts"
import { tooManyParts } from "./PictureLimits.ts"

/** The longest allowed animation has three for each frame. */
const partsMax = 10_000
/** Each scan of a progressive JPEG is a pass over all pixels. Encoders write about ten. */
const scansMax = 100

type Count = () => void

const counter = (maximum: number, what: string): Count => {
  let count = 0
  return () => {
    if (++count > maximum) throw tooManyParts(what, maximum)
  }
}

const markers = { scan: 0xda, end: 0xd9 }

/** These have no length: a plain 0xff among pixels, padding, restarts, and the start of the picture. */
const standsAlone = (marker: number): boolean => marker <= 0x01 || marker === 0xff || (marker >= 0xd0 && marker <= 0xd8)

const countJpeg = (file: Buffer): void => {
  const [segment, scan] = [counter(partsMax, "segments"), counter(scansMax, "scans")]
  for (let at = 0; at + 4 <= file.length; at++) {
    if (file[at] !== 0xff || standsAlone(file[at + 1]!)) continue
    // A motion photo's video may follow.
    if (file[at + 1] === markers.end) return
    segment()
    if (file[at + 1] === markers.scan) scan()
    at += 1 + file.readUInt16BE(at + 2)
  }
}

const blocks = { extension: 0x21, frame: 0x2c }

const paletteBytesOf = (flags = 0): number => flags < 0x80 ? 0 : 3 * 2 ** ((flags & 7) + 1)

const countGif = (file: Buffer): void => {
  const block = counter(partsMax, "blocks")
  for (let at = 13 + paletteBytesOf(file[10]); file[at] === blocks.extension || file[at] === blocks.frame; at++) {
    block()
    at += file[at] === blocks.frame ? 11 + paletteBytesOf(file[at + 9]) : 2
    // The content comes in pieces, each after its length.
    while (at < file.length && file[at] !== 0) at += 1 + file[at]!
  }
}

/** Bytes of a frame's chunk before the chunks in it. */
const frameHeaderBytes = 16

const countWebp = (file: Buffer): void => {
  const chunk = counter(partsMax, "chunks")
  for (let at = 12; at + 8 <= file.length;) {
    chunk()
    const length = file.toString("latin1", at, at + 4) === "ANMF" ? frameHeaderBytes : file.readUInt32LE(at + 4)
    at += 8 + length + length % 2
  }
}

/** The decoder skips these: pixels, padding, and what phones add, such as a motion photo's video. */
const opaqueBoxes: ReadonlySet<string> = new Set(["mdat", "free", "skip", "uuid", "mpvd", "sefd"])
const outerBoxesMax = 100
/** Limits the boxes inside others, whose layouts differ by type. A photo of 200 tiles needs about 20 kB. */
const headerBytesMax = 4_000_000

const countHeif = (file: Buffer): void => {
  const boxes = boxesOf(file)
  if (boxes.length > outerBoxesMax) throw tooManyParts("boxes", outerBoxesMax)
  // Data after the last box has no readable type.
  const read = boxes.filter(({ type }) => /^[\w ]{4}$/.test(type) && !opaqueBoxes.has(type))
  if (read.reduce((sum, { data }) => sum + data.length, 0) > headerBytesMax) {
    throw tooManyParts("bytes in its header", headerBytesMax)
  }
}

/** Throws `NotAPicture` if a file has too many. */
export const check = (file: Buffer): void => {
  const start = file.toString("latin1", 0, 12)
  if (start.startsWith("\xff\xd8")) countJpeg(file)
  else if (start.startsWith("GIF")) countGif(file)
  else if (start.startsWith("RIFF") && start.endsWith("WEBP")) countWebp(file)
  else if (start.startsWith("ftyp", 4)) countHeif(file)
}
