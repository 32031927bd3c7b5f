/** Writes a backup of the database and the media. Servers may keep running. */
import * as Paths from "@rookery/config/Paths"
import * as Disk from "@rookery/observe/Disk"
import * as dump from "@rookery/store/backup/Dump"
import * as LastBackup from "@rookery/store/backup/LastBackup"
import type * as MediaRecords from "@rookery/store/backup/MediaRecords"
import type { MediaStore } from "@rookery/store/media/MediaStore"
import { Clock, Effect, Stream } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { open, rename, rm, stat } from "node:fs/promises"
import { dirname, sep } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import type { OnStep } from "../admin/ProgressBar.ts"
import * as Age from "./Age.ts"
import * as BackupFile from "./BackupFile.ts"
import type * as ChangedMedia from "./media/ChangedMedia.ts"
import { makeHasher } from "./media/Checksum.ts"
import * as MediaEntries from "./media/MediaEntries.ts"
import * as MediaFile from "./media/MediaFile.ts"
import * as MediaScan from "./media/MediaScan.ts"
import type { Pool } from "./pool/Pool.ts"
import * as Verified from "./scheduled/Verified.ts"
import type { Cell } from "./site/Manifest.ts"
import * as Source from "./Source.ts"

export interface Counts extends MediaScan.Findings {
  rows: number
}

export const noCounts = (): Counts => ({ rows: 0, ...MediaScan.noFindings() })

const inlineMedia = (scan: MediaScan.MediaScan) => {
  const read = (file: MediaRecords.Known) => {
    const { key } = file
    const { bytes, checksum } = MediaFile.read(file)
    let isGood = false
    const note = Effect.suspend(() => {
      if (!isGood) return Effect.void
      const record = file.checksum === null ? scan.record({ key, checksum: checksum(), copy: null }) : Effect.void
      return Effect.andThen(record, scan.noteGood)
    })
    const content = Stream.onEnd(bytes, Effect.sync(() => isGood = true))
    return Effect.map(MediaEntries.of(key, content, (fault) => scan.noteFault(key, fault, false)), Stream.onEnd(note))
  }
  return Stream.flatten(Stream.mapEffect(scan.files, read, { concurrency: MediaEntries.FILES_AT_ONCE }))
}

const poolReferences = (pool: Pool, scan: MediaScan.MediaScan) =>
  scan.files.pipe(
    Stream.mapEffect((file) => pool.add(scan, file), { concurrency: MediaEntries.FILES_AT_ONCE }),
    Stream.filter((line) => line !== undefined),
    Stream.onEnd(pool.finish)
  )

interface MediaOptions {
  /** With a pool, the backup has only references to the media files. */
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
    header: { ...BackupFile.headerOf(source, hasPictures), ...cell && { cell }, ...pool && { pool: pool.name } },
    hasPieces: hasPictures && source.hasClips
  }
  const rows = Stream.map(source.rows, ({ count, json, table }): BackupFile.Entry => {
    counts.rows += count
    onStep("rows", counts.rows / Math.max(counts.rows, source.estimatedRows))
    return { kind: "rows", table, json }
  })
  const pictures = Stream.unwrap(Effect.map(MediaScan.make(source, counts, onStep, accepted), (scan) => {
    const lines: Stream.Stream<BackupFile.Line, AdminError | SqlError.SqlError, MediaStore | SqlClient.SqlClient> =
      pool === undefined ? inlineMedia(scan) : poolReferences(pool, scan)
    // The next backup reuses only recorded copies, so a failed backup saves its records too.
    return Stream.onExit(lines, () => scan.save)
  }))
  return Stream.succeed(header).pipe(Stream.concat(rows), Stream.concat(hasPictures ? pictures : Stream.empty))
}

export interface Options {
  readonly withPictures: boolean
  /** Accepts media files whose checksum has changed since an earlier backup. */
  readonly acceptChangedMedia?: boolean
  /** If there are any, the file is encrypted for them. */
  readonly publicKeys?: ReadonlyArray<string>
  readonly onStep: OnStep
  /** If set, the backup fails when free disk space falls to the reserve. */
  readonly reserve?: Disk.Settings
}

/**
 * Writes a temporary file, verifies the file and then renames it, so a failure leaves an earlier backup intact. A
 * backup that lacks media gets the suffix `.incomplete`, and is kept, since the media may be lost for good.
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

    const encrypt = yield* Age.encrypterOf(options.publicKeys ?? [])
    const draft = `${path}.${yield* Clock.currentTimeMillis}.part`
    const file = yield* Effect.acquireRelease(
      // Mode 0600: a backup has private posts and password hashes.
      attempt(() => open(draft, "ax", 0o600)),
      (file) => Effect.ensuring(Effect.promise(() => file.close()), Effect.promise(() => rm(draft, { force: true })))
    )
    const media: MediaOptions = { pool: undefined, accepted: options.acceptChangedMedia === true ? "all" : "none" }
    const { counts, header, sha256 } = yield* dump.read(Effect.fnUntraced(function*(source) {
      yield* attempt(() => file.truncate())
      const [counts, hasher] = [noCounts(), makeHasher()]
      let header: BackupFile.Header | undefined
      yield* entriesOf(source, options.withPictures, counts, options.onStep, undefined, media).pipe(
        Stream.tap((entry) => Effect.sync(() => header ??= entry.kind === "header" ? entry.header : undefined)),
        BackupFile.encode,
        BackupFile.checking,
        encrypt,
        Stream.tap((bytes) => Effect.sync(() => hasher.add(bytes))),
        Stream.runForEach((bytes) => Effect.andThen(requireRoom(bytes.length), attempt(() => file.appendFile(bytes))))
      )
      return { counts, header: header!, ...hasher.result() }
    }))
    yield* attempt(() => file.sync())
    yield* Verified.check(Source.ofFile(draft), sha256, (share) => options.onStep("check", share))
    const { createdAt, keys = [] } = header
    const target = counts.missing === 0 ? path : `${path}.incomplete`
    yield* attempt(() => rename(draft, target))
    if (counts.missing === 0) {
      // A read-only database must not fail a complete backup.
      yield* Effect.catch(LastBackup.note, (error) => Effect.logWarning("the backup's time could not be saved", error))
    }
    return { ...counts, createdAt, keys, path: target, bytes: (yield* attempt(() => file.stat())).size }
  },
  Effect.scoped
)
