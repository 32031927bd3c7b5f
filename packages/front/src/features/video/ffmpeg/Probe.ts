/** Reads what ffprobe says about the header of a file, and chooses its streams as a player does. No I/O. */
import type { Size } from "@rookery/domain/media/Media"
import type { Facts } from "../Converter.ts"
import { type Format, framesPerSecondMax } from "../Formats.ts"
import { inputPath } from "./Program.ts"

const texts = [
  "codec_type",
  "codec_name",
  "codec_tag_string",
  "profile",
  "pix_fmt",
  "color_range",
  "color_space",
  "color_primaries",
  "color_transfer",
  "field_order",
  "sample_aspect_ratio",
  "avg_frame_rate",
  "nb_frames",
  "nal_length_size",
  "bits_per_raw_sample",
  "time_base",
  "start_time",
  "duration"
] as const
const numbers = ["width", "height", "has_b_frames", "channels"] as const

export interface Stream
  extends Partial<Record<typeof texts[number], string>>, Partial<Record<typeof numbers[number], number>>
{
  readonly index: number
  readonly disposition?: { readonly attached_pic?: number; readonly default?: number }
  readonly tags?: { readonly DURATION?: string }
  readonly side_data_list?: ReadonlyArray<{ readonly rotation?: number }>
}

/** The streams that are used. All others are dropped, such as the track of positions that some cameras record. */
export interface Probe {
  readonly video: Stream | undefined
  readonly audio: Stream | undefined
  readonly cover: Stream | undefined
  /** The time at which the first stream begins. ffmpeg moves it to 0. */
  readonly start: number
  /** The time at which the last stream ends, used or not. 0 if the file does not say. */
  readonly end: number
  /** 0 if the file does not say, as with recordings of browsers. */
  readonly seconds: number
  /** Frames per second, on average. 0 if it is unknown. */
  readonly rate: number
  readonly bitrate: number
}

/** With a named format, ffmpeg does not guess one from the content. It may use no network. */
export const input = (format: Format): ReadonlyArray<string> =>
  `-hide_banner -v error -protocol_whitelist file -format_whitelist ${format} -f ${format} -i ${inputPath}`.split(" ")

const entries = "format=start_time,duration,bit_rate:stream_disposition=attached_pic,default:" +
  `stream_tags=DURATION:stream_side_data=rotation:stream=index,${[...texts, ...numbers].join()}`

export const toProbe = (format: Format): ReadonlyArray<string> =>
  input(format).concat("-of", "json", "-show_entries", entries)

/** Lists the size and the position of each packet of a stream in MP4, in this order. */
export const toLocatePackets = ({ index }: Stream): ReadonlyArray<string> =>
  input("mov").concat(
    `-ignore_editlist 1 -select_streams ${index} -of csv=p=0 -show_entries packet=size,pos`.split(" ")
  )

const positive = (value: number): number => Number.isFinite(value) && value > 0 ? value : 0

/** Reads `30000/1001` or `4:3`. 0 if it is unknown. */
export const ratioOf = (text = ""): number => {
  const [above, below] = text.split(/[/:]/)
  return positive(Number(above) / Number(below))
}

/**
 * The time at which a stream ends by its header, or 0. In fragmented MP4, which has no count of frames, ffprobe may give
 * that time as the duration: then it lies after `reached`, a time that the stream is known to reach. Otherwise the
 * duration counts from `start`.
 */
export const endOf = (stream: Stream | undefined, start = Number(stream?.start_time), reached = start): number => {
  const duration = Number(stream?.duration)
  const isEnd = stream?.nb_frames === undefined && start >= 0 && duration > reached
  return positive(isEnd ? duration : duration + (start || 0))
}

/** The same for Matroska, by a tag such as `00:01:02.500` that most writers add. */
export const taggedEndOf = (stream: Stream | undefined): number =>
  positive((stream?.tags?.DURATION ?? "").split(":").reduce((sum, part) => 60 * sum + Number(part), 0))

/** Throws if the text is not JSON. */
export const of = (json: string, container: Format): Probe => {
  const { format = {}, streams = [] }: { format?: Record<string, string>; streams?: ReadonlyArray<Stream> } = JSON
    .parse(json)
  const isCover = (stream: Stream): boolean => stream.disposition?.attached_pic === 1
  const chosen = (type: string): Stream | undefined => {
    const all = streams.filter((stream) => stream.codec_type === type && !isCover(stream))
    const known = all.filter((stream) => stream.codec_name !== undefined)
    return known.find((stream) => stream.disposition?.default === 1) ?? known[0] ?? all[0]
  }
  const [video, audio] = [chosen("video"), chosen("audio")]
  const hasTimes = container === "mov" || container === "matroska"
  const start = hasTimes || video !== undefined ? Number(format["start_time"]) || 0 : 0
  const end = positive(Number(format["duration"]))
  const usedEnd = Math.max(endOf(video), endOf(audio)) || end
  // Matroska states only its end. The start is that of the first packet, which a file that is cut off may lack.
  const lacksStart = container === "matroska" && format["start_time"] === undefined
  const seconds = hasTimes && start > 0 && usedEnd > start ? usedEnd - start : usedEnd
  const rate = ratioOf(video?.avg_frame_rate)
  return {
    video,
    audio,
    cover: streams.find(isCover),
    start,
    end,
    seconds: lacksStart ? 0 : seconds,
    // Only an index counts the frames. Recorders state the 1,000 steps per second of their clock.
    rate: video?.nb_frames !== undefined || rate <= framesPerSecondMax ? rate : 0,
    bitrate: Math.round(positive(Number(format["bit_rate"])))
  }
}

export const rotationOf = (stream: Stream): number | undefined =>
  stream.side_data_list?.find(({ rotation }) => rotation !== undefined)?.rotation

/** The size in which a stream is shown: upright, and with square pixels. */
export const shownSize = (stream: Stream): Size => {
  const { height = 0, width: stored = 0 } = stream
  const width = Math.round(stored * (ratioOf(stream.sample_aspect_ratio) || 1))
  return Math.abs(rotationOf(stream) ?? 0) % 180 === 90 ? { width: height, height: width } : { width, height }
}

export const factsOf = ({ audio, bitrate, rate, seconds, video }: Probe): Facts =>
  video === undefined ? { type: "audio", extension: "mp3", seconds, bitrate } : {
    type: audio === undefined ? "gifv" : "video",
    extension: "mp4",
    seconds,
    bitrate,
    frames: { ...shownSize(video), rate }
  }
