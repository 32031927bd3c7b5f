/** Makes small video and audio files with the real ffmpeg, and inspects files with ffprobe. */
import * as Ffmpeg from "@rookery/front/features/video/Ffmpeg"
import { Effect } from "effect"
import { execFile } from "node:child_process"
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { promisify } from "node:util"

/** In the tags of the files. Nothing that is served may contain it. */
export const place = "48.8584"
const tags = `-metadata location=+${place}+002.2945/ -metadata title=${place} -metadata:s handler_name=${place}`

/** Two seconds. The left half is red, and the right one blue. */
const picture = "-f lavfi -i color=red:160x96:r=15:d=2,drawbox=x=80:w=80:c=blue:t=fill,noise=alls=8:allf=t"
const sound = "-f lavfi -i sine=440:d=2"
const h264 = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 5"

const recipes = {
  "plain.mp4": `${picture} ${sound} ${h264} -c:a aac`,
  "indexFirst.mp4": `${picture} ${sound} ${h264} -c:a aac -movflags +faststart`,
  "silent.mov": `${picture} ${h264}`,
  "hevc.mov": `${picture} ${sound} -c:v libx265 -preset ultrafast -x265-params log-level=error ` +
    "-pix_fmt yuv420p10le -tag:v hvc1 -c:a aac",
  // All 15 frames of the first second, and three of the next.
  "variable.webm": `${picture} ${sound} -vf select=lt(n\\,15)+not(mod(n\\,5)) -fps_mode vfr -c:v libvpx -c:a libopus`,
  "huge.mp4": `-f lavfi -i color=red:8200x4400:r=1:d=1 ${h264}`,
  "sound.ogg": `${sound} -c:a libopus`,
  "sound.flac": sound,
  "sound.wav": sound,
  "sound.aac": sound,
  "sound.m4a": sound,
  "sound.mp3": `${sound} -f lavfi -i color=lime:64x64:r=1:d=1 -map 0 -map 1 -c:v mjpeg -disposition:v attached_pic`
}

export interface Stream {
  readonly codec_type: string
  readonly codec_name: string
  readonly pix_fmt?: string
  readonly width?: number
  readonly height?: number
  readonly nb_frames?: string
  readonly color_space?: string
  readonly color_transfer?: string
  readonly side_data_list?: ReadonlyArray<{ readonly rotation?: number }>
}

const temporaryFolder = Effect.acquireRelease(
  Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-clips-"))),
  (folder) => Effect.promise(() => rm(folder, { recursive: true, force: true }))
)

interface Program {
  readonly file: string
  readonly env: Readonly<Record<string, string>>
}

/** Takes ffmpeg and the test's environment. Its files are deleted when the scope closes. */
export const make = Effect.fnUntraced(function*({ env, file }: Program, inherited: NodeJS.ProcessEnv) {
  const programs = yield* Effect.promise(() => Ffmpeg.find(file, { ...inherited, ...env }))
  if ("problem" in programs) return yield* Effect.die(new Error(programs.problem))
  const folder = yield* temporaryFolder
  const options = { env: programs.env, cwd: folder, encoding: "buffer" } as const
  const run = (program: string, args: string) =>
    Effect.promise(async () => (await promisify(execFile)(program, `-v error ${args}`.split(" "), options)).stdout)
  const ffmpeg = (args: string) => run(programs.ffmpeg, `-y ${args}`)
  const read = (name: string) => Effect.promise(() => readFile(join(folder, name)))
  const made = (name: keyof typeof recipes) => Effect.andThen(ffmpeg(`${recipes[name]} ${tags} ${name}`), read(name))
  /** Options that copy a file, with a mark that players must turn it by a quarter to the left. */
  const turning = (name: string): string =>
    programs.version.startsWith("5.")
      ? `-i ${name} -c copy -metadata:s:v rotate=90`
      : `-display_rotation 90 -i ${name} -c copy`
  const on = (bytes: Uint8Array, program: string, args: string) =>
    Effect.andThen(Effect.promise(() => writeFile(join(folder, "given"), bytes)), run(program, `-i given ${args}`))
  return {
    programs,
    folder,
    /** For a Rookery that a test starts. At the lowest priority, other tests would leave it no CPU time. */
    settings: { ...env, FFMPEG_PATH: file, VIDEO_NICENESS: "0" },
    ffmpeg,
    read,
    turning,
    made,
    /** As a phone that is held upright records: the red half is at the bottom when it plays. */
    turned: (name: "hevc.mov" | "plain.mp4") =>
      Effect.andThen(Effect.andThen(made(name), ffmpeg(`${turning(name)} ${tags} turned.mov`)), read("turned.mov")),
    streamsOf: (bytes: Uint8Array) =>
      Effect.map(
        on(bytes, programs.ffprobe, "-show_streams -of json"),
        (json): ReadonlyArray<Stream> => JSON.parse(json.toString()).streams
      ),
    /** As long as a player shows it. */
    secondsOf: (bytes: Uint8Array) =>
      Effect.map(on(bytes, programs.ffprobe, "-show_entries format=duration -of csv=p=0"), Number),
    /** What ffmpeg warns of when it reads all tracks of a file in the folder, or why it fails. */
    warningsAbout: (name: string) =>
      Effect.promise(() =>
        promisify(execFile)(programs.ffmpeg, `-v warning -i ${name} -map 0 -c copy -f null -`.split(" "), options)
          .then(({ stderr }) => String(stderr), (error: Error) => error.message)
      ),
    /** Runs ffmpeg on a file, and returns its output. */
    outputOf: (bytes: Uint8Array, args: string) => on(bytes, programs.ffmpeg, `${args} -`)
  }
})

export type Clips = Effect.Success<ReturnType<typeof make>>
