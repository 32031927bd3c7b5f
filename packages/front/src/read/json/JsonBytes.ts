/**
 * Writes JSON piece by piece into reused memory and copies it once at the end. Posts are rendered thousands of times a
 * second, so this saves the garbage collector many strings. It writes one text at a time, from `begin` to `finish`,
 * within one turn of the event loop.
 */
import * as Slots from "./Slots.ts"

/** Reused memory, large enough for nearly every text. A larger text gets its own memory. */
const scratch = Buffer.allocUnsafeSlow(64 * 1024)

let out = scratch
let at = 0
let slots = ""

/** Starts a new text and discards an unfinished one. */
export const begin = (): void => {
  out = scratch
  at = 0
  slots = ""
}

const reserve = (bytes: number): void => {
  if (at + bytes <= out.length) return
  const larger = Buffer.allocUnsafeSlow(2 * (at + bytes))
  out.copy(larger, 0, 0, at)
  out = larger
}

/** Writes prepared JSON. */
export const bytes = (json: Uint8Array): void => {
  reserve(json.length)
  out.set(json, at)
  at += json.length
}

/** Writes a few ASCII characters of JSON. For these, the loop is cheaper than a call of native code. */
export const ascii = (json: string): void => {
  reserve(json.length)
  for (let i = 0; i < json.length; i++) out[at + i] = json.charCodeAt(i)
  at += json.length
}

export const json = (text: string): void => {
  reserve(text.length * 3)
  at += out.write(text, at)
}

/** Strings up to this length are written with {@link ascii}, if nothing needs escaping. */
const shortMax = 24

const isPlain = (text: string): boolean => {
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code < 0x20 || code > 0x7e || code === 0x22 || code === 0x5c) return false
  }
  return true
}

/** Writes the content of a JSON string, without its quotes. */
export const inner = (text: string): void =>
  text.length <= shortMax && isPlain(text) ? ascii(text) : json(JSON.stringify(text).slice(1, -1))

export const string = (text: string): void => {
  if (text.length > shortMax) return json(JSON.stringify(text))
  ascii('"')
  inner(text)
  ascii('"')
}

/** Records what `write` writes as a slot. */
export const slot = <A>(name: Slots.Name, write: (value: A) => void, value: A): void => {
  const from = at
  write(value)
  slots += Slots.record(name, from, at)
}

export const value = (any: unknown): void => json(JSON.stringify(any))

/** For each key whose value has a slot, a function that writes the value. */
export type Writers<A> = { readonly [key in keyof A]?: (value: A[key]) => void }

/** Writes the keys of an object as `JSON.stringify` does, without the braces. */
export const keys = <A extends object>(all: A, writers: Writers<A>): void => {
  const from = at
  for (const key in all) {
    if (all[key] === undefined) continue
    if (at > from) ascii(",")
    string(key)
    ascii(":")
    const write = writers[key] ?? value
    write(all[key])
  }
}

export const object = <A extends object>(all: A, writers: Writers<A>): void => {
  ascii("{")
  keys(all, writers)
  ascii("}")
}

export const list = <A>(items: ReadonlyArray<A>, write: (item: A) => void): void => {
  ascii("[")
  items.forEach((item, i) => {
    if (i > 0) ascii(",")
    write(item)
  })
  ascii("]")
}

/**
 * Returns everything since `begin` as UTF-8, with one character for each byte. A string is one object for the garbage
 * collector. A buffer would be three, with memory outside the heap.
 */
export const finish = (): string => {
  const whole = out.toString("latin1", 0, at)
  begin()
  return whole
}

/** Like {@link finish}, with the slots. */
export const finishSlotted = (): Slots.Slotted => ({ slots, prefix: finish() })

/** Converts normal text to the form that {@link finish} returns. */
export const bytesOf = (text: string): string => Buffer.from(text).toString("latin1")

/** Converts the result of {@link finish} to normal text. */
export const textOf = (whole: string): string => Buffer.from(whole, "latin1").toString("utf8")

const zero = 0x30
const dayMillis = 86_400_000

/** The day of the last written time, and its midnight as text. Most posts of a page are from the same day. */
let knownDay = 0
let midnight = Buffer.from(new Date(0).toISOString())

/** Overwrites `digits` digits that end `before` bytes before the current position. */
const overwriteDigits = (value: number, digits: number, before: number): void => {
  let left = value
  for (let i = 1; i <= digits; i++) {
    out[at - before - i] = zero + left % 10
    left = Math.floor(left / 10)
  }
}

/**
 * Writes a time, given in whole milliseconds since 1970, like `Date.toISOString`. That function costs several times as
 * much.
 */
export const instant = (millis: number): void => {
  const day = Math.floor(millis / dayMillis)
  if (day !== knownDay) {
    midnight = Buffer.from(new Date(day * dayMillis).toISOString())
    knownDay = day
  }
  const ofDay = millis - day * dayMillis
  bytes(midnight)
  overwriteDigits(Math.floor(ofDay / 3_600_000), 2, 11)
  overwriteDigits(Math.floor(ofDay / 60_000) % 60, 2, 8)
  overwriteDigits(Math.floor(ofDay / 1_000) % 60, 2, 5)
  overwriteDigits(ofDay % 1_000, 3, 1)
}
