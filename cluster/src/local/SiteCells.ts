/**
 * Says where the cells of a site are, for commands that work on all of them. `datacenters grow` lays a site out like this:
 *
 *     DATA_DIR/                  the data of the first cell, a, and its cell.env
 *     DATA_DIR/site/             topology.json, as in the folder of `datacenters add`
 *     DATA_DIR/site/a/           its credentials, and the configuration of its NATS server
 *     DATA_DIR/site/b/           the same for b, and its cell.env. This is the data folder of b
 *
 * A cell on another machine runs on a copy of its folder. Commands reach it from here once the operator has added its
 * `DATABASE_URL` and the settings of its media to the `cell.env` here.
 */
import type { Configuration } from "@rookery/config/Load"
import { type Settings, settings } from "@rookery/config/Settings"
import { Effect } from "effect"
import { existsSync, globSync } from "node:fs"
import { dirname, isAbsolute, join, resolve } from "node:path"
import * as CellFolder from "./CellFolder.ts"

/** The settings that belong to one cell. All others should be the same in the whole site. */
export const ownSettings: ReadonlyArray<keyof Settings> = [
  "dataDir",
  "databaseUrl",
  "databaseReplicaUrls",
  "redisUrl",
  "natsUrl",
  "natsStreamReplicas",
  "host",
  "port",
  "opsPort",
  "mediaStore",
  "mediaFolder",
  "mediaBaseUrl",
  "topology",
  "datacenter",
  "linkCredentials",
  "linkNatsConfig"
]

/** The folder with the files of all cells. For a server that is alone, where it will be. */
export const folderOf = ({ dataDir, links, topology }: Configuration): string => {
  const own = resolve(dataDir, "site")
  return links !== undefined && isAbsolute(topology) && !existsSync(own) ? dirname(topology) : own
}

export interface Cell {
  readonly name: string
  /** Whether it is the cell of this command's settings. */
  readonly isOwn: boolean
  /**
   * Its settings: with `CellFolder.withEnvironment`, `load` and `AdminLayer` find its database and media, whether it runs
   * or not. Undefined if they are not known here.
   */
  readonly environment: CellFolder.Environment | undefined
  /** For a cell whose settings are not known: those with which its folder here can stand in for it. */
  readonly standIn?: CellFolder.Environment
  /** The file in which the operator can name its database and media. */
  readonly settingsFile: string
}

const otherCell = Effect.fnUntraced(function*(folder: string, name: string) {
  const dataDir = join(folder, name)
  const file = yield* CellFolder.read(dataDir)
  const links = { TOPOLOGY: join(folder, "topology.json"), LINK_CREDENTIALS: join(dataDir, "links.json") }
  const isKnown = file["TOPOLOGY"] === links.TOPOLOGY || file["DATABASE_URL"] !== undefined
  const cleared = Object.fromEntries(ownSettings.map((key) => [settings[key].name, undefined]))
  // This process has the settings of one cell, such as its bucket and its key. So here the file wins.
  const env = { ...process.env, ...cleared, ...file, DATA_DIR: dataDir, DATACENTER: name }
  const cell: Cell = {
    name,
    isOwn: false,
    environment: isKnown ? CellFolder.merge({ ...links, ...file }, env) : undefined,
    ...!isKnown && { standIn: { ...CellFolder.merge({ ...links, ...file }, env), REDIS_URL: undefined } },
    settingsFile: CellFolder.fileIn(dataDir)
  }
  return cell
})

const ownCell = Effect.fnUntraced(function*({ dataDir, datacenter: name, topology }: Configuration) {
  const file = yield* CellFolder.read(dataDir)
  const environment = CellFolder.merge(file["TOPOLOGY"] === topology ? file : {}, process.env)
  const cell: Cell = { name, isOwn: true, environment, settingsFile: CellFolder.fileIn(resolve(dataDir)) }
  return cell
})

/** The cells of this site in the order of the topology. A server without a site is the only one. Starts nothing. */
export const list = (configuration: Configuration) => {
  const { datacenter: own, datacenters } = configuration
  const site = datacenters.find(({ name }) => name === own)!.site
  return Effect.forEach(
    datacenters.filter((one) => one.name === own || (site !== undefined && one.site === site)),
    ({ name }) => name === own ? ownCell(configuration) : otherCell(folderOf(configuration), name)
  )
}

const cellFiles = "{cell.env,links.json,topology.json,nats*.conf}"

/**
 * The files that make the first cell's data folder a site, relative to it. They have passwords. Written into an empty
 * folder, they give the same site with empty cells.
 */
export const filesIn = (dataDir: string): ReadonlyArray<string> =>
  globSync(["cell.env", "site/topology.json", `site/*/${cellFiles}`], { cwd: dataDir }).toSorted()

/** Those of them that are in the data folder of another cell. */
export const filesOfCell = (dataDir: string): ReadonlyArray<string> => globSync(cellFiles, { cwd: dataDir }).toSorted()
