/** Chooses ffmpeg's arguments for a file. No I/O. */
import { type Format, pixelsMax } from "../Formats.ts"
import * as Filters from "./Filters.ts"
import { input, type Probe, ratioOf, rotationOf, type Stream } from "./Probe.ts"
import type { Timed } from "./Timing.ts"

export interface Plan {
  readonly format: Format
  /** Whether ffmpeg has the filters for HDR. */
  readonly mapsTones: boolean
  /** Of ffmpeg, such as `5.1.9`. */
  readonly version: string
}

/** A stream can become larger than its header says. Decoders add some rows to a frame. */
const limits = `-nostdin -threads 2 -filter_threads 1 -max_pixels ${Math.round(1.1 * pixelsMax.withFfmpeg)}`.split(" ")

const reading = ({ format, version }: Plan, video?: Stream): ReadonlyArray<string> => {
  // Version 7 refuses frames with a reserved matrix before any filter sees them. 2 means unspecified.
  const repairs = /^n?7\./.test(version) && video?.color_space === "reserved" &&
    ["h264", "hevc"].includes(video.codec_name ?? "")
  const repair = repairs ? [`-bsf:${video.index}`, `${video.codec_name}_metadata=matrix_coefficients=2`] : []
  return [...limits, ...repair, ...input(format)]
}

/** Writes the first frame of a stream to the standard output, as JPEG. */
export const toPreview = (plan: Plan, stream: Stream): ReadonlyArray<string> => [
  ...reading(plan, stream),
  ...`-map 0:${stream.index} -frames:v 1 -vf ${Filters.of(stream, Filters.jpeg, plan.mapsTones)}`.split(" "),
  ..."-c:v mjpeg -strict unofficial -color_range pc -q:v 3 -threads 1 -f image2pipe pipe:1".split(" ")
]

/** More than these is not served, since many devices cannot play it. */
const servedPixelsMax = 3_840 * 2_160
const servedRateMax = 120
/** What faster video is reduced to. */
const reducedRate = 60

/** Steps per second in encoded video. Those of the longest clip fit into 31 bits. */
const clockRate = 60_000

const isTooFast = (rate: number): boolean => Math.round(rate) > servedRateMax

/**
 * Whether every browser plays the stream as it is. Turned and mirrored ones are encoded, since some players ignore
 * that.
 */
const videoFits = (stream: Stream): boolean =>
  stream.codec_name === "h264" && ["Constrained Baseline", "Baseline", "Main", "High"].includes(stream.profile ?? "") &&
  ["yuv420p", "yuvj420p"].includes(stream.pix_fmt ?? "") && (stream.field_order ?? "progressive") === "progressive" &&
  (ratioOf(stream.sample_aspect_ratio) || 1) === 1 && rotationOf(stream) === undefined &&
  (stream.width ?? 0) * (stream.height ?? 0) <= servedPixelsMax && stream.color_space !== "reserved"

const isCopied = ({ format, mapsTones }: Plan, video: Stream, timed: Timed): boolean =>
  videoFits(video) && !isTooFast(timed.rate) && !(mapsTones && Filters.isHdr(video)) &&
  // What its author has cut away must not be published.
  !timed.hasHidden &&
  // Reordered frames need times of decoding. Only MP4 has them; ffmpeg guesses well if the frames are steady.
  ((format === "mov" && timed.decodesInStep) || timed.isSteady || video.has_b_frames === 0)

const within = (value: number, min: number, max: number): number => Math.round(Math.max(min, Math.min(max, value)))

/** Options for sound in mono or stereo. */
const mixing = ({ channels = 2 }: Stream, format: Format): string => {
  const filters = [
    // ffmpeg knows no positions for more channels.
    ...(channels > 8 ? ["pan=stereo|c0=c0|c1=c1"] : []),
    // Recorders leave gaps while a microphone is off. Silence in them keeps the rest in time.
    ...(format === "mov" || format === "matroska" ? ["aresample=async=1:first_pts=0"] : [])
  ]
  return `-ac ${channels === 1 ? 1 : 2} -af ${filters.join() || "anull"}`
}

const toAac = (format: Format, audio: Stream, bitrate: number, isTrimmed: boolean): string => {
  const fits = audio.codec_name === "aac" && ["LC", "HE-AAC", "HE-AACv2"].includes(audio.profile ?? "") &&
    (audio.channels ?? 0) <= 6 && !isTrimmed
  return `-map 0:${audio.index} -c:a ${fits ? "copy" : `aac -b:a ${bitrate} -ar 48000 ${mixing(audio, format)}`}`
}

