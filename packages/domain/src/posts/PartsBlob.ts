/**
 * The parts of a post (Parts.ts) as they are stored, cached and sent: the text of a JSON object. Code that carries a
 * blob never looks at its keys, so those of later versions pass through.
 *
 * A blob is never empty, its keys are sorted, and `jsonb` accepts it. So equal parts have equal blobs.
 */
import { Predicate, Result, Schema } from "effect"

/** Limits in bytes of UTF-8, and in levels of objects and arrays. Readers ignore a value that exceeds them. */
export const bytesMax = 16 * 1024
const depthMax = 16

export const PartsBlob = Schema.String.pipe(Schema.brand("PartsBlob"))
export type PartsBlob = typeof PartsBlob.Type

/** Changes of parts. A key replaces its whole value, and null removes it. Keys that are not named stay. */
export const Patch = Schema.JsonObject
export type Patch = typeof Patch.Type

const isRecord = (value: unknown): value is Record<string, unknown> =>
  Predicate.isObject(value) && !Array.isArray(value)

const isShallow = (value: unknown, levels: number): boolean =>
  typeof value !== "object" || value === null ||
  (levels > 0 && Object.values(value).every((inner) => isShallow(inner, levels - 1)))

/** `jsonb` refuses U+0000 and lone surrogates. One such text would fail a whole batch of posts. */
const storable = (text: string): string => text.replaceAll("\0", "").toWellFormed()

const canonical = (value: unknown): unknown => {
  if (typeof value === "string") return storable(value)
  if (Array.isArray(value)) return value.map(canonical)
  if (!isRecord(value)) return value
  const entries = Object.entries(value).map(([key, inner]) => [storable(key), canonical(inner)] as const)
  return Object.fromEntries(entries.toSorted(([a], [b]) => a < b ? -1 : a > b ? 1 : 0))
}

const encoder = new TextEncoder()

const encode = (record: Record<string, unknown>): Result.Result<PartsBlob | undefined, string> => {
  if (!isShallow(record, depthMax)) return Result.fail(`The optional content has more than ${depthMax} levels`)
  const text = JSON.stringify(canonical(Object.fromEntries(Object.entries(record).filter(([, one]) => one !== null))))
  if (encoder.encode(text).length > bytesMax) return Result.fail(`The optional content exceeds ${bytesMax} bytes`)
  return Result.succeed(text === "{}" ? undefined : PartsBlob.make(text))
}

/** Converts a stored JSON value. Undefined for null, and for anything else that is not an object within the limits. */
export const ofJson = (value: unknown): PartsBlob | undefined =>
  value !== null && isRecord(value) ? Result.getOrUndefined(encode(value)) : undefined

/** Like `ofJson`, for a text that another process sent. It may not even be JSON. */
export const parse = (text: string): PartsBlob | undefined =>
  ofJson(Result.getOrNull(Result.try((): unknown => JSON.parse(text))))

/** For messages whose blob is written to the database. A bad one then fails alone, and not with its batch. */
export const Checked = PartsBlob.check(Schema.makeFilter((text) => parse(text) === text || "expected a parts blob"))

export const toJson = (blob: PartsBlob | undefined): Schema.JsonObject => blob === undefined ? {} : JSON.parse(blob)

/** Applies a patch. The result is undefined if no key is left. Fails with a sentence if it exceeds a limit. */
export const patched = (blob: PartsBlob | undefined, patch: Patch): Result.Result<PartsBlob | undefined, string> =>
  encode({ ...toJson(blob), ...patch })

/** Adds the key `parts`. Without a blob it returns `owner` itself, so a plain post gets no key and no copy. */
export const attach = <A extends object>(owner: A, blob: PartsBlob | undefined): A & { readonly parts?: PartsBlob } =>
  blob === undefined ? owner : { ...owner, parts: blob }
