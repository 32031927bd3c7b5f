/** Converts clips with the system's ffmpeg. It runs as a child process, so its crashes and its memory are not ours. */
import { Effect } from "effect"
import { execFile } from "node:child_process"
import { basename, dirname, join } from "node:path"
import { promisify } from "node:util"
import * as Boxes from "./Boxes.ts"
import * as Converter from "./Converter.ts"
import * as FfmpegArguments from "./ffmpeg/FfmpegArguments.ts"
import * as Filters from "./ffmpeg/Filters.ts"
import * as Probe from "./ffmpeg/Probe.ts"
import * as Program from "./ffmpeg/Program.ts"
import * as Timing from "./ffmpeg/Timing.ts"
import type * as Flac from "./Flac.ts"
import { pixelsMax } from "./Formats.ts"
import type * as H264 from "./H264.ts"
import * as Thread from "./Thread.ts"
import type { Programs, VideoSettings } from "./VideoSettings.ts"
import * as WorkFolder from "./WorkFolder.ts"

const encoders = ["libx264", "aac", "libmp3lame", "mjpeg"]
const findMillisMax = 20_000

/** The programs get no other variables, since ours hold secrets. */
const passedOn = ["PATH", "LD_LIBRARY_PATH", "DYLD_LIBRARY_PATH"]

export interface Unusable {
  readonly problem: string
}

/** Tries `ffmpeg`, which is a path or a name in PATH, and the ffprobe beside it. `given` is the environment. */
export const find = async (ffmpeg: string, given: NodeJS.ProcessEnv): Promise<Programs | Unusable> => {
  const ffprobe = basename(ffmpeg) === ffmpeg ? "ffprobe" : join(dirname(ffmpeg), "ffprobe")
  // Some builds load OpenBLAS, which would reserve memory for each core.
  const env: Record<string, string> = { OPENBLAS_NUM_THREADS: "1" }
  for (const name of passedOn) if (given[name] !== undefined) env[name] = given[name]
  const ask = (file: string, option: string): Promise<string | Unusable> =>
    promisify(execFile)(file, ["-hide_banner", option], { env, timeout: findMillisMax }).then(
      ({ stdout }) => stdout,
      (error: NodeJS.ErrnoException) => ({
        problem: error.code === "ENOENT" ? `${file} was not found` : `${file} does not run: ${error.message.trim()}`
      })
    )
  const list = await ask(ffmpeg, "-encoders")
  if (typeof list !== "string") return list
  const missing = encoders.filter((name) => !list.includes(` ${name} `))
  if (missing.length > 0) return { problem: `${ffmpeg} was built without ${missing.join(" and ")}` }
  const [about, filters] = await Promise.all([ask(ffprobe, "-version"), ask(ffmpeg, "-filters")])
  if (typeof about !== "string") return about
  if (typeof filters !== "string") return filters
  const version = about.split(" ", 3)[2] ?? ""
  // Builds between releases have a date or a commit instead.
  return /^n?(?:[0-4]\.|5\.0)/.test(version)
    ? { problem: `${ffmpeg} has version ${version}, and Rookery needs 5.1 or newer` }
    : { ffmpeg, ffprobe, version, env, mapsTones: Filters.forTones.every((name) => filters.includes(` ${name} `)) }
}

/** The program did not start, or somebody stopped it: SIGINT, SIGKILL, SIGTERM, and ffmpeg's own status for these. */
const notTheFilesFault = new Set([125, 126, 127, 130, 137, 143, 255])
/** SIGXFSZ. */
const wroteTooMuch = 153

type Limits = Pick<VideoSettings, "megabytesMax" | "niceness" | "secondsMax">

interface More extends Pick<Program.Run, "onLine"> {
  /** Of the file, so that a refusal can name its codecs. */
  readonly probe?: Probe.Probe
}

/** What the readers of MP4 and Matroska say. ffmpeg then converts what is there, and reports success. */
const cutOffReports = ["partial file", "File ended prematurely"]

