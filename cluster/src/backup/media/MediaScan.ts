/** Lists the media files of a backup, records checksums, and counts the good, deleted and damaged files. */
import * as Media from "@rookery/domain/media/Media"
import * as dump from "@rookery/store/backup/Dump"
import * as MediaRecords from "@rookery/store/backup/MediaRecords"
import { Effect, Stream } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { AdminError } from "../../admin/AdminError.ts"
import { count } from "../../admin/Figures.ts"
import type { OnStep } from "../../admin/ProgressBar.ts"
import * as ChangedMedia from "./ChangedMedia.ts"
import { FILES_AT_ONCE } from "./MediaEntries.ts"
import type { Fault } from "./MediaFile.ts"

/** Records are read and saved in batches. The limit in bytes of media bounds the work that a crash loses. */
const BATCH_FILES = 200
const BATCH_BYTES = 64 * 2 ** 20
const EXAMPLES_MAX = 20
/** After this many transient errors in a row, the media store counts as unavailable and the backup fails. */
const UNAVAILABLE_MAX = 20

export interface Findings {
  /** Media files in the backup. Most pictures have two files. */
  pictures: number
  /** Files that people deleted while the backup ran. */
  deleted: number
  /** Files that the backup should have and lacks. */
  missing: number
  /** Files that are missing or damaged in the media store. */
  readonly damaged: Array<MediaRecords.Damaged & Pick<Fault, "kind">>
  /** Messages about the first `EXAMPLES_MAX` damaged files. */
  readonly examples: Array<string>
}

export const noFindings = (): Findings => ({ pictures: 0, deleted: 0, missing: 0, damaged: [], examples: [] })

/** The error for findings with damaged files. `backup` is the subject of the message. */
export const damageError = ({ damaged, examples, missing }: Findings, backup = "the backup"): AdminError => {
  const areAllGone = damaged.every(({ kind }) => kind === "missing")
  const files = (number: number) =>
    `${count(number)} files of pictures that ${areAllGone ? "were not found" : "are damaged or were not found"}`
  const copies = `has good copies of ${files(damaged.length - missing)}`
  const what = missing === 0
    ? `is complete, and ${copies}`
    : `lacks ${files(missing)}${damaged.length > missing ? `, and ${copies}` : ""}`
  const check = areAllGone ? "Check MEDIA_STORE and MEDIA_FOLDER, put" : "Put"
  const more = damaged.length > examples.length ? ["…"] : []
  const orAccept = areAllGone ? "" : " (--accept-changed-media takes changed ones as they are)"
  const advice = `${check} the files back, or delete what has them${orAccept}:`
  return new AdminError({ message: [`${backup} ${what}. ${advice}`, ...examples, ...more].join("\n  ") })
}

/** Fills `findings`. */
export const make = Effect.fnUntraced(function*(
  source: dump.Dump,
  findings: Findings,
  onStep: OnStep,
  accepted: ChangedMedia.Accepted
) {
  const access = yield* MediaRecords.access
  let { mayWrite } = access
  /** A failed write is only logged: the backup must also succeed on a read-only database or a full disk. */
  const tryWriting = (write: Effect.Effect<unknown, SqlError.SqlError, SqlClient.SqlClient>) =>
    Effect.catch(mayWrite ? write : Effect.void, (error) => {
      mayWrite = false
      return Effect.logWarning("the checksums of media files could not be saved", error)
    })
  yield* tryWriting(MediaRecords.forgetDeleted)
  const unsaved: Array<MediaRecords.Recorded> = []
  let unavailable = 0
  const save = Effect.suspend(() =>
    unsaved.length === 0 ? Effect.void : tryWriting(MediaRecords.save(unsaved.splice(0)))
  )
  const countFile = (how: "pictures" | "deleted" | "missing"): void => {
    findings[how]++
    onStep("pictures", (findings.pictures + findings.missing + findings.deleted) / source.pictureCount)
  }
  const acceptIfChanged = Effect.fnUntraced(function*(file: MediaRecords.Known) {
    if (!(yield* ChangedMedia.isAccepted(file, accepted))) return file
    // Only a scheduled backup can replace a copy in the pool.
    if (accepted === "reported" || file.copy === null) yield* tryWriting(MediaRecords.forget(file.key))
    return ChangedMedia.asNew(file)
  })
  const files = source.pictures.pipe(
    Stream.grouped(BATCH_FILES),
    Stream.mapEffect((keys) => MediaRecords.find(keys, access.mayRead)),
    Stream.flattenIterable
  )
  return {
    files: accepted === "none" ? files : Stream.mapEffect(files, acceptIfChanged, { concurrency: FILES_AT_ONCE }),
    /** Saves the remaining records. Run after the last file, or after a failure. */
    save,
    record: (record: MediaRecords.Recorded) =>
      Effect.suspend(() => {
        unsaved.push(record)
        const bytes = unsaved.reduce((sum, { checksum }) => sum + checksum.size, 0)
        return unsaved.length >= BATCH_FILES || bytes >= BATCH_BYTES ? save : Effect.void
      }),
    noteGood: Effect.sync(() => {
      unavailable = 0
      countFile("pictures")
    }),
    /** `hasCopy`: the pool has an intact copy, so the backup still includes the file. */
    noteFault: Effect.fnUntraced(function*(key: string, { kind, reason }: Fault, hasCopy: boolean) {
      unavailable = kind === "unavailable" ? unavailable + 1 : 0
      if (unavailable >= UNAVAILABLE_MAX) {
        return yield* new AdminError({ message: `the media store is unavailable: ${key} ${reason}` })
      }
      if (kind === "missing" && !(yield* dump.isObjectStored(Media.idOf(key), key))) {
        return countFile(hasCopy ? "pictures" : "deleted")
      }
      countFile(hasCopy ? "pictures" : "missing")
      if (findings.damaged.push({ key, kind, hasCopy }) > EXAMPLES_MAX) return
      const owner = yield* MediaRecords.ownerOf(key)
      findings.examples.push(`${owner}: ${key} ${reason}`)
    })
  }
})

export type MediaScan = Effect.Success<ReturnType<typeof make>>
