/** Finds folders that are lost when their container is replaced. An anonymous volume looks like any other disk. */
import { hasScheme } from "@rookery/config/BackupSettings"
import type { Configuration } from "@rookery/config/Load"
import { Effect } from "effect"
import { existsSync, readFileSync, realpathSync } from "node:fs"
import { dirname, join, resolve } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import * as Derive from "../programs/Derive.ts"

export const advice = "mount a persistent volume there. Media and backups can also go to a bucket"

const nearestReal = (path: string): string => existsSync(path) ? realpathSync(path) : nearestReal(dirname(path))

/** Describes the mount of a folder, unless it is persistent. */
const temporaryKindOf = (mountInfo: string, folder: string): string | undefined => {
  const mounts = mountInfo.trim().split("\n").map((line) => {
    const fields = line.split(" ")
    const [, , , root = "", at = ""] = fields
    return { root, at: at.replaceAll(String.raw`\040`, " "), type: fields[fields.indexOf("-") + 1] }
  })
  const mount = mounts.filter(({ at }) => `${folder}/`.startsWith(join(at, "/")))
    .sort((one, other) => one.at.length - other.at.length).at(-1)
  if (mount === undefined) return undefined
  if (mount.type === "tmpfs" || mount.type === "ramfs") return "memory"
  if (mount.root.includes("/kubernetes.io~empty-dir/")) return "an emptyDir"
  return mount.at === "/" && mount.type?.includes("overlay") === true ? "the container's own file system" : undefined
}

const ownMounts = (): string => existsSync("/proc/self/mountinfo") ? readFileSync("/proc/self/mountinfo", "utf8") : ""

const describe = (configuration: Configuration, mountInfo: string, ignored?: string): string | undefined => {
  const { databaseFolder, mediaFolder } = Derive.disks(configuration)
  const { backupTo } = configuration
  const folders = {
    "the database": databaseFolder && join(databaseFolder, "postgres"),
    "all media": mediaFolder,
    "the backups": backupTo === undefined || hasScheme(backupTo) ? undefined : resolve(backupTo)
  }
  const problems = Object.entries(folders).flatMap(([content, folder]) => {
    const kind = folder && temporaryKindOf(mountInfo, nearestReal(folder))
    return kind === undefined || kind === ignored
      ? []
      : [`${folder} is in ${kind}, so the next deploy can lose ${content}`]
  })
  return problems.length === 0 ? undefined : problems.join("; ")
}

/** Says what will be lost. Undefined if nothing is known to be. */
export const problemOf = (configuration: Configuration, mountInfo: string = ownMounts()): string | undefined =>
  describe(configuration, mountInfo)

/**
 * Refuses Rookery's image without a volume. The Containerfile turns the refusal on, since another container may be for
 * development or CI. A folder in memory, such as /tmp, is the operator's own choice for a trial.
 */
export const requireVolume = (
  configuration: Configuration,
  mountInfo: string = ownMounts()
): Effect.Effect<void, AdminError> => {
  const problem = configuration.allowTemporaryStorage ? undefined : describe(configuration, mountInfo, "memory")
  return problem === undefined ? Effect.void : new AdminError({
    message: `${problem}. Mount a persistent volume there, as with "docker run -v rookery:/data". ` +
      "For a trial whose data may be lost, set ALLOW_TEMPORARY_STORAGE=true"
  })
}
