/**
 * Measures a clip by the times of all its packets. Headers do not tell its length or its frame rate: recordings state
 * none, and others include a start offset or tracks that are dropped. No I/O.
 */
import type { Format } from "../Formats.ts"
import * as Probe from "./Probe.ts"

/** All times are in seconds. */
interface Track {
  packets: number
  /** When the first and the last frame appear, and how long the last one says that it stays. */
  first: number
  last: number
  lastSeconds: number
  /** When the first and the latest packet are decoded, and the longest time between two packets. */
  firstDecoded: number
  decoded: number
  stepMax: number
  /** Packets that an edit list hides. */
  hidden: number
}

const empty: Track = {
  packets: 0,
  first: Infinity,
  last: -Infinity,
  lastSeconds: 0,
  firstDecoded: NaN,
  decoded: NaN,
  stepMax: 0,
  hidden: 0
}

/** By the index of the stream. */
export type Tracks = Map<number, Track>

export interface Timed extends Probe.Probe {
  /** When the last frame appears and disappears, counted from the start of the clip. */
  readonly lastFrame: number
  readonly videoEnd: number
  /** Whether no frame stays much longer than the others. */
  readonly isSteady: boolean
  /** Whether decoding takes as long as showing. MP4 states the former as its duration. */
  readonly decodesInStep: boolean
  /** Whether an edit list hides frames, as after trimming. */
  readonly hasHidden: boolean
  readonly hasHiddenSound: boolean
}

export const toList = (format: Format): ReadonlyArray<string> =>
  Probe.input(format)
    .concat("-of", "csv=p=0", "-show_entries", "packet=stream_index,pts_time,dts_time,duration_time,flags")

/** Adds a line of the list. Unknown values are `N/A`. */
export const add = (tracks: Tracks, line: string): void => {
  const [index, pts, dts, duration, flags] = line.split(",", 5)
  if (flags === undefined) return
  const track = tracks.get(Number(index)) ?? { ...empty }
  tracks.set(Number(index), track)
  if (flags.includes("D")) {
    track.hidden++
    return
  }
  const decoded = Number(dts)
  const shown = Number(pts === "N/A" ? dts : pts)
  if (track.packets++ === 0) track.firstDecoded = decoded
  if (shown < track.first) track.first = shown
  if (shown >= track.last) [track.last, track.lastSeconds] = [shown, Number(duration) || 0]
  if (decoded - track.decoded > track.stepMax) track.stepMax = decoded - track.decoded
  track.decoded = decoded
}

/** For a last frame that does not say how long it stays. */
const usualFrameSeconds = 1 / 30

/** Differences in time that nobody notices. */
const slackSeconds = 0.1

/** Encoders of AAC begin with up to this many packets of silence, which an edit list hides. */
const leadInPackets = 3

const endOf = (track: Track, declared = 0): number =>
  declared > track.last + 0.001 ? declared : track.last + (track.lastSeconds || usualFrameSeconds)

/** When the last frame of an MP4 track ends by its header. Fragments state how long decoding takes, which begins earlier. */
const inMp4 = (stream: Probe.Stream | undefined, { decoded, firstDecoded, last }: Track): number =>
  stream?.nb_frames === undefined ? last + Probe.endOf(stream, firstDecoded, decoded) - decoded : Probe.endOf(stream)

/** The time at which the last packet of any stream ends. */
export const lastEnd = (tracks: Tracks): number => Math.max(...[...tracks.values()].map((track) => endOf(track)))

/** Corrects a probe. Streams without packets are dropped, as of a microphone that never sent anything. */
export const of = (probe: Probe.Probe, tracks: Tracks, format: Format): Timed => {
  const trackOf = (stream: Probe.Stream | undefined): Track | undefined => {
    const track = stream && tracks.get(stream.index)
    return track !== undefined && Number.isFinite(track.last) ? track : undefined
  }
  const [frames, sound] = [trackOf(probe.video), trackOf(probe.audio)]
  // If no packet lasts as long as a Matroska file says, players show the last frame until then.
  const heldUntil = probe.end > lastEnd(tracks) + slackSeconds ? probe.end : 0
  const inMatroska = heldUntil || Math.min(Probe.taggedEndOf(probe.video), probe.end)
  const declared = (stream: Probe.Stream | undefined, track: Track): number =>
    format === "mov" ? inMp4(stream, track) : format === "matroska" && stream === probe.video ? inMatroska : 0
  const framesEnd = frames === undefined ? probe.start : endOf(frames, declared(probe.video, frames))
  const soundEnd = sound === undefined ? probe.start : endOf(sound, declared(probe.audio, sound))
  const rate = frames === undefined ? 0 : frames.packets / (framesEnd - frames.first)
  const stepMax = Math.max(slackSeconds, 1.1 / rate)
  return {
    ...probe,
    video: frames && probe.video,
    audio: sound && probe.audio,
    seconds: Math.max(framesEnd, soundEnd) - probe.start,
    rate,
    lastFrame: (frames?.last ?? probe.start) - probe.start,
    videoEnd: framesEnd - probe.start,
    // A decoder is up to three frames ahead, so the last steps are not among those of the packets.
    isSteady: frames !== undefined && frames.stepMax <= stepMax && framesEnd - frames.decoded <= 4 * stepMax &&
      framesEnd - frames.last <= stepMax,
    decodesInStep: frames !== undefined &&
      Math.abs(frames.last - frames.first - (frames.decoded - frames.firstDecoded)) < slackSeconds,
    hasHidden: (frames?.hidden ?? 0) > 0,
    hasHiddenSound: (sound?.hidden ?? 0) > leadInPackets
  }
}
