/** The thread of Remux.ts. It inspects or copies one file. */
import * as Bunny from "mediabunny"
import { statSync } from "node:fs"
import * as Boxes from "./Boxes.ts"
import * as Converter from "./Converter.ts"
import { pixelsMax } from "./Formats.ts"
import * as InThread from "./InThread.ts"
import type { Task } from "./Remux.ts"

/** Baseline, Main and High. The other profiles of H.264 have more bits or colours than browsers play. */
const playable = /^avc[13]\.(?:42|4d|64)/i

const cacheBytes = 2 ** 20

const open = (path: string): Bunny.Input =>
  new Bunny.Input({
    source: new Bunny.FilePathSource(path, { maxCacheSize: cacheBytes }),
    formats: [Bunny.MP4, Bunny.QTFF, Bunny.MP3]
  })

const framesOf = async (video: Bunny.InputVideoTrack): Promise<NonNullable<Converter.Facts["frames"]>> => {
  const codec = await video.getCodec()
  if (codec !== "avc") throw Converter.needsFfmpeg(`${codec?.toUpperCase() ?? "this kind of"} video`)
  if (!playable.test(await video.getCodecParameterString() ?? "")) throw Converter.needsFfmpeg("this profile of H.264")
  const { averagePacketRate: rate } = await video.computePacketStats()
  return { width: await video.getDisplayWidth(), height: await video.getDisplayHeight(), rate: rate || 0 }
}

const factsOf = async (input: Bunny.Input, path: string): Promise<Converter.Facts> => {
  const [video, audio] = [await input.getPrimaryVideoTrack(), await input.getPrimaryAudioTrack()]
  const tracks = [video, audio].filter((track) => track !== null)
  const frames = video === null ? undefined : await framesOf(video)
  const codec = await audio?.getCodec()
  if (codec !== undefined && codec !== "aac" && (codec !== "mp3" || video !== null)) {
    throw Converter.needsFfmpeg(`${codec?.toUpperCase() ?? "this kind of"} sound`)
  }
  // The copy begins with the first packet. What lies before 0 is hidden.
  const seconds = await input.computeDuration(tracks) - Math.max(0, await input.getFirstTimestamp(tracks))
  if (!(seconds > 0)) throw Converter.damaged()
  const common = { seconds, bitrate: Math.round(8 * statSync(path).size / seconds) }
  return frames === undefined
    ? { ...common, type: "audio", extension: codec === "mp3" ? "mp3" : "m4a" }
    : { ...common, type: audio === null ? "gifv" : "video", extension: "mp4", frames }
}

const packetsOf = async (input: Bunny.Input): Promise<number> => {
  const tracks = [await input.getPrimaryVideoTrack(), await input.getPrimaryAudioTrack()]
  const stats = await Promise.all(tracks.filter((track) => track !== null).map((track) => track.computePacketStats()))
  return Math.max(...stats.map(({ packetCount }) => packetCount))
}

/**
 * A fragmented MP4 states how long a frame takes to the next one in decoding order. With reordered frames and a varying
 * rate, that can reach past the last frame, and the library would make it the length of the copy.
 */
const endFramesAt = (seconds: number, { tracks }: Bunny.Output): void => {
  for (const { source } of tracks) {
    if (!(source instanceof Bunny.EncodedVideoPacketSource)) continue
    const add = source.add.bind(source)
    source.add = (packet, meta) =>
      add(packet.clone({ duration: Math.max(0, Math.min(packet.duration, seconds - packet.timestamp)) }), meta)
  }
}

/** Room for the index is reserved at the start of the file. Otherwise the library would hold all packets in memory. */
const copy = async (input: Bunny.Input, { extension, seconds }: Converter.Facts, target: string): Promise<void> => {
  const format = extension === "mp3" ? new Bunny.Mp3OutputFormat() : new Bunny.Mp4OutputFormat({ fastStart: "reserve" })
  const output = new Bunny.Output({ format, target: new Bunny.FilePathTarget(target, { chunkSize: cacheBytes }) })
  const room = { maximumPacketCount: await packetsOf(input) }
  const conversion = await Bunny.Conversion.init({
    input,
    output,
    tracks: "primary",
    video: room,
    audio: room,
    // MP3 has no times, so the silence that encoders put before the start moves to 0.
    copy: { mode: "forced", shiftTolerance: extension === "mp3" ? 1 : 0 },
    tags: {},
    showWarnings: false
  })
  if (!conversion.isValid) throw Converter.needsFfmpeg("this file")
  endFramesAt(seconds, output)
  await conversion.execute()
}

const work = async ({ format, path, target }: Task): Promise<Converter.Facts> => {
  using input = open(path)
  const facts = await factsOf(input, path)
  const refusal = Converter.refusalOf(facts, pixelsMax.without)
  if (refusal !== undefined) throw refusal
  if (target === undefined) return facts
  if (format === "mov" && await Boxes.isCutOff(path)) throw Converter.cutShort()
  await copy(input, facts, target)
  using written = open(target)
  const result = await factsOf(written, target)
  if (result.type !== facts.type) throw Converter.needsFfmpeg("this file")
  if (format === "mov" && Converter.isCutShort(result.seconds, facts.seconds)) throw Converter.cutShort()
  return result
}

await InThread.answer(work)
