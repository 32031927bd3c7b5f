/**
 * Backs up and restores the configuration files in a site's data folder, so that a restore needs only an empty folder.
 */
import { type Configuration, loadOne } from "@rookery/config/Load"
import { settings } from "@rookery/config/Settings"
import { reasonOf } from "@rookery/observe/ReasonOf"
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

/** Removes the encryption keys from `cell.env`: a stolen backup must not reveal the secrets in the rows. */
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

/** Reads the files of all cells. Empty if the topology is outside this data folder. */
export const read = (dataDir: string, topology: string): Effect.Effect<Manifest["files"], AdminError> =>
  readAll(dataDir, topology === siteTopology(dataDir) ? SiteCells.filesIn(dataDir) : [])

/** The files for a scheduled backup: all files in the first cell, and only the cell's own files in other cells. */
export const ofCell = ({ dataDir, linkCredentials, topology }: Configuration) =>
  resolve(linkCredentials) === resolve(dataDir, "links.json")
    ? readAll(dataDir, SiteCells.filesOfCell(dataDir))
    : read(dataDir, topology)

/** The topmost part of `path` that does not exist. */
const firstMissing = (path: string): string => existsSync(dirname(path)) ? path : firstMissing(dirname(path))

/** `write` creates the files that the data folder lacks. `undo` removes the created files and folders. */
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
 * Writes the missing configuration files, unless `TOPOLOGY` names another file, and runs `restore` with that
 * configuration. If `restore` fails before calling `keep`, the written files are removed.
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
