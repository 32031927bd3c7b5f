/**
 * Converts the clips in the queue. It renews its claim while it works, so the job of a killed front goes to the next
 * one. Each attempt stores its result under a new key, so two attempts never write the same object.
 */
import * as Media from "@rookery/domain/media/Media"
import * as SpaceRefusals from "@rookery/domain/media/SpaceRefusals"
import * as Disk from "@rookery/observe/Disk"
import * as Jobs from "@rookery/observe/Jobs"
import * as Metrics from "@rookery/observe/Metrics"
import * as QueueWorker from "@rookery/observe/QueueWorker"
import type { MediaStore } from "@rookery/store/media/MediaStore"
import * as PendingWork from "@rookery/store/PendingWork"
import { StoreError } from "@rookery/store/StoreError"
import type { Conversion, ConversionStore } from "@rookery/store/video/ConversionStore"
import { Cause, Effect, type Scope } from "effect"
import { createWriteStream } from "node:fs"
import { stat } from "node:fs/promises"
import { pipeline } from "node:stream/promises"
import { newStem } from "../media/MediaUpload.ts"
import { type Converter, NotAClip } from "./Converter.ts"
import { formats } from "./Formats.ts"
import type { VideoSettings } from "./VideoSettings.ts"
import * as WorkFolder from "./WorkFolder.ts"

export interface Needs {
  readonly conversions: ConversionStore["Service"]
  readonly converter: Converter
  readonly objects: MediaStore["Service"]
  readonly reserve: Disk.Settings | undefined
  readonly video: VideoSettings
}

/** In milliseconds: how long a claim lasts, and how often it is renewed. */
const claimMillis = 20_000
const renewMillis = 5_000
/** How often an idle worker looks for jobs that other fronts have added or left. */
const pollMillis = 5_000
/** The pause after a store has failed. Such attempts do not count; they end when the upload expires, after a day. */
const retryMillis = 10_000
/** A file may be the reason why its workers die. */
const attemptsMax = 3

const download = Effect.fnUntraced(function*({ objects, reserve, video }: Needs, key: string) {
  const path = yield* WorkFolder.newFile(video.folder)
  const object = yield* objects.get(key)
  if (object === undefined) return yield* Effect.fail(new NotAClip("The uploaded file is lost: upload it again"))
  // The result needs about as much again.
  const bytes = reserve === undefined
    ? object.bytes
    : Disk.metered(video.folder, 2 * object.total, object.bytes, reserve)
  yield* Effect.tryPromise((signal) => pipeline(bytes, createWriteStream(path), { signal })).pipe(
    Effect.ensuring(Effect.sync(() => object.bytes.destroy())),
    Effect.timeout(video.secondsMax * 1_000),
    Effect.mapError((cause) => new StoreError({ operation: "MediaStore.get", cause }))
  )
  return { path, size: object.total }
})

const convert = Effect.fnUntraced(function*(needs: Needs, job: Conversion) {
  const { conversions, converter, objects, video } = needs
  const format = formats.find((known) => known === job.format)
  if (job.attempts > attemptsMax || format === undefined) {
    return yield* Effect.fail(new NotAClip("The server could not convert the file"))
  }
  const { path, size } = yield* download(needs, job.source)
  const target = yield* WorkFolder.newFile(video.folder)
  const { extension, ...facts } = yield* converter.convert({ path, format }, target)
  const key = Media.keyOf(newStem(job.id), "original", extension)
  if (!(yield* conversions.addObject(job, key))) return
  yield* objects.putFile(key, target)
  const grownBytes = (yield* Effect.promise(() => stat(target))).size - size
  if (yield* conversions.finish(job, { ...facts, key }, grownBytes)) Metrics.mediaConversions.at("converted").value++
  else yield* objects.remove([key])
}, Effect.scoped)

/** Ends when the work is in vain. Work goes on while Postgres is unavailable, since a stale attempt cannot finish. */
const keepClaim = ({ conversions }: Needs, job: Conversion): Effect.Effect<unknown> =>
  Effect.repeat(
    Effect.delay(
      Effect.orElseSucceed(Effect.tap(conversions.renew(job, claimMillis), Jobs.progress), () => true),
      renewMillis
    ),
    { while: (isKept) => isKept }
  )

const attempt = Effect.fnUntraced(function*(needs: Needs, job: Conversion) {
  const { conversions, objects } = needs
  if (yield* conversions.renew(job, claimMillis)) {
    const converting: Effect.Effect<void, NotAClip | StoreError> = convert(needs, job)
    yield* converting.pipe(
      // Waiting would not help the member, and giving up frees the space of the source.
      Effect.catchCause((cause): Effect.Effect<never, NotAClip | StoreError> =>
        Disk.isCauseOf(Cause.squash(cause)) ? Effect.fail(new NotAClip(SpaceRefusals.noRoom)) : Effect.failCause(cause)
      ),
      Effect.raceFirst(keepClaim(needs, job)),
      Effect.catchTag(
        "NotAClip",
        ({ message }) =>
          Effect.map(conversions.fail(job, message), () => void Metrics.mediaConversions.at("refused").value++)
      )
    )
  }
  const leftovers = yield* conversions.leftovers(job)
  if (leftovers === undefined) return
  yield* objects.remove(leftovers)
  yield* conversions.remove(job)
})

/** If a claim cannot be released, or the attempt dies, the claim expires. */
const work = (needs: Needs, job: Conversion): Effect.Effect<void> => {
  const note = (cause: unknown) =>
    Effect.suspend(() => {
      Metrics.mediaConversions.at("retried").value++
      return Effect.annotateLogs(Effect.logWarning("converting a video failed; trying again", cause), { id: job.id })
    })
  return attempt(needs, job).pipe(
    Effect.catch((error) => Effect.andThen(note(error), Effect.ignore(needs.conversions.release(job, retryMillis)))),
    Effect.catchDefect(note),
    Effect.onInterrupt(() => Effect.ignore(Effect.timeout(needs.conversions.release(job, 0), "2 seconds")))
  )
}

/** Works until the scope closes. Returns a function that tells the workers of a new job. */
export const start = (needs: Needs): Effect.Effect<() => void, never, Scope.Scope> =>
  QueueWorker.start({
    name: "video",
    everyMillis: pollMillis,
    when: PendingWork.dueIn("media_conversions", "claimed_until"),
    atOnce: needs.video.atOnce,
    claim: () =>
      Effect.map(needs.conversions.claim(needs.video.programs !== undefined, claimMillis), (job) => job ? [job] : []),
    handle: (job: Conversion) => work(needs, job),
    failure: "looking for videos failed; trying again"
  })
