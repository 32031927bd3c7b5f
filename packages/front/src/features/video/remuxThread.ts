/** The thread of Remux.ts. It inspects or copies one file. */
import * as Bunny from "mediabunny"
import { statSync } from "node:fs"
import * as Boxes from "./Boxes.ts"
import * as Converter from "./Converter.ts"
import * as EditList from "./EditList.ts"
import { pixelsMax } from "./Formats.ts"
import * as H264 from "./H264.ts"
import * as InThread from "./InThread.ts"
import type { Task } from "./Remux.ts"
import * as Trimming from "./Trimming.ts"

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

/** A track that is copied, and the times at which players begin and stop to show it. */
interface Shown extends EditList.Span, Trimming.Kept {
  readonly track: Bunny.InputTrack
}

const shownOf = async (input: Bunny.Input, path: string): Promise<ReadonlyArray<Shown>> => {
  const tracks = [await input.getPrimaryVideoTrack(), await input.getPrimaryAudioTrack()]
  const isMp3 = await input.getFormat() === Bunny.MP3
  const movie = isMp3 ? undefined : await Boxes.movieOf(path)
  if (!isMp3 && movie === undefined) throw Converter.damaged()
  return Promise.all(
    tracks.filter((track) => track !== null).map(async (track) => {
      const span = movie === undefined ? EditList.whole : EditList.spanOf(movie, track.id)
      const start = Math.max(span.start, await track.getFirstTimestamp())
      const end = Math.min(span.end, await track.computeDuration())
      return { track, start, end, ...isMp3 ? { first: 0, last: Infinity } : await Trimming.keptOf(track, span) }
    })
  )
}

const startOf = (shown: ReadonlyArray<Shown>): number => Math.min(...shown.map(({ start }) => start))

const factsOf = async (input: Bunny.Input, path: string): Promise<readonly [Converter.Facts, ReadonlyArray<Shown>]> => {
  const [video, audio] = [await input.getPrimaryVideoTrack(), await input.getPrimaryAudioTrack()]
  const frames = video === null ? undefined : await framesOf(video)
  const codec = await audio?.getCodec()
  if (codec !== undefined && codec !== "aac" && (codec !== "mp3" || video !== null)) {
    throw Converter.needsFfmpeg(`${codec?.toUpperCase() ?? "this kind of"} sound`)
  }
  const shown = await shownOf(input, path)
  const seconds = Math.max(...shown.map(({ end }) => end)) - startOf(shown)
  if (!(seconds > 0)) throw Converter.damaged()
  const common = { seconds, bitrate: Math.round(8 * statSync(path).size / seconds) }
  const facts: Converter.Facts = frames === undefined
    ? { ...common, type: "audio", extension: codec === "mp3" ? "mp3" : "m4a" }
    : { ...common, type: audio === null ? "gifv" : "video", extension: "mp4", frames }
  return [facts, shown]
}

const packetsOf = async (shown: ReadonlyArray<Shown>): Promise<number> =>
  Math.max(...await Promise.all(shown.map(async ({ track }) => (await track.computePacketStats()).packetCount)))

/** Makes the copy leave out hidden packets, and the user data in frames. */
const filterPackets = async (shown: ReadonlyArray<Shown>, { tracks }: Bunny.Output): Promise<void> => {
  for (const { end, first, last, track } of shown) {
    const source = tracks.find(({ type }) => type === track.type)?.source
    if (!(source instanceof Bunny.EncodedVideoPacketSource || source instanceof Bunny.EncodedAudioPacketSource)) {
      continue
    }
    const description = track.isVideoTrack() ? (await track.getDecoderConfig())!.description as Uint8Array : undefined
    const seconds = end - startOf(shown)
    const edited = (packet: Bunny.EncodedPacket): Bunny.EncodedPacket =>
      description === undefined ? packet : packet.clone({
        data: H264.withoutUserData(packet.data, H264.lengthBytesIn(description)),
        // A fragmented MP4 states how long a frame takes to the next one in decoding order. With reordered frames and a
        // varying rate, that can reach past the last frame, and the library would make it the length of the copy.
        duration: Math.max(0, Math.min(packet.duration, seconds - packet.timestamp))
      })
    const add = source.add.bind(source) as (packet: Bunny.EncodedPacket, meta: unknown) => Promise<void>
    source.add = async (packet: Bunny.EncodedPacket, meta: unknown) => {
      if (packet.sequenceNumber >= first && packet.sequenceNumber <= last) await add(edited(packet), meta)
    }
  }
}

/** Room for the index is reserved at the start of the file. Otherwise the library would hold all packets in memory. */
const copy = async (input: Bunny.Input, shown: ReadonlyArray<Shown>, extension: string, target: string) => {
  const format = extension === "mp3" ? new Bunny.Mp3OutputFormat() : new Bunny.Mp4OutputFormat({ fastStart: "reserve" })
  const output = new Bunny.Output({ format, target: new Bunny.FilePathTarget(target, { chunkSize: cacheBytes }) })
  const room = { maximumPacketCount: await packetsOf(shown) }
  const conversion = await Bunny.Conversion.init({
    input,
    output,
    tracks: "primary",
    video: room,
    audio: room,
    trim: { start: startOf(shown) },
    // MP3 has no times, so the silence that encoders put before the start moves to 0.
    copy: { mode: "forced", shiftTolerance: extension === "mp3" ? 1 : 0 },
    tags: {},
    showWarnings: false
  })
  if (!conversion.isValid) throw Converter.needsFfmpeg("this file")
  await filterPackets(shown, output)
  await conversion.execute()
}

const work = async ({ format, path, target }: Task): Promise<Converter.Facts> => {
  using input = open(path)
  const [facts, shown] = await factsOf(input, path)
  const refusal = Converter.refusalOf(facts, pixelsMax.without)
  if (refusal !== undefined) throw refusal
  if (target === undefined) return facts
  if (format === "mov" && await Boxes.isCutOff(path)) throw Converter.cutShort()
  await copy(input, shown, facts.extension, target)
  using written = open(target)
  const [result] = await factsOf(written, target)
  if (result.type !== facts.type) throw Converter.needsFfmpeg("this file")
  if (format === "mov" && Converter.isCutShort(result.seconds, facts.seconds)) throw Converter.cutShort()
  return result
}

await InThread.answer(work)
