/**
 * Accepts picture uploads. It checks and encodes a limited number at a time. It stores the row before the objects, so
 * that the sweep finds objects of uploads that failed.
 */
import type { AccountId, MediaId } from "@rookery/domain/ids/Ids"
import * as Media from "@rookery/domain/media/Media"
import * as SpaceRefusals from "@rookery/domain/media/SpaceRefusals"
import type { IdSource } from "@rookery/store/ids/IdSource"
import {
  type AttachmentStore,
  type NewMedia,
  type ProfilePicture,
  unattachedMax
} from "@rookery/store/media/AttachmentStore"
import type { MediaStore } from "@rookery/store/media/MediaStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect } from "effect"
import { randomBytes } from "node:crypto"
import * as FairQueue from "../../admission/FairQueue.ts"
import { type ApiError, invalid, notFound, tooMany, unavailable, withCode } from "../../http/Errors.ts"
import type { Part } from "./pictures/Encoding.ts"
import * as Picture from "./pictures/Picture.ts"
import { accepted } from "./pictures/PictureLimits.ts"

/** An encoded picture that is not stored yet. */
export interface PreparedPicture {
  readonly picture: Media.Picture
  /** By key. */
  readonly files: ReadonlyMap<string, Uint8Array>
}

export interface MediaUpload {
  /** The picture of a link's preview has no account. */
  readonly newId: (account: AccountId | null) => Effect.Effect<MediaId, ApiError>
  /** Encodes a picture for the attachment `id`. A refusal names the `field`. */
  readonly prepare: (
    account: AccountId,
    id: MediaId,
    file: Uint8Array,
    field?: string
  ) => Effect.Effect<PreparedPicture, ApiError>
  /** Creates the row, and then runs `put`, which stores its objects. The attachment stays pending. */
  readonly reserveAnd: (
    media: NewMedia,
    put: Effect.Effect<unknown, StoreError>
  ) => Effect.Effect<void, ApiError | StoreError>
  /** Stores a picture that a later post can attach. `clips` tells who sent another file what else is accepted. */
  readonly add: (
    account: AccountId,
    file: Uint8Array,
    about: Pick<Media.Media, "description" | "focus">,
    clips?: string
  ) => Effect.Effect<Media.Media, ApiError | StoreError>
  /** Stores a picture for a profile, which does not show it yet. */
  readonly storePicture: (
    account: AccountId,
    which: ProfilePicture,
    file: Uint8Array,
    part?: Part
  ) => Effect.Effect<{ readonly id: MediaId; readonly key: string }, ApiError | StoreError>
  /** Stores a picture and shows it on the profile. */
  readonly setPicture: (
    account: AccountId,
    which: ProfilePicture,
    file: Uint8Array,
    part?: Part
  ) => Effect.Effect<void, ApiError | StoreError>
}

export interface Stores {
  readonly attachments: AttachmentStore["Service"]
  readonly objects: Pick<MediaStore["Service"], "put">
  readonly ids: IdSource["Service"]
}

export interface MediaUploadLimits {
  readonly picturesAtOnce: number
  readonly picturesWaiting: number
  readonly picturesWaitingPerAccount: number
  readonly picturePixelsMax: number
  /** The space for each account, as it is now. Without it, or with 0, there is no quota. */
  readonly quotaMegabytes?: () => number
}

/** When accounts with too many unattached pictures may try again. By then, some pictures are swept or attached. */
const retryAfterMillis = 3_600_000

export const newStem = (id: MediaId): string => Media.stemOf(id, randomBytes(16).toString("hex"))

export const bytesOf = (files: PreparedPicture["files"]): number =>
  [...files.values()].reduce((sum, { length }) => sum + length, 0)

const overQuota = (megabytes: number): ApiError =>
  withCode(
    invalid(
      `Validation failed: ${SpaceRefusals.overQuota} of ${megabytes} MB. Delete posts with large attachments to make room`
    ),
    "over_quota"
  )

export const putAll = (objects: Stores["objects"], files: PreparedPicture["files"]): Effect.Effect<void, StoreError> =>
  Effect.forEach(files, ([key, bytes]) => objects.put(key, bytes), { concurrency: 2, discard: true })

