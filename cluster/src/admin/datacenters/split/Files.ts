/** The files of a split. Credentials and NATS come first, while all still serve. The topology follows the decision. */
import type { Configuration } from "@rookery/config/Load"
import { settings } from "@rookery/config/Settings"
import { Effect } from "effect"
import { existsSync, globSync, readFileSync, rmSync } from "node:fs"
import { basename, dirname, join, relative } from "node:path"
import { isDeepStrictEqual } from "node:util"
import * as CellFolder from "../../../local/CellFolder.ts"
import * as SiteCells from "../../../local/SiteCells.ts"
import * as Derive from "../../../programs/Derive.ts"
import * as PushTokenSecret from "../../../programs/PushTokenSecret.ts"
import { AdminError } from "../../AdminError.ts"
import * as AddDatacenters from "../AddDatacenters.ts"
import * as Grow from "../Grow.ts"

/** The folder of the site. A cell on another machine has a copy of the topology in its own folder, within that one. */
export const folderOf = (configuration: Configuration): string => {
  const folder = SiteCells.folderOf(configuration)
  const isOwn = basename(folder) === configuration.datacenter && existsSync(join(dirname(folder), "topology.json"))
  return isOwn ? dirname(folder) : folder
}

export const writeLinks = (layout: Grow.Layout) =>
  Effect.flatMap(
    Grow.linkFilesOf(layout),
    (files) => AddDatacenters.write([...files].filter(([file]) => basename(file) !== "topology.json"))
  )

/** Takes back `writeLinks`. The topology must not have the cell `to`. */
export const removeLinks = Effect.fnUntraced(function*(folder: string, to: string) {
  const known = yield* AddDatacenters.readKnown(folder)
  for (const file of globSync("{links.json,nats*.conf}", { cwd: join(folder, to) })) rmSync(join(folder, to, file))
  if (known.length < 2) return
  const runsNats = (name: string) => AddDatacenters.runsNats(folder, name)
  yield* AddDatacenters.write(
    yield* AddDatacenters.filesOf({ folder, tls: undefined, runsNats, copies: [] }, known, known)
  )
})

export const requireSameTopology = Effect.fnUntraced(function*({ all, folder, known }: Grow.Layout) {
  const present = yield* AddDatacenters.readKnown(folder)
  if (isDeepStrictEqual(present, known) || isDeepStrictEqual(present, all)) return
  return yield* new AdminError({
    message: `${join(folder, "topology.json")} has changed since the split began: change it back`
  })
})

/** The new cell has the media of the old one, and what the operator has added to the old one's `cell.env`. */
const inheritedSettings = Effect.fnUntraced(function*(configuration: Configuration, dataDir: string, isHere: boolean) {
  const own = new Set(SiteCells.ownSettings.map((key) => settings[key].name))
  const added = Object.entries(yield* CellFolder.read(configuration.dataDir)).filter(([name]) => !own.has(name))
  const media = Derive.mediaPlace(configuration)
  return {
    ...Object.fromEntries(added),
    MEDIA_BASE_URL: configuration.mediaBaseUrl,
    ...media.kind === "folder"
      ? { MEDIA_FOLDER: isHere ? relative(dataDir, media.folder) : media.folder }
      : { MEDIA_STORE: configuration.mediaStore }
  }
})

/** Makes both halves cells of the new topology. */
export const writeAll = Effect.fnUntraced(
  function*(configuration: Configuration, layout: Grow.Layout, databaseUrl: string | undefined) {
    yield* requireSameTopology(layout)
    const dataDir = join(layout.folder, layout.added!)
    // Phone apps have tokens that were made with this secret.
    const secret = PushTokenSecret.fileIn(configuration.dataDir)
    if (existsSync(secret)) {
      yield* AddDatacenters.write([[PushTokenSecret.fileIn(dataDir), readFileSync(secret, "utf8")]])
    }
    const inherited = yield* inheritedSettings(configuration, dataDir, layout.local.includes(layout.added!))
    const values = Object.entries({ ...inherited, DATABASE_URL: databaseUrl })
    return yield* Grow.write(
      configuration,
      layout,
      Object.fromEntries(values.map(([name, value]) => [name, value && CellFolder.quoted(value)]))
    )
  }
)
