/**
 * The index of a backup lists the pool files that the backup refers to. An index is not encrypted, so pruning needs
 * neither the private key nor a database.
 *
 * The lines are the pool's name, each file's name, and `end` with the hash of the earlier lines. The index of a running
 * backup has only the first line.
 */
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Effect, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import { makeHasher } from "../media/Checksum.ts"
import type { Destination } from "../scheduled/Destination.ts"
import * as Names from "../scheduled/Names.ts"
import * as PoolNames from "./PoolNames.ts"

const LINES_AT_ONCE = 4_096

/** The backups that have an index among `files`. `size` is the size of the index. */
export const backupsIn = (files: ReadonlyArray<Names.File>): ReadonlyArray<Names.Name & Names.File> =>
  files.flatMap(({ name, size }) => {
    const backup = Names.parse(name.slice(0, name.lastIndexOf(".")))
    return backup !== undefined && Names.indexFileOf(backup.name) === name ? [{ ...backup, size }] : []
  })

export const begin = (destination: Destination, backup: string, pool: string): Effect.Effect<void, AdminError> =>
  destination.write(Names.indexFileOf(backup), Stream.succeed(Buffer.from(`${pool}\n`)))

export const finish = (destination: Destination, backup: string, pool: string, names: Iterable<string>) => {
  const hasher = makeHasher()
  const lines = Stream.concat(Stream.succeed(pool), Stream.fromIterable(names)).pipe(
    Stream.grouped(LINES_AT_ONCE),
    Stream.map((some) => Buffer.from(`${some.join("\n")}\n`)),
    Stream.tap((bytes) => Effect.sync(() => hasher.add(bytes))),
    Stream.concat(Stream.sync(() => Buffer.from(`end ${hasher.result().sha256}\n`)))
  )
  return destination.write(Names.indexFileOf(backup), lines)
}

export interface Index {
  /** Undefined if the first line is damaged. */
  readonly pool: string | undefined
  /** False while the backup runs, and if the index is damaged. */
  readonly isComplete: boolean
}

/** Reads the index of a backup, and adds the listed files to `names`. */
export const read = Effect.fnUntraced(function*(destination: Destination, backup: string, names?: Set<string>) {
  const source = destination.source({ name: Names.indexFileOf(backup) })
  const hasher = makeHasher()
  let first: string | undefined
  let isComplete = false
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
          isComplete = line.startsWith("end ") && line === `end ${hasher.result().sha256}`
          hasher.add(Buffer.from(`${line}\n`))
        }
      })
    )
  )
  const index: Index = { pool: first !== undefined && PoolNames.isPool(first) ? first : undefined, isComplete }
  return index
})
