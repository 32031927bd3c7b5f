/** Adds the new media files of a backup to the pool, and verifies a share of the existing copies. */
import * as MediaRecords from "@rookery/store/backup/MediaRecords"
import type { MediaStore } from "@rookery/store/media/MediaStore"
import { Effect, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import type * as Age from "../Age.ts"
import * as MediaFile from "../media/MediaFile.ts"
import type { MediaScan } from "../media/MediaScan.ts"
import type { Destination } from "../scheduled/Destination.ts"
import type * as Names from "../scheduled/Names.ts"
import * as Verified from "../scheduled/Verified.ts"
import type { Links } from "./Links.ts"
import type { Pooled } from "./PooledFiles.ts"
import * as PoolIndex from "./PoolIndex.ts"
import * as PoolNames from "./PoolNames.ts"

/** Each backup verifies a 25th of the pool and of the media store, and so reads 8 % of the media's size. */
export const VERIFY_ROUNDS = 25

/** The sizes of the pool's files, by name. */
const contentsOf = (destination: Destination, pool: string) =>
  Stream.runFold(destination.listBelow(pool), () => new Map<string, number>(), (sizes, file) => {
    const name = PoolNames.nameIn(pool, file.name)
    return name === undefined ? sizes : sizes.set(name, file.size)
  })

/** Until {@link Pool.finish}, no server prunes this pool. With `links`, media files are linked instead of copied. */
export const open = Effect.fnUntraced(
  function*(
    destination: Destination,
    backup: Names.Name,
    publicKeys: ReadonlyArray<string>,
    encrypt: Age.Encrypt,
    links?: Links
  ) {
    const pool = PoolNames.poolOf(backup, publicKeys)
    yield* PoolIndex.begin(destination, backup.name, pool)
    yield* destination.abortBelow(pool)
    const sizes = yield* contentsOf(destination, pool)
    const due = yield* MediaRecords.dueIn(pool, backup.number, VERIFY_ROUNDS)
    const referenced = new Set<string>()
    const counts = { added: 0, verified: 0, repaired: 0 }

    const otherIndexes = Effect.map(
      destination.list,
      (files) =>
        PoolIndex.backupsIn(files).filter(({ name, server }) => server === backup.server && name !== backup.name)
    )
    const referencedEarlier = yield* Effect.cached(Effect.gen(function*() {
      const names = new Set<string>()
      for (const { name } of yield* otherIndexes) yield* PoolIndex.read(destination, name, names)
      return names
    }))

    const isIntact = (key: string, { name, sha256, size }: MediaRecords.Copy): Effect.Effect<boolean> => {
      if (sizes.get(name) !== size || !due.has(key)) return Effect.succeed(sizes.get(name) === size)
      counts.verified++
      return Effect.isSuccess(Verified.check(destination.source({ name: PoolNames.pathOf(pool, name) }), sha256))
    }

    /** Keeps an intact copy, and checks the original in the media store so that damage there is reported. */
    const reuseCopy = Effect.fnUntraced(
      function*(scan: MediaScan, file: MediaRecords.Known, record: MediaRecords.Recorded, path: string) {
        const isDue = due.has(file.key)
        const verify = Stream.runDrain(MediaFile.read(file).bytes)
        const check: Effect.Effect<void, AdminError | MediaFile.Fault, MediaStore> =
          links !== undefined && !(yield* links.isLinked(file.key, path))
            ? Effect.andThen(verify, links.link(file.key, path))
            : isDue || file.wasDamaged
            ? verify
            : MediaFile.checkSize(file)
        yield* Effect.catchTag(
          Effect.andThen(check, scan.noteGood),
          "Fault",
          (fault) => scan.noteFault(file.key, fault, true)
        )
        if (isDue) yield* scan.record(record)
        return record
      }
    )

    /** Copies a file into the pool. A lost copy is replaced under `lostName`, which also repairs earlier backups. */
    const store = Effect.fnUntraced(function*(scan: MediaScan, file: MediaRecords.Known, lostName: string | undefined) {
      const { key } = file
      const name = lostName ?? PoolNames.nameOf(key, backup)
      const path = PoolNames.pathOf(pool, name)
      const content = MediaFile.read(file)
      const writing = links === undefined
        ? Verified.write(destination, path, encrypt(content.bytes))
        : Stream.runDrain(content.bytes).pipe(Effect.andThen(links.link(key, path)), Effect.map(content.checksum))
      const stored = yield* Effect.catchTag(
        writing,
        "Fault",
        Effect.fnUntraced(function*(fault) {
          yield* destination.abort(path)
          if (lostName !== undefined) yield* MediaRecords.forgetCopy(key)
          yield* scan.noteFault(key, fault, false)
          return undefined
        })
      )
      if (stored === undefined) return undefined
      if (links === undefined) yield* Verified.check(destination.source({ name: path }), stored.sha256)
      const record = { key, checksum: content.checksum(), copy: { ...stored, pool, name, verifiedIn: backup.number } }
      counts[lostName === undefined ? "added" : "repaired"]++
      yield* Effect.andThen(scan.record(record), scan.noteGood)
      return record
    })

    const recordOf = Effect.fnUntraced(function*(scan: MediaScan, file: MediaRecords.Known) {
      const { checksum, copy, key } = file
      if (checksum === null || copy?.pool !== pool) return yield* store(scan, file, undefined)
      if (yield* isIntact(key, copy)) {
        const record = { key, checksum, copy: { ...copy, verifiedIn: backup.number } }
        return yield* reuseCopy(scan, file, record, PoolNames.pathOf(pool, copy.name))
      }
      // A copy that no index names is not lost: the copy was pruned, or BACKUP_TO has changed.
      const isLost = sizes.has(copy.name) || (yield* referencedEarlier).has(copy.name)
      return yield* store(scan, file, isLost ? copy.name : undefined)
    })

    return {
      name: pool,
      counts,
      /** Returns the backup's reference to the file's copy, or undefined if no good copy exists. */
      add: Effect.fnUntraced(function*(scan: MediaScan, file: MediaRecords.Known) {
        const record = yield* recordOf(scan, file)
        if (!record?.copy) return undefined
        referenced.add(record.copy.name)
        return { kind: "pooled", key: file.key, name: record.copy.name, ...record.checksum } satisfies Pooled
      }),
      /** Writes the index. Runs before the backup's file appears, so that every backup has an index. */
      finish: Effect.gen(function*() {
        yield* PoolIndex.finish(destination, backup.name, pool, referenced)
        // A clone of this server may have been pruning the pool when this backup began.
        const present = yield* contentsOf(destination, pool)
        if ([...referenced].every((name) => present.has(name))) return
        return yield* new AdminError({
          message: `files vanished from ${destination.address}/${pool} during the backup`
        })
      })
    }
  }
)

export type Pool = Effect.Success<ReturnType<typeof open>>
