/** Parses JSON from clients, with limits, and without losing digits of large ids. */

/** Maximum depth of nested lists and objects. Code that reads a body may be recursive. */
const depthMax = 16

/** Maximum number of values in a body: twice the longest list that any route accepts. */
const valuesMax = 2_000

const quote = 0x22
const comma = 0x2c
const backslash = 0x5c
/** The only bit in which `[` and `{` differ, and `]` and `}`. */
const caseBit = 0x20
const opening = 0x7b
const closing = 0x7d

/** Returns the index of the closing quotation mark of the string that begins at `start`. */
const endOfString = (bytes: Uint8Array, start: number): number => {
  let at = start + 1
  while (at < bytes.length && bytes[at] !== quote) at += bytes[at] === backslash ? 2 : 1
  return at
}

/**
 * Whether a body respects {@link depthMax} and {@link valuesMax}. Runs before `JSON.parse`, so the bytes may be invalid
 * JSON.
 */
export const isBounded = (bytes: Uint8Array): boolean => {
  let depth = 0
  let values = 1
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at]!
    if (byte === quote) at = endOfString(bytes, at)
    else if (byte === comma) values++
    else if ((byte | caseBit) === opening) depth++
    else if ((byte | caseBit) === closing) depth--
    if (depth > depthMax || values > valuesMax) return false
  }
  return true
}

const integer = /^-?[0-9]+$/

/**
 * Only a text with this many digits in a row can contain an integer beyond 2^53. Other texts need no check of each
 * value.
 */
const manyDigits = /[0-9]{16}/

/**
 * Parses JSON without loss of digits. An integer beyond 2^53 becomes a string, since some clients send ids as numbers.
 * Throws `SyntaxError`.
 */
export const parseLossless = (text: string): unknown => {
  if (!manyDigits.test(text)) return JSON.parse(text)
  const value = JSON.parse(text, keepDigits)
  // An app's custom fields come back as they were sent, so a number in them must not become a string.
  const owners = ownersOfCustom(value)
  if (owners.length > 0) ownersOfCustom(JSON.parse(text)).forEach(({ custom }, i) => owners[i]!.custom = custom)
  return value
}

/** A body has custom fields at its top, or in each of many `statuses`. */
const ownersOfCustom = (body: { readonly statuses?: object | null } | null): Array<{ custom: unknown }> =>
  [body, ...typeof body?.statuses === "object" ? Object.values(body.statuses ?? {}) : []]
    .filter((owner) => typeof owner?.custom === "object")

const keepDigits = (_key: string, value: unknown, context?: { readonly source?: string }): unknown =>
  typeof value === "number" && !Number.isSafeInteger(value) && context?.source !== undefined &&
    integer.test(context.source)
    ? context.source
    : value