const cannotDecode = (probe: Probe.Probe | undefined): Converter.NotAClip => {
  const named = (stream: Probe.Stream | undefined, kind: string) =>
    stream === undefined ? [] : [`${stream.codec_name ?? stream.codec_tag_string ?? "unknown"} ${kind}`]
  const codecs = [...named(probe?.video, "video"), ...named(probe?.audio, "sound")].join(", ")
  return new Converter.NotAClip(
    `The file has a codec that this server cannot decode (${codecs || "unknown"}). H.264 and AAC are always accepted`
  )
}

const accepted = <P extends Probe.Probe>(found: P): Effect.Effect<P, Converter.NotAClip> => {
  const refusal = (found.video ?? found.audio) === undefined
    ? Converter.damaged()
    : Converter.refusalOf(Probe.factsOf(found), pixelsMax.withFfmpeg)
  return refusal === undefined ? Effect.succeed(found) : Effect.fail(refusal)
}

const failureOf = (
  { status, stderr }: Program.Ended,
  limits: Limits,
  probe: Probe.Probe | undefined
): Effect.Effect<never, Converter.NotAClip> => {
  if (notTheFilesFault.has(status) || stderr.includes("No space left")) {
    return Effect.die(new Error(`ffmpeg ended with status ${status}: ${stderr.slice(-500)}`))
  }
  const refusal = status === wroteTooMuch
    ? Converter.tooLarge()
    : /Cannot allocate memory|malloc of size|failed to map segment/.test(stderr)
    ? Converter.needsTooMuchMemory(limits.megabytesMax)
    : /Decoder \(codec|no decoder found/.test(stderr)
    ? cannotDecode(probe)
    : Converter.damaged()
  return Effect.andThen(Effect.logDebug("ffmpeg refused a file", stderr), Effect.fail(refusal))
}

/** `bytesMax` is the limit of uploads. */
export const make = (programs: Programs, settings: VideoSettings, bytesMax: number): Converter.Converter => {
  const quick: Limits = {
    megabytesMax: settings.megabytesMax,
    secondsMax: Converter.inspectSecondsMax,
    niceness: Math.min(settings.niceness, Converter.inspectNicenessMax)
  }
  // Encoders miss their bit rate, and files without a duration give none to aim at.
  const fileBytesMax = 2 * bytesMax + 2 ** 20

  const planOf = ({ format }: Converter.Source) => ({
    format,
    mapsTones: programs.mapsTones === true,
    version: programs.version
  })

  const run = (command: ReadonlyArray<string>, input: string, limits: Limits, more: More = {}) =>
    Program.run({ ...limits, command, env: programs.env, input, fileBytesMax, onLine: more.onLine }).pipe(
      Effect.timeoutOrElse({
        duration: limits.secondsMax * 1_000,
        orElse: () => Effect.fail(Converter.tooSlow(limits.secondsMax))
      }),
      Effect.tap((ended) => ended.status === 0 ? Effect.void : failureOf(ended, limits, more.probe))
    )

  const probe = Effect.fnUntraced(function*({ format, path }: Converter.Source, limits: Limits) {
    const { stdout } = yield* run([programs.ffprobe, ...Probe.toProbe(format)], path, limits)
    return yield* Effect.try({ try: () => Probe.of(stdout.toString(), format), catch: Converter.damaged })
  })

  /** Reads all packets of all tracks, without decoding them. */
  const measure = Effect.fnUntraced(function*({ format, path }: Converter.Source, found: Probe.Probe) {
    if (format === "mov" && (yield* Effect.promise(() => Boxes.isCutOff(path)))) {
      return yield* Effect.fail(Converter.cutShort())
    }
    const tracks: Timing.Tracks = new Map()
    const onLine = (line: string) => Timing.add(tracks, line)
    const { stderr } = yield* run([programs.ffprobe, ...Timing.toList(format)], path, settings, { onLine })
    // An unfinished download may have its full size, and zeros at its end.
    const breaksOff = stderr.includes("[matroska") && Converter.isCutShort(Timing.lastEnd(tracks), found.end)
    if (breaksOff || cutOffReports.some((report) => stderr.includes(report))) {
      return yield* Effect.fail(Converter.cutShort())
    }
    return yield* accepted(Timing.of(found, tracks, format))
  })

  const toAudio = Effect.fnUntraced(function*(source: Converter.Source, found: Probe.Probe, target: string) {
    const { format, path } = source
    const options = FfmpegArguments.toMp3(planOf(source), found, bytesMax, target)
    yield* run([programs.ffmpeg, ...options], path, settings, { probe: found })
    const result = yield* Effect.flatMap(probe({ path: target, format: "mp3" }, settings), accepted)
    // Of the formats that are not measured, only FLAC states its exact length.
    const isCutOff = format === "flac" && result.seconds < found.seconds - 0.02
    return isCutOff ? yield* Effect.fail(Converter.cutShort()) : Probe.factsOf(result)
  })

  /** ffmpeg decodes FLAC with 32 bits only from version 6. */
  const throughWav = Effect.fnUntraced(function*({ path }: Converter.Source, found: Probe.Probe, target: string) {
    const wav = yield* WorkFolder.newFile(settings.folder)
    const task: Flac.Task = { path, target: wav, bytesMax: 4 * bytesMax, niceness: settings.niceness }
    yield* Thread.run(new URL("./flacThread.ts", import.meta.url), task, settings.secondsMax)
    return yield* toAudio({ path: wav, format: "wav" }, { ...found, audio: { ...found.audio, index: 0 } }, target)
  }, Effect.scoped)

  /** ffmpeg can only remove all supplemental messages from a stream, and captions are among them. */
  const removeUserData = Effect.fnUntraced(function*(path: string, video: Probe.Stream) {
    const packets: Array<number> = []
    const onLine = (line: string) => void (line !== "" && packets.push(...line.split(",", 2).map(Number)))
    yield* run([programs.ffprobe, ...Probe.toLocatePackets(video)], path, settings, { onLine })
    const task: H264.Task = { path, packets, lengthBytes: Number(video.nal_length_size), niceness: settings.niceness }
    yield* Thread.run(new URL("./h264Thread.ts", import.meta.url), task, settings.secondsMax)
  })

  const toVideo = Effect.fnUntraced(function*(source: Converter.Source, timed: Timing.Timed, target: string) {
    const options = FfmpegArguments.toMp4(planOf(source), timed, bytesMax, target)
    const { stderr } = yield* run([programs.ffmpeg, ...options], source.path, settings, { probe: timed })
    const result = yield* probe({ path: target, format: "mov" }, settings)
    // ffmpeg skips what it cannot decode, and reports success.
    const hasLost = stderr !== "" && Converter.isCutShort(result.end, timed.seconds)
    if (result.video === undefined || hasLost) return yield* Effect.fail(Converter.damaged())
    yield* removeUserData(target, result.video)
    const [seconds, rate] = [Math.round(1_000 * timed.seconds) / 1_000, Math.min(result.rate, timed.rate)]
    return Probe.factsOf({ ...result, seconds, rate })
  })

  return {
    inspect: Effect.fnUntraced(function*(source) {
      const found = yield* Effect.flatMap(probe(source, quick), accepted)
      const facts = Probe.factsOf(found)
      const stream = found.video ?? found.cover
      if (stream === undefined) return { facts }
      const options = FfmpegArguments.toPreview(planOf(source), stream)
      const frame = Effect.flatMap(
        run([programs.ffmpeg, ...options], source.path, quick, { probe: found }),
        ({ stdout }) => stdout.length > 0 ? Effect.succeed(stdout) : Effect.fail(Converter.damaged())
      )
      // Music plays without its cover.
      return { facts, picture: yield* found.video === undefined ? Effect.orElseSucceed(frame, () => undefined) : frame }
    }),
    convert: Effect.fnUntraced(function*(source, target) {
      const found = yield* Effect.flatMap(probe(source, settings), accepted)
      const isDeepFlac = source.format === "flac" && found.audio?.bits_per_raw_sample === "32"
      if (isDeepFlac && /^n?5\./.test(programs.version)) return yield* throughWav(source, found, target)
      const hasTimes = found.video !== undefined || source.format === "mov" || source.format === "matroska"
      if (!hasTimes) return yield* toAudio(source, found, target)
      const timed = yield* measure(source, found)
      return yield* timed.video === undefined ? toAudio(source, timed, target) : toVideo(source, timed, target)
    })
  }
}
