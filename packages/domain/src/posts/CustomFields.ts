/**
 * The custom fields of a post or an account: a JSON object that the server returns and never interprets. It is stored as
 * a text, since `jsonb` would reorder its keys and refuse U+0000.
 */
import { Predicate, Result } from "effect"

/** In bytes of UTF-8, without white space between the values. */
export const bytesMax = 4096

/** Levels of objects and arrays. Code that reads a status may be recursive. */
const depthMax = 12

/** `JSON.parse` rounds larger numbers, here and in clients, so they could not come back unchanged. */
const isExact = (value: number): boolean => Math.abs(value) <= Number.MAX_SAFE_INTEGER

const problemOf = (value: unknown, levels: number): string | undefined => {
  if (typeof value === "number") return isExact(value) ? undefined : "has a number beyond 2^53; send it as a string"
  if (typeof value !== "object" || value === null) return undefined
  if (levels === 0) return `has more than ${depthMax} levels`
  return Object.values(value).map((inner) => problemOf(inner, levels - 1)).find(Predicate.isNotUndefined)
}

/** Returns the text to store for an object, or for its JSON. Fails with a sentence. */
export const textOf = (given: unknown): Result.Result<string, string> => {
  const value = typeof given === "string" ? Result.getOrNull(Result.try((): unknown => JSON.parse(given))) : given
  if (!Predicate.isObject(value) || Array.isArray(value)) return Result.fail("custom must be a JSON object")
  const problem = problemOf(value, depthMax)
  if (problem !== undefined) return Result.fail(`custom ${problem}`)
  const text = JSON.stringify(value)
  const bytes = new TextEncoder().encode(text).length
  return bytes > bytesMax ? Result.fail(`custom has ${bytes} bytes, and may have ${bytesMax}`) : Result.succeed(text)
}

/** Undefined for a text that is not JSON, so that the post can still be shown. */
export const valueOf = (text: string): Readonly<Record<string, unknown>> | undefined =>
  Result.getOrUndefined(Result.try(() => JSON.parse(text)))

/** Whether there is a field. A post with one needs no text. */
export const hasAny = (text: string | undefined): boolean => text !== undefined && text !== "{}"

const isRecord = (value: unknown): value is Record<string, unknown> =>
  Predicate.isObject(value) && !Array.isArray(value)

/** It uses a Map, since assigning the key `__proto__` to an object would lose it. */
const mergedValue = (target: unknown, patch: unknown): unknown => {
  if (!isRecord(patch)) return patch
  const entries = new Map(isRecord(target) ? Object.entries(target) : [])
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) entries.delete(key)
    else entries.set(key, mergedValue(entries.get(key), value))
  }
  return Object.fromEntries(entries)
}

/** Applies a JSON merge patch (RFC 7396). Both texts come from `textOf`. Fails with a sentence if the result is too large. */
export const merged = (text: string | undefined, patch: string): Result.Result<string, string> =>
  textOf(mergedValue(valueOf(text ?? "{}"), valueOf(patch)))
