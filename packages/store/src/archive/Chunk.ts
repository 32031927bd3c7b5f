/**
 * Format of a chunk: the texts of some hundred posts, as JSON compressed with zstd. The JSON has one list for each
 * column, since similar values compress well together. Ids are differences to the previous one, in base 36.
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
  /** ISO 8601 with microseconds, as Postgres writes it in JSON. */
  readonly at: string
}

/**
 * What a chunk has of a post. Its current parts stay in the row: a runner of release 0.2 drops unknown columns when it
 * rewrites a chunk, and restores only these fields for an edit.
 */
export interface ArchivedText {
  readonly text: string
  readonly spoiler: string
  readonly media: StoredMedia
  readonly edits: ReadonlyArray<ArchivedEdit>
}

/** Posts by id, ascending. */
export type Chunk = ReadonlyMap<bigint, ArchivedText>

/** `ids` and `texts` have an entry for each post. The others are rare, so their keys are positions in these lists. */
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
    const place = columns.ids.push((id - before).toString(36)) - 1
    before = id
    columns.texts.push(post.text)
    if (post.spoiler !== "") spoilers[place] = post.spoiler
    if (post.media !== null) media[place] = post.media
    if (post.edits.length > 0) edits[place] = post.edits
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
  ids.forEach((difference, place) => {
    id = place === 0 && difference.startsWith("-") ? -parse36(difference.slice(1)) : id + parse36(difference)
    chunk.set(id, {
      text: texts[place]!,
      spoiler: spoilers[place] ?? "",
      media: media[place] ?? null,
      edits: edits[place] ?? []
    })
  })
  return chunk
}