/**
 * Frames keep their times, on a fine clock. Otherwise a screen recording would be filled up with copies, or lose
 * frames to a rate that was guessed from its start.
 */
const toH264 = ({ mapsTones }: Plan, video: Stream, { isSteady, rate }: Timed, bitrate: number): string => {
  const { primaries, transfer } = mapsTones ? { primaries: "bt709", transfer: "bt709" } : Filters.lightOf(video)
  return [
    `libx264 -threads 2 -preset veryfast -crf 23 -maxrate ${bitrate} -bufsize ${2 * bitrate}`,
    // The rate decides the level that decoders must have. Reordered frames of unequal lengths falsify a duration.
    `-x264-params fps=${isTooFast(rate) ? reducedRate : Math.ceil(rate)}${isSteady ? "" : ":bframes=0"}`,
    `-vf ${isTooFast(rate) ? `fps=${reducedRate}:eof_action=pass,` : ""}${Filters.of(video, Filters.video, mapsTones)}`,
    `-pix_fmt yuv420p -color_range tv -colorspace bt709 -color_primaries ${primaries} -color_trc ${transfer}`,
    `-fps_mode vfr -enc_time_base:v 1/${clockRate}`
  ].join(" ")
}

/** ffmpeg forgets how long frames stay. That matters for the last one, which has no successor. */
const durations = ({ isSteady, lastFrame, rate, video, videoEnd }: Timed, copies: boolean): string => {
  // Among reordered frames, the last one to be decoded need not be the last one to be shown.
  const isLast = `eq(NEXT_PTS\\,NOPTS)+gt(PTS*TB\\,${lastFrame - 0.0005})`
  const ticks = isSteady
    ? `${1 / (isTooFast(rate) ? reducedRate : rate)}/TB`
    : `if(${isLast}\\,max(${videoEnd}-${copies ? lastFrame : "PTS*TB"}\\,0.001)/TB\\,1)`
  // In version 5, `TB` is right only if the file gets the same clock as the stream.
  const clock = copies ? video?.time_base?.split("/")[1] ?? 0 : clockRate
  return `-bsf:v setts=pts=PTS:dts=DTS:duration=${ticks} -video_track_timescale ${clock}`
}

const command = (
  plan: Plan,
  { video }: Probe,
  output: ReadonlyArray<string>,
  target: string
): ReadonlyArray<string> => [
  ...reading(plan, video),
  ...[...output, "-map_metadata -1 -map_chapters -1 -y"].join(" ").split(" "),
  `file:${target}`
]

/** Bits per second. */
const budgetOf = (bytesMax: number, seconds: number): number => 8 * bytesMax / Math.max(1, seconds)

/** Converts to a file of about `bytesMax` at most, without any tags. The probe must have audio. */
export const toMp3 = (plan: Plan, probe: Probe | Timed, bytesMax: number, target: string): ReadonlyArray<string> => {
  const audio = probe.audio!
  const kilobits = [192, 128, 96, 64, 48].find((rate) => rate * 1_000 <= budgetOf(bytesMax, probe.seconds)) ?? 32
  const codec = audio.codec_name === "mp3" && !("hasHiddenSound" in probe && probe.hasHiddenSound)
    ? "copy"
    : `libmp3lame -b:a ${kilobits}k -ar 44100 ${mixing(audio, plan.format)}`
  return command(plan, probe, [`-map 0:${audio.index} -c:a ${codec} -id3v2_version 0 -f mp3`], target)
}

/** The same for a probe that has video. */
export const toMp4 = (plan: Plan, timed: Timed, bytesMax: number, target: string): ReadonlyArray<string> => {
  const [video, audio] = [timed.video!, timed.audio]
  const budget = budgetOf(bytesMax, timed.seconds)
  const sound = audio === undefined ? 0 : within(budget / 4, 32_000, 128_000)
  const copies = isCopied(plan, video, timed)
  return command(plan, timed, [
    `-map 0:${video.index} -c:v`,
    copies ? "copy" : toH264(plan, video, timed, within(budget - sound, 50_000, 10_000_000)),
    ...(copies && timed.isSteady ? [] : [durations(timed, copies)]),
    ...(audio === undefined ? [] : [toAac(plan.format, audio, sound, timed.hasHidden || timed.hasHiddenSound)]),
    // With the index at the start, players begin before they have the whole file.
    "-movflags +faststart -f mp4"
  ], target)
}
