/** Reads tables from files of any size, plain or gzipped. The first bytes say which, not the file name. */
import * as Paths from "@rookery/config/Paths"
import { unicodeFormOf } from "@rookery/domain/tables/Encoding"
import type { Row } from "@rookery/domain/tables/Records"
import * as Table from "@rookery/domain/tables/Table"
import { Effect, Stream } from "effect"
import { createHash } from "node:crypto"
import { createReadStream, type Stats } from "node:fs"
import { stat } from "node:fs/promises"
import { pipeline } from "node:stream"
import { buffer } from "node:stream/consumers"
import { createGunzip } from "node:zlib"
import { AdminError } from "../AdminError.ts"

export interface TableFile {
  readonly path: string
  /** SHA-256 of the unpacked content. */
  readonly hash: string
  readonly encoding: string
  readonly version: string
  /** About how many it has, for a progress bar. */
  readonly lines?: number
}

/** Runs something that reads `path`. Fails with the reason. */
export const attempt = <A>(path: string, run: () => Promise<A>): Effect.Effect<A, AdminError> =>
  Effect.tryPromise({ try: run, catch: (cause) => cannotRead(path, cause) })

export const cannotRead = (path: string, cause: unknown): AdminError => {
  if (cause instanceof AdminError) return cause
  const isGzip = cause instanceof Error && "code" in cause && String(cause.code).startsWith("Z_")
  const advice = isGzip ? "; the gzip file is cut off or damaged" : ""
  return new AdminError({ message: `cannot read ${path}: ${Paths.failureOf(path, cause)}${advice}` })
}

/** Yields the unpacked content. */
export async function* chunksOf(path: string): AsyncGenerator<Buffer> {
  const start = await buffer(createReadStream(path, { end: 1 }))
  const stream = createReadStream(path)
  // `pipeline` passes errors from either end to the reader of the unpacked stream.
  yield* start[0] === 0x1f && start[1] === 0x8b ? pipeline(stream, createGunzip(), () => {}) : stream
}

const versionOf = ({ ino, mtimeMs, size }: Stats): string => `${ino} ${mtimeMs} ${size}`

/**
 * Reads the whole file once, to find its hash and its encoding. Ids and usernames are the same in all legacy encodings,
 * and labels are only compared with each other. So Windows-1252, which keeps all bytes apart, stands for all of them.
 */
export const open = async (path: string): Promise<TableFile> => {
  const found = await stat(path)
  if (found.isDirectory()) throw new Error("it is a folder, not a file")
  if (!found.isFile()) {
    throw new Error("it is a pipe or a device, which cannot be read twice; save its content as a file")
  }
  const hash = createHash("sha256")
  let decoder: InstanceType<typeof TextDecoder> | undefined
  let isUnicode = true
  let lines = 1
  const check = (chunk?: Buffer): void => {
    try {
      if (isUnicode) decoder?.decode(chunk, { stream: chunk !== undefined })
    } catch {
      if (decoder?.encoding !== "utf-8") throw new Error("its UTF-16 text is cut off or damaged")
      isUnicode = false
    }
  }
  for await (const chunk of chunksOf(path)) {
    decoder ??= new TextDecoder(unicodeFormOf(chunk), { fatal: true })
    hash.update(chunk)
    check(chunk)
    for (let at = chunk.indexOf(0x0a); at !== -1; at = chunk.indexOf(0x0a, at + 1)) lines++
  }
  check()
  const encoding = isUnicode ? decoder?.encoding ?? "utf-8" : "windows-1252"
  return { path, hash: hash.digest("hex"), encoding, version: versionOf(found), lines }
}

/**
 * The byte order mark of UTF-8, read as Windows-1252. It remains in a file to which text in a legacy encoding was
 * added.
 */
const STALE_MARK = /^ï»¿/

/** Yields the rows in parts. The first part has the start of the table: a thousand lines, or all of them. */
export async function* partsOf(file: TableFile, shape: Table.Shape): AsyncGenerator<Table.Table, void> {
  const decoder = new TextDecoder(file.encoding)
  const read = Table.makeReader(shape)
  const requireUnchanged = async (): Promise<void> => {
    if (versionOf(await stat(file.path)) !== file.version) throw new Error("it changed while it was read")
  }
  await requireUnchanged()
  for await (const chunk of chunksOf(file.path)) {
    const part = read(decoder.decode(chunk, { stream: true }).replace(STALE_MARK, ""), false)
    if (part !== undefined) yield part
  }
  await requireUnchanged()
  yield read(decoder.decode(), true)!
}

/** Returns the first part of {@link partsOf}. */
export const startOf = async (file: TableFile, shape: Table.Shape): Promise<Table.Table> => {
  const parts = partsOf(file, shape)
  const { value } = await parts.next()
  await parts.return()
  return value!
}

/**
 * Yields the results of `read` in batches of about `size`, never more than that. All results of one row are in the same
 * batch.
 */
export async function* batchesOf<A>(
  parts: AsyncIterable<Table.Table>,
  size: number,
  read: (row: Row) => ReadonlyArray<A>
): AsyncGenerator<ReadonlyArray<A>, void> {
  let batch: Array<A> = []
  for await (const { rows } of parts) {
    for (const row of rows) {
      const items = read(row)
      if (batch.length + items.length > size) {
        yield batch
        batch = []
      }
      batch.push(...items)
    }
  }
  if (batch.length > 0) yield batch
}

/** Works through batches that are read from `path`, one after the other. */
export const forEachBatch = <A, E, R>(
  path: string,
  batches: AsyncIterable<A>,
  use: (batch: A) => Effect.Effect<void, E, R>
): Effect.Effect<void, E | AdminError, R> =>
  Stream.runForEach(Stream.fromAsyncIterable(batches, (cause) => cannotRead(path, cause)), use)

/** Copies a cell that is kept for long. V8 would otherwise keep the whole part of the file from which it was cut. */
export const detached = (cell: string): string => structuredClone(cell)
