/**
 * The index of a backup lists the files of the pool that it names. It is not encrypted, so that pruning needs neither the
 * private key nor the database of the server that wrote it. Its lines are the pool, each name, and `end` with the hash of
 * the lines before. While the backup runs, it has only the first line.
 */
import { reasonOf } from "@rookery/observe/internal/ReasonOf"
import { Effect, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import { makeSummer } from "../media/Checksum.ts"
import * as Names from "../scheduled/Names.ts"
import type { Place } from "../scheduled/Place.ts"
import * as PoolNames from "./PoolNames.ts"

const LINES_AT_ONCE = 4_096

/** The backups that have an index among these files. The size is that of the index. */
export const backupsIn = (files: ReadonlyArray<Names.File>): ReadonlyArray<Names.Name & Names.File> =>
  files.flatMap(({ name, size }) => {
    const backup = Names.parse(name.slice(0, name.lastIndexOf(".")))
    return backup !== undefined && Names.indexFileOf(backup.name) === name ? [{ ...backup, size }] : []
  })

export const begin = (place: Place, backup: string, pool: string): Effect.Effect<void, AdminError> =>
  place.write(Names.indexFileOf(backup), Stream.succeed(Buffer.from(`${pool}\n`)))

export const finish = (place: Place, backup: string, pool: string, names: Iterable<string>) => {
  const summer = makeSummer()
  const lines = Stream.concat(Stream.succeed(pool), Stream.fromIterable(names)).pipe(
    Stream.grouped(LINES_AT_ONCE),
    Stream.map((some) => Buffer.from(`${some.join("\n")}\n`)),
    Stream.tap((bytes) => Effect.sync(() => summer.add(bytes))),
    Stream.concat(Stream.sync(() => Buffer.from(`end ${summer.result().sha256}\n`)))
  )
  return place.write(Names.indexFileOf(backup), lines)
}

export interface Index {
  /** Undefined if its line is damaged. */
  readonly pool: string | undefined
  /** False while the backup runs, and if the index is damaged. */
  readonly isWhole: boolean
}

/** Adds its names to `names`. */
export const read = Effect.fnUntraced(function*(place: Place, backup: string, names?: Set<string>) {
  const source = place.source({ name: Names.indexFileOf(backup) })
  const summer = makeSummer()
  let first: string | undefined
  let isWhole = false
  yield* Stream.fromAsyncIterable(
    source.open(() => {}),
    (cause) => new AdminError({ message: `${source.name} cannot be read: ${reasonOf(cause)}` })
  ).pipe(
    Stream.decodeText,
    Stream.splitLines,
    Stream.runForEachArray((lines) =>
      Effect.sync(() => {
        for (const line of lines) {
          first ??= line
          if (PoolNames.isName(line)) names?.add(line)
          isWhole = line.startsWith("end ") && line === `end ${summer.result().sha256}`
          summer.add(Buffer.from(`${line}\n`))
        }
      })
    )
  )
  const index: Index = { pool: first !== undefined && PoolNames.isPool(first) ? first : undefined, isWhole }
  return index
})
