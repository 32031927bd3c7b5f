/** Reads what ffprobe says about a file, and chooses ffmpeg's arguments for it. No I/O. */
import type { Size } from "@rookery/domain/media/Media"
import type { Facts } from "./Converter.ts"
import { type Format, pixelsMax } from "./Formats.ts"
import { inputPath } from "./Program.ts"

interface Stream {
  readonly index: number
  readonly codec_type?: string
  readonly codec_name?: string
  readonly profile?: string
  readonly width?: number
  readonly height?: number
  readonly pix_fmt?: string
  readonly field_order?: string
  readonly sample_aspect_ratio?: string
  readonly avg_frame_rate?: string
  readonly channels?: number
  readonly duration?: string
  readonly disposition?: { readonly attached_pic?: number }
  readonly side_data_list?: ReadonlyArray<{ readonly rotation?: number }>
}

/** The streams that are used. All others are dropped, such as the track of positions that some cameras record. */
export interface Probe {
  readonly video: Stream | undefined
  readonly audio: Stream | undefined
  readonly cover: Stream | undefined
  /** 0 if the file does not say, as with recordings of browsers. */
  readonly seconds: number
  readonly bitrate: number
}

/** With a named format, ffmpeg does not guess one from the content. It may use no network. */
const input = (format: Format): ReadonlyArray<string> =>
  `-hide_banner -v error -protocol_whitelist file -format_whitelist ${format} -f ${format} -i ${inputPath}`.split(" ")

const entries = "format=duration,bit_rate:stream_disposition=attached_pic:stream_side_data=rotation:stream=index," +
  "codec_type,codec_name,profile,width,height,pix_fmt,field_order,sample_aspect_ratio,avg_frame_rate,channels,duration"

export const toProbe = (format: Format): ReadonlyArray<string> =>
  input(format).concat("-of", "json", "-show_entries", entries)

const positive = (value: number): number => Number.isFinite(value) && value > 0 ? value : 0

/** Reads `30000/1001` or `4:3`. 0 if it is unknown. */
const ratioOf = (text = ""): number => {
  const [above, below] = text.split(/[/:]/)
  return positive(Number(above) / Number(below))
}

/** Throws if the text is not JSON. */
export const probeOf = (json: string): Probe => {
  const { format = {}, streams = [] }: { format?: Record<string, string>; streams?: ReadonlyArray<Stream> } = JSON
    .parse(json)
  const isCover = (stream: Stream): boolean => stream.disposition?.attached_pic === 1
  const first = (type: string): Stream | undefined => {
    const all = streams.filter((stream) => stream.codec_type === type && !isCover(stream))
    return all.find((stream) => stream.codec_name !== undefined) ?? all[0]
  }
  const [video, audio] = [first("video"), first("audio")]
  return {
    video,
    audio,
    cover: streams.find(isCover),
    seconds: Math.max(positive(Number(video?.duration)), positive(Number(audio?.duration))) ||
      positive(Number(format["duration"])),
    bitrate: Math.round(positive(Number(format["bit_rate"])))
  }
}

const rotationOf = (stream: Stream): number | undefined =>
  stream.side_data_list?.find(({ rotation }) => rotation !== undefined)?.rotation

/** The size in which a stream is shown: upright, and with square pixels. */
const shownSize = (stream: Stream): Size => {
  const { height = 0, width: stored = 0 } = stream
  const width = Math.round(stored * (ratioOf(stream.sample_aspect_ratio) || 1))
  return Math.abs(rotationOf(stream) ?? 0) % 180 === 90 ? { width: height, height: width } : { width, height }
}

export const factsOf = ({ audio, bitrate, seconds, video }: Probe): Facts =>
  video === undefined ? { type: "audio", extension: "mp3", seconds, bitrate } : {
    type: audio === undefined ? "gifv" : "video",
    extension: "mp4",
    seconds,
    bitrate,
    frames: { ...shownSize(video), rate: ratioOf(video.avg_frame_rate) }
  }

