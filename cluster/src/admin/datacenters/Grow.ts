/**
 * `rookery datacenters grow`: adds a cell, and makes a server that is alone the first one. It only writes files, as
 * `local/SiteCells.ts` lays them out. A repetition writes those that are missing.
 */
import { backups, hasScheme } from "@rookery/config/BackupSettings"
import { type Configuration, load } from "@rookery/config/Load"
import { Datacenter } from "@rookery/config/Topology"
import { Effect, Redacted, Schema } from "effect"
import { existsSync } from "node:fs"
import { isIP } from "node:net"
import { dirname, join, relative, resolve } from "node:path"
import * as CellFolder from "../../local/CellFolder.ts"
import * as SingleProcessFile from "../../local/SingleProcessFile.ts"
import * as SiteCells from "../../local/SiteCells.ts"
import * as Derive from "../../programs/Derive.ts"
import { requireServers } from "../../servers/Debian.ts"
import { AdminError } from "../AdminError.ts"
import { embeddedFolder } from "../Database.ts"
import * as AddDatacenters from "./AddDatacenters.ts"
import * as CellAddresses from "./CellAddresses.ts"
import * as FirstCell from "./FirstCell.ts"

export interface Wanted {
  readonly name: string
  /** For a cell on this machine. */
  readonly port: number | undefined
  /** For a cell with a NATS server of the operator. With `{name}`, also for the server that becomes the first cell. */
  readonly elsewhere: CellAddresses.Addresses | undefined
  /** The IP address at which other machines reach this one. */
  readonly here: string | undefined
  readonly tls: string | undefined
}

export interface Cell {
  readonly entry: Datacenter
  /** Has its credentials and the configuration of its NATS server. */
  readonly folder: string
  /** Undefined if it has none that this command takes care of. */
  readonly dataDir: string | undefined
  /** Whether `rookery start` runs its NATS server. */
  readonly runsNats: boolean
  /** What this command sets in its `cell.env`. */
  readonly settings: CellFolder.Environment
  /** Whether it was there before, and its settings or the addresses of others have changed. */
  readonly needsRestart: boolean
}

export interface Grown {
  readonly cells: ReadonlyArray<Cell>
  /** The cell of this command's settings. */
  readonly own: string
  readonly wasAlone: boolean
  readonly hasChanged: boolean
  /** Where the cell of this command's settings stores its scheduled backups. */
  readonly backupTo: string | undefined
}

type Datacenters = ReadonlyArray<Datacenter>

const refuse = (message: string) => new AdminError({ message })

/** As `datacenters add` does by default. */
const machines = 16

/** Where the server listens, and its public address. A running one knows best: the command may have only `DATA_DIR`. */
const findServer = Effect.fnUntraced(function*(configuration: Configuration) {
  const running = configuration.databaseUrl === undefined
    ? yield* Effect.promise(() => SingleProcessFile.read(configuration.dataDir))
    : undefined
  const url = new URL(running?.url ?? Derive.urlOf(configuration.host, configuration.port))
  if (url.port === "0") return yield* refuse("a cell needs a port that stays the same: set PORT")
  const publicUrl = configuration.publicUrl === undefined ? running?.publicUrl ?? running?.url : undefined
  return { url, publicUrl: publicUrl ?? Derive.publicUrlOf(configuration) }
})

const firstCell = Effect.fnUntraced(function*(configuration: Configuration, wanted: Wanted, url: URL) {
  const { dataDir, databaseUrl, given, mediaBaseUrl: media, natsUrl, redisUrl } = configuration
  const name = given.has("datacenter") ? configuration.datacenter : "a"
  if (databaseUrl !== undefined && !given.has("dataDir") && existsSync(embeddedFolder(dataDir))) {
    return yield* refuse(
      `${dataDir} has another database than DATABASE_URL. If you have moved that database to DATABASE_URL, delete ` +
        `${embeddedFolder(dataDir)}. Otherwise set DATA_DIR to a folder for this server`
    )
  }
  const runsNats = wanted.elsewhere?.leaf.includes("{name}") !== true
  if (runsNats && ![databaseUrl, redisUrl, natsUrl].includes(undefined)) {
    return yield* refuse("a cluster runs its own NATS server: give --nats, --leaf and --fronts, with {name} in them")
  }
  const addresses = runsNats ? yield* CellAddresses.local(url, []) : wanted.elsewhere
  const first = { ...addresses, media: media ?? addresses.media, names: [name], site: "main", machines }
  const { datacenters } = yield* AddDatacenters.extend([], first, yield* FirstCell.requireUsage)
  return { datacenters, runsNats }
})

