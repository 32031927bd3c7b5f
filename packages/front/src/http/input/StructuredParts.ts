/**
 * Objects and lists in multipart bodies, as generated clients send them: an object as a part with JSON, and a list as
 * one part for each item, all without brackets in their names.
 */
import { Result } from "effect"
import * as Fields from "./Fields.ts"
import * as Json from "./Json.ts"

/** The fields of routes with files that hold more than a plain value. */
export const kinds: ReadonlyMap<string, "array" | "object"> = new Map([
  ["attribution_domains", "array"],
  ["custom", "object"],
  ["fields_attributes", "array"],
  ["source", "object"]
])

/** Some clients give a part with JSON a file name. */
export const isFile = (name = "", type?: string, fileName?: string): boolean =>
  !kinds.has(name) && (type === "application/octet-stream" || fileName !== undefined)

/** A text that is no JSON stays as it is, for the route to judge. */
const valueOf = (text: string): unknown =>
  (text.startsWith("{") || text.startsWith("[")) && Json.isBounded(Buffer.from(text))
    ? Result.getOrElse(Result.try((): unknown => JSON.parse(text)), () => text)
    : text

/** What clients send in place of a whole list that is missing or empty (`Input.decoder`). */
const noItem = ["", ...Fields.placeholders]

export const fieldsOf = (parts: ReadonlyArray<readonly [string, string]>): Fields.Fields =>
  Fields.collect(parts.map(([name, text]) => {
    const value = kinds.has(name) ? valueOf(text) : text
    const isItem = kinds.get(name) === "array" && !Array.isArray(value) && !noItem.includes(text)
    return [isItem ? `${name}[]` : name, value]
  }))
