/**
 * The file of a backup: lines of text, compressed with Zstandard. Each line has a kind, a name and data, separated by
 * tabs.
 *
 *     rookery-backup  1       the header as JSON
 *     rows            TABLE   a batch of rows as JSON
 *     picture         KEY     the object in base64
 *     piece           KEY     a part of any other file in base64; the last piece is empty
 *     pooled          KEY     name, size and hash of the object in the pool that the header names
 *     end             sha256  the hash of all lines before
 *
 * A file with pieces has the format 2, and a file with a pool the format 3, so that earlier versions report a newer
 * format instead of damage. A last piece with a fourth field `void` cancels the earlier pieces of that key. Earlier
 * versions ignore that field.
 */
import * as NodeStream from "@effect/platform-node/NodeStream"
import * as Paths from "@rookery/config/Paths"
import * as Media from "@rookery/domain/media/Media"
import { reasonOf } from "@rookery/observe/ReasonOf"
import type { Dump } from "@rookery/store/backup/Dump"
import { Layout, type Rows } from "@rookery/store/backup/Layout"
import { Effect, Fiber, Schema, Stream } from "effect"
import { createHash } from "node:crypto"
import { PassThrough, Readable } from "node:stream"
import { createZstdCompress, createZstdDecompress } from "node:zlib"
import { AdminError } from "../admin/AdminError.ts"
import { FILES_AT_ONCE, type MediaEntry } from "./media/MediaEntries.ts"
import * as PooledFiles from "./pool/PooledFiles.ts"
import * as PoolNames from "./pool/PoolNames.ts"
import * as Manifest from "./site/Manifest.ts"
import * as Source from "./Source.ts"

const MAGIC = "rookery-backup"
const FORMAT = "1"
const FORMAT_WITH_PIECES = "2"
const FORMAT_WITH_POOL = "3"
const VOID = "void"
/** Most lines have about 1 MB. The limit keeps a damaged file from filling the memory. */
const LINE_BYTES_MAX = 256 * 2 ** 20
const { CHUNK_BYTES } = Source

type OnProgress = (share: number) => void

const Header = Schema.Struct({
  createdAt: Schema.String,
  hasPictures: Schema.Boolean,
  layout: Layout,
  /** Ids of the keys that encrypt the secrets in the rows, if any. */
  keys: Schema.optionalKey(Schema.Array(Schema.String)),
  cell: Schema.optionalKey(Manifest.Cell),
  /** Present if the server is a staging copy (store/backup/Copy.ts). */
  isCopy: Schema.optionalKey(Schema.Literal(true)),
  /** The name of the media pool, a folder beside the backup. */
  pool: Schema.optionalKey(Schema.String.check(Schema.makeFilter(PoolNames.isPool)))
})
export type Header = typeof Header.Type

export const headerOf = ({ isCopy, keys, layout }: Dump, hasPictures: boolean): Header => ({
  createdAt: new Date().toISOString(),
  hasPictures,
  layout,
  ...keys.length > 0 && { keys },
  ...isCopy && { isCopy }
})

export type Entry =
  | { readonly kind: "header"; readonly header: Header; readonly hasPieces?: boolean }
  | { readonly kind: "rows" } & Rows
  | MediaEntry

/** A line as stored. {@link read} replaces each `pooled` line with the content from the pool. */
export type Line = Entry | PooledFiles.Pooled

const fieldsOf = (entry: Line): ReadonlyArray<string> => {
  switch (entry.kind) {
    case "header": {
      const { hasPieces, header } = entry
      const format = header.pool !== undefined ? FORMAT_WITH_POOL : hasPieces === true ? FORMAT_WITH_PIECES : FORMAT
      return [MAGIC, format, JSON.stringify(header)]
    }
    case "rows":
      return [entry.kind, entry.table, entry.json]
    case "picture":
    case "piece":
      return [entry.kind, entry.key, entry.bytes.toString("base64"), ...entry.isVoid === true ? [VOID] : []]
    case "pooled":
      return [entry.kind, entry.key, `${entry.name} ${entry.size} ${entry.sha256}`]
  }
}

const lineOf = (fields: ReadonlyArray<string>): Buffer => Buffer.from(`${fields.join("\t")}\n`)

/** Returns the bytes of a file with these entries. The header must be the first. */
export const encode = <E, R>(entries: Stream.Stream<Line, E, R>): Stream.Stream<Uint8Array, E | AdminError, R> =>
  Stream.suspend(() => {
    const hash = createHash("sha256")
    return entries.pipe(
      Stream.map((entry) => lineOf(fieldsOf(entry))),
      Stream.tap((line) => Effect.sync(() => hash.update(line))),
      Stream.concat(Stream.sync(() => lineOf(["end", "sha256", hash.digest("hex")]))),
      NodeStream.pipeThroughDuplex({
        evaluate: () => createZstdCompress({ chunkSize: CHUNK_BYTES }),
        onError: (cause) => new AdminError({ message: `the backup cannot be compressed: ${reasonOf(cause)}` })
      })
    )
  })

/** Yields each complete line with its line break. */
async function* linesOf(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let parts: Array<Buffer> = []
  let bytes = 0
  for await (let chunk of chunks) {
    for (let end = chunk.indexOf("\n"); end !== -1; end = chunk.indexOf("\n")) {
      yield Buffer.concat([...parts, chunk.subarray(0, end + 1)])
      chunk = chunk.subarray(end + 1)
      parts = []
      bytes = 0
    }
    parts.push(chunk)
    bytes += chunk.length
    if (bytes > LINE_BYTES_MAX) throw new Error("a line is too long")
  }
}

