/** Reads a file of JSON Lines of any size, plain or gzipped, in UTF-8 or UTF-16. */
import { Predicate, Result } from "effect"
import { isUtf8 } from "node:buffer"
import { chunksOf, type TableFile } from "../tables/TableFile.ts"
import type { Given } from "./Records.ts"

/** Longer lines are not kept, so that they do not fill the memory. */
const BYTES_MAX = 1024 * 1024
const NEWLINE = 0x0a

/** Keeps bytes that are not UTF-8, so that only their lines are bad. */
async function* bytesOf({ encoding, path }: TableFile): AsyncGenerator<Buffer> {
  const decoder = encoding.startsWith("utf-16") ? new TextDecoder(encoding) : undefined
  for await (const chunk of chunksOf(path)) {
    yield decoder === undefined ? chunk : Buffer.from(decoder.decode(chunk, { stream: true }))
  }
  yield Buffer.of(NEWLINE)
}

const isRounded = (value: unknown): boolean => typeof value === "number" && Math.abs(value) > Number.MAX_SAFE_INTEGER

const withDigits = (_: string, value: unknown, context?: { readonly source: string }): unknown =>
  isRounded(value) && /^-?\d{1,200}$/.test(context!.source) ? BigInt(context!.source) : value

/** A field whose value is a whole number beyond 2^53 becomes a bigint. Only such lines pay for the slower parsing. */
const parseExactly = (text: string): unknown => {
  const value: unknown = JSON.parse(text)
  const rounded = Predicate.isObject(value) ? Object.keys(value).filter((key) => isRounded(value[key])) : []
  if (rounded.length === 0) return value
  const exact = JSON.parse(text, withDigits) as Record<string, unknown>
  return { ...value as object, ...Object.fromEntries(rounded.map((key) => [key, exact[key]])) }
}

const adviceFor = (text: string): string | undefined => {
  if (text.includes("\r")) return "lines must end with a line feed, not with a carriage return alone"
  return text.startsWith("[") || text.endsWith(",")
    ? "write one object on each line, without an array or commas"
    : undefined
}

/** Undefined for an empty line. */
const parse = (bytes: Buffer): Given["value"] | undefined => {
  if (bytes.length > BYTES_MAX) return Result.fail("it has more than 1 MB; each object needs a line of its own")
  if (!isUtf8(bytes)) return Result.fail("it is not UTF-8")
  // This also removes a byte order mark, which joined files have in the middle.
  const text = bytes.toString("utf8").trim()
  return text === "" ? undefined : Result.try({
    try: () => parseExactly(text),
    catch: (error) => `it is not JSON, or not a whole object (${adviceFor(text) ?? (error as SyntaxError).message})`
  })
}

/** Yields the lines that are not empty, in batches of `size`, or fewer if they are long. */
export async function* batchesOf(file: TableFile, size: number): AsyncGenerator<ReadonlyArray<Given>> {
  let batch: Array<Given> = []
  let batchBytes = 0
  let line = 0
  let rest: Buffer = Buffer.alloc(0)
  for await (const chunk of bytesOf(file)) {
    const bytes = Buffer.concat([rest, chunk])
    let from = 0
    for (let end = bytes.indexOf(NEWLINE); end !== -1; from = end + 1, end = bytes.indexOf(NEWLINE, from)) {
      const value = parse(bytes.subarray(from, end))
      line++
      if (value !== undefined) batch.push({ line, value })
      batchBytes += end - from
      if (batch.length < size && batchBytes < BYTES_MAX) continue
      yield batch
      batch = []
      batchBytes = 0
    }
    rest = bytes.subarray(from, from + BYTES_MAX + 1)
  }
  yield batch
}
