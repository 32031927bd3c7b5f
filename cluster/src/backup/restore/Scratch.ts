/** The temporary folder of a rehearsal. The folder has all data of a backup, and must not outlive the command (I22). */
import type { Configuration } from "@rookery/config/Load"
import * as Paths from "@rookery/config/Paths"
import * as Disk from "@rookery/observe/Disk"
import { makeFolder } from "@rookery/store/media/MakeFolder"
import { Clock, Effect, Schedule } from "effect"
import { existsSync } from "node:fs"
import { mkdir, rm, stat, utimes } from "node:fs/promises"
import { join, resolve } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import { lockFolder, recover } from "../../servers/PostgresFolder.ts"

/**
 * A rehearsal touches the folder every minute as a heartbeat. A process id would not work, since a server in a sandbox
 * or a container cannot see the rehearsal's process.
 */
const ABANDONED_MS = 3_600_000

const scratchFolderIn = (parent: string): string => resolve(parent, "rookery-rehearsal")

const dataIn = (folder: string): string => join(folder, "data")

const remove = async (folder: string): Promise<void> => {
  await recover(join(dataIn(folder), "postgres"))
  await rm(dataIn(folder), { recursive: true, force: true, maxRetries: 10 })
}

/** Returns an empty data folder, which is deleted when the scope closes. Fails while another rehearsal uses `parent`. */
export const make = Effect.fnUntraced(function*(parent: string) {
  const folder = scratchFolderIn(parent)
  const attempt = <A>(run: () => Promise<A>) =>
    Effect.tryPromise({
      try: run,
      catch: (cause) =>
        new AdminError({
          message: `${folder} cannot be used: ${Paths.failureOf(folder, cause)}. Choose another with --in`
        })
    })
  yield* Effect.acquireRelease(
    attempt(() => makeFolder(folder).then(() => lockFolder(folder))),
    (unlock) => Effect.promise(() => remove(folder).then(() => rm(folder, { recursive: true })).then(unlock))
  )
  yield* attempt(() => remove(folder).then(() => mkdir(dataIn(folder), 0o700)))
  const touch = attempt(() => utimes(folder, new Date(), new Date()))
  yield* Effect.forkScoped(Effect.repeat(Effect.ignore(touch, { log: "Warn" }), Schedule.spaced("1 minute")))
  return dataIn(folder)
})

/** Fails once free space falls to the reserve, since the live database may be on the same disk. */
export const failAtDiskReserve = (
  folder: string,
  { diskReserveMegabytes }: Configuration
): Effect.Effect<never, AdminError> =>
  Disk.requireRoom(folder, 0, { diskReserveMegabytes }).pipe(
    Effect.repeat(Schedule.spaced("200 millis")),
    Effect.mapError(({ message }) => new AdminError({ message: `${message}. Choose another disk with --in` })),
    Effect.andThen(Effect.never)
  )

/** Deletes what a killed rehearsal has left. */
export const removeAbandoned = Effect.fnUntraced(function*(parent: string) {
  const folder = scratchFolderIn(parent)
  if (!existsSync(folder)) return
  const now = yield* Clock.currentTimeMillis
  yield* Effect.tryPromise(async () => {
    if (Math.abs(now - (await stat(folder)).mtimeMs) > ABANDONED_MS) await rm(folder, { recursive: true })
  })
}, Effect.catch(({ cause }) => Effect.logWarning("the folder of a rehearsal could not be deleted", cause)))
