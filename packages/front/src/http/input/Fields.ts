/**
 * Parses the fields of forms and queries into objects. `id[]=1&id[]=2` makes a list and `source[privacy]=public` an
 * object, up to four levels deep. The objects have no prototype, so every name is an ordinary field.
 */

export type Fields = Record<string, unknown>

export const empty: Fields = Object.freeze(Object.create(null)) as Fields

const bracketed = /^([^[\]]+)((?:\[[^[\]]*\]){1,4})$/

const isObject = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value)

/** Takes all entries. The size of the headers bounds a query, and the readers of bodies count their fields. */
export const collect = (entries: Iterable<readonly [string, unknown]>): Fields => {
  const fields: Fields = Object.create(null)
  for (const [name, value] of entries) {
    const parts = bracketed.exec(name)
    if (parts === null) fields[name] = value
    else put(fields, parts[1]!, parts[2]!.slice(1, -1).split("]["), value)
  }
  return fields
}

const put = (fields: Fields, name: string, path: ReadonlyArray<string>, value: unknown): void => {
  const [key, ...rest] = path
  if (key === undefined) fields[name] = value
  else if (key === "") append(fields, name, rest, value)
  else {
    const inner = fields[name]
    const object: Fields = isObject(inner) ? inner : Object.create(null)
    fields[name] = object
    put(object, key, rest, value)
  }
}

/**
 * Adds a value to a list. `a[][x]=1&a[][y]=2&a[][x]=3` makes two objects: a key that the last object already has starts
 * a new one.
 */
const append = (fields: Fields, name: string, path: ReadonlyArray<string>, value: unknown): void => {
  const known = fields[name]
  const list: Array<unknown> = Array.isArray(known) ? known : []
  fields[name] = list
  const [key, ...rest] = path
  if (key === undefined) list.push(value)
  else {
    const last = list[list.length - 1]
    const object: Fields = isObject(last) && !(key in last) ? last : Object.create(null)
    if (object !== last) list.push(object)
    put(object, key, rest, value)
  }
}

export const ofQuery = (query: string): Fields => query === "" ? empty : collect(new URLSearchParams(query))

/** What JavaScript's `FormData` and `URLSearchParams` write for a missing value. masto.js sends these. */
export const placeholders: ReadonlyArray<unknown> = ["undefined", "null"]

/** Returns a copy without the fields that have one of `values`, at any depth. Lists keep their length. */
export const without = (fields: Fields, values: ReadonlyArray<unknown>): Fields => {
  const copyOf = (value: unknown): unknown =>
    Array.isArray(value) ? value.map(copyOf) : isObject(value) ? without(value, values) : value
  const kept: Fields = Object.create(null)
  for (const [name, value] of Object.entries(fields)) if (!values.includes(value)) kept[name] = copyOf(value)
  return kept
}

/** Replaces the values of the named fields, and the items of those that are lists, if `texts` has a replacement. */
export const replaced = (fields: Fields, names: ReadonlyArray<string>, texts: ReadonlyMap<unknown, string>): Fields => {
  const replace = (value: unknown): unknown => texts.get(value) ?? value
  const named = Object.entries(fields).filter(([name]) => names.includes(name))
  const changed = named.map(([name, value]) => [name, Array.isArray(value) ? value.map(replace) : replace(value)])
  return { ...fields, ...Object.fromEntries(changed) }
}

/** Returns the values of the named fields, and the items of those that are lists. For a check before any route's decoder. */
export const valuesOf = (fields: Fields, names: ReadonlyArray<string>): ReadonlyArray<unknown> =>
  names.flatMap((name) => fields[name] ?? [])

/** If both have a field, the body's value counts. */
export const merge = (query: Fields, body: Fields): Fields =>
  query === empty ? body : Object.assign(Object.create(null), query, body)
