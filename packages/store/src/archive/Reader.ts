/**
 * Restores the texts of archived posts in rows that were read. Caches decompressed chunks, and loads each missing one
 * only once, even for concurrent readers. All chunks for one page come from one query.
 */
import * as Metrics from "@rookery/observe/Metrics"
import { Effect, type Exit } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { int8s } from "../db/Statement.ts"
import type { StoredMedia } from "../media/MediaRows.ts"
import { type ArchivedText, type Chunk, decode } from "./Chunk.ts"

/** Values of `posts.content`. The text is in the row, in the datacenter that owns the post, or in a chunk. */
export const textLocations = { inRow: 0, remote: 1, archived: 2 } as const

/** Select this column of `posts p` together with those of `PostTextRow`. */
export const chunkColumn = `CASE WHEN p.content = ${textLocations.archived} THEN past_chunk_of(p.id) END AS chunk`

/** A row whose text may be stored in another place. */
export interface PostTextRow {
  readonly id: bigint
  readonly content: number
  readonly chunk: bigint | null
  readonly text: string
  readonly spoiler: string
  readonly media?: StoredMedia
}

/** Size of the chunk cache in bytes of uncompressed JSON. The objects in memory take two to three times as much. */
const cachedBytesMax = 16 * 1024 * 1024

/**
 * Maximum number of reads of one row. If its text is not in the chunk, the post was probably restored meanwhile, so the
 * row is read again. After this many reads, the chunk must be damaged.
 */
const readsMax = 4

interface CachedChunk {
  readonly chunk: Chunk
  readonly bytes: number
}

type Fetched = Exit.Exit<ReadonlyMap<bigint, Chunk>, SqlError.SqlError>

interface Row {
  readonly id: bigint
  readonly codec: number
  readonly rawBytes: number
  readonly data: Uint8Array
}

/** Treats a damaged chunk as missing, so that pages with its posts still work. */
const decoded = (row: Row) =>
  Effect.tryPromise(() => decode(row.codec, row.data)).pipe(
    Effect.catch((error) =>
      Effect.as(Effect.logError(`Cannot read chunk ${row.id} of archived posts`, error), undefined)
    )
  )

export class ArchiveReader {
  readonly #sql: SqlClient.SqlClient
  /** In order of use, the latest last. */
  readonly #cached = new Map<bigint, CachedChunk>()
  readonly #pending = new Map<bigint, Promise<Fetched>>()
  #bytes = 0

  constructor(sql: SqlClient.SqlClient) {
    this.#sql = sql
  }

  clear(): void {
    this.#cached.clear()
    this.#bytes = 0
  }

  #store(id: bigint, chunk: Chunk, bytes: number): void {
    this.#cached.set(id, { chunk, bytes })
    this.#bytes += bytes
    for (const [oldest, { bytes: freed }] of this.#cached) {
      if (this.#bytes <= cachedBytesMax || oldest === id) return
      this.#cached.delete(oldest)
      this.#bytes -= freed
    }
  }

