/** Reads the pool files that a backup refers to. */
import * as Paths from "@rookery/config/Paths"
import type { Checksum } from "@rookery/store/backup/MediaRecords"
import { Console, Context, Effect, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import { count } from "../../admin/Figures.ts"
import { makeHasher } from "../media/Checksum.ts"
import * as MediaEntries from "../media/MediaEntries.ts"
import type { Source } from "../Source.ts"
import * as PoolNames from "./PoolNames.ts"

/** Without `AcceptsLost`, reading stops after this many lost files: the whole pool is probably missing. */
const LOST_MAX = 20

/** A backup's reference to a pool file. The checksum covers the unencrypted content. */
export interface Pooled extends Checksum {
  readonly kind: "pooled"
  readonly key: string
  readonly name: string
}

/** Whether reading skips missing and damaged pool files instead of failing. */
export const AcceptsLost = Context.Reference<boolean>("rookery/cluster/PooledFiles/AcceptsLost", {
  defaultValue: () => false
})

/** Reads and verifies a pool file. The error is a message for the operator. */
const contentOf = (backup: Source, pool: string, { name, sha256, size }: Pooled): Stream.Stream<Uint8Array, string> => {
  const path = PoolNames.pathOf(pool, name)
  const hasher = makeHasher()
  let read = 0
  const source = backup.beside?.(path)
  if (source === undefined) return Stream.fail(`${path} is not beside it`)
  const differs = Effect.fail(`${source.name} is damaged`)
  return Stream.fromAsyncIterable(
    source.open(() => {}),
    (cause) => `${source.name}: ${Paths.failureOf(source.name, cause)}`
  ).pipe(
    Stream.tap((bytes) => (read += bytes.length) > size ? differs : Effect.sync(() => hasher.add(bytes))),
    Stream.onEnd(Effect.suspend(() => hasher.result().sha256 === sha256 ? Effect.void : differs))
  )
}

/** A reader serves a single pass through a backup. Run `finish` after the last entry. */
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
