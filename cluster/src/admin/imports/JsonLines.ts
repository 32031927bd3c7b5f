/** Reads a file of JSON Lines of any size, plain or gzipped. */
import { Predicate, Result } from "effect"
import { type TableFile, textOf } from "../tables/TableFile.ts"
import type { Given } from "./Records.ts"

/** Longer lines are not kept, so that they do not fill the memory. */
const BYTES_MAX = 1024 * 1024

/** The last line may lack its end. */
async function* withFinalBreak(file: TableFile): AsyncGenerator<string> {
  yield* textOf(file)
  yield "\n"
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
const parse = (line: string): Given["value"] | undefined => {
  if (Buffer.byteLength(line) > BYTES_MAX) {
    return Result.fail("it has more than 1 MB; each object needs a line of its own")
  }
  // This also removes a byte order mark, which joined files have in the middle.
  const text = line.trim()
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
  let rest = ""
  for await (const part of withFinalBreak(file)) {
    const texts = (rest + part).split("\n")
    rest = texts.pop()!.slice(0, BYTES_MAX + 1)
    for (const text of texts) {
      const value = parse(text)
      line++
      if (value !== undefined) batch.push({ line, value })
      batchBytes += Buffer.byteLength(text)
      if (batch.length < size && batchBytes < BYTES_MAX) continue
      yield batch
      batch = []
      batchBytes = 0
    }
  }
  yield batch
}