const decodeHeader = Schema.decodeSync(Schema.fromJsonString(Header))
const pooledData = /^[0-9a-f]{32} [0-9]{1,15} [0-9a-f]{64}$/

async function* entriesOf(lines: AsyncIterable<Buffer>): AsyncGenerator<Line> {
  const hash = createHash("sha256")
  let header: Header | undefined
  for await (const line of lines) {
    const [kind, name = "", data = "", flag] = line.toString("utf8", 0, line.length - 1).split("\t", 4)
    if (header === undefined) {
      if (kind !== MAGIC) throw new Error("it has no header")
      if (![FORMAT, FORMAT_WITH_PIECES, FORMAT_WITH_POOL].includes(name)) {
        throw new AdminError({ message: "a newer Rookery wrote this backup: restore it with that version" })
      }
      header = decodeHeader(data)
      yield { kind: "header", header }
    } else if (kind === "rows" && header.layout.tables.some((table) => table.name === name)) {
      yield { kind, table: name, json: data }
    } else if ((kind === "picture" || kind === "piece") && Media.isKey(name)) {
      yield { kind, key: name, bytes: Buffer.from(data, "base64"), ...flag === VOID && { isVoid: true } }
    } else if (kind === "pooled" && header.pool !== undefined && Media.isKey(name) && pooledData.test(data)) {
      const [inPool, size, sha256] = data.split(" ")
      yield { kind, key: name, name: inPool!, size: Number(size), sha256: sha256! }
    } else if (kind === "end" && data === hash.digest("hex")) return
    else throw new Error(kind === "end" ? "its checksum is wrong" : "it has an invalid line")
    hash.update(line)
  }
  throw new Error("its end is missing")
}

async function* decompressed({ name, open }: Source.Source, onProgress: OnProgress): AsyncGenerator<Buffer> {
  const { all, start } = await Source.startOf(open(onProgress))
  if (Source.isEncrypted(start)) {
    await all.return()
    throw new AdminError({ message: `${name} is encrypted: add --identity with the file of its private key` })
  }
  const input = Readable.from(all, { objectMode: false })
  const plain = input.pipe(createZstdDecompress({ chunkSize: CHUNK_BYTES }))
  input.once("error", (error) => plain.destroy(error))
  try {
    yield* plain
  } finally {
    input.destroy()
  }
}

/** The backup's own file is corrupt, so an earlier backup may still be usable. */
export class Damaged extends AdminError {}

const readLines = (source: Source.Source, onProgress: OnProgress): Stream.Stream<Line, AdminError> =>
  Stream.suspend(() =>
    Stream.fromAsyncIterable(entriesOf(linesOf(decompressed(source, onProgress))), (cause) => {
      if (cause instanceof AdminError) return cause
      return cause instanceof Error && "syscall" in cause
        ? new AdminError({ message: `${source.name} cannot be read: ${Paths.failureOf(source.name, cause)}` })
        : new Damaged({ message: `${source.name} is damaged, or is not a backup of Rookery: ${reasonOf(cause)}` })
    })
  )

/**
 * Reads the entries of a backup, including the media from the pool. For a damaged backup the stream fails, possibly
 * only after the last entry.
 */
export const read = (from: string | Source.Source, onProgress: OnProgress): Stream.Stream<Entry, AdminError> =>
  Stream.unwrap(Effect.gen(function*() {
    const source = typeof from === "string" ? Source.ofFile(from) : from
    const pooled = yield* PooledFiles.makeReader(source)
    let pool = ""
    const expand = (line: Line): Effect.Effect<Stream.Stream<Entry, AdminError>, AdminError> => {
      if (line.kind === "header") pool = line.header.pool ?? ""
      return line.kind === "pooled" ? pooled.entriesOf(pool, line) : Effect.succeed(Stream.succeed(line))
    }
    return readLines(source, onProgress).pipe(
      Stream.mapEffect(expand, { concurrency: FILES_AT_ONCE }),
      Stream.flatten,
      Stream.onEnd(pooled.finish)
    )
  }))

/** Reads the whole file and verifies the checksum. Returns the header. */
export const check = (path: string, onProgress: OnProgress): Effect.Effect<Header, AdminError> =>
  read(path, onProgress).pipe(
    Stream.filter((entry) => entry.kind === "header"),
    Stream.runCollect,
    Effect.map(([first]) => first!.header)
  )

/**
 * Passes the bytes of a new backup through, parses a copy as a restore would, and fails if the copy is invalid. This
 * check must precede encryption, since the server has no private key.
 */
export const checking = <E, R>(bytes: Stream.Stream<Uint8Array, E, R>): Stream.Stream<Uint8Array, E | AdminError, R> =>
  Stream.unwrap(Effect.gen(function*() {
    const copy = yield* Effect.acquireRelease(
      Effect.sync(() => new PassThrough()),
      (copy) => Effect.sync(() => copy.destroy())
    )
    const reader = yield* Effect.forkDetach(
      Stream.runDrain(readLines({ name: "the new backup", open: () => copy }, () => {}))
    )
    const written = (chunk: Uint8Array) =>
      Effect.callback<void>((resume) => void copy.write(chunk, () => resume(Effect.void)))
    return bytes.pipe(
      Stream.tap((chunk) => Effect.raceFirst(Fiber.join(reader), written(chunk))),
      Stream.onEnd(Effect.andThen(Effect.sync(() => copy.end()), Fiber.join(reader)))
    )
  }))
