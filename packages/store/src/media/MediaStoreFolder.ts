/** Stores pictures in a folder. The members of a cluster can share it on a network file system. */
import * as Media from "@rookery/domain/media/Media"
import * as Disk from "@rookery/observe/Disk"
import { Effect, Layer, Stream } from "effect"
import { createHash } from "node:crypto"
import { createReadStream } from "node:fs"
import { open, opendir, readdir, rename, rm, stat, writeFile } from "node:fs/promises"
import { dirname, join } from "node:path"
import { StoreError } from "../StoreError.ts"
import { makeFolder } from "./MakeFolder.ts"
import { type ByteRange, type ListedObject, type MediaObject, MediaStore, type Suffix } from "./MediaStore.ts"

/** Maximum number of files deleted at the same time. */
const removalsAtOnce = 8

const undefinedIfMissing = (cause: unknown): undefined => {
  if (cause instanceof Error && "code" in cause && cause.code === "ENOENT") return undefined
  throw cause
}

const attempt = <A>(operation: string, run: () => Promise<A>): Effect.Effect<A, StoreError> =>
  Effect.tryPromise({ try: run, catch: (cause) => new StoreError({ operation, cause }) })

/** Opens the file before it returns, so that the file can be read to its end even if it is deleted meanwhile. */
const read = async (path: string, wanted: ByteRange | Suffix | undefined): Promise<MediaObject | undefined> => {
  const file = await open(path).catch(undefinedIfMissing)
  if (file === undefined) return undefined
  const { size: total } = await file.stat()
  const range: ByteRange | undefined = wanted && "last" in wanted ? { start: Math.max(0, total - wanted.last) } : wanted
  const start = range === undefined || range.start >= total ? 0 : range.start
  const end = Math.min(total - 1, start === range?.start ? range.end ?? total - 1 : total - 1)
  return { total, start, end, bytes: file.createReadStream({ start, end: Math.max(0, end) }) }
}

type Pieces = Iterable<Uint8Array> | AsyncIterable<Uint8Array>

const hashOf = async (path: string): Promise<string> => {
  const hash = createHash("sha256")
  for await (const piece of piecesOf(path)) hash.update(piece)
  return hash.digest("hex")
}

/**
 * Writes to a temporary file first. The object appears under its name only when it is complete and on disk. An equal file
 * stays, as in a restore: a backup may have a hard link to it, and a new file would take its space a second time.
 */
const write = async (path: string, bytes: Pieces): Promise<void> => {
  await makeFolder(dirname(path))
  try {
    await writeFile(`${path}.part`, bytes, { flush: true })
  } catch (error) {
    await rm(`${path}.part`, { force: true })
    throw error
  }
  const existing = await hashOf(path).catch(() => undefined)
  if (existing !== undefined && existing === await hashOf(`${path}.part`)) await rm(`${path}.part`)
  else await rename(`${path}.part`, path)
}

/** Opens the file with the first read, so that nothing stays open if writing fails earlier. */
async function* piecesOf(path: string): AsyncGenerator<Uint8Array> {
  yield* createReadStream(path)
}

const remove = async (path: string): Promise<void> => {
  await rm(`${path}.part`, { force: true })
  await rm(path, { force: true })
}

async function* list(folder: string): AsyncGenerator<ListedObject> {
  for (const below of (await readdir(folder)).filter((name) => /^[0-9a-f]{2}$/.test(name)).sort()) {
    for await (const { name } of await opendir(join(folder, below))) {
      const key = `${below}/${name}`
      const file = Media.isKey(key) ? await stat(join(folder, key)).catch(undefinedIfMissing) : undefined
      if (file !== undefined) yield { key, size: file.size }
    }
  }
}

/** With `reserve`, writes stop there. That is for uploads: a restore and the copy of reported media must go on. */
export const make = (folder: string, reserve?: Disk.Settings): MediaStore["Service"] => {
  const within = (bytes: number, pieces: Pieces): Pieces =>
    reserve === undefined ? pieces : Disk.metered(folder, bytes, pieces, reserve)
  /** Only valid keys become paths. */
  const pathOf = (key: string): string | undefined => Media.isKey(key) ? join(folder, key) : undefined
  const demand = (key: string) => Effect.sync(() => {
    const path = pathOf(key)
    if (path === undefined) throw new Error("invalid object key")
    return path
  })
  return {
    put: (key, bytes) =>
      Effect.flatMap(
        demand(key),
        (path) => attempt("MediaStore.put", () => write(path, within(bytes.length, [bytes])))
      ),
    putFile: (key, from) =>
      Effect.flatMap(
        demand(key),
        (path) => attempt("MediaStore.put", async () => write(path, within((await stat(from)).size, piecesOf(from))))
      ),
    get: (key, range) => {
      const path = pathOf(key)
      return path === undefined ? Effect.succeed(undefined) : attempt("MediaStore.get", () => read(path, range))
    },
    list: Stream.suspend(() =>
      Stream.fromAsyncIterable(list(folder), (cause) => new StoreError({ operation: "MediaStore.list", cause }))
    ),
    remove: (keys) =>
      Effect.forEach(
        keys,
        (key) => Effect.flatMap(demand(key), (path) => attempt("MediaStore.remove", () => remove(path))),
        {
          concurrency: removalsAtOnce,
          discard: true
        }
      )
  }
}

/** Creates the folder if it is missing. Fails if that is impossible. */
export const layer = (folder: string): Layer.Layer<MediaStore, StoreError> =>
  Layer.effect(MediaStore, Effect.as(attempt("MediaStore.open", () => makeFolder(folder)), make(folder)))
