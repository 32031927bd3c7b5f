/** Writes a backup of all cells of a site. The cells may keep running. */
import { load } from "@rookery/config/Load"
import * as Paths from "@rookery/config/Paths"
import { makeFolder } from "@rookery/store/media/MakeFolder"
import { type Array as Arrays, Clock, Effect } from "effect"
import { existsSync } from "node:fs"
import { rm } from "node:fs/promises"
import { basename, join } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import { withReplicas } from "../../admin/ReadReplicas.ts"
import * as Backup from "../Backup.ts"
import * as Cells from "./Cells.ts"
import * as EncryptedFiles from "./EncryptedFiles.ts"
import * as Manifest from "./Manifest.ts"
import * as SiteFiles from "./SiteFiles.ts"

/** The files that a manifest lists. Empty for an unreadable manifest, so that no file is deleted. */
const partsOf = (manifest: string): Effect.Effect<ReadonlyArray<string>> =>
  existsSync(manifest)
    ? Effect.match(Manifest.read(manifest), {
      onSuccess: ({ parts }) => parts.map(({ file }) => file),
      onFailure: () => []
    })
    : Effect.succeed([])

/**
 * An earlier backup in the folder is deleted only after the new backup is complete. If media are missing, the earlier
 * backup stays, and the new manifest is `site.incomplete.json`.
 */
export const backup = Effect.fnUntraced(function*(folder: string, options: Omit<Backup.Options, "onStep">) {
  const attempt = (run: () => Promise<unknown>) =>
    Effect.tryPromise({
      try: run,
      catch: (cause) => new AdminError({ message: `${folder} cannot be written: ${Paths.failureOf(folder, cause)}` })
    })
  const remove = (files: ReadonlyArray<string>) =>
    Effect.forEach(files, (file) => attempt(() => rm(join(folder, file), { force: true })), { discard: true })
  const { dataDir, datacenters, topology } = yield* load
  const cells = yield* Effect.forEach(yield* Cells.all, (cell) => Cells.open(cell, { mustExist: true }))
  const files = yield* EncryptedFiles.fieldsOf(yield* SiteFiles.read(dataDir, topology), options.publicKeys ?? [])
  yield* attempt(() => makeFolder(folder))

  const now = yield* Clock.currentTimeMillis
  let leftovers: Array<string> = []
  yield* Effect.addFinalizer(() => Effect.catch(remove(leftovers), ({ message }) => Effect.logWarning(message)))
  // All backups begin together, so that the snapshots are only moments apart.
  const written = yield* Effect.forEach(
    cells,
    (cell) =>
      Backup.backup(join(folder, `${cell.name}-${now}.backup`), { ...options, onStep: () => {} }).pipe(
        Effect.tap(({ path }) => Effect.sync(() => leftovers.push(basename(path)))),
        Effect.map((result) => ({ ...result, cell })),
        withReplicas,
        cell.run
      ),
    { concurrency: "unbounded" }
  )

  const parts = written.map(({ cell, createdAt, path }): Manifest.Part => ({
    cell: cell.name,
    file: basename(path),
    createdAt,
    shardsPerGroup: cell.configuration.shardsPerGroup,
    fingerprint: Cells.fingerprintOf(cell)
  })) as Arrays.NonEmptyArray<Manifest.Part>
  const isComplete = written.every(({ missing }) => missing === 0)
  const manifest = join(folder, isComplete ? Manifest.names.complete : Manifest.names.incomplete)
  const replaced = [
    ...yield* partsOf(join(folder, Manifest.names.incomplete)),
    ...isComplete ? [Manifest.names.incomplete, ...yield* partsOf(manifest)] : []
  ]
  yield* attempt(async () => {
    await Manifest.write(manifest, { createdAt: new Date(now).toISOString(), datacenters, parts, ...files })
    leftovers = replaced
  }).pipe(Effect.uninterruptible)
  return { manifest, written }
}, Effect.scoped)
