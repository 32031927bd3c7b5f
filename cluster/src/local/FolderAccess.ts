/** Keeps the other users of the machine out of DATA_DIR. Its owner and its group keep their access. */
import type { Configuration } from "@rookery/config/Load"
import { makeFolder } from "@rookery/store/media/MakeFolder"
import { Effect } from "effect"
import { existsSync } from "node:fs"
import { chmod, realpath, stat } from "node:fs/promises"
import { resolve, sep } from "node:path"
import * as Derive from "../programs/Derive.ts"

const OTHERS = 0o007
/** The bit of folders that all users share, such as /tmp. */
const STICKY = 0o1000
const systemFolders = ["/", "/home", "/media", "/mnt", "/opt", "/run", "/srv", "/usr", "/usr/local", "/var", "/var/lib"]

/** Creates the folder if it is missing. Rejects if it stays open. */
const closeFolder = async (folder: string): Promise<void> => {
  await makeFolder(folder)
  const { mode } = await stat(folder)
  if ((mode & OTHERS) === 0) return
  if ((mode & STICKY) !== 0 || systemFolders.includes(await realpath(folder))) throw new Error("other programs use it")
  await chmod(folder, mode & 0o7777 & ~OTHERS)
  if (((await stat(folder)).mode & OTHERS) !== 0) throw new Error("its file system ignores permissions")
}

/** As root, PostgreSQL runs as another user. Only on Linux does it need no access to DATA_DIR (`folderSeenFrom`). */
const mustStayOpen = (): boolean => process.platform !== "linux" && process.getuid?.() === 0

/**
 * Creates `dataDir` if it is missing, and closes it. If that is refused, it closes `inner`, the folder in it whose files
 * are not private themselves. It never fails: a folder that cannot be used is reported where it is needed.
 */
export const close = Effect.fnUntraced(function*(dataDir: string, inner: string | undefined) {
  const isClosed = !mustStayOpen() && (yield* Effect.isSuccess(Effect.tryPromise(() => closeFolder(dataDir))))
  if (isClosed || inner === undefined) return
  yield* Effect.catch(
    Effect.tryPromise(() => closeFolder(inner)),
    ({ cause }) =>
      existsSync(inner)
        ? Effect.logWarning(`other users of this machine can read ${inner}, which cannot be closed: ${String(cause)}`)
        : Effect.void
  )
})

const mediaInside = (configuration: Configuration): string | undefined => {
  const media = Derive.mediaPlace(configuration)
  return media.kind === "folder" && media.folder.startsWith(resolve(configuration.dataDir) + sep)
    ? media.folder
    : undefined
}

/** For a program that keeps its state in DATA_DIR. */
export const closeDataDir = (configuration: Configuration): Effect.Effect<void> =>
  close(configuration.dataDir, mediaInside(configuration))

/** For a member of a cluster, which may not need DATA_DIR at all. */
export const closeIfUsed = (configuration: Configuration): Effect.Effect<void> =>
  existsSync(configuration.dataDir) || mediaInside(configuration) !== undefined
    ? closeDataDir(configuration)
    : Effect.void

/** For a command. It leaves an existing folder to the server, which may run as another user. */
export const closeIfNew = (configuration: Configuration): Effect.Effect<void> =>
  existsSync(configuration.dataDir) ? Effect.void : closeIfUsed(configuration)
