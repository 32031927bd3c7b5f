/** Keeps a copy (store/backup/Copy.ts) away from the original's media store, in which it would delete files. */
import * as Copy from "@rookery/store/backup/Copy"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Effect, Option, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import type { MediaPlace } from "../../dependencies/MediaStorage.ts"

const nameOf = (place: MediaPlace): string =>
  place.kind === "folder" ? place.folder : `s3://${place.settings.bucket} at ${new URL(place.settings.endpoint).host}`

/** Before a restore: fails if the store has files, unless they are those of the copy that is replaced. Returns its name. */
export const claim = Effect.fnUntraced(function*(place: MediaPlace) {
  const name = nameOf(place)
  if ((yield* Copy.mediaPlace) === name || Option.isNone(yield* Stream.runHead((yield* MediaStore).list))) return name
  return yield* new AdminError({
    message:
      `a copy needs a media store of its own, and ${name} has files: choose an empty MEDIA_FOLDER or S3_BUCKET. ` +
      "If an interrupted restore has left these files, delete them"
  })
})

/** Fails if the database is a copy, and the settings name another store than the one that it was restored into. */
export const requireOwn = Effect.fnUntraced(function*(place: MediaPlace) {
  const own = yield* Copy.mediaPlace
  if (own === undefined || own === nameOf(place)) return
  return yield* new AdminError({
    message: `this database is a copy of another server, and has its media in ${own}. The settings name ` +
      `${nameOf(place)}, which may be the original's: correct them, or restore the copy again with --as-copy`
  })
})
