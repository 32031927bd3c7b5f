/**
 * Format of a chunk: the texts of some hundred posts, as JSON compressed with zstd. The JSON has one list for each
 * column, since similar values compress well together. Ids are differences to the previous id, in base 36.
 */
import { promisify } from "node:util"
import { constants, zstdCompress, zstdDecompress } from "node:zlib"
import type { StoredMedia } from "../media/MediaRows.ts"

/** An earlier version of a post, as in `post_edits`. */
export interface ArchivedEdit {
  readonly version: number
  readonly text: string
  readonly spoiler: string
  readonly sensitive: boolean
  readonly media: StoredMedia
  /** Options of the poll. Missing in chunks of older versions. */
  readonly poll?: ReadonlyArray<string> | null
  /** As in the column. Missing in chunks of older versions. */
  readonly parts?: unknown
  /** ISO 8601 with microseconds, as in Postgres' JSON. */
  readonly at: string
}

/** The archived fields of a post. The post's current parts stay in the row. */
export interface ArchivedText {
  readonly text: string
  readonly spoiler: string
  readonly media: StoredMedia
  readonly edits: ReadonlyArray<ArchivedEdit>
}

/** Posts by id, ascending. */
export type Chunk = ReadonlyMap<bigint, ArchivedText>

/** `ids` and `texts` have an entry for each post. The other columns are sparse, and keyed by the position in `ids`. */
interface Columns {
  readonly ids: ReadonlyArray<string>
  readonly texts: ReadonlyArray<string>
  readonly spoilers: Record<number, string>
  readonly media: Record<number, NonNullable<StoredMedia>>
  readonly edits: Record<number, ReadonlyArray<ArchivedEdit>>
}

/** Values of `past_chunks.codec`. */
export const codecs = { zstd: 1 } as const

/**
 * Compression level. Chunks are written once and read often, and 19 is the highest level that needs no extra memory to
 * read.
 */
const level = 19

/** Limit for decompression, so that a damaged chunk cannot fill the memory. Real chunks are far smaller. */
const rawBytesMax = 64 * 1024 * 1024

const compress = promisify(zstdCompress)
const decompress = promisify(zstdDecompress)

const columnsOf = (chunk: Chunk): Columns => {
  const columns = { ids: Array<string>(), texts: Array<string>(), spoilers: {}, media: {}, edits: {} } satisfies Columns
  const { edits, media, spoilers }: Columns = columns
  let before = 0n
  for (const [id, post] of chunk) {
    const position = columns.ids.push((id - before).toString(36)) - 1
    before = id
    columns.texts.push(post.text)
    if (post.spoiler !== "") spoilers[position] = post.spoiler
    if (post.media !== null) media[position] = post.media
    if (post.edits.length > 0) edits[position] = post.edits
  }
  return columns
}

/** Parses the output of `toString(36)`. `Number.parseInt` would lose precision for 64-bit values. */
const parse36 = (text: string): bigint => {
  let value = 0n
  for (const digit of text) value = value * 36n + BigInt(Number.parseInt(digit, 36))
  return value
}

export interface Encoded {
  readonly data: Uint8Array
  readonly rawBytes: number
}

export const encode = async (chunk: Chunk): Promise<Encoded> => {
  const raw = Buffer.from(JSON.stringify(columnsOf(chunk)))
  const data = await compress(raw, { params: { [constants.ZSTD_c_compressionLevel]: level } })
  return { data, rawBytes: raw.length }
}

/** Rejects damaged data and unknown codecs. */
export const decode = async (codec: number, data: Uint8Array): Promise<Chunk> => {
  if (codec !== codecs.zstd) throw new Error(`a chunk of archived posts has the unknown codec ${codec}`)
  const raw = await decompress(data, { maxOutputLength: rawBytesMax })
  const { edits, ids, media, spoilers, texts }: Columns = JSON.parse(raw.toString())
  const chunk = new Map<bigint, ArchivedText>()
  let id = 0n
  ids.forEach((difference, position) => {
    id = position === 0 && difference.startsWith("-") ? -parse36(difference.slice(1)) : id + parse36(difference)
    chunk.set(id, {
      text: texts[position]!,
      spoiler: spoilers[position] ?? "",
      media: media[position] ?? null,
      edits: edits[position] ?? []
    })
  })
  return chunk
}
