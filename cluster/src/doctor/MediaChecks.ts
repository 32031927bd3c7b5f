/** Checks that pictures and videos can be processed and stored. */
import * as Processor from "@rookery/front/features/media/pictures/Processor"
import * as Ffmpeg from "@rookery/front/features/video/Ffmpeg"
import * as MediaStoreS3 from "@rookery/store/media/MediaStoreS3"
import { Effect } from "effect"
import { whatToDo } from "../dependencies/AwaitDependency.ts"
import type { MediaPlace } from "../dependencies/MediaStorage.ts"
import { type Check, failure, type Group, ok, warning } from "./Check.ts"
import * as Encryption from "./Encryption.ts"
import * as FolderChecks from "./FolderChecks.ts"

const advise = (reason: string): string => {
  if (/NoSuchBucket/.test(reason)) return "create the bucket, or correct S3_BUCKET"
  if (/AuthorizationHeaderMalformed|Redirect/.test(reason)) return "correct S3_REGION and S3_ENDPOINT"
  if (/RequestTimeTooSkewed/.test(reason)) return "correct the clock of this machine"
  if (/SignatureDoesNotMatch|InvalidAccessKeyId|Token/.test(reason)) {
    return "correct S3_ACCESS_KEY_ID, S3_SECRET_ACCESS_KEY, S3_SESSION_TOKEN and S3_REGION"
  }
  if (/AccessDenied/.test(reason)) return "allow s3:GetObject, s3:PutObject and s3:DeleteObject on the bucket's objects"
  if (/failed with status/.test(reason)) return "correct S3_ENDPOINT and S3_PATH_STYLE, and see the log of the store"
  return whatToDo(reason, "the object store", "S3_ENDPOINT")
}

const bucket = (settings: MediaStoreS3.Settings): Group => {
  const { probes } = MediaStoreS3.make(settings)
  const { host, hostname, protocol } = new URL(settings.endpoint)
  const connection = "S3 connection"
  const later = { needs: [connection], advise }
  const unlisted = warning(
    "the credentials may not list the bucket",
    'allow s3:ListBucket; "media usage" and "media clean --orphans" need it'
  )
  return [
    { name: connection, advise, run: Effect.as(probes.bucketExists, ok(`the bucket ${settings.bucket} at ${host}`)) },
    {
      ...later,
      name: "S3 TLS",
      run: Effect.succeed(Encryption.judge([hostname], protocol === "https:", "use https: in S3_ENDPOINT"))
    },
    {
      ...later,
      name: "S3 writes",
      // An interruption would leave the object behind.
      run: Effect.as(Effect.uninterruptible(probes.takesWrites), ok("an object was written, read and deleted"))
    },
    { ...later, name: "S3 listing", run: Effect.map(probes.mayList, (may) => may ? ok("allowed") : unlisted) }
  ]
}

export const storage = (place: MediaPlace): Group =>
  place.kind === "s3" ? bucket(place.settings) : [FolderChecks.folder("Media folder", "MEDIA_FOLDER", place.folder)]

const encode = Effect.tryPromise(async () => {
  const { default: sharp } = await import("sharp")
  await sharp({ create: { width: 8, height: 8, channels: 3, background: "black" } }).webp().toBuffer()
  return ok(`this processor encodes pictures, with libvips ${sharp.versions.vips}`)
})

export const processing = (): Check => ({
  name: "Image processing",
  // Loading the library on such a processor would end the process.
  run: Effect.suspend(() => {
    const [problem, advice = ""] = Processor.problem()?.split(". ") ?? []
    return problem === undefined ? encode : Effect.succeed(failure(problem, advice))
  }),
  advise: () => "install Rookery again on this machine, with its optional dependencies"
})

const installFfmpeg =
  "install ffmpeg, such as with `apt-get install ffmpeg` or `brew install ffmpeg`, or set FFMPEG_PATH"

export const video = (ffmpegPath: string, workFolder: string): Group => [
  {
    name: "Video conversion",
    run: Effect.map(Effect.promise(() => Ffmpeg.find(ffmpegPath, process.env)), (found) =>
      "problem" in found
        ? warning(`${found.problem}; only H.264, AAC and MP3 are accepted, without previews`, installFfmpeg)
        : found.mapsTones === true
        ? ok(`ffmpeg ${found.version} encodes H.264, AAC and MP3, and maps the tones of HDR`)
        : warning(
          `ffmpeg ${found.version} cannot map the tones of HDR video, which will look washed out`,
          "use a build with the filters lutrgb and colorchannelmixer, such as that of Debian or Homebrew"
        )),
    advise: () => installFfmpeg
  },
  FolderChecks.folder("Video work folder", "VIDEO_WORK_FOLDER", workFolder)
]
