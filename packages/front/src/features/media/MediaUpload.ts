/**
 * Accepts picture uploads. It checks and encodes a limited number at a time. It stores the row before the objects, so
 * that the sweep finds objects of uploads that failed.
 */
import type { AccountId, MediaId } from "@rookery/domain/ids/Ids"
import * as Media from "@rookery/domain/media/Media"
import type { IdSource } from "@rookery/store/ids/IdSource"
import {
  type AttachmentStore,
  type NewMedia,
  type ProfilePicture,
  unattachedMax
} from "@rookery/store/media/AttachmentStore"
import type { MediaStore } from "@rookery/store/media/MediaStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { randomBytes } from "node:crypto"
import * as FairQueue from "../../admission/FairQueue.ts"
import { type ApiError, invalid, notFound, tooMany, unavailable } from "../../http/Errors.ts"
import * as Picture from "./pictures/Picture.ts"

export interface MediaUpload {
  /** Stores a picture that a later post can attach. */
  readonly add: (
    account: AccountId,
    file: Uint8Array,
    about: Pick<Media.Media, "description" | "focus">
  ) => Effect.Effect<Media.Media, ApiError | StoreError>
  /** Stores a picture and shows it on the profile. */
  readonly setPicture: (
    account: AccountId,
    which: ProfilePicture,
    file: Uint8Array
  ) => Effect.Effect<void, ApiError | StoreError>
}

export interface Stores {
  readonly attachments: AttachmentStore["Service"]
  readonly objects: MediaStore["Service"]
  readonly ids: IdSource["Service"]
}

export interface MediaUploadLimits {
  readonly picturesAtOnce: number
  readonly picturesWaiting: number
  readonly picturesWaitingPerAccount: number
  readonly picturePixelsMax: number
}

/** When accounts with too many unattached pictures may try again. By then, some pictures are swept or attached. */
const retryAfterMillis = 3_600_000

const random = (): string => randomBytes(16).toString("hex")

export const make = ({ attachments, ids, objects }: Stores, limits: MediaUploadLimits): MediaUpload => {
  const queue = FairQueue.make({
    atOnce: limits.picturesAtOnce,
    // A picture takes seconds and much memory, so one account gets only half of the places.
    atOncePerKey: Math.ceil(limits.picturesAtOnce / 2),
    waitingMax: limits.picturesWaiting,
    waitingPerKey: limits.picturesWaitingPerAccount
  })

  const work = <A>(account: AccountId, picture: Effect.Effect<A, Picture.NotAPicture>): Effect.Effect<A, ApiError> =>
    Effect.catchTag(
      queue(String(account), picture),
      "NotAPicture",
      ({ reason }) => Effect.fail(invalid(`Validation failed: File: ${reason}`))
    )

  const mintId = Effect.mapError(ids.mint, () => unavailable())

  const store = (media: NewMedia, bytes: ReadonlyArray<Uint8Array>) =>
    Effect.gen(function*() {
      const isReserved = yield* attachments.reserve(media)
      if (!isReserved) return yield* Effect.fail(tooMany(unattachedMax, Date.now() + retryAfterMillis))
      yield* Effect.forEach(media.objects, (key, i) => objects.put(key, bytes[i]!), { concurrency: 2, discard: true })
        .pipe(
          // If an object cannot be stored, discard the upload now instead of a day later. If that fails too, the sweep
          // finds it.
          Effect.onError(() => Effect.ignore(attachments.discardUnused(media.account, [media.id])))
        )
      // This fails only if the sweep of day-old uploads has deleted the row in the meantime.
      if (!(yield* attachments.markStored(media.id))) return yield* Effect.fail(notFound())
    })

  return {
    add: (account, file, about) =>
      Effect.gen(function*() {
        const { blurhash, extension, original, small } = yield* work(
          account,
          Picture.prepare(file, limits.picturePixelsMax)
        )
        const id = (yield* mintId) as MediaId
        const stem = Media.stemOf(id, random())
        const shown: Media.Media = {
          id,
          stem,
          extension,
          original: original.size,
          small: small.size,
          blurhash,
          ...about
        }
        const keys = [Media.keyOf(stem, "original", extension), Media.keyOf(stem, "small", extension)]
        yield* store({ id, account, purpose: "post", objects: keys, media: shown }, [original.bytes, small.bytes])
        return shown
      }),
    setPicture: (account, which, file) =>
      Effect.gen(function*() {
        const { animated, still } = yield* work(account, Picture.crop(file, limits.picturePixelsMax, which))
        const id = (yield* mintId) as MediaId
        const stem = Media.stemOf(id, random())
        const [stillKey, animatedKey] = [Media.keyOf(stem, which, "webp"), Media.keyOf(stem, "original", "webp")]
        const [keys, files] = animated === undefined
          ? [[stillKey], [still]]
          : [[animatedKey, stillKey], [animated, still]]
        yield* store({ id, account, purpose: which, objects: keys, media: null }, files)
        if (!(yield* attachments.setProfilePicture(account, which, { id, key: keys[0]! }))) {
          return yield* Effect.fail(notFound())
        }
      })
  }
}
