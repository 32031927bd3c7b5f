/** What the two converters, Ffmpeg.ts and Remux.ts, have in common: their interface, and the limits of clips. */
import type { Clip } from "@rookery/domain/media/Media"
import type { Effect } from "effect"
import { type Format, framesPerSecondMax } from "./Formats.ts"

/** A clip without its key. */
export interface Facts extends Omit<Clip, "key"> {
  readonly extension: "mp4" | "m4a" | "mp3"
}

export interface Source {
  readonly path: string
  readonly format: Format
}

export interface Inspected {
  readonly facts: Facts
  /** A picture file with the first frame or the cover, if the converter can make one. */
  readonly picture?: Uint8Array | undefined
}

/** The file is at fault, so another attempt would not help. The message is shown to people. */
export class NotAClip extends Error {
  readonly _tag = "NotAClip"
}

/** Failures that are not the file's fault are defects. Both functions stop their work when they are interrupted. */
export interface Converter {
  /** Reads only the start and the index of the file, since its sender waits. */
  readonly inspect: (source: Source) => Effect.Effect<Inspected, NotAClip>
  /** Replaces the file `target`. */
  readonly convert: (source: Source, target: string) => Effect.Effect<Facts, NotAClip>
}

/** Longer files do not fit into the usual size limit, even at the lowest bit rate. */
const hoursMax = 7

/** Time limit of each step of `inspect`. */
export const inspectSecondsMax = 30
/** Somebody waits for `inspect`, so it gets a share of a busy machine. */
export const inspectNicenessMax = 10

export const damaged = (): NotAClip => new NotAClip("The video or audio file is damaged or incomplete")
export const cutShort = (): NotAClip => new NotAClip("The video or audio file is incomplete: its end is missing")
export const tooLarge = (): NotAClip => new NotAClip("The converted file would be too large")
export const tooSlow = (seconds: number): NotAClip =>
  new NotAClip(`The file takes too long to convert (maximum is ${seconds} seconds)`)
export const needsTooMuchMemory = (megabytes: number): NotAClip =>
  new NotAClip(`The file needs too much memory to convert (maximum is ${megabytes} MB)`)
export const needsFfmpeg = (what: string): NotAClip =>
  new NotAClip(
    `This server has no ffmpeg, so it cannot convert ${what}. It accepts H.264 and AAC in MP4, MOV or M4A, and MP3`
  )
export const keepsHidden = (where: string): NotAClip =>
  new NotAClip(
    `What was trimmed ${where} this clip is only hidden in its file. This server has no ffmpeg, so it cannot remove ` +
      "that part. Export the clip as a new video, and upload that"
  )

const count = (value: number): string => Math.round(value).toLocaleString("en-US")

/** Returns the limit that a clip exceeds. */
export const refusalOf = (
  { frames, seconds }: Pick<Clip, "frames" | "seconds">,
  pixelsMax: number
): NotAClip | undefined => {
  if (seconds > hoursMax * 3_600) return new NotAClip(`The file is too long (maximum is ${hoursMax} hours)`)
  if (frames === undefined) return undefined
  const pixels = frames.width * frames.height
  if (!(pixels > 0)) return damaged()
  if (pixels > pixelsMax) return new NotAClip(`The video has ${count(pixels)} pixels (maximum is ${count(pixelsMax)})`)
  // The clocks of cameras are not exact, and a few frames in a very short clip do no harm.
  return frames.rate * Math.min(1, seconds) > 1.05 * framesPerSecondMax
    ? new NotAClip(`The video has ${count(frames.rate)} frames per second (maximum is ${framesPerSecondMax})`)
    : undefined
}

/** Whether a result is shorter than its source says that it is. Tracks of one file differ a little. */
export const isCutShort = (seconds: number, declaredSeconds: number): boolean => seconds < 0.98 * declaredSeconds - 0.5
