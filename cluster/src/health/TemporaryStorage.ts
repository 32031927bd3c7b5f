/** Finds folders that are lost when their container is replaced. An anonymous volume looks like any other disk. */
import { hasScheme } from "@rookery/config/BackupSettings"
import type { Configuration } from "@rookery/config/Load"
import { existsSync, readFileSync, realpathSync } from "node:fs"
import { dirname, join, resolve } from "node:path"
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

/** Says what will be lost. Undefined if nothing is known to be. */
export const problemOf = (configuration: Configuration, mountInfo: string = ownMounts()): string | undefined => {
  const { databaseFolder, mediaFolder } = Derive.disks(configuration)
  const { backupTo } = configuration
  const folders = {
    "the database": databaseFolder && join(databaseFolder, "postgres"),
    "all media": mediaFolder,
    "the backups": backupTo === undefined || hasScheme(backupTo) ? undefined : resolve(backupTo)
  }
  const problems = Object.entries(folders).flatMap(([content, folder]) => {
    const kind = folder && temporaryKindOf(mountInfo, nearestReal(folder))
    return kind === undefined ? [] : [`${folder} is in ${kind}, so the next deploy can lose ${content}`]
  })
  return problems.length === 0 ? undefined : problems.join("; ")
}
