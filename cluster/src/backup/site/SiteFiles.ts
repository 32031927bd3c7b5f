/** The settings of a site that lives in a data folder. With them, a restore needs nothing but an empty folder. */
import { type Configuration, loadOne } from "@rookery/config/internal/Load"
import { settings } from "@rookery/config/internal/Settings"
import { reasonOf } from "@rookery/observe/internal/ReasonOf"
import { Effect } from "effect"
import { existsSync } from "node:fs"
import { readFile, rm } from "node:fs/promises"
import { basename, dirname, join, resolve, sep } from "node:path"
import { parseEnv } from "node:util"
import { AdminError } from "../../admin/AdminError.ts"
import * as CellFolder from "../../local/CellFolder.ts"
import * as SiteCells from "../../local/SiteCells.ts"
import * as StateFile from "../../local/StateFile.ts"
import type { Manifest } from "./Manifest.ts"

const keys = [settings.encryptionKey.name, settings.encryptionOldKeys.name, settings.pushTokenSecret.name]

/** A backup must not have the key of its own secrets. */
const withoutKeys = (text: string): string =>
  text.split("\n").filter((line) => !keys.some((key) => key in parseEnv(line))).join("\n")

const attempt = <A>(file: string, what: string, run: () => Promise<A>): Effect.Effect<A, AdminError> =>
  Effect.tryPromise({ try: run, catch: (cause) => new AdminError({ message: `${file} ${what}: ${reasonOf(cause)}` }) })

const readAll = (dataDir: string, paths: ReadonlyArray<string>): Effect.Effect<Manifest["files"], AdminError> =>
  Effect.forEach(paths, (path) =>
    Effect.map(
      attempt(join(dataDir, path), "cannot be read", () => readFile(join(dataDir, path), "utf8")),
      (text) => ({ path: path.replaceAll(sep, "/"), text: basename(path) === "cell.env" ? withoutKeys(text) : text })
    ))

const siteTopology = (dataDir: string): string => resolve(dataDir, "site", "topology.json")

/** There are none unless `topology` is that of the site in this data folder. */
export const read = (dataDir: string, topology: string): Effect.Effect<Manifest["files"], AdminError> =>
  readAll(dataDir, topology === siteTopology(dataDir) ? SiteCells.filesIn(dataDir) : [])

/** The same for the first cell. Another one has only its own. */
export const ofCell = ({ dataDir, linkCredentials, topology }: Configuration) =>
  resolve(linkCredentials) === resolve(dataDir, "links.json")
    ? readAll(dataDir, SiteCells.filesOfCell(dataDir))
    : read(dataDir, topology)

/** The file itself, or the highest of its folders that does not exist. */
const firstMissing = (path: string): string => existsSync(dirname(path)) ? path : firstMissing(dirname(path))

/** Writes the files that the folder lacks. `undo` removes them again, with the folders that were made for them. */
const restorer = (dataDir: string, files: Manifest["files"]) => {
  const missing = files.map(({ path, text }) => ({ file: resolve(dataDir, path), text })).filter(({ file }) =>
    !existsSync(file)
  )
  const made = new Set(missing.map(({ file }) => firstMissing(file)))
  return {
    write: Effect.forEach(
      missing,
      ({ file, text }) => attempt(file, "cannot be written", () => StateFile.writeText(file, text)),
      { discard: true }
    ),
    undo: Effect.forEach(made, (path) => Effect.promise(() => rm(path, { recursive: true, force: true })), {
      discard: true
    })
  }
}

/**
 * Gives the data folder the files that it lacks, unless `TOPOLOGY` leads elsewhere, and runs `restore` with the settings
 * in them. If that fails before it has called `keep`, the folder is left as it was.
 */
export const withFiles = Effect.fnUntraced(
  function*<A, E, R>(all: Manifest["files"], restore: (keep: () => void) => Effect.Effect<A, E, R>) {
    const dataDir = yield* loadOne("dataDir")
    const topology = process.env["TOPOLOGY"]
    const files = restorer(dataDir, !topology || resolve(topology) === siteTopology(dataDir) ? all : [])
    let isKept = false
    return yield* Effect.andThen(files.write, CellFolder.provide(restore(() => void (isKept = true)))).pipe(
      Effect.onError(() => isKept ? Effect.void : files.undo)
    )
  }
)
