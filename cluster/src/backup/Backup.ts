/** Writes a backup of the database and the media, while servers use them. */
import * as Paths from "@rookery/config/internal/Paths"
import * as Disk from "@rookery/observe/internal/Disk"
import * as dump from "@rookery/store/internal/backup/Dump"
import * as LastBackup from "@rookery/store/internal/backup/LastBackup"
import type * as MediaRecords from "@rookery/store/internal/backup/MediaRecords"
import type { MediaStore } from "@rookery/store/internal/media/MediaStore"
import { Clock, Effect, Stream } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { open, rename, rm, stat } from "node:fs/promises"
import { dirname, sep } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import type { OnStep } from "../admin/ProgressBar.ts"
import * as BackupFile from "./BackupFile.ts"
import type * as ChangedMedia from "./media/ChangedMedia.ts"
import * as MediaEntries from "./media/MediaEntries.ts"
import * as MediaFile from "./media/MediaFile.ts"
import * as Survey from "./media/Survey.ts"
import type { Pool } from "./pool/Pool.ts"
import type { Cell } from "./site/Manifest.ts"

export interface Counts extends Survey.Findings {
  rows: number
}

export const noCounts = (): Counts => ({ rows: 0, ...Survey.noFindings() })

const contentsOf = (survey: Survey.Survey) => {
  const read = (file: MediaRecords.Known) => {
    const { key } = file
    const { bytes, checksum } = MediaFile.read(file)
    let isGood = false
    const note = Effect.suspend(() => {
      if (!isGood) return Effect.void
      const record = file.checksum === null ? survey.record({ key, checksum: checksum(), copy: null }) : Effect.void
      return Effect.andThen(record, survey.noteGood)
    })
    const content = Stream.onEnd(bytes, Effect.sync(() => isGood = true))
    return Effect.map(MediaEntries.of(key, content, (fault) => survey.noteFault(key, fault, false)), Stream.onEnd(note))
  }
  return Stream.flatten(Stream.mapEffect(survey.files, read, { concurrency: MediaEntries.FILES_AT_ONCE }))
}

const namesIn = (pool: Pool, survey: Survey.Survey) =>
  survey.files.pipe(
    Stream.mapEffect((file) => pool.add(survey, file), { concurrency: MediaEntries.FILES_AT_ONCE }),
    Stream.filter((line) => line !== undefined),
    Stream.onEnd(pool.finish)
  )

interface MediaOptions {
  /** Takes the media files, which the backup then only names. */
  readonly pool: Pool | undefined
  readonly accepted: ChangedMedia.Accepted
}

/** The content of a backup. Reading the stream fills `counts`. */
export const entriesOf = (
  source: dump.Dump,
  hasPictures: boolean,
  counts: Counts,
  onStep: OnStep,
  cell: Cell | undefined,
  { accepted, pool }: MediaOptions
) => {
  const header: BackupFile.Entry = {
    kind: "header",
    header: {
      createdAt: new Date().toISOString(),
      hasPictures,
      layout: source.layout,
      ...source.keys.length > 0 && { keys: source.keys },
      ...cell && { cell },
      ...pool && { pool: pool.name }
    },
    hasPieces: hasPictures && source.hasClips
  }
  const rows = Stream.map(source.rows, ({ count, json, table }): BackupFile.Entry => {
    counts.rows += count
    onStep("rows", counts.rows / Math.max(counts.rows, source.estimatedRows))
    return { kind: "rows", table, json }
  })
  const pictures = Stream.unwrap(Effect.map(Survey.make(source, counts, onStep, accepted), (survey) => {
    const lines: Stream.Stream<BackupFile.Line, AdminError | SqlError.SqlError, MediaStore | SqlClient.SqlClient> =
      pool === undefined ? contentsOf(survey) : namesIn(pool, survey)
    return Stream.onEnd(lines, survey.save)
  }))
  return Stream.succeed(header).pipe(Stream.concat(rows), Stream.concat(hasPictures ? pictures : Stream.empty))
}

export interface Options {
  readonly withPictures: boolean
  /** Takes media files as they are, although an earlier backup has seen other content. */
  readonly acceptChangedMedia?: boolean
  readonly onStep: OnStep
  /** With these settings, it stops at the reserve of the file's disk. */
  readonly reserve?: Disk.Settings
}

/**
 * Writes a temporary file, and reads it again. Only then the file gets its name, so a failure leaves an earlier backup
 * as it was. If media are missing or damaged, the file gets another name. It is kept, since they may be lost for good.
 */
export const backup = Effect.fnUntraced(
  function*(path: string, options: Options) {
    const cannotWrite = (reason: string) => new AdminError({ message: `${path} cannot be written: ${reason}` })
    const attempt = <A>(run: () => Promise<A>) =>
      Effect.tryPromise({ try: run, catch: (cause) => cannotWrite(Paths.failureOf(path, cause)) })
    const requireRoom = (bytes: number) =>
      options.reserve === undefined ? Effect.void : Effect.mapError(
        Disk.requireRoom(dirname(path), bytes, options.reserve),
        ({ message }) => new AdminError({ message })
      )
    const existing = yield* Effect.promise(() => stat(path).catch(() => undefined))
    if (existing?.isFile() === false || path.endsWith(sep)) {
      return yield* cannotWrite("name a file, not a folder or a device")
    }

    const draft = `${path}.${yield* Clock.currentTimeMillis}.part`
    const file = yield* Effect.acquireRelease(
      // It has private posts and hashes of passwords.
      attempt(() => open(draft, "ax", 0o600)),
      (file) => Effect.ensuring(Effect.promise(() => file.close()), Effect.promise(() => rm(draft, { force: true })))
    )
    const media: MediaOptions = { pool: undefined, accepted: options.acceptChangedMedia === true ? "all" : "none" }
    const counts = yield* dump.read(Effect.fnUntraced(function*(source) {
      yield* attempt(() => file.truncate())
      const counted = noCounts()
      yield* Stream.runForEach(
        BackupFile.encode(entriesOf(source, options.withPictures, counted, options.onStep, undefined, media)),
        (bytes) => Effect.andThen(requireRoom(bytes.length), attempt(() => file.appendFile(bytes)))
      )
      return counted
    }))
    yield* attempt(() => file.sync())
    const { createdAt, keys = [] } = yield* BackupFile.check(draft, (share) => options.onStep("check", share))
    const target = counts.missing === 0 ? path : `${path}.incomplete`
    yield* attempt(() => rename(draft, target))
    if (counts.missing === 0) {
      // The file is complete, also if the database may only be read.
      yield* Effect.catch(LastBackup.note, (error) => Effect.logWarning("the backup's time could not be saved", error))
    }
    return { ...counts, createdAt, keys, path: target, bytes: (yield* attempt(() => file.stat())).size }
  },
  Effect.scoped
)
