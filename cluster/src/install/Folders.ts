/** The folders that the settings name. The unit can write only to the usual ones, and has its own /tmp and /home. */
import { existsSync } from "node:fs"
import { readdir, stat } from "node:fs/promises"
import { isAbsolute, resolve } from "node:path"
import { embeddedFolder } from "../admin/Database.ts"
import * as Machine from "./Machine.ts"
import { BACKUPS, dataDirOf, HOME, PATH, type Settings, USER } from "./SettingsFile.ts"

const isIn = (folder: string, ...parents: ReadonlyArray<string>): boolean =>
  parents.some((parent) => `${folder}/`.startsWith(`${parent}/`))

const isTemporary = (folder: string): boolean => isIn(folder, "/tmp", "/var/tmp")

const named = (settings: Settings, ...names: ReadonlyArray<string>): ReadonlyArray<string> =>
  names.map((name) => settings[name] ?? "").filter((folder) => isAbsolute(folder)).map((folder) => resolve(folder))
    .filter((folder) => folder !== BACKUPS && folder !== HOME)

/** A work folder may be among the unit's own temporary files. */
const othersOf = (settings: Settings): ReadonlyArray<string> => [
  ...named(settings, "DATA_DIR", "BACKUP_TO", "MEDIA_FOLDER"),
  ...named(settings, "VIDEO_WORK_FOLDER").filter((folder) => !isTemporary(folder))
]

const inUnit = (text: string): string => JSON.stringify(text.replaceAll("%", "%%"))

/** Without its disk, the server would start empty in the folder beneath. */
export const unitLines = (settings: Settings): ReadonlyArray<string> =>
  named(settings, "DATA_DIR").flatMap((folder) => ["[Unit]", `RequiresMountsFor=${inUnit(folder)}`])

/** With the minus sign, a disk for backups that is not mounted does not keep the server from starting. */
export const serviceLines = (settings: Settings): ReadonlyArray<string> => [
  ...othersOf(settings).some((folder) => isIn(folder, "/home")) ? ["ProtectHome=tmpfs"] : [],
  ...othersOf(settings).map((folder) =>
    `${isTemporary(folder) || isIn(folder, "/home") ? "BindPaths" : "ReadWritePaths"}=${inUnit(`-${folder}`)}`
  )
]

export const hasDatabase = (machine: Machine.Machine, dataDir: string): boolean =>
  existsSync(Machine.locate(machine, embeddedFolder(dataDir)))

/** Such as a new disk. Others may be in use, or be shared like /tmp. */
const isUnused = async (machine: Machine.Machine, folder: string): Promise<boolean> => {
  const found = await Machine.unlessMissing(stat(Machine.locate(machine, folder)))
  return found === undefined || (found.uid === 0 && (found.mode & 0o002) === 0 && folder.lastIndexOf("/") > 0 &&
    (await readdir(Machine.locate(machine, folder))).every((name) => name === "lost+found"))
}

/** `options` is the unit's drop-in as it was. A folder that it names and that is missing now is on a disk that is away. */
export const plan = async (machine: Machine.Machine, settings: Settings, options: string) => {
  const steps: Array<Machine.Step> = []
  for (const folder of machine.isRunning ? othersOf(settings) : []) {
    if (options.includes(inUnit(`-${folder}`)) || !(await isUnused(machine, folder))) continue
    steps.push(Machine.command(machine, "install", "-d", "-o", USER, "-g", USER, "-m", "700", folder))
  }
  return steps
}

export const problemOf = (machine: Machine.Machine, settings: Settings, isRestore: boolean): string | undefined => {
  const dataDir = dataDirOf(settings)
  if (dataDir === HOME || hasDatabase(machine, dataDir) || settings["DATABASE_URL"]) return undefined
  if (isTemporary(dataDir) || isIn(dataDir, "/root", "/run", "/dev")) {
    return `DATA_DIR in ${PATH} is ${dataDir}, which is temporary or closed to the server: choose one such as /srv/rookery`
  }
  return isRestore || !hasDatabase(machine, HOME)
    ? undefined
    : `the server's data is in ${HOME}, and DATA_DIR names ${dataDir}, which has none: stop the server, and move ` +
      `everything in ${HOME} there`
}

export const adviceOn = (settings: Settings): ReadonlyArray<string> =>
  othersOf(settings).map((folder) =>
    isTemporary(folder) || isIn(folder, "/run", "/dev")
      ? `Warning: the system deletes files in ${folder}, by their age or at a reboot. Choose another folder.`
      : `The user ${USER} must be able to write to ${folder}${isIn(folder, "/root") ? ", and cannot in /root" : ""}.`
  )
