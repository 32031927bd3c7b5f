/** Keeps backups in a folder. */
import * as Paths from "@rookery/config/Paths"
import * as Disk from "@rookery/observe/Disk"
import { makeFolder } from "@rookery/store/media/MakeFolder"
import { Effect, Stream } from "effect"
import { existsSync } from "node:fs"
import { open, readdir, rename, rm, rmdir, stat } from "node:fs/promises"
import { dirname, join } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import * as Source from "../Source.ts"
import type { Destination } from "./Destination.ts"
import type { File } from "./Names.ts"

const DRAFT = ".part"

/** Ignores a missing file: another server may be deleting old backups in the same folder. */
const ignoreMissing = (cause: NodeJS.ErrnoException): undefined => {
  if (cause.code !== "ENOENT") throw cause
  return undefined
}

/** Errors of `rmdir` for a folder that has files, or is a symbolic link or a mount point. */
const IN_USE: ReadonlyArray<string | undefined> = ["ENOTEMPTY", "EEXIST", "ENOTDIR", "EBUSY"]

const removeIfEmpty = (folder: string): Promise<void> =>
  rmdir(folder).catch((cause: NodeJS.ErrnoException) => IN_USE.includes(cause.code) ? undefined : ignoreMissing(cause))

const filesIn = async (folder: string): Promise<ReadonlyArray<File>> => {
  const files: Array<File> = []
  for (const name of existsSync(folder) ? await readdir(folder) : []) {
    // Rookery has not written an entry that `stat` fails for, such as a dangling link.
    const found = await stat(join(folder, name)).catch(() => undefined)
    if (found?.isFile() === true) files.push({ name, size: found.size })
  }
  return files
}

/** Lists the files in `folder` recursively, with paths relative to `root`. */
async function* pathsBelow(root: string, folder: string): AsyncGenerator<string> {
  for (const entry of await readdir(join(root, folder), { withFileTypes: true }).catch(ignoreMissing) ?? []) {
    if (entry.isDirectory()) yield* pathsBelow(root, `${folder}/${entry.name}`)
    else yield `${folder}/${entry.name}`
  }
}

/** Syncs a folder, so that renames survive a power loss. Errors are ignored, since some file systems lack support. */
const syncFolder = async (folder: string): Promise<void> => {
  const handle = await open(folder, "r").catch(() => undefined)
  await handle?.sync().catch(() => {})
  await handle?.close()
}

/** Writes fail when free space falls to the reserve, since the database may be on the same disk. */
export const make = (folder: string, settings: Disk.Settings = {}): Destination => {
  const cannotBe = (what: string) => (cause: unknown) =>
    new AdminError({ message: `${folder} cannot be ${what}: ${Paths.failureOf(folder, cause)}` })
  const attempt = <A>(run: () => Promise<A>, what = "written"): Effect.Effect<A, AdminError> =>
    Effect.tryPromise({ try: run, catch: cannotBe(what) })
  const requireRoom = (bytes: number) =>
    Effect.mapError(Disk.requireRoom(folder, bytes, settings), ({ message }) => new AdminError({ message }))
  const draftOf = (name: string): string => name + DRAFT
  const remove = (name: string) =>
    attempt(async () => {
      await rm(join(folder, name), { force: true })
      // As in a bucket, no empty folders remain.
      for (let parent = dirname(name); parent !== "."; parent = dirname(parent)) {
        await removeIfEmpty(join(folder, parent))
      }
    })
  const below = (name: string) =>
    Stream.suspend(() => Stream.fromAsyncIterable(pathsBelow(folder, name), cannotBe("read")))
  return {
    address: folder,
    list: attempt(() => filesIn(folder), "read"),
    listBelow: (name) =>
      Stream.mapEffect(
        below(name),
        (path) =>
          attempt(
            async () => ({ name: path, size: (await stat(join(folder, path)).catch(ignoreMissing))?.size ?? 0 }),
            "read"
          )
      ),
    write: (name, bytes) =>
      Effect.scoped(Effect.gen(function*() {
        const draft = join(folder, draftOf(name))
        yield* attempt(() => makeFolder(dirname(draft)))
        // Mode 0600: a backup has private posts and password hashes.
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
        yield* attempt(() => syncFolder(dirname(draft)))
      })),
    // The folder stays, for concurrent writes.
    abort: (name) => attempt(() => rm(join(folder, draftOf(name)), { force: true })),
    abortBelow: (name) => Stream.runForEach(Stream.filter(below(name), (path) => path.endsWith(DRAFT)), remove),
    source: ({ name }) => Source.ofFile(join(folder, name)),
    remove
  }
}
