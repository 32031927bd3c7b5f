/** Checks folders, and the embedded database while it does not run. It creates neither. */
import { type Configuration, loadOne } from "@rookery/config/Load"
import * as Disk from "@rookery/observe/Disk"
import { Effect } from "effect"
import { randomUUID } from "node:crypto"
import { existsSync } from "node:fs"
import { open, rm, statfs } from "node:fs/promises"
import { dirname, join, resolve } from "node:path"
import { embeddedFolder } from "../admin/Database.ts"
import * as TemporaryStorage from "../health/TemporaryStorage.ts"
import { chownAdvice, isDenied } from "../servers/Ownership.ts"
import * as PostgresBuild from "../servers/PostgresBuild.ts"
import { NOBODY, readPassword, requireData, serverUid } from "../servers/PostgresFolder.ts"
import { type Check, failure, type Finding, type Group, ok, sizeOf, warning } from "./Check.ts"

const freeBytesMin = 1_024 ** 3

const nearestExisting = (path: string): string => existsSync(path) ? path : nearestExisting(dirname(path))

/** The file loses its name before anything is written, so it cannot stay behind. */
const writeAndRead = async (folder: string): Promise<void> => {
  const path = join(folder, `.rookery-check-${randomUUID()}`)
  await using file = await open(path, "wx+", 0o600)
  await rm(path)
  await file.write("x")
  await file.sync()
  if ((await file.read({ position: 0 })).bytesRead !== 1) throw new Error(`a file in ${folder} lost its content`)
}

const examine = async (folder: string, setting: string): Promise<Finding> => {
  const existing = nearestExisting(folder)
  try {
    await writeAndRead(existing)
  } catch (cause) {
    if (!isDenied(cause)) throw cause
    return failure(
      `this user may not write to ${existing}`,
      `name a folder in ${setting} that it may write to, ${chownAdvice(folder)}`
    )
  }
  const { freeBytes, totalBytes } = Disk.bytesOf(await statfs(existing))
  const free = totalBytes === 0 ? "its size is unknown" : `${sizeOf(freeBytes)} free`
  const message = `${folder} can be ${existing === folder ? "written" : "created"}; ${free}`
  return freeBytes < freeBytesMin ? warning(message, "free some space, or use a larger disk") : ok(message)
}

export const folder = (name: string, setting: string, path: string): Check => ({
  name,
  run: Effect.uninterruptible(Effect.tryPromise(() => examine(resolve(path), setting))),
  advise: (reason) =>
    reason.includes("ENOSPC")
      ? `free some space, or name a folder on another disk in ${setting}`
      : `name a folder in ${setting} that this user may write to`
})

export const persistence = (configuration: Configuration): Check => ({
  name: "Persistent storage",
  run: Effect.sync(() => {
    const problem = TemporaryStorage.problemOf(configuration)
    return problem === undefined
      ? ok("no data is in a place known to be temporary")
      : warning(problem, TemporaryStorage.advice)
  }),
  advise: () => "run this command as the user of the server"
})

const examineEmbedded = async (dataDir: string, chosen: string): Promise<Finding> => {
  const home = embeddedFolder(dataDir)
  const build = await PostgresBuild.choose(home, await serverUid(home, NOBODY), chosen)
  const name = PostgresBuild.describe(build)
  if (!existsSync(join(home, "data"))) return ok(`${name}; the first start creates the database`)
  await readPassword(home)
  await requireData(home)
  const [stored, major] = [await PostgresBuild.storedMajor(home), Number.parseInt(build.version)]
  return stored === major ? ok(`${name}; not running`) : failure(
    `the data is from PostgreSQL ${stored}, and this Rookery has ${major}`,
    'see "A new major version of Postgres" in docs/operations/postgres.md'
  )
}

const adviseOnEmbedded = (reason: string): string => {
  if (reason.includes("Cannot find")) return "install Rookery with its optional dependencies, or set DATABASE_URL"
  return reason.includes("POSTGRES_PROGRAMS")
    ? 'see "The embedded server" in docs/operations/postgres.md'
    : "run this command as the user of the server; if files are missing, restore a backup"
}

export const dataFolder = (dataDir: string, withEmbedded: boolean): Group => {
  const embedded: Check = {
    name: "Embedded database",
    needs: ["Data folder"],
    run: Effect.flatMap(
      loadOne("postgresPrograms"),
      (chosen) => Effect.tryPromise(() => examineEmbedded(dataDir, chosen))
    ),
    advise: adviseOnEmbedded
  }
  return [folder("Data folder", "DATA_DIR", dataDir), ...(withEmbedded ? [embedded] : [])]
}
