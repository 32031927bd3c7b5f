/** Accepts video and audio: checks the file, makes its preview, stores both, and adds the job that converts it. */
import type { AccountId, MediaId } from "@rookery/domain/ids/Ids"
import * as Media from "@rookery/domain/media/Media"
import type { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { open, stat } from "node:fs/promises"
import * as FairQueue from "../../admission/FairQueue.ts"
import { ApiError, invalid, unavailable, withCode } from "../../http/Errors.ts"
import { headBytes, type Spool, type SpooledFile } from "../../http/input/Spool.ts"
import * as FileKind from "../media/FileKind.ts"
import { bytesOf, type MediaUpload, newStem, putAll } from "../media/MediaUpload.ts"
import type * as ConversionWorker from "./ConversionWorker.ts"
import type { Facts } from "./Converter.ts"
import { type Format, formatOf, tagBytesOf } from "./Formats.ts"
import * as PlainPreview from "./PlainPreview.ts"
import * as WorkFolder from "./WorkFolder.ts"

type Result<A> = Effect.Effect<A, ApiError | StoreError>

export interface ClipUpload {
  /** Sends video and audio to disk. Undefined if they are turned off. */
  readonly spool: Spool | undefined
  /** Ends the sentence "This server accepts pictures". */
  readonly accepted: string
  /** Returns the pending attachment. Its clip has no file yet. */
  readonly add: (
    account: AccountId,
    file: SpooledFile,
    thumbnail: Uint8Array | undefined,
    about: Pick<Media.Media, "description" | "focus">
  ) => Result<Media.Media>
  /** Stores another preview for a clip of the account. An edit can then show it. */
  readonly addPreview: (account: AccountId, id: MediaId, thumbnail: Uint8Array) => Result<Media.Picture>
}

interface Needs extends ConversionWorker.Needs {
  readonly attachments: AttachmentStore["Service"]
  readonly mediaUpload: MediaUpload
  readonly onAdded: () => void
}

/** Jobs in the queue. Each holds an upload in the media store. */
const waitingPerAccountMax = 10
const waitingMax = 1_000

/** Earlier previews are kept for the edit history. Each has two objects. */
const objectsMax = 25

const tooManyWaiting = new ApiError({
  status: 429,
  error: `${waitingPerAccountMax} of your videos are still being converted, try again when they are ready`,
  retryAfter: 30
})

const formatIn = async ({ head, path }: SpooledFile): Promise<Format> => {
  const position = tagBytesOf(head)
  if (position === 0) return formatOf(head)!
  await using file = await open(path)
  const format = formatOf((await file.read({ buffer: Buffer.alloc(headBytes), position })).buffer)
  return format === "aac" || format === "flac" ? format : "mp3"
}

/** A cut stream may begin with bytes that only look like a frame, so files that begin like one are searched too. */
const hasHeader = (head: Buffer): boolean => head[0] !== 0xff && formatOf(head) !== undefined

const startOf = (head: Buffer): number | undefined =>
  head.length < headBytes ? undefined : FileKind.soundStartOf(head) ?? (formatOf(head) && 0)

export const make = (needs: Needs, bytesMax: number): ClipUpload => {
  const { attachments, conversions, converter, mediaUpload, objects, video } = needs
  const queue = FairQueue.make({ atOnce: 2, atOncePerKey: 1, waitingMax: 128, waitingPerKey: 5 })

  const admit = Effect.fnUntraced(function*(account: AccountId) {
    const { all, own } = yield* conversions.waiting(account)
    if (own >= waitingPerAccountMax) return yield* Effect.fail(tooManyWaiting)
    if (all >= waitingMax) return yield* Effect.fail(unavailable("Too many videos wait for their conversion", 60))
  })

  const pendingClip = (stem: string, { extension, ...facts }: Facts): Media.Clip => ({
    ...facts,
    key: Media.keyOf(stem, "original", extension)
  })

  return {
    spool: bytesMax === 0
      ? undefined
      : {
        ...WorkFolder.spool(video.folder, bytesMax, "file", hasHeader),
        search: startOf,
        reserve: needs.reserve
      },
    accepted: bytesMax === 0
      ? ", and no video or audio"
      : video.programs === undefined
      ? ", video (H.264 in MP4 or MOV) and audio (MP3 or M4A)"
      : ", video (MP4, MOV, WebM, MKV or Ogg) and audio (MP3, M4A, AAC, Ogg, Opus, FLAC or WAV)",
    add: Effect.fnUntraced(function*(account, file, thumbnail, about) {
      yield* admit(account)
      const format = yield* Effect.promise(() => formatIn(file))
      const { facts, picture: frame } = yield* Effect.catchTag(
        queue(String(account), Effect.interruptible(converter.inspect({ path: file.path, format }))),
        "NotAClip",
        ({ message }) => Effect.fail(withCode(invalid(`Validation failed: File: ${message}`), "unusable_file"))
      )
      const id = yield* mediaUpload.newId(account)
      const { files, picture } = yield* thumbnail === undefined
        ? mediaUpload.prepare(account, id, frame ?? PlainPreview.of(facts.frames))
        : mediaUpload.prepare(account, id, thumbnail, "Thumbnail")
      const media: Media.Media = { id, ...picture, ...about, clip: pendingClip(picture.stem, facts) }
      // Its key has nothing in common with the keys that people get to see.
      const source = Media.keyOf(newStem(id), "original", "bin")
      const bytes = bytesOf(files) + (yield* Effect.promise(() => stat(file.path))).size
      yield* mediaUpload.reserveAnd(
        { id, account, purpose: "post", objects: [...files.keys(), source], bytes, media },
        Effect.all([
          putAll(objects, files),
          objects.putFile(source, file.path),
          conversions.add({ id, account, source, format, needsFfmpeg: video.programs !== undefined })
        ])
      )
      needs.onAdded()
      return media
    }),
    addPreview: Effect.fnUntraced(function*(account, id, thumbnail) {
      const { files, picture } = yield* mediaUpload.prepare(account, id, thumbnail, "Thumbnail")
      // Backups expect every listed object, so the list changes last.
      yield* Effect.onError(putAll(objects, files), () => Effect.ignore(objects.remove([...files.keys()])))
      if (yield* attachments.addObjects(account, id, [...files.keys()], objectsMax, bytesOf(files))) return picture
      yield* objects.remove([...files.keys()])
      return yield* Effect.fail(invalid("Validation failed: Thumbnail has been changed too often"))
    })
  }
}
