/** Assembles the backup of a site from the newest scheduled backup of each cell. */
import { loadOne } from "@rookery/config/Load"
import { ageMarginMillis } from "@rookery/datacenters/postgres/Settings"
import { Effect } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import * as Restore from "../Restore.ts"
import { DAY_MS } from "../scheduled/Due.ts"
import * as Find from "../scheduled/Find.ts"
import type { Cell, Manifest } from "./Manifest.ts"
import { CELLS_AT_ONCE, type Checked } from "./SiteRestore.ts"

export interface Options {
  /** A file with private keys. */
  readonly identity: string | undefined
  /** Only the backups of these servers count. Empty for all. */
  readonly servers: ReadonlyArray<string>
  /** Cells that may lack a backup. */
  readonly withoutBackup: ReadonlyArray<string>
  readonly acceptOldBackup: boolean
}

const refuse = (message: string) => new AdminError({ message })

type Part = Restore.Checked & { readonly cell: Cell }

const choose = Effect.fnUntraced(function*(found: Find.Newest, { servers }: Options, decrypt: Find.Opener) {
  const { backups, destination } = found
  const unknown = servers.find((id) => !backups.some(({ server }) => server === id))
  const chosen = servers.length === 0
    ? yield* Find.candidates(found, decrypt)
    : backups.filter(({ server }) => servers.includes(server))
  if (unknown === undefined && new Set(chosen.map(({ cell }) => cell)).size === chosen.length) return chosen
  return yield* refuse(
    `${destination.address} has ${
      unknown === undefined ? "several servers for one cell" : `no backup of ${unknown}`
    }. ` +
      `Give --server for each cell, with the second part of its file's name:\n${Find.describe(destination, backups)}`
  )
})

/** Fails if a cell has no backup here, since the cell would otherwise come back empty. */
const requireAllCells = Effect.fnUntraced(
  function*(parts: ReadonlyArray<Part>, { datacenters, name }: Cell, { withoutBackup }: Options) {
    const { site } = datacenters.find((one) => one.name === name)!
    const lacking = datacenters.find((one) =>
      site !== undefined && one.site === site && !withoutBackup.includes(one.name) &&
      !parts.some(({ cell }) => cell.name === one.name)
    )
    if (lacking === undefined) return
    return yield* refuse(
      `there is no backup of the cell ${lacking.name}: copy its newest one here, or add --without-backup ` +
        `${lacking.name} to go on with what that cell has now`
    )
  }
)

/** A cell forgets deletions after `TOMBSTONE_DAYS`, so a much older backup of another cell would revive posts. */
const requireNoGap = Effect.fnUntraced(function*(oldest: Part, newest: Part) {
  const gapMillis = Date.parse(newest.header.createdAt) - Date.parse(oldest.header.createdAt)
  if (gapMillis <= (yield* loadOne("tombstoneDays")) * DAY_MS - ageMarginMillis) return
  return yield* refuse(
    `the newest backups of ${oldest.cell.name} (${oldest.header.createdAt}) and ${newest.cell.name} ` +
      `(${newest.header.createdAt}) are more than TOMBSTONE_DAYS apart, so deleted posts may come back: ` +
      "add --accept-old-backup to go on"
  )
})

const has = ({ files }: Cell, path: string): boolean => files.some((file) => file.path === path)

/**
 * Returns the site's configuration files. The first cell's backup has the files of all cells. A cell on another machine
 * runs on copies that the operator may have edited, so the edited copies win.
 */
const filesOf = Effect.fnUntraced(function*(cells: ReadonlyArray<Cell>) {
  const first = cells.find((cell) => has(cell, "site/topology.json"))
  if (first === undefined) return [] as Manifest["files"]
  const files = new Map(first.files.map(({ path, text }) => [path, text]))
  for (const cell of cells) {
    if (!first.datacenters.some(({ name }) => name === cell.name)) {
      return yield* refuse(
        `the newest backup of ${first.name} does not know the cell ${cell.name}: choose the others with --server`
      )
    }
    const adapted = !has(cell, "topology.json") ? [] : cell.isEmbedded ? ["nats.conf", "cell.env"] : ["nats.conf"]
    for (const { path, text } of cell.files) if (adapted.includes(path)) files.set(`site/${cell.name}/${path}`, text)
  }
  return Array.from(files, ([path, text]) => ({ path, text }))
})

/** Fails unless this version can restore each cell's newest backup, and the backups fit together. Needs no database. */
export const check = Effect.fnUntraced(function*(found: Find.Newest, options: Options) {
  const decrypt = yield* Find.openerOf(options.identity)
  const parts = yield* Effect.forEach(
    yield* choose(found, options, decrypt),
    Effect.fnUntraced(function*(backup) {
      const checked = yield* Restore.check(decrypt(yield* Find.sourceOf(found.destination, backup)), () => {})
      const { cell } = checked.header
      if (cell?.name === backup.cell) return { ...checked, cell } satisfies Part
      return yield* refuse(`${checked.path} is no scheduled backup of the cell ${backup.cell}`)
    }),
    { concurrency: CELLS_AT_ONCE }
  )
  const cells = parts.map(({ cell }) => cell)
  // Topologies only grow.
  const latest = cells.reduce((one, other) => other.datacenters.length > one.datacenters.length ? other : one)
  yield* requireAllCells(parts, latest, options)
  const byAge = parts.toSorted((one, other) => Date.parse(one.header.createdAt) - Date.parse(other.header.createdAt))
  if (!options.acceptOldBackup) yield* requireNoGap(byAge[0]!, byAge.at(-1)!)
  const checked: Checked = {
    createdAt: byAge.at(-1)!.header.createdAt,
    datacenters: latest.datacenters,
    files: yield* filesOf(cells),
    embedded: cells.filter(({ isEmbedded }) => isEmbedded).map(({ name }) => name),
    parts: parts.map(({ cell: { fingerprint, name, shardsPerGroup }, ...part }) => ({
      ...part,
      cell: name,
      file: part.path,
      createdAt: part.header.createdAt,
      shardsPerGroup,
      fingerprint
    }))
  }
  return checked
})
