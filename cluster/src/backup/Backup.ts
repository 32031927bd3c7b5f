/** Writes a backup of the database and the media, while servers use them. */
import * as NodeStream from "@effect/platform-node/NodeStream"
import * as Paths from "@rookery/config/internal/Paths"
import * as Media from "@rookery/domain/internal/media/Media"
import * as Disk from "@rookery/observe/internal/Disk"
import { reasonOf } from "@rookery/observe/internal/ReasonOf"
import * as dump from "@rookery/store/internal/backup/Dump"
import * as LastBackup from "@rookery/store/internal/backup/LastBackup"
import { MediaStore } from "@rookery/store/internal/media/MediaStore"
import { Clock, Effect, Stream } from "effect"
import { open, rename, rm, stat } from "node:fs/promises"
import { dirname, sep } from "node:path"
import type { Readable } from "node:stream"
import { buffer } from "node:stream/consumers"
import { AdminError } from "../admin/AdminError.ts"
import type { OnStep } from "../admin/ProgressBar.ts"
import * as BackupFile from "./BackupFile.ts"
import type { Cell } from "./site/Manifest.ts"

/** Pictures that are read or written at the same time. */
export const PICTURES_AT_ONCE = 8
const PICTURE_LIMIT = "2 minutes"

export interface Counts {
  rows: number
  /** Files of pictures. Most pictures have two. */
  pictures: number
  /** Files that people deleted while the backup ran. */
  deleted: number
  /** Files that should exist and do not, and the key of one. */
  missing: number
  missingKey?: string
}

export const noCounts = (): Counts => ({ rows: 0, pictures: 0, deleted: 0, missing: 0 })

const cannotRead = (key: string) => (cause: unknown): AdminError =>
  new AdminError({
    message: `the ${Media.isPicture(key) ? "picture" : "file"} ${key} cannot be read: ${reasonOf(cause)}`
  })

/** Returns the content of an object, which is open until the scope closes. */
const openObject = (key: string) =>
  Effect.acquireRelease(
    Effect.mapBoth(MediaStore.use((store) => store.get(key)), {
      onSuccess: (object) => object?.bytes,
      onFailure: cannotRead(key)
    }),
    (bytes) => Effect.sync(() => bytes?.destroy()),
    { interruptible: true }
  )

const wholeOf = (key: string, bytes: Readable): Effect.Effect<BackupFile.Entry, AdminError> =>
  Effect.tryPromise(() => buffer(bytes)).pipe(
    Effect.timeout(PICTURE_LIMIT),
    Effect.mapBoth({ onSuccess: (bytes) => ({ kind: "picture", key, bytes }), onFailure: cannotRead(key) })
  )

const piecesOf = (key: string, bytes: Readable): Stream.Stream<BackupFile.Entry, AdminError> =>
  NodeStream.fromReadable<Buffer, AdminError>({ evaluate: () => bytes, onError: cannotRead(key) }).pipe(
    Stream.timeoutOrElse({ duration: PICTURE_LIMIT, orElse: () => Stream.fail(cannotRead(key)("it stalls")) }),
    Stream.concat(Stream.succeed(Buffer.alloc(0))),
    Stream.map((bytes) => ({ kind: "piece", key, bytes }))
  )

/** The content of a backup. It fills `counts` while it is read. */
export const entriesOf = (
  source: dump.Dump,
  hasPictures: boolean,
  counts: Counts,
  onStep: OnStep,
  cell?: Cell
) => {
  const header: BackupFile.Entry = {
    kind: "header",
    header: {
      createdAt: new Date().toISOString(),
      hasPictures,
      layout: source.layout,
      ...source.keys.length > 0 && { keys: source.keys },
      ...cell && { cell }
    },
    hasPieces: hasPictures && source.hasClips
  }
  const rows = Stream.map(source.rows, ({ count, json, table }): BackupFile.Entry => {
    counts.rows += count
    onStep("rows", counts.rows / Math.max(counts.rows, source.estimatedRows))
    return { kind: "rows", table, json }
  })
  const openAndCount = Effect.fnUntraced(function*(key: string) {
    const bytes = yield* openObject(key)
    if (bytes !== undefined) counts.pictures++
    else if (yield* dump.isObjectStored(Media.idOf(key), key)) {
      counts.missing++
      counts.missingKey ??= key
    } else counts.deleted++
    onStep("pictures", (counts.pictures + counts.missing + counts.deleted) / source.pictureCount)
    return bytes
  })
  /** Pictures are read ahead. A clip is opened only at its turn, and never held whole. */
  const read = Effect.fnUntraced(function*(key: string) {
    if (!Media.isPicture(key)) {
      return Stream.unwrap(Effect.map(openAndCount(key), (bytes) => bytes ? piecesOf(key, bytes) : Stream.empty))
    }
    const bytes = yield* openAndCount(key)
    return bytes === undefined ? Stream.empty : Stream.succeed(yield* wholeOf(key, bytes))
  }, Effect.scoped)
  const pictures = Stream.flatten(Stream.mapEffect(source.pictures, read, { concurrency: PICTURES_AT_ONCE }))
  return Stream.succeed(header).pipe(Stream.concat(rows), Stream.concat(hasPictures ? pictures : Stream.empty))
}

interface Options {
  readonly withPictures: boolean
  readonly onStep: OnStep
  /** With these settings, it stops at the reserve of the file's disk. */
  readonly reserve?: Disk.Settings
}

/**
 * Writes a temporary file, and reads it again. Only then the file gets its name, so a failure leaves an earlier backup
 * as it was. If pictures are missing, the file gets another name. It is kept, since the pictures may be lost for good.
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
    const counts = yield* dump.read(Effect.fnUntraced(function*(source) {
      yield* attempt(() => file.truncate())
      const counted = noCounts()
      yield* Stream.runForEach(
        BackupFile.encode(entriesOf(source, options.withPictures, counted, options.onStep)),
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
