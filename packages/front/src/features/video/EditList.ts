/**
 * Reads the edit list of a track of MP4 or MOV (ISO/IEC 14496-12), with which editors hide what they trim off. Our
 * library for these files knows only where the first edit begins. No I/O.
 */
import { boxesOf, find } from "../media/IsoBoxes.ts"
import * as Converter from "./Converter.ts"

/** The times between which players show a track, in seconds. */
export interface Span {
  readonly start: number
  readonly end: number
}

export const whole: Span = { start: 0, end: Infinity }

/** Edit lists round their times, usually to 1/600 or 1/1,000 of a second. */
export const roundingSeconds = 0.002

interface Edit {
  readonly seconds: number
  /** Where the edit begins among the packets, in seconds. Negative for a pause. */
  readonly from: number
  readonly speed: number
}

const editsMax = 10_000

/** The headers of a movie, a track and its media begin alike: two dates, and then the number that we need. */
const numberIn = (header: Buffer | undefined): number => {
  if (header === undefined) throw Converter.damaged()
  return header.readUInt32BE(header[0] === 1 ? 20 : 12)
}

/** The clocks are in steps per second. */
const editsOf = (list: Buffer, movieClock: number, mediaClock: number): ReadonlyArray<Edit> => {
  const [count, width] = [list.readUInt32BE(4), list[0] === 1 ? 8 : 4]
  if (count > editsMax) throw Converter.needsFfmpeg("a clip with so many edits")
  const timeAt = (at: number): number => width === 8 ? Number(list.readBigInt64BE(at)) : list.readInt32BE(at)
  return Array.from({ length: count }, (_, n) => {
    const at = 8 + n * (2 * width + 4)
    const steps = width === 8 ? timeAt(at) : list.readUInt32BE(at)
    const speed = list.readInt32BE(at + 2 * width) / 65_536
    return { seconds: steps / movieClock, from: timeAt(at + width) / mediaClock, speed }
  })
}

const sumOf = (edits: ReadonlyArray<Edit>): number => edits.reduce((sum, { seconds }) => sum + seconds, 0)

const continues = (edit: Edit, before: Edit | undefined): boolean =>
  before === undefined || Math.abs(before.from + before.seconds - edit.from) <= roundingSeconds

/** `movie` is the box `moov`. Throws if it is damaged, or if players show more than one part of the track. */
export const spanOf = (movie: Buffer, trackId: number): Span => {
  const boxes = boxesOf(find(boxesOf(movie), "moov"))
  const trak = boxes.find(({ data, type }) => type === "trak" && numberIn(find(boxesOf(data), "tkhd")) === trackId)
  if (trak === undefined) throw Converter.damaged()
  const track = boxesOf(trak.data)
  const list = find(boxesOf(find(track, "edts")), "elst")
  if (list === undefined) return whole
  const edits = editsOf(list, numberIn(find(boxes, "mvhd")), numberIn(find(boxesOf(find(track, "mdia")), "mdhd")))
  const shown = edits.filter(({ from }) => from >= 0)
  if (shown.length === 0) return whole
  if (shown.some(({ speed }) => speed !== 1)) throw Converter.needsFfmpeg("a clip whose speed was edited")
  if (!shown.every((edit, n) => continues(edit, shown[n - 1]))) throw Converter.keepsHidden("from the middle of")
  const start = sumOf(edits.slice(0, edits.indexOf(shown[0]!)))
  // A file in fragments is written before its length is known.
  const isOpen = shown.at(-1)!.seconds === 0 || find(boxes, "mvex") !== undefined
  return { start, end: isOpen ? Infinity : start + sumOf(shown) }
}