export const make = ({ attachments, ids, objects }: Stores, limits: MediaUploadLimits): MediaUpload => {
  const queue = FairQueue.make({
    atOnce: limits.picturesAtOnce,
    // A picture takes seconds and much memory, so one account gets only half of the places.
    atOncePerKey: Math.ceil(limits.picturesAtOnce / 2),
    waitingMax: limits.picturesWaiting,
    waitingPerKey: limits.picturesWaitingPerAccount
  })

  const work = <A>(
    account: AccountId,
    picture: Effect.Effect<A, Picture.NotAPicture>,
    field = "File",
    clips?: string
  ): Effect.Effect<A, ApiError> =>
    Effect.catchTag(
      queue(String(account), picture),
      "NotAPicture",
      ({ kind, reason }) => {
        const text = kind === undefined || clips === undefined
          ? reason
          : `The file is ${kind}. This server accepts pictures (${accepted})${clips}`
        return Effect.fail(withCode(invalid(`Validation failed: ${field}: ${text}`), "unusable_file"))
      }
    )

  const newId: MediaUpload["newId"] = (account) =>
    Effect.mapBoth(account === null ? ids.mintMany(1) : ids.mintFor([account]), {
      onSuccess: ([id]) => id as MediaId,
      onFailure: () => unavailable()
    })

  const prepare = (account: AccountId, id: MediaId, file: Uint8Array, field?: string, clips?: string) =>
    Effect.map(work(account, Picture.prepare(file, limits.picturePixelsMax), field, clips), (prepared) => {
      const { blurhash, extension, original, small } = prepared
      const stem = newStem(id)
      return {
        picture: { stem, extension, original: original.size, small: small.size, blurhash },
        files: new Map([
          [Media.keyOf(stem, "original", extension), original.bytes],
          [Media.keyOf(stem, "small", extension), small.bytes]
        ])
      }
    })

  const reserveAnd: MediaUpload["reserveAnd"] = Effect.fnUntraced(function*(media, put) {
    const quota = limits.quotaMegabytes?.() ?? 0
    const isReserved = yield* quota === 0
      ? attachments.reserve(media)
      : attachments.reserveWithin(media, quota * 2 ** 20)
    if (isReserved === undefined) return yield* Effect.fail(overQuota(quota))
    if (!isReserved) {
      return yield* Effect.fail(tooMany(unattachedMax, (yield* Clock.currentTimeMillis) + retryAfterMillis))
    }
    // If an object cannot be stored, discard the upload now instead of a day later. If that fails too, the sweep finds
    // it.
    yield* Effect.onError(put, () => Effect.ignore(attachments.discardUnused(media.account, [media.id])))
  })

  const store = Effect.fnUntraced(function*(media: Omit<NewMedia, "objects">, files: PreparedPicture["files"]) {
    yield* reserveAnd({ ...media, objects: [...files.keys()], bytes: bytesOf(files) }, putAll(objects, files))
    // This fails only if the sweep of day-old uploads has deleted the row in the meantime.
    if (!(yield* attachments.markStored(media.id))) return yield* Effect.fail(notFound())
  })

  const storePicture: MediaUpload["storePicture"] = Effect.fnUntraced(function*(account, which, file, part) {
    const { animated, still } = yield* work(account, Picture.crop(file, limits.picturePixelsMax, which, part))
    const id = yield* newId(account)
    const stem = newStem(id)
    const [stillKey, animatedKey] = [Media.keyOf(stem, which, "webp"), Media.keyOf(stem, "original", "webp")]
    const files = new Map(animated === undefined ? [] : [[animatedKey, animated]]).set(stillKey, still)
    yield* store({ id, account, purpose: which, media: null }, files)
    return { id, key: animated === undefined ? stillKey : animatedKey }
  })

  return {
    newId,
    prepare,
    reserveAnd,
    add: (account, file, about, clips) =>
      Effect.gen(function*() {
        const id = yield* newId(account)
        const { files, picture } = yield* prepare(account, id, file, "File", clips)
        const media: Media.Media = { id, ...picture, ...about }
        yield* store({ id, account, purpose: "post", media }, files)
        return media
      }),
    storePicture,
    setPicture: Effect.fnUntraced(function*(account, which, file, part) {
      const picture = yield* storePicture(account, which, file, part)
      if (!(yield* attachments.setProfilePicture(account, which, picture))) return yield* Effect.fail(notFound())
    })
  }
}
