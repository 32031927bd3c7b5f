/** Converts clips with the system's ffmpeg. It runs as a child process, so its crashes and its memory are not ours. */
import { Effect } from "effect"
import { execFile } from "node:child_process"
import { basename, dirname, join } from "node:path"
import { promisify } from "node:util"
import * as Converter from "./Converter.ts"
import * as FfmpegArguments from "./FfmpegArguments.ts"
import * as Program from "./Program.ts"
import type { Programs, VideoSettings } from "./VideoSettings.ts"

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
  const about = await ask(ffprobe, "-version")
  if (typeof about !== "string") return about
  const version = about.split(" ", 3)[2] ?? ""
  // Builds between releases have a date or a commit instead.
  return /^n?(?:[0-4]\.|5\.0)/.test(version)
    ? { problem: `${ffmpeg} has version ${version}, and Rookery needs 5.1 or newer` }
    : { ffmpeg, ffprobe, version, env }
}

/** The program did not start, or somebody stopped it: SIGINT, SIGKILL, SIGTERM, and ffmpeg's own status for these. */
const notTheFilesFault = new Set([125, 126, 127, 130, 137, 143, 255])
/** SIGXFSZ. */
const wroteTooMuch = 153

type Limits = Pick<VideoSettings, "megabytesMax" | "niceness" | "secondsMax">

const failureOf = ({ status, stderr }: Program.Ended, limits: Limits): Effect.Effect<never, Converter.NotAClip> => {
  if (notTheFilesFault.has(status) || stderr.includes("No space left")) {
    return Effect.die(new Error(`ffmpeg ended with status ${status}: ${stderr.slice(0, 500)}`))
  }
  const refusal = status === wroteTooMuch
    ? new Converter.NotAClip("The converted file would be too large")
    : /Cannot allocate memory|malloc of size|failed to map segment/.test(stderr)
    ? Converter.needsTooMuchMemory(limits.megabytesMax)
    : /Decoder \(codec|no decoder found/.test(stderr)
    ? new Converter.NotAClip("The file has a codec that this server cannot decode")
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

  const run = (command: ReadonlyArray<string>, input: string, limits: Limits) =>
    Program.run({ ...limits, command, env: programs.env, input, fileBytesMax }).pipe(
      Effect.timeoutOrElse({
        duration: limits.secondsMax * 1_000,
        orElse: () => Effect.fail(Converter.tooSlow(limits.secondsMax))
      }),
      Effect.tap((ended) => ended.status === 0 ? Effect.void : failureOf(ended, limits))
    )

  const probe = Effect.fnUntraced(function*({ format, path }: Converter.Source, limits: Limits) {
    const { stdout } = yield* run([programs.ffprobe, ...FfmpegArguments.toProbe(format)], path, limits)
    const found = yield* Effect.try({ try: () => FfmpegArguments.probeOf(stdout.toString()), catch: Converter.damaged })
    const refusal = (found.video ?? found.audio) === undefined
      ? Converter.damaged()
      : Converter.refusalOf(FfmpegArguments.factsOf(found))
    return refusal === undefined ? found : yield* Effect.fail(refusal)
  })

  return {
    inspect: Effect.fnUntraced(function*(source) {
      const found = yield* probe(source, quick)
      const facts = FfmpegArguments.factsOf(found)
      const stream = found.video ?? found.cover
      if (stream === undefined) return { facts }
      const frame = run([programs.ffmpeg, ...FfmpegArguments.toPreview(source.format, stream)], source.path, quick)
        .pipe(
          Effect.flatMap(({ stdout }) => stdout.length > 0 ? Effect.succeed(stdout) : Effect.fail(Converter.damaged()))
        )
      // Music plays without its cover.
      return { facts, picture: yield* found.video === undefined ? Effect.orElseSucceed(frame, () => undefined) : frame }
    }),
    convert: Effect.fnUntraced(function*(source, target) {
      const found = yield* probe(source, settings)
      const options = FfmpegArguments.toConvert(source.format, found, bytesMax, target)
      const { stderr } = yield* run([programs.ffmpeg, ...options], source.path, settings)
      // ffmpeg converts what is there of a truncated file, and reports success.
      if (stderr.includes("partial file")) return yield* Effect.fail(Converter.cutShort())
      const result = yield* probe({ path: target, format: found.video === undefined ? "mp3" : "mov" }, settings)
      if ((result.video === undefined) !== (found.video === undefined)) return yield* Effect.fail(Converter.damaged())
      // The duration of these two is an estimate.
      const declared = source.format === "mp3" || source.format === "aac" ? 0 : found.seconds
      if (Converter.isCutShort(result.seconds, declared)) return yield* Effect.fail(Converter.cutShort())
      return FfmpegArguments.factsOf(result)
    })
  }
}
