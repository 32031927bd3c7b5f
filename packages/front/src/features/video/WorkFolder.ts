/** Temporary files of uploads and conversions. Several processes may share the folder. */
import * as Jobs from "@rookery/observe/Jobs"
import { makeFolder } from "@rookery/store/media/MakeFolder"
import { Clock, Effect, type Scope } from "effect"
import { randomUUID } from "node:crypto"
import { opendir, rm, stat, writeFile } from "node:fs/promises"
import { join } from "node:path"
import type { Spool } from "../../http/input/Spool.ts"

const prefix = "rookery-video-"

/** Older files were left by a process that was killed. It is above three steps of the longest conversion. */
const ageMillisMax = 4 * 3_600_000

/** The folder holds as many bytes as this many uploads of the largest size. */
const spooledMax = 20

const newPath = (folder: string): string => join(folder, prefix + randomUUID())

/** Sends the files of a field to the folder. */
export const spool = (folder: string, bytesMax: number, name: string, takes: Spool["takes"]): Spool => ({
  name,
  takes,
  bytesMax,
  totalBytesMax: spooledMax * bytesMax,
  newPath: () => newPath(folder)
})

/** An empty file that only this user can read. It is deleted when the scope closes. */
export const newFile = (folder: string): Effect.Effect<string, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.promise(async () => {
      const path = newPath(folder)
      await writeFile(path, "", { flag: "wx", mode: 0o600 })
      return path
    }),
    (path) => Effect.promise(() => rm(path, { force: true }))
  )

const sweep = async (folder: string, now: number): Promise<void> => {
  await makeFolder(folder)
  for await (const { name } of await opendir(folder)) {
    if (!name.startsWith(prefix)) continue
    // Its owner may delete it at this moment.
    const file = await stat(join(folder, name)).catch(() => undefined)
    const isStale = file?.isFile() === true && file.mtimeMs < now - ageMillisMax
    if (isStale && file.uid === (process.getuid?.() ?? file.uid)) await rm(join(folder, name), { force: true })
  }
}

/** Creates the folder, and deletes old files until the scope closes. */
export const maintain = (folder: string): Effect.Effect<void, never, Scope.Scope> =>
  Jobs.start(
    { name: "video-work-folder", everyMillis: 3_600_000, failure: "VIDEO_WORK_FOLDER cannot be used" },
    Effect.flatMap(
      Clock.currentTimeMillis,
      (now) => Effect.tryPromise({ try: () => sweep(folder, now), catch: (cause) => cause })
    )
  )
