/** Reads the files that a backup names from its pool. */
import * as Paths from "@rookery/config/internal/Paths"
import type { Checksum } from "@rookery/store/internal/backup/MediaRecords"
import { Console, Context, Effect, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import { count } from "../../admin/Figures.ts"
import { makeSummer } from "../media/Checksum.ts"
import * as MediaEntries from "../media/MediaEntries.ts"
import type { Source } from "../Source.ts"
import * as PoolNames from "./PoolNames.ts"

/** Reading stops at so many lost files, unless they are accepted: the whole pool is probably missing. */
const LOST_MAX = 20

/** The checksum is that of the plain file. */
export interface Pooled extends Checksum {
  readonly kind: "pooled"
  readonly key: string
  readonly name: string
}

/** Whether reading leaves out the files that are missing or damaged in the pool. Otherwise it fails. */
export const AcceptsLost = Context.Reference<boolean>("rookery/cluster/PooledFiles/AcceptsLost", {
  defaultValue: () => false
})

/** Fails with a line for people. */
const contentOf = (backup: Source, pool: string, { name, sha256, size }: Pooled): Stream.Stream<Uint8Array, string> => {
  const path = PoolNames.pathOf(pool, name)
  const summer = makeSummer()
  let read = 0
  const source = backup.beside?.(path)
  if (source === undefined) return Stream.fail(`${path} is not beside it`)
  const differs = Effect.fail(`${source.name} is damaged`)
  return Stream.fromAsyncIterable(
    source.open(() => {}),
    (cause) => `${source.name}: ${Paths.failureOf(source.name, cause)}`
  ).pipe(
    Stream.tap((bytes) => (read += bytes.length) > size ? differs : Effect.sync(() => summer.add(bytes))),
    Stream.onEnd(Effect.suspend(() => summer.result().sha256 === sha256 ? Effect.void : differs))
  )
}

/** For one pass through a backup. `finish` comes after its last entry. */
export const makeReader = Effect.fnUntraced(function*(backup: Source) {
  const acceptsLost = yield* AcceptsLost
  const lost: Array<string> = []
  let lostCount = 0
  const refuse = () =>
    new AdminError({
      message: [
        `${backup.name} has its media in a folder beside it, where ${lostCount >= LOST_MAX ? "at least " : ""}` +
        `${count(lostCount)} files are missing or damaged. Copy that folder with the backup, or restore the rest ` +
        "with --accept-lost-media:",
        ...lost
      ].join("\n  ")
    })
  const noteLost = (key: string) => (reason: string) =>
    Effect.suspend(() => {
      if (++lostCount <= LOST_MAX) lost.push(`${key}: ${reason}`)
      return lostCount >= LOST_MAX && !acceptsLost ? refuse() : Effect.void
    })
  return {
    entriesOf: (pool: string, file: Pooled) =>
      MediaEntries.of(file.key, contentOf(backup, pool, file), noteLost(file.key)),
    finish: Effect.suspend(() => {
      if (lostCount === 0) return Effect.void
      const warning = `warning: ${count(lostCount)} files of ${backup.name} are lost, and left out:`
      return acceptsLost ? Console.warn([warning, ...lost].join("\n  ")) : refuse()
    })
  }
})
