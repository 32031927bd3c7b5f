/** Keeps backups in a folder. */
import * as Paths from "@rookery/config/internal/Paths"
import * as Disk from "@rookery/observe/internal/Disk"
import { makeFolder } from "@rookery/store/internal/media/MakeFolder"
import { Effect, Stream } from "effect"
import { existsSync } from "node:fs"
import { open, readdir, rename, rm, stat } from "node:fs/promises"
import { join } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import * as Source from "../Source.ts"
import type { File } from "./Names.ts"
import type { Place } from "./Place.ts"

const filesIn = async (folder: string): Promise<ReadonlyArray<File>> => {
  const files: Array<File> = []
  for (const name of existsSync(folder) ? await readdir(folder) : []) {
    // Another server may delete its own meanwhile.
    const found = await stat(join(folder, name)).catch(() => undefined)
    if (found?.isFile() === true) files.push({ name, size: found.size })
  }
  return files
}

/** Makes new names survive a loss of power. Some file systems cannot do that. */
const syncNames = async (folder: string): Promise<void> => {
  const handle = await open(folder, "r").catch(() => undefined)
  await handle?.sync().catch(() => {})
  await handle?.close()
}

/** Writes stop at the reserve of the disk, which may be that of the database. */
export const make = (folder: string, settings: Disk.Settings = {}): Place => {
  const attempt = <A>(run: () => Promise<A>, what = "written"): Effect.Effect<A, AdminError> =>
    Effect.tryPromise({
      try: run,
      catch: (cause) => new AdminError({ message: `${folder} cannot be ${what}: ${Paths.failureOf(folder, cause)}` })
    })
  const reserve: Disk.Settings = { ...settings, isAlwaysReserved: true }
  const requireRoom = (bytes: number) =>
    Effect.mapError(Disk.requireRoom(folder, bytes, reserve), ({ message }) => new AdminError({ message }))
  const draftOf = (name: string): string => `${name}.part`
  const remove = (name: string) => attempt(() => rm(join(folder, name), { force: true }))
  return {
    address: folder,
    list: attempt(() => filesIn(folder), "read"),
    write: (name, bytes) =>
      Effect.scoped(Effect.gen(function*() {
        const draft = join(folder, draftOf(name))
        yield* attempt(() => makeFolder(folder))
        // It has private posts and hashes of passwords.
        const file = yield* Effect.acquireRelease(
          attempt(() => open(draft, "ax", 0o600)),
          (file) => Effect.promise(() => file.close())
        )
        yield* Stream.runForEach(
          bytes,
          (chunk) => Effect.andThen(requireRoom(chunk.length), attempt(() => file.appendFile(chunk)))
        )
        yield* attempt(() => file.sync())
        yield* attempt(() => rename(draft, join(folder, name)))
        yield* attempt(() => syncNames(folder))
      })),
    abort: (name) => remove(draftOf(name)),
    source: ({ name }) => Source.ofFile(join(folder, name)),
    remove
  }
}
