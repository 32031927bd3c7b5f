/** Paths that operators give in settings and arguments. */
import { existsSync } from "node:fs"
import { homedir } from "node:os"
import { isAbsolute, join, resolve } from "node:path"

/**
 * Returns the path that was meant where no shell has read it, as in a unit of systemd or a file of Docker: `~` is the
 * home folder, and quotes around the path are no part of it. A path that exists as it is written stays, since it may
 * hold data.
 */
export const expand = (path: string): string => {
  const unquoted = /^(["'])(.+)\1$/.exec(path)?.[2] ?? path
  const meant = /^~(?:$|[\\/])/.test(unquoted) ? join(homedir(), unquoted.slice(1)) : unquoted
  return meant === path || existsSync(path) ? path : meant
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: "no such file or folder",
  EISDIR: "it is a folder, not a file",
  ENOTDIR: "a part of the path is a file, not a folder",
  EEXIST: "a file has that name",
  EACCES: "this user lacks the permission",
  ENOSPC: "the disk is full",
  EROFS: 'it is read-only. Under systemd, "rookery install" lets the unit write to the folders of the settings'
}

/**
 * Says in words why `path` could not be used. For a relative path it says where that leads: `npm run` changes the
 * working folder.
 */
export const failureOf = (path: string, cause: unknown): string => {
  if (!(cause instanceof Error)) return String(cause)
  const code = "code" in cause ? String(cause.code) : ""
  const where = code === "ENOENT" && !isAbsolute(path) ? ` (${resolve(path)})` : ""
  return `${reasons[code] ?? cause.message}${where}`
}
