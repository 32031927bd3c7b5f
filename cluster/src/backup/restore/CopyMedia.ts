/** Keeps a copy (store/backup/Copy.ts) away from the original's media store, in which it would delete files. */
import { load } from "@rookery/config/Load"
import * as Copy from "@rookery/store/backup/Copy"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Effect, Option, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import type { MediaPlace } from "../../dependencies/MediaStorage.ts"
import * as SavedRows from "../../upgrade/SavedRows.ts"
import type { Header } from "../BackupFile.ts"

const nameOf = (place: MediaPlace): string =>
  place.kind === "folder" ? place.folder : `s3://${place.settings.bucket} at ${new URL(place.settings.endpoint).host}`

/** Fails if the store has files, unless they are those of the copy that is replaced. Returns the store's name. */
const claim = Effect.fnUntraced(function*(place: MediaPlace) {
  const name = nameOf(place)
  if ((yield* Copy.mediaPlace) === name || Option.isNone(yield* Stream.runHead((yield* MediaStore).list))) return name
  return yield* new AdminError({
    message: `a copy needs a media store of its own, and ${name} has files, which may be the original's: ` +
      "choose another DATA_DIR, or an empty MEDIA_FOLDER or S3_BUCKET"
  })
})

export const refusalOfCopy = (path: string): AdminError =>
  new AdminError({
    message: `${path} is the backup of a staging copy. For a real server, restore a backup of the original. ` +
      'For another copy, use "rookery restore" with --as-copy'
  })

/** Before a restore: returns the name of the media store if the restore gives a copy. A copy stays one. */
export const claimIfCopy = Effect.fnUntraced(
  function*({ header, path }: { readonly header: Header; readonly path: string }, asCopy: boolean, place: MediaPlace) {
    if (asCopy) return yield* claim(place)
    // Undoing a restore makes the server what it was, whether a copy or not.
    if (SavedRows.isBeforeRestore(yield* load, path)) return undefined
    // A damaged database must not prevent the restore.
    if (yield* Effect.orElseSucceed(Copy.isCopy, () => false)) return yield* claim(place)
    return header.isCopy ? yield* refusalOfCopy(path) : undefined
  }
)

/** Fails if the database is a copy, and the settings name another store than the one that it was restored into. */
export const requireOwn = Effect.fnUntraced(function*(place: MediaPlace) {
  const own = yield* Copy.mediaPlace
  if (own === undefined || own === nameOf(place)) return
  return yield* new AdminError({
    message: `this database is a copy of another server, and has its media in ${own}. The settings name ` +
      `${nameOf(place)}, which may be the original's: correct them, or restore the copy again with --as-copy`
  })
})