  #fetch(ids: ReadonlyArray<bigint>): Effect.Effect<ReadonlyMap<bigint, Chunk>, SqlError.SqlError> {
    const sql = this.#sql
    const read = sql<Row>`
      SELECT id, codec, raw_bytes AS "rawBytes", data FROM past_chunks WHERE id = ANY(${int8s(ids)})`
    return Effect.map(
      Effect.flatMap(read, Effect.forEach((row) => Effect.map(decoded(row), (chunk) => ({ ...row, chunk })))),
      (rows) => {
        const found = new Map<bigint, Chunk>()
        for (const { chunk, id, rawBytes } of rows) {
          if (chunk === undefined) continue
          this.#store(id, chunk, rawBytes)
          found.set(id, chunk)
        }
        Metrics.archiveChunkLoads.value += rows.length
        return found
      }
    )
  }

  /** Starts to load chunks outside the caller's transaction and fiber, since other callers may wait for them too. */
  #start(ids: ReadonlyArray<bigint>): void {
    if (ids.length === 0) return
    const fetched = Effect.runPromiseExit(this.#fetch(ids))
    for (const id of ids) this.#pending.set(id, fetched)
    void fetched.then(() => {
      for (const id of ids) this.#pending.delete(id)
    })
  }

  chunks(ids: ReadonlySet<bigint>): Effect.Effect<ReadonlyMap<bigint, Chunk>, SqlError.SqlError> {
    return Effect.suspend(() => {
      const found = new Map<bigint, Chunk>()
      for (const id of ids) {
        const cached = this.#cached.get(id)
        if (cached === undefined) continue
        this.#cached.delete(id)
        this.#cached.set(id, cached)
        found.set(id, cached.chunk)
      }
      Metrics.archiveChunkHits.value += found.size
      if (found.size === ids.size) return Effect.succeed(found)
      this.#start([...ids].filter((id) => !found.has(id) && !this.#pending.has(id)))
      const waited = new Set([...ids].flatMap((id) => this.#pending.get(id) ?? []))
      return Effect.map(
        Effect.forEach(waited, (one) => Effect.flatMap(Effect.promise(() => one), (exit) => exit)),
        (maps) => new Map([...found, ...maps.flatMap((map) => [...map])])
      )
    })
  }
}

const readers = new WeakMap<SqlClient.SqlClient, ArchiveReader>()

/** Returns the reader of this connection pool. */
export const readerOf = (sql: SqlClient.SqlClient): ArchiveReader => {
  const known = readers.get(sql)
  if (known !== undefined) return known
  const made = new ArchiveReader(sql)
  readers.set(sql, made)
  return made
}

/** Returns each row with its archived text, or undefined if the text is not archived. `read` reads rows again. */
export const withArchivedTexts = <R extends PostTextRow>(
  sql: SqlClient.SqlClient,
  first: ReadonlyArray<R>,
  read: (ids: ReadonlyArray<bigint>) => Effect.Effect<ReadonlyArray<R>, SqlError.SqlError>
): Effect.Effect<ReadonlyArray<readonly [row: R, packed: ArchivedText | undefined]>, SqlError.SqlError> => {
  if (first.every((row) => row.content !== textLocations.archived)) {
    return Effect.succeed(first.map((row) => [row, undefined]))
  }
  const reader = readerOf(sql)
  return Effect.gen(function*() {
    const done = new Map<bigint, readonly [R, ArchivedText | undefined]>()
    let rows = first
    for (let i = 0; i < readsMax && rows.length > 0; i++) {
      const chunks = yield* reader.chunks(new Set(rows.flatMap((row) => row.chunk ?? [])))
      const missing: Array<bigint> = []
      for (const row of rows) {
        const packed = row.chunk === null ? undefined : chunks.get(row.chunk)?.get(row.id)
        if (row.content === textLocations.archived && packed === undefined) missing.push(row.id)
        else done.set(row.id, [row, packed])
      }
      rows = missing.length === 0 ? [] : yield* read(missing)
    }
    if (rows.length > 0) yield* markLost(rows, done)
    return first.flatMap((row) => {
      const found = done.get(row.id)
      return found === undefined ? [] : [found]
    })
  })
}

/**
 * Shows posts with lost texts like remote posts without their text. So a damaged chunk does not break pages that
 * contain its posts.
 */
const markLost = <R extends PostTextRow>(
  rows: ReadonlyArray<R>,
  done: Map<bigint, readonly [R, ArchivedText | undefined]>
) => {
  for (const row of rows) done.set(row.id, [{ ...row, content: textLocations.remote, chunk: null }, undefined])
  Metrics.archiveLost.value += rows.length
  return Effect.logError(`${rows.length} archived posts have lost their text; the first is ${rows[0]!.id}`)
}

/** Returns the rows with their archived texts filled in. */
export const restoreTexts = <R extends PostTextRow>(
  sql: SqlClient.SqlClient,
  rows: ReadonlyArray<R>,
  read: (ids: ReadonlyArray<bigint>) => Effect.Effect<ReadonlyArray<R>, SqlError.SqlError>
): Effect.Effect<ReadonlyArray<R>, SqlError.SqlError> =>
  Effect.map(
    withArchivedTexts(sql, rows, read),
    (found) =>
      found.map(([row, packed]) =>
        packed === undefined
          ? row
          : { ...row, text: packed.text, spoiler: packed.spoiler, media: packed.media, content: textLocations.inRow }
      )
  )