const withNew = Effect.fnUntraced(function*(before: Datacenters, wanted: Wanted, folder: string) {
  const { elsewhere, name, port } = wanted
  const known = before.find((one) => one.name === name)
  if (known !== undefined) {
    if (known === before[0]) return yield* refuse(`${name} is the first cell: choose another name`)
    const isSame = elsewhere === undefined
      ? port === undefined || CellAddresses.portOf(known) === port
      : elsewhere.leaf.replaceAll("{name}", name) === known.nats!.leafUrl &&
        elsewhere.nats.replaceAll("{name}", name) === known.nats!.url &&
        elsewhere.fronts.join().replaceAll("{name}", name) === known.fronts!.join()
    return isSame ? before : yield* refuse(`the cell ${name} exists, with other addresses`)
  }
  if (existsSync(embeddedFolder(join(folder, name)))) {
    return yield* refuse(`${join(folder, name)} has a database, but a new cell starts empty: choose another name`)
  }
  const addresses = elsewhere ?? (yield* CellAddresses.nextLocal(before, port))
  const added = { ...addresses, names: [name], site: undefined, machines }
  return (yield* AddDatacenters.extend(before, added, undefined)).datacenters
})

const needsSiteFiles = "run this with the settings of the first cell, which has the files of the site"

const requireSite = ({ datacenter, links }: Configuration, known: Datacenters) => {
  if (links === undefined) return Effect.void
  if (known.length === 0) return Effect.fail(refuse(needsSiteFiles))
  return known.find(({ name }) => name === datacenter)?.site === undefined
    ? Effect.fail(refuse(`${datacenter} is not a cell: the topology names no "site" for it. Use "datacenters add"`))
    : Effect.void
}

/** The settings that follow from the topology. Paths are relative to the data folder. */
const settingsOf = (cell: Omit<Cell, "settings" | "needsRestart">, topologyFile: string, all: Datacenters) => {
  const path = (file: string) => relative(cell.dataDir!, file)
  return {
    DATACENTER: cell.entry.name,
    TOPOLOGY: path(topologyFile),
    LINK_CREDENTIALS: path(join(cell.folder, "links.json")),
    ...cell.runsNats && { LINK_NATS_CONFIG: path(join(cell.folder, "nats.conf")) },
    TRUSTED_PROXIES: CellAddresses.ofFronts(all).join()
  }
}

/** A new cell makes its backups like this one, so that nobody must remember it. Values are as in a `cell.env`. */
const backupSettingsOf = (configuration: Configuration): CellFolder.Environment => {
  const { backupTo, given } = configuration
  if (backupTo === undefined) return {}
  const values = { ...configuration, backupTo: hasScheme(backupTo) ? backupTo : resolve(backupTo) }
  return Object.fromEntries(
    (Object.keys(backups) as Array<keyof typeof backups>).filter((key) => given.has(key)).map((key) => {
      const value = values[key]
      return [backups[key].name, CellFolder.quoted(Redacted.isRedacted(value) ? Redacted.value(value) : String(value))]
    })
  )
}

/** All that decides the files of a site with one more cell. It is JSON, so that a split can store it. */
export const Layout = Schema.Struct({
  folder: Schema.String,
  /** The topology in the folder so far. */
  known: Schema.Array(Datacenter),
  all: Schema.Array(Datacenter),
  /** Undefined if the topology has the cell already. */
  added: Schema.optional(Schema.String),
  /** The cells whose NATS server `rookery start` runs. */
  local: Schema.Array(Schema.String),
  publicUrl: Schema.String,
  tls: Schema.optional(Schema.String)
})
export type Layout = typeof Layout.Type

