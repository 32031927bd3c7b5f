/** Reads tables from files of any size, plain or gzipped. The first bytes say which, not the file name. */
import * as Paths from "@rookery/config/Paths"
import type { Row } from "@rookery/domain/tables/Records"
import * as Table from "@rookery/domain/tables/Table"
import * as Encoding from "@rookery/domain/text/Encoding"
import { Effect, Stream } from "effect"
import { createHash } from "node:crypto"
import { createReadStream, type Stats } from "node:fs"
import { stat } from "node:fs/promises"
import { pipeline } from "node:stream"
import { buffer } from "node:stream/consumers"
import { createGunzip } from "node:zlib"
import { AdminError } from "../AdminError.ts"
import * as BadText from "./BadText.ts"

export interface TableFile {
  readonly path: string
  /** SHA-256 of the unpacked content. */
  readonly hash: string
  /** The encoding that the user has named. */
  readonly encoding: string | undefined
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
async function* chunksOf(path: string): AsyncGenerator<Buffer> {
  const start = await buffer(createReadStream(path, { end: 1 }))
  const stream = createReadStream(path)
  // `pipeline` passes errors from either end to the reader of the unpacked stream.
  yield* start[0] === 0x1f && start[1] === 0x8b ? pipeline(stream, createGunzip(), () => {}) : stream
}

const versionOf = ({ ino, mtimeMs, size }: Stats): string => `${ino} ${mtimeMs} ${size}`

/** Reads the whole file once, to find its hash, and to refuse it before an import begins if it cannot be decoded. */
export const open = async (path: string, encoding?: string): Promise<TableFile> => {
  const found = await stat(path)
  if (found.isDirectory()) throw new Error("it is a folder, not a file")
  if (!found.isFile()) {
    throw new Error("it is a pipe or a device, which cannot be read twice; save its content as a file")
  }
  const hash = createHash("sha256")
  const decode = Encoding.makeDecoder(encoding)
  let lines = 1
  let goodBytes = 0
  try {
    for await (const chunk of chunksOf(path)) {
      hash.update(chunk)
      const text = decode(chunk, false)
      goodBytes += chunk.length
      for (let at = text.indexOf("\n"); at !== -1; at = text.indexOf("\n", at + 1)) lines++
    }
    decode(new Uint8Array(), true)
  } catch (cause) {
    if (!(cause instanceof Encoding.NotText)) throw cause
    throw new Error(await BadText.explain(cause, chunksOf(path), encoding, goodBytes), { cause })
  }
  return { path, hash: hash.digest("hex"), encoding, version: versionOf(found), lines }
}

/** Yields the text in parts. */
export async function* textOf({ encoding, path, version }: TableFile): AsyncGenerator<string, void> {
  const requireUnchanged = async (): Promise<void> => {
    if (versionOf(await stat(path)) !== version) throw new Error("it changed while it was read")
  }
  const decode = Encoding.makeDecoder(encoding)
  await requireUnchanged()
  for await (const chunk of chunksOf(path)) yield decode(chunk, false)
  await requireUnchanged()
  yield decode(new Uint8Array(), true)
}

/** Yields the rows in parts. The first part has the start of the table: a thousand lines, or all of them. */
export async function* partsOf(file: TableFile, shape: Table.Shape): AsyncGenerator<Table.Table, void> {
  const read = Table.makeReader(shape)
  for await (const text of textOf(file)) {
    const part = read(text, false)
    if (part !== undefined) yield part
  }
  yield read("", true)!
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
