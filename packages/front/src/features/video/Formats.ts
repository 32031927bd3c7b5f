/** Recognises the containers of video and audio by their first bytes. Names and types from clients do not count. */
import type { FrontSettings } from "../../Settings.ts"

/** 8K, which is scaled down. Without ffmpeg, the largest frame of H.264 that browsers play. */
export const pixelsMax = { withFfmpeg: 8_192 * 4_320, without: 4_096 * 2_304 }
export const framesPerSecondMax = 240

/** As ffmpeg calls them. None of them opens other files, as a playlist does. */
export const formats = ["mov", "matroska", "mp3", "aac", "ogg", "flac", "wav"] as const
export type Format = typeof formats[number]

/** Pictures that have the container of MP4: HEIC, AVIF and Canon's raw files. */
const pictureBrand = /^(?:hei[cxms]|hev[cxms]|mif[123]|msf1|miaf|avi[fso]|crx )$/

/** Old QuickTime files begin with one of these instead of `ftyp`. */
const firstBoxes = ["moov", "mdat", "wide", "free", "skip"]

const hasPictureBrand = (head: Buffer): boolean => {
  const end = Math.min(head.length, head.readUInt32BE(0))
  for (let at = 8; at + 4 <= end; at += 4) if (pictureBrand.test(head.toString("latin1", at, at + 4))) return true
  return false
}

/** `head` must have at least 12 bytes. Undefined for all other files. */
export const formatOf = (head: Buffer): Format | undefined => {
  const [first, second, third] = [0, 4, 8].map((at) => head.toString("latin1", at, at + 4)) as [string, string, string]
  if (second === "ftyp") return hasPictureBrand(head) ? undefined : "mov"
  // In a text such as "The free…", the length of the box would be above 500 MB.
  if (firstBoxes.includes(second) && (second === "mdat" || head[0]! < 0x20)) return "mov"
  if (head.readUInt32BE(0) === 0x1a45dfa3) return "matroska"
  if (first === "OggS") return "ogg"
  if (first === "fLaC") return "flac"
  if (["RIFF", "RF64", "BW64"].includes(first) && third === "WAVE") return "wav"
  // Frames begin with bits that are all set. Two later bits tell AAC from MP3.
  const frame = head.readUInt16BE(0)
  if ((frame & 0xfff6) === 0xfff0) return "aac"
  // The version of a tag tells it from a text that begins with "ID3".
  return (first.startsWith("ID3") && head[3]! < 0x09) || (frame & 0xffe6) === 0xffe2 ? "mp3" : undefined
}

/** Returns the length of the ID3 tag at the start of a file. Such a tag may also stand before AAC and FLAC. */
export const tagBytesOf = (head: Buffer): number =>
  head.toString("latin1", 0, 3) === "ID3" ? 10 + head.subarray(6, 10).reduce((sum, byte) => sum * 128 + byte, 0) : 0

const withoutEncoding = "video/mp4 video/quicktime audio/mpeg audio/mp3 audio/mp4 audio/m4a audio/x-m4a".split(" ")
const withFfmpeg = [
  ...withoutEncoding,
  ..."video/webm video/ogg audio/webm audio/ogg audio/opus audio/vorbis audio/aac audio/flac audio/x-flac".split(" "),
  ..."audio/wav audio/wave audio/x-wav audio/vnd.wave audio/x-aac audio/vnd.dlna.adts audio/3gpp".split(" "),
  ..."video/matroska video/x-matroska audio/matroska audio/x-matroska video/x-m4v video/3gpp".split(" ")
]

/** What this front accepts, for the description of the server. Limits of 0 tell clients not to offer video. */
export const announced = ({ limits: { videoBytesMax }, video }: Pick<FrontSettings, "limits" | "video">) => {
  const isOn = videoBytesMax > 0
  return {
    mimeTypes: !isOn ? [] : video?.programs === undefined ? withoutEncoding : withFfmpeg,
    limits: {
      video_size_limit: videoBytesMax,
      video_frame_rate_limit: isOn ? framesPerSecondMax : 0,
      video_matrix_limit: !isOn ? 0 : video?.programs === undefined ? pixelsMax.without : pixelsMax.withFfmpeg
    }
  }
}
