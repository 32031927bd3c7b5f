/** Finds the backups that the argument of a restore means: a file, or the newest in a folder or a bucket. */
import { bucketAddressOf, hasScheme } from "@rookery/config/internal/BackupSettings"
import { load } from "@rookery/config/internal/Load"
import { Console, Effect, identity } from "effect"
import { existsSync, statSync } from "node:fs"
import { AdminError } from "../../admin/AdminError.ts"
import { bytes } from "../../admin/Figures.ts"
import * as Age from "../Age.ts"
import * as Source from "../Source.ts"
import * as FolderPlace from "./FolderPlace.ts"
import * as Names from "./Names.ts"
import type { Place } from "./Place.ts"
import * as Places from "./Places.ts"

const refuse = (message: string) => new AdminError({ message })

const isBucket = (address: string): boolean => hasScheme(address) && !existsSync(address)

const bucketAt = (address: string) => Effect.flatMap(load, (configuration) => Places.at(address, configuration))

export interface Newest {
  readonly place: Place
  /** One for each server. */
  readonly backups: ReadonlyArray<Names.Stored>
}

/** Undefined for a path that is no folder with scheduled backups. A folder needs no settings. */
export const newestAt = Effect.fnUntraced(function*(address: string) {
  if (!isBucket(address) && !(existsSync(address) && statSync(address).isDirectory())) return undefined
  const place = isBucket(address) ? yield* bucketAt(address) : FolderPlace.make(address)
  const backups = Names.newestOfEach(Names.backupsIn(yield* place.list))
  if (backups.length > 0) return { place, backups } satisfies Newest
  return isBucket(address) ? yield* refuse(`${address} has no backups`) : undefined
})

/** One line for each, for people. */
export const describe = (place: Place, backups: ReadonlyArray<Names.Stored>): string =>
  backups.map((one) => `  ${place.source(one).name}  ${bytes(one.size)}, ${one.state}`).join("\n")

/** Returns a function that gives a backup's plain bytes. `identityFile` has private keys. */
export const openerOf = (identityFile: string | undefined) =>
  identityFile === undefined ? Effect.succeed(identity<Source.Source>) : Age.decrypterOf(identityFile)

export const sourceOf = (place: Place, backup: Names.Stored): Effect.Effect<Source.Source> =>
  Effect.as(
    backup.state === "incomplete"
      ? Console.warn(`warning: ${backup.name} lacks media that were missing or damaged when it was made`)
      : Effect.void,
    place.source(backup)
  )

const objectAt = Effect.fnUntraced(function*(address: string, name: string) {
  const place = yield* bucketAt(address.slice(0, address.lastIndexOf(name)))
  const file = (yield* place.list).find((one) => one.name === name)
  return file === undefined ? yield* refuse(`${address} does not exist`) : place.source(file)
})

/** The one backup that `address` means. */
export const one = Effect.fnUntraced(function*(address: string) {
  const name = bucketAddressOf(address)?.path.split("/").at(-1) ?? ""
  if (name.endsWith(".backup") || name.endsWith(".age")) return yield* objectAt(address, name)
  const newest = yield* newestAt(address)
  if (newest === undefined) return Source.ofFile(address)
  const { backups, place } = newest
  if (backups.length === 1) return yield* sourceOf(place, backups[0]!)
  return yield* refuse(
    `${address} has backups of several servers or cells. Name one, or use "rookery site restore" for all cells. ` +
      `The newest are:\n${describe(place, backups)}`
  )
})
