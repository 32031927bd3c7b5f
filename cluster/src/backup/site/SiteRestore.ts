/**
 * Restores and reconciles all cells of a site. Each cell is restored in a single transaction, and cannot start until
 * all cells are done. After an interruption, the next run continues with the remaining cells.
 */
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as Restored from "@rookery/store/backup/Restored"
import { migrate } from "@rookery/store/db/Migrate"
import { requireRights } from "@rookery/store/db/ServerChecks"
import * as Keyring from "@rookery/store/secrets/Keyring"
import { Console, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { existsSync } from "node:fs"
import { dirname, join } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import * as Database from "../../admin/Database.ts"
import * as Keys from "../../secrets/Keys.ts"
import * as Restore from "../Restore.ts"
import * as Choice from "../restore/Choice.ts"
import * as Replaced from "../restore/Replaced.ts"
import * as Find from "../scheduled/Find.ts"
import * as Source from "../Source.ts"
import * as Cells from "./Cells.ts"
import * as EncryptedFiles from "./EncryptedFiles.ts"
import * as Manifest from "./Manifest.ts"
import * as SiteFiles from "./SiteFiles.ts"
import * as SiteRejoin from "./SiteRejoin.ts"
import * as StandIns from "./StandIns.ts"

/** Cells that are read or loaded at the same time. */
export const CELLS_AT_ONCE = 4

const onStep = (): void => {}
const refuse = (message: string) => new AdminError({ message })

type Part = Manifest.Part & Restore.Checked

/** A backup that {@link check} has found complete. */
export interface Checked extends Omit<Manifest.Manifest, "parts"> {
  readonly parts: ReadonlyArray<Part>
  /** The cells that are known to use the embedded Postgres. */
  readonly embedded?: ReadonlyArray<string>
}

/** Fails unless this version can restore every part. Needs no settings and no database. */
export const check = Effect.fnUntraced(function*(path: string, identityFile?: string) {
  const decrypt = yield* Find.openerOf(identityFile)
  const file = Manifest.fileOf(path)
  const manifest = yield* Manifest.read(file)
  const checkPart = Effect.fnUntraced(function*(part: Manifest.Part) {
    const checked = yield* Restore.check(decrypt(Source.ofFile(join(dirname(file), part.file))), onStep)
    if (checked.header.createdAt !== part.createdAt || (checked.owner ?? part.cell) !== part.cell) {
      return yield* refuse(`${checked.path} belongs to another backup than ${file}`)
    }
    return { ...part, ...checked }
  })
  const parts = yield* Effect.forEach(manifest.parts, checkPart, { concurrency: CELLS_AT_ONCE })
  return { ...manifest, parts, files: yield* EncryptedFiles.read(file, manifest, decrypt) }
})

export interface Options extends SiteRejoin.Options {
  readonly request: Choice.Request
  readonly withoutKey: boolean
  /** Accepts a site whose links have other passwords. */
  readonly otherSite: boolean
}

/** Fails for the backup of another site. Cells that were added since the backup are allowed. */
const requireSameSite = Effect.fnUntraced(
  function*({ datacenters, parts }: Checked, cells: ReadonlyArray<Cells.Cell>, { otherSite }: Options) {
    const cellOf = (part: Part) => cells.find(({ name }) => name === part.cell)
    const { configuration } = cells[0]!
    const fits = parts.every(cellOf) && Datacenters.isExtendedBy(
      Datacenters.make(datacenters, parts[0]!.cell),
      Datacenters.make(configuration.datacenters, parts[0]!.cell)
    )
    if (!fits) {
      return yield* refuse(
        `this is the backup of another site: the names, machine numbers or slots of its cells (${
          parts.map(({ cell }) => cell).join(", ")
        }) differ from those of TOPOLOGY (${cells.map(({ name }) => name).join(", ")})`
      )
    }
    if (otherSite || parts.some((part) => part.fingerprint === Cells.fingerprintOf(cellOf(part)!))) return
    return yield* refuse(
      "this is the backup of another site: its links have other passwords. If you have changed them all, or want a copy, add --other-site"
    )
  }
)

const requireSettings = Effect.fnUntraced(function*({ configuration }: Cells.Cell, part: Part, options: Options) {
  if (configuration.shardsPerGroup !== part.shardsPerGroup) {
    return yield* refuse(`its backup needs SHARDS_PER_GROUP=${part.shardsPerGroup}`)
  }
  const keyring = Keys.keyringOf(configuration)
  const missing = Keys.missingOf(keyring, part.header.keys ?? [])
  if (missing.length > 0 && !options.withoutKey) {
    return yield* refuse(
      `its backup needs ${Keyring.describeMissing(keyring, missing)}. If it is lost, add --without-key`
    )
  }
  for (const id of missing) yield* Console.log(`${part.cell} starts only with the key ${id}. ${Keys.ifLost(id)}`)
})

const requireStopped = Restore.whileStopped(Effect.void)

/** Whether an earlier run has already restored this cell. */
const isRestoredFrom = ({ createdAt }: Checked) => Effect.map(Restored.siteBackup, (noted) => noted === createdAt)

const requireReplaceable = Effect.fnUntraced(function*(backup: Checked, { header, path }: Part, { request }: Options) {
  yield* requireRights
  if (!(yield* isRestoredFrom(backup))) yield* Choice.requireMade(request, { path, createdAt: header.createdAt })
})

const hasNoDatabase = ({ configuration: { dataDir, databaseUrl } }: Cells.Cell): boolean =>
  databaseUrl === undefined && !existsSync(Database.embeddedFolder(dataDir))

const partOf = ({ parts }: Checked, { name }: Cells.Cell): Part | undefined => parts.find(({ cell }) => cell === name)

/** Checks all that can be known in advance. Returns the effect that changes the cells. */
const prepare = Effect.fnUntraced(function*(backup: Checked, options: Options) {
  const cells = yield* Cells.allWith(backup.embedded ?? [])
  yield* requireSameSite(backup, cells, options)
  yield* Effect.forEach(cells.filter(({ isStandIn }) => isStandIn === true), StandIns.requireStopped)
  const existing = new Map<Cells.Cell, Cells.Open>()
  for (const cell of cells) {
    const part = partOf(backup, cell)
    if (part !== undefined) yield* Cells.within(cell)(requireSettings(cell, part, options))
    if (!hasNoDatabase(cell)) existing.set(cell, yield* Cells.open(cell, { mustExist: true }))
  }
  for (const cell of existing.values()) {
    const part = partOf(backup, cell)
    if (part !== undefined) yield* cell.run(requireReplaceable(backup, part, options))
  }
  yield* Effect.forEach(existing.values(), ({ run }) => run(requireStopped), { concurrency: "unbounded" })
  const rejoin = yield* SiteRejoin.prepare(cells, options)
  // If the rows of one cell cannot be saved, no cell changes.
  const saved = new Map<Cells.Cell, Replaced.Saved | undefined>()
  for (const [cell, { run }] of existing) {
    const part = partOf(backup, cell)
    if (part !== undefined && !(yield* run(isRestoredFrom(backup)))) {
      saved.set(cell, yield* run(Replaced.save(part)))
    }
  }

  const restoreCell = Effect.fnUntraced(function*(cell: Cells.Cell) {
    const open = existing.get(cell) ?? (yield* Cells.open(cell, { mustExist: false }))
    yield* Console.log(`${cell.name}: ${yield* open.run(load(backup, cell, saved.get(cell), options))}`)
    return open
  })
  return Effect.flatMap(Effect.forEach(cells, restoreCell, { concurrency: CELLS_AT_ONCE }), rejoin)
})

/** Restores the database of a cell. Returns a message for the operator. */
const load = Effect.fnUntraced(
  function*(backup: Checked, cell: Cells.Cell, saved: Replaced.Saved | undefined, { request }: Options) {
    const sql = yield* SqlClient.SqlClient
    const part = partOf(backup, cell)
    if (yield* isRestoredFrom(backup)) return "restored by an earlier run"
    const inTransaction = <A, E, R>(change: Effect.Effect<A, E, R>) =>
      sql.withTransaction(Effect.tap(
        change,
        cell.configuration.links === undefined ? Effect.void : Restored.noteSiteBackup(backup.createdAt)
      ))
    if (part === undefined) {
      return yield* Effect.as(
        inTransaction(migrate),
        "it was added after the backup, and keeps what it has"
      )
    }
    const { leftOut } = yield* Replaced.withUndoFile(
      saved?.file,
      inTransaction(Restore.restore(part, { replace: request.flags.replace, onStep }))
    )
    yield* Replaced.printOwnDeletions(saved)
    return leftOut.length === 0 ? "restored" : `restored without ${leftOut.join(", ")}, which are not Rookery's`
  }
)

/** If a check fails, the data folder is unchanged too. */
export const restore = (backup: Checked, options: Options) =>
  SiteFiles.withFiles(
    backup.files,
    (keep) => Effect.scoped(Effect.flatten(Effect.tap(prepare(backup, options), Effect.sync(keep))))
  )

/** Reconciles cells that were restored separately, or with the tools of Postgres. */
export const rejoin = Effect.fnUntraced(function*(options: SiteRejoin.Options) {
  const cells = yield* Cells.all
  const open = yield* Effect.forEach(cells, (cell) => Cells.open(cell, { mustExist: true }))
  yield* Effect.forEach(open, ({ run }) => run(requireStopped), { concurrency: "unbounded" })
  if (new Set(yield* Effect.forEach(open, ({ run }) => run(Restored.siteBackup))).size > 1) {
    return yield* refuse('"rookery site restore" was interrupted before it had restored all cells: run it again')
  }
  return yield* (yield* SiteRejoin.prepare(cells, options))(open)
}, Effect.scoped)
