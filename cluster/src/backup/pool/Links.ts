/** Makes the files of a local pool hard links to the media files, so that the pool takes no space of its own. */
import type { Configuration } from "@rookery/config/Load"
import * as Paths from "@rookery/config/Paths"
import { makeFolder } from "@rookery/store/media/MakeFolder"
import { Effect } from "effect"
import { link, rename, rm, stat, writeFile } from "node:fs/promises"
import { dirname, join } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import * as Derive from "../../programs/Derive.ts"
import { Fault } from "../media/MediaFile.ts"

/** `path` is relative to the destination. */
export interface Links {
  /** False if the pool file is a separate copy, as after `cp -r`. */
  readonly isLinked: (key: string, path: string) => Effect.Effect<boolean>
  /** Replaces the pool file atomically. */
  readonly link: (key: string, path: string) => Effect.Effect<void, AdminError | Fault>
}

/** Errors of `link` across mounts, and on file systems without hard links. */
const UNSUPPORTED: ReadonlyArray<string | undefined> = ["EXDEV", "EPERM", "ENOTSUP", "ENOSYS", "EMLINK"]
const PROBE = ".link-test"

const codeOf = (cause: unknown): string | undefined => (cause as NodeJS.ErrnoException).code

const cannotWrite = (folder: string, cause: unknown): AdminError =>
  new AdminError({ message: `${folder} cannot be written: ${Paths.failureOf(folder, cause)}` })

const replaceWithLink = async (original: string, path: string): Promise<void> => {
  const draft = `${path}.part`
  await makeFolder(dirname(path))
  await rm(draft, { force: true })
  await link(original, draft)
  await rename(draft, path)
  // `rename` keeps both names if they are links to the same file.
  await rm(draft, { force: true })
}

const canLink = async (mediaFolder: string, folder: string): Promise<boolean> => {
  const probes = [join(mediaFolder, PROBE), join(folder, PROBE)] as const
  await makeFolder(mediaFolder)
  await writeFile(probes[0], "")
  try {
    await replaceWithLink(...probes)
    return true
  } catch (cause) {
    if (UNSUPPORTED.includes(codeOf(cause))) return false
    throw cause
  } finally {
    for (const probe of probes) await rm(probe, { force: true })
  }
}

/** Undefined if the media are in a bucket or on another disk, or if backups are encrypted, which a link cannot be. */
export const into = Effect.fnUntraced(function*(folder: string, configuration: Configuration) {
  const { mediaFolder } = Derive.disks(configuration)
  if (mediaFolder === undefined || configuration.backupPublicKeys.length > 0) return undefined
  const probing = Effect.tryPromise({
    try: () => canLink(mediaFolder, folder),
    catch: (cause) => cannotWrite(folder, cause)
  })
  if (!(yield* probing)) return undefined
  const inodeOf = (path: string) => stat(path, { bigint: true }).then(({ ino }) => ino, () => undefined)
  const links: Links = {
    isLinked: (key, path) =>
      Effect.promise(async () => await inodeOf(join(mediaFolder, key)) === await inodeOf(join(folder, path))),
    link: (key, path) =>
      Effect.tryPromise({
        try: () => replaceWithLink(join(mediaFolder, key), join(folder, path)),
        catch: (cause) =>
          codeOf(cause) === "ENOENT"
            ? new Fault({ kind: "missing", reason: "was not found" })
            : cannotWrite(folder, cause)
      })
  }
  return links
})
