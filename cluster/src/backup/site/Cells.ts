/** Opens the cells of a site, for the commands of `rookery site`. */
import { type Configuration, load } from "@rookery/config/Load"
import { Cause, Effect } from "effect"
import { existsSync } from "node:fs"
import { AdminError } from "../../admin/AdminError.ts"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import { embeddedFolder } from "../../admin/Database.ts"
import * as BackupOwner from "../../admin/datacenters/BackupOwner.ts"
import * as CellFolder from "../../local/CellFolder.ts"
import * as SiteCells from "../../local/SiteCells.ts"
import { failureText } from "../../programs/FailureText.ts"
import * as Manifest from "./Manifest.ts"
import * as SiteFiles from "./SiteFiles.ts"

export interface Cell {
  readonly name: string
  readonly configuration: Configuration
  readonly environment: CellFolder.Environment
  /** Whether the cell uses the embedded Postgres on another machine, and is restored locally (StandIns.ts). */
  readonly isStandIn?: boolean
}

/** Runs an effect with the settings of a cell. Errors name the cell. */
export const within =
  ({ environment, name }: Omit<Cell, "configuration">) => <A, E, R>(effect: Effect.Effect<A, E, R>) =>
    Effect.mapError(
      CellFolder.withEnvironment(environment)(effect),
      (error) => new AdminError({ message: `cell ${name}: ${failureText(Cause.fail(error))}` })
    )

const loadSettings = ({ environment, name, settingsFile }: SiteCells.Cell): Effect.Effect<Cell, AdminError> =>
  environment === undefined
    ? Effect.fail(
      new AdminError({
        message:
          `the database of the cell ${name} is not known here: run this with the settings of the first cell, or ` +
          `write its DATABASE_URL, its REDIS_URL and the settings of its media into ${settingsFile}`
      })
    )
    : within({ name, environment })(Effect.map(load, (configuration) => ({ name, environment, configuration })))

/** Loads the settings of all cells, and starts nothing. Only the `embedded` cells may have an unknown database. */
export const allWith = Effect.fnUntraced(function*(embedded: ReadonlyArray<string>) {
  const cells = yield* Effect.forEach(
    yield* SiteCells.list(yield* load),
    (cell) =>
      cell.standIn !== undefined && embedded.includes(cell.name)
        ? Effect.map(loadSettings({ ...cell, environment: cell.standIn }), (found): Cell => ({
          ...found,
          isStandIn: true
        }))
        : loadSettings(cell)
  )
  for (const same of Map.groupBy(cells, ({ configuration, name }) => configuration.databaseUrl ?? name).values()) {
    if (same.length === 1) continue
    const message = `the cells ${
      same.map(({ name }) => name).join(" and ")
    } have the same DATABASE_URL: each needs its own database`
    return yield* new AdminError({ message })
  }
  return cells
})

export const all = allWith([])

export const fingerprintOf = ({ configuration: { links } }: Pick<Cell, "configuration">): string | null =>
  links === undefined ? null : Manifest.hashOf(links.credentials.own.password)

/** Describes this cell for the header of a scheduled backup. */
export const describeOwn = Effect.fnUntraced(function*(configuration: Configuration) {
  const { dataDir, datacenter: name, datacenters, shardsPerGroup } = configuration
  return {
    name,
    datacenters,
    shardsPerGroup,
    fingerprint: fingerprintOf({ configuration }),
    isEmbedded: existsSync(embeddedFolder(dataDir)),
    files: yield* SiteFiles.ofCell(configuration)
  } satisfies Manifest.Cell
})

/**
 * Opens the database and the media of a cell, until the scope closes. Fails if the database belongs to another cell.
 */
export const open = Effect.fnUntraced(function*(cell: Cell, options: { readonly mustExist: boolean }) {
  const services = yield* within(cell)(AdminLayer.openAnySchema(options))
  const run = <A, E, R>(effect: Effect.Effect<A, E, R>) => within(cell)(Effect.provideContext(effect, services))
  const owner = yield* run(BackupOwner.ofDatabase)
  if (owner !== undefined && owner.name !== cell.name) {
    return yield* new AdminError({
      message: `the settings of the cell ${cell.name} lead to the database of ${owner.name}`
    })
  }
  return { ...cell, services, run }
})

export type Open = Effect.Success<ReturnType<typeof open>>
