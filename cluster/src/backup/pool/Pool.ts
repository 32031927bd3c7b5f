/** Adds the new media files of a backup to the pool, and verifies a share of those that are there. */
import * as MediaRecords from "@rookery/store/internal/backup/MediaRecords"
import { Effect, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import type * as Age from "../Age.ts"
import * as MediaFile from "../media/MediaFile.ts"
import type { Survey } from "../media/Survey.ts"
import type * as Names from "../scheduled/Names.ts"
import type { Place } from "../scheduled/Place.ts"
import * as Verified from "../scheduled/Verified.ts"
import type { Pooled } from "./PooledFiles.ts"
import * as PoolIndex from "./PoolIndex.ts"
import * as PoolNames from "./PoolNames.ts"

/** Each backup reads one part in so many of the pool, and the same files of the media store: 8 % of the media. */
export const VERIFY_ROUNDS = 25

/** The sizes of its files by their names. */
const contentsOf = (place: Place, pool: string) =>
  Stream.runFold(place.listBelow(pool), () => new Map<string, number>(), (sizes, file) => {
    const name = PoolNames.nameIn(pool, file.name)
    return name === undefined ? sizes : sizes.set(name, file.size)
  })

/** Until {@link Pool.finish}, no server prunes this pool. */
export const open = Effect.fnUntraced(
  function*(place: Place, backup: Names.Name, publicKeys: ReadonlyArray<string>, encrypt: Age.Encrypt) {
    const pool = PoolNames.poolOf(backup, publicKeys)
    yield* PoolIndex.begin(place, backup.name, pool)
    yield* place.abortBelow(pool)
    const sizes = yield* contentsOf(place, pool)
    const due = yield* MediaRecords.dueIn(pool, backup.number, VERIFY_ROUNDS)
    const named = new Set<string>()
    const counts = { added: 0, verified: 0, repaired: 0 }

    const otherIndexes = Effect.map(
      place.list,
      (files) =>
        PoolIndex.backupsIn(files).filter(({ name, server }) => server === backup.server && name !== backup.name)
    )
    const namedEarlier = yield* Effect.cached(Effect.gen(function*() {
      const names = new Set<string>()
      for (const { name } of yield* otherIndexes) yield* PoolIndex.read(place, name, names)
      return names
    }))

    const isIntact = (key: string, { name, sha256, size }: MediaRecords.Copy): Effect.Effect<boolean> => {
      if (sizes.get(name) !== size || !due.has(key)) return Effect.succeed(sizes.get(name) === size)
      counts.verified++
      return Effect.isSuccess(Verified.check(place, PoolNames.pathOf(pool, name), sha256))
    }

    const keep = Effect.fnUntraced(function*(survey: Survey, file: MediaRecords.Known, record: MediaRecords.Recorded) {
      const isDue = due.has(file.key)
      yield* Effect.matchEffect(
        isDue || file.wasDamaged ? Stream.runDrain(MediaFile.read(file).bytes) : MediaFile.checkSize(file),
        { onSuccess: () => survey.noteGood, onFailure: (fault) => survey.noteFault(file.key, fault, true) }
      )
      if (isDue) yield* survey.record(record)
      return record
    })

    /** A lost copy gets its name again, which also mends the earlier backups. */
    const store = Effect.fnUntraced(function*(survey: Survey, file: MediaRecords.Known, lostName: string | undefined) {
      const { key } = file
      const name = lostName ?? PoolNames.nameOf(key, backup)
      const [path, content] = [PoolNames.pathOf(pool, name), MediaFile.read(file)]
      const stored = yield* Effect.catchTag(
        Verified.write(place, path, encrypt(content.bytes)),
        "Fault",
        Effect.fnUntraced(function*(fault) {
          yield* place.abort(path)
          if (lostName !== undefined) yield* MediaRecords.forgetCopy(key)
          yield* survey.noteFault(key, fault, false)
          return undefined
        })
      )
      if (stored === undefined) return undefined
      yield* Verified.check(place, path, stored.sha256)
      const record = { key, checksum: content.checksum(), copy: { ...stored, pool, name, verifiedIn: backup.number } }
      counts[lostName === undefined ? "added" : "repaired"]++
      yield* Effect.andThen(survey.record(record), survey.noteGood)
      return record
    })

    const recordOf = Effect.fnUntraced(function*(survey: Survey, file: MediaRecords.Known) {
      const { checksum, copy, key } = file
      if (checksum === null || copy?.pool !== pool) return yield* store(survey, file, undefined)
      if (yield* isIntact(key, copy)) {
        return yield* keep(survey, file, { key, checksum, copy: { ...copy, verifiedIn: backup.number } })
      }
      // Otherwise the copy is in another place, or was pruned.
      const isLost = sizes.has(copy.name) || (yield* namedEarlier).has(copy.name)
      return yield* store(survey, file, isLost ? copy.name : undefined)
    })

    return {
      name: pool,
      counts,
      /** Undefined if there is no good copy of the file. */
      add: Effect.fnUntraced(function*(survey: Survey, file: MediaRecords.Known) {
        const record = yield* recordOf(survey, file)
        if (!record?.copy) return undefined
        named.add(record.copy.name)
        return { kind: "pooled", key: file.key, name: record.copy.name, ...record.checksum } satisfies Pooled
      }),
      /** Comes before the backup's file appears, so that no backup lacks its index. */
      finish: Effect.gen(function*() {
        yield* PoolIndex.finish(place, backup.name, pool, named)
        // A copy of this server may have been in the middle of a deletion when this backup began.
        const present = yield* contentsOf(place, pool)
        if ([...named].every((name) => present.has(name))) return
        return yield* new AdminError({ message: `files vanished from ${place.address}/${pool} during the backup` })
      })
    }
  }
)

export type Pool = Effect.Success<ReturnType<typeof open>>