/** Scales down to a longer and a shorter side. H.264 needs even ones. */
const scaling = (stream: Stream, longMax: number, shortMax: number): string => {
  const { height, width } = shownSize(stream)
  const factor = Math.min(1, longMax / Math.max(width, height), shortMax / Math.min(width, height))
  const even = (side: number): number => Math.max(2, 2 * Math.floor(side * factor / 2 + 0.001))
  return `scale=${even(width)}:${even(height)},setsar=1`
}

/** A stream can become larger than its header says. Decoders add some rows to a frame. */
const decoding = `-nostdin -threads 2 -filter_threads 1 -max_pixels ${Math.round(1.1 * pixelsMax)}`.split(" ")

/** Writes the first frame of a stream to the standard output, as JPEG. */
export const toPreview = (format: Format, stream: Stream): ReadonlyArray<string> => [
  ...decoding,
  ...input(format),
  ...`-map 0:${stream.index} -frames:v 1 -vf ${scaling(stream, 1_280, 1_280)}`.split(" "),
  ..."-c:v mjpeg -pix_fmt yuvj420p -q:v 3 -threads 1 -f image2pipe pipe:1".split(" ")
]

/**
 * Whether every browser plays the stream as it is. Turned and mirrored ones are encoded, since some players ignore
 * that.
 */
const videoFits = (stream: Stream): boolean =>
  stream.codec_name === "h264" && ["Constrained Baseline", "Baseline", "Main", "High"].includes(stream.profile ?? "") &&
  ["yuv420p", "yuvj420p"].includes(stream.pix_fmt ?? "") && (stream.field_order ?? "progressive") === "progressive" &&
  (ratioOf(stream.sample_aspect_ratio) || 1) === 1 && rotationOf(stream) === undefined

const within = (value: number, min: number, max: number): number => Math.round(Math.max(min, Math.min(max, value)))

const channelsOf = ({ channels }: Stream): number => channels === 1 ? 1 : 2

const toMp3 = (audio: Stream, budget: number): string => {
  const kilobits = [192, 128, 96, 64, 48].find((rate) => rate * 1_000 <= budget) ?? 32
  const codec = audio.codec_name === "mp3" ? "copy" : `libmp3lame -b:a ${kilobits}k -ar 44100 -ac ${channelsOf(audio)}`
  return `-map 0:${audio.index} -c:a ${codec} -id3v2_version 0 -f mp3`
}

const toAac = (audio: Stream, bitrate: number): string => {
  const fits = audio.codec_name === "aac" && ["LC", "HE-AAC", "HE-AACv2"].includes(audio.profile ?? "")
  return `-map 0:${audio.index} -c:a ${fits ? "copy" : `aac -b:a ${bitrate} -ar 48000 -ac ${channelsOf(audio)}`}`
}

/** Frames keep their times. Otherwise a screen recording would be filled up with copies. */
const toH264 = (video: Stream, bitrate: number): string =>
  `-map 0:${video.index} -c:v ` + (videoFits(video) ? "copy" : [
    `libx264 -threads 2 -preset veryfast -crf 23 -maxrate ${bitrate} -bufsize ${2 * bitrate}`,
    `-pix_fmt yuv420p -vf ${scaling(video, 1_920, 1_080)} -fps_mode vfr`
  ].join(" "))

/** Converts to a file of about `bytesMax` at most, without any tags. The probe must have video or audio. */
export const toConvert = (format: Format, probe: Probe, bytesMax: number, target: string): ReadonlyArray<string> => {
  const { audio, seconds, video } = probe
  /** Bits per second. */
  const budget = 8 * bytesMax / Math.max(1, seconds)
  const sound = audio === undefined ? 0 : within(budget / 4, 32_000, 128_000)
  const output = video === undefined ? [toMp3(audio!, budget)] : [
    toH264(video, within(budget - sound, 50_000, 10_000_000)),
    ...(audio === undefined ? [] : [toAac(audio, sound)]),
    // With the index at the start, players begin before they have the whole file.
    "-movflags +faststart -f mp4"
  ]
  const options = [...output, "-map_metadata -1 -map_chapters -1 -y"].join(" ").split(" ")
  return [...decoding, ...input(format), ...options, `file:${target}`]
}