/** Chooses the addresses and numbers of a new cell, for the site in `folder`. */
export const layOut = Effect.fnUntraced(function*(configuration: Configuration, folder: string, wanted: Wanted) {
  if (wanted.here !== undefined && (isIP(wanted.here) === 0 || !CellAddresses.isReachable(wanted.here))) {
    return yield* refuse("--here must be the IP address at which other machines reach this one")
  }
  const known = yield* AddDatacenters.readKnown(folder)
  yield* requireSite(configuration, known)
  const server = yield* findServer(configuration)
  const first = known.length === 0 ? yield* firstCell(configuration, wanted, server.url) : undefined
  const before = first?.datacenters ?? known
  const isNew = (name: string) => !before.some((one) => one.name === name)
  const runsNats = (name: string): boolean =>
    isNew(name) ? wanted.elsewhere === undefined : first?.runsNats ?? AddDatacenters.runsNats(folder, name)
  const all = yield* CellAddresses.expose(yield* withNew(before, wanted, folder), runsNats, wanted.here)
  const local = all.map(({ name }) => name).filter(runsNats)
  if (local.length > 0) {
    if (wanted.tls !== undefined) return yield* refuse("--tls needs NATS servers of your own in all cells")
    yield* requireServers(["nats-server"])
  }
  const added = isNew(wanted.name) ? wanted.name : undefined
  const layout: Layout = { folder, known, all, added, local, publicUrl: server.publicUrl, tls: wanted.tls }
  return layout
})

/** The topology, and the credentials and NATS configuration of each cell. */
export const linkFilesOf = ({ added, all, folder, known, local, tls }: Layout) => {
  const copies = added === undefined || local.includes(added) ? [] : [added]
  return AddDatacenters.filesOf({ folder, tls, runsNats: (name) => local.includes(name), copies }, known, all)
}

/** The data folder that has the site's folder, if the site has grown from a server. */
const firstDataDirOf = ({ dataDir }: Configuration, folder: string): string | undefined =>
  [resolve(dataDir), ...CellFolder.isCell(dirname(folder)) ? [dirname(folder)] : []]
    .find((one) => folder === join(one, "site"))

/** Writes the files that differ. `more` has further settings for the new cell. */
export const write = Effect.fnUntraced(
  function*(configuration: Configuration, layout: Layout, more: CellFolder.Environment = {}) {
    const { added, all, folder, known, local, publicUrl } = layout
    const files = yield* linkFilesOf(layout)
    const firstDataDir = firstDataDirOf(configuration, folder)
    const hasMoved = known.some((one, i) => one.nats!.leafUrl !== all[i]!.nats!.leafUrl)
    // The settings of the first cell are written last, since they name the other files.
    const [earlier, last] = [new Map<string, string>(), new Map<string, string>()]
    const cells = yield* Effect.forEach(
      all,
      Effect.fnUntraced(function*(entry, i) {
        const { name } = entry
        const own = join(folder, name)
        const [isFirst, isNew, runsNats] = [i === 0 && firstDataDir !== undefined, name === added, local.includes(name)]
        const dataDir = isFirst ? firstDataDir : isNew || runsNats ? own : undefined
        const cell = { entry, folder: own, dataDir, runsNats }
        if (dataDir === undefined) return { ...cell, settings: {}, needsRestart: hasMoved }
        const derived = settingsOf(cell, join(isNew && !runsNats ? own : folder, "topology.json"), all)
        const settings = {
          ...!CellFolder.isCell(dataDir) && { PUBLIC_URL: publicUrl },
          ...!CellFolder.isCell(dataDir) && !isFirst && backupSettingsOf(configuration),
          ...derived,
          ...isNew &&
            { ...more, TRUSTED_PROXIES: [more["TRUSTED_PROXIES"] ?? [], derived.TRUSTED_PROXIES].flat().join() },
          ...(runsNats || !isFirst) && CellAddresses.listening(entry)
        }
        const text = yield* CellFolder.changed(dataDir, settings)
        if (text !== undefined) (isFirst ? last : earlier).set(CellFolder.fileIn(dataDir), text)
        return { ...cell, settings, needsRestart: !isNew && (text !== undefined || hasMoved) }
      })
    )
    const hasChanged = yield* AddDatacenters.write([...earlier, ...files, ...last])
    const wasAlone = configuration.links === undefined
    const grown: Grown = {
      cells,
      own: wasAlone ? all[0]!.name : configuration.datacenter,
      wasAlone,
      hasChanged,
      backupTo: configuration.backupTo
    }
    return grown
  }
)

/** Writes nothing unless all is right. */
export const grow = Effect.fnUntraced(function*(wanted: Wanted) {
  const configuration = yield* load
  const { dataDir, links } = configuration
  const folder = SiteCells.folderOf(configuration)
  if (links !== undefined && CellFolder.isCell(dataDir) && folder !== resolve(dataDir, "site")) {
    return yield* refuse(needsSiteFiles)
  }
  return yield* write(configuration, yield* layOut(configuration, folder, wanted))
})
