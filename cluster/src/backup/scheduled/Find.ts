/** Resolves the argument of `restore`: a file, or the newest backup in a folder or a bucket. */
import { bucketAddressOf, hasScheme } from "@rookery/config/BackupSettings"
import { load } from "@rookery/config/Load"
import type { BackupServer } from "@rookery/store/backup/BackupServer"
import { Console, Effect, identity } from "effect"
import { existsSync, statSync } from "node:fs"
import { AdminError } from "../../admin/AdminError.ts"
import { bytes } from "../../admin/Figures.ts"
import * as Age from "../Age.ts"
import * as Preview from "../restore/Preview.ts"
import * as Source from "../Source.ts"
import type { Destination } from "./Destination.ts"
import * as Destinations from "./Destinations.ts"
import * as FolderDestination from "./FolderDestination.ts"
import * as Lineage from "./Lineage.ts"
import * as Names from "./Names.ts"

const refuse = (message: string) => new AdminError({ message })

const isBucket = (address: string): boolean => hasScheme(address) && !existsSync(address)

const bucketAt = (address: string) => Effect.flatMap(load, (configuration) => Destinations.at(address, configuration))

export interface Newest {
  readonly destination: Destination
  /** The newest backup of each server. */
  readonly backups: ReadonlyArray<Names.Stored>
  /** The origin of each server that was restored from another server's backup (Lineage.ts). */
  readonly origins: ReadonlyArray<BackupServer>
}

/** Undefined for a path that is no folder with scheduled backups. A folder needs no settings. */
export const newestAt = Effect.fnUntraced(function*(address: string) {
  if (!isBucket(address) && !(existsSync(address) && statSync(address).isDirectory())) return undefined
  const destination = isBucket(address) ? yield* bucketAt(address) : FolderDestination.make(address)
  const files = yield* destination.list
  const backups = Names.newestOfEach(Names.backupsIn(files))
  if (backups.length > 0) return { destination, backups, origins: Lineage.originsIn(files) } satisfies Newest
  return isBucket(address) ? yield* refuse(`${address} has no backups`) : undefined
})

/** Such as `server 0123abcd, restored from backup 7 of 4567cdef`. */
export const serverText = (server: string, origins: Newest["origins"]): string => {
  const from = origins.find((one) => one.server === server)?.restoredFrom
  return `server ${server}${from === undefined ? "" : `, restored from backup ${from.number} of ${from.server}`}`
}

/** Lists backups for the operator, a line each. */
export const describe = (destination: Destination, backups: ReadonlyArray<Names.Stored>): string =>
  backups.map((one) => `  ${destination.source(one).name}  ${bytes(one.size)}, ${one.state}`).join("\n")

/** Returns a function that gives a backup's plain bytes. `identityFile` has private keys. */
export const openerOf = (identityFile: string | undefined) =>
  identityFile === undefined ? Effect.succeed(identity<Source.Source>) : Age.decrypterOf(identityFile)

export type Opener = (source: Source.Source) => Source.Source

/** Whether the backup has no accounts. An unreadable backup may have data, and so does not count as empty. */
const isEmpty = (source: Source.Source): Effect.Effect<boolean> =>
  Effect.match(Preview.of(source), { onSuccess: ({ hasAccounts }) => !hasAccounts, onFailure: () => false })

/**
 * Returns the backups that a restore may choose, and prints why other backups are skipped: a restored server has
 * replaced the backup's server, or the backup is empty while another backup of the same cell has data.
 */
export const candidates = Effect.fnUntraced(function*({ backups, origins, destination }: Newest, decrypt: Opener) {
  const current: Array<Names.Stored> = []
  for (const backup of backups) {
    const successor = Lineage.successorOf(backup, backups, origins)
    if (successor === undefined) current.push(backup)
    else yield* Console.log(`passing over ${backup.name}: its server was replaced by the server ${successor}`)
  }
  const rivalsOf = (backup: Names.Stored) => current.filter((one) => one !== backup && one.cell === backup.cell)
  const empty = yield* Effect.filter(
    current.filter((one) => rivalsOf(one).length > 0),
    (one) => isEmpty(decrypt(destination.source(one)))
  )
  const emptyBesideData = empty.filter((backup) => rivalsOf(backup).some((one) => one.size > 0 && !empty.includes(one)))
  for (const { name } of emptyBesideData) {
    yield* Console.log(`passing over ${name}: it is the backup of an empty server`)
  }
  return current.filter((one) => !emptyBesideData.includes(one))
})

/** Warns of an incomplete backup, and names the last complete backup of the same server. */
export const sourceOf = Effect.fnUntraced(function*(destination: Destination, backup: Names.Stored) {
  if (backup.state === "incomplete") {
    const all = Names.backupsIn(yield* destination.list)
    const complete = all.find(({ server, state }) => server === backup.server && state === "complete")
    const advice = complete === undefined ? "" : `. The last complete backup is ${destination.source(complete).name}`
    yield* Console.warn(`warning: ${backup.name} lacks media that were missing or damaged when it was made${advice}`)
  }
  return destination.source(backup)
})

const objectAt = Effect.fnUntraced(function*(address: string, name: string) {
  const destination = yield* bucketAt(address.slice(0, address.lastIndexOf(name)))
  const file = (yield* destination.list).find((one) => one.name === name)
  return file === undefined ? yield* refuse(`${address} does not exist`) : destination.source(file)
})

/** Lists up to three earlier backups of the same server, for the error about a damaged backup. */
export const adviceOnEarlier = Effect.fnUntraced(function*(address: string, damaged: string) {
  const destination = (yield* newestAt(address))?.destination
  if (destination === undefined) return ""
  const all = Names.backupsIn(yield* destination.list)
  const { number = 0, server } = all.find((one) => destination.source(one).name === damaged) ?? {}
  const earlier = all.filter((one) => one.server === server && one.number < number).slice(0, 3)
  return earlier.length === 0 ? "" : `\nYou can name an earlier one:\n${describe(destination, earlier)}`
})

/**
 * Returns the decrypted source of the backup at `address`, and fails if several backups qualify. `isChosen` is false if
 * `address` names a file. If the destination has backups of `cell`, other cells are ignored.
 */
export const one = Effect.fnUntraced(function*(address: string, identityFile: string | undefined, cell?: string) {
  const decrypt = yield* openerOf(identityFile)
  const name = bucketAddressOf(address)?.path.split("/").at(-1) ?? ""
  const isObject = name.endsWith(".backup") || name.endsWith(".age")
  const newest = isObject ? undefined : yield* newestAt(address)
  if (newest === undefined) {
    return { source: decrypt(isObject ? yield* objectAt(address, name) : Source.ofFile(address)), isChosen: false }
  }
  const { origins, destination } = newest
  const all = yield* candidates(newest, decrypt)
  const backups = Map.groupBy(all, (one): string | undefined => one.cell).get(cell) ?? all
  if (backups.length === 1) return { source: decrypt(yield* sourceOf(destination, backups[0]!)), isChosen: true }
  const lines = backups.map((one) => `${describe(destination, [one])}, ${serverText(one.server, origins)}`)
  if (backups.some(({ state }) => state === "incomplete")) {
    lines.push("An incomplete backup lacks media, for example because its server had a wrong MEDIA_FOLDER.")
  }
  return yield* refuse(
    `${address} has backups of several servers or cells. Name one, or use "rookery site restore" for all cells. ` +
      `The newest are:\n${lines.join("\n")}`
  )
})
