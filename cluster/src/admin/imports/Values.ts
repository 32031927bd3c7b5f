/** The types of values in the lines of an import. */
import { isSpreadsheetError } from "@rookery/domain/tables/Records"
import { booleanIn } from "@rookery/domain/tables/Values"
import { Result } from "effect"
import * as BrokenLines from "../tables/BrokenLines.ts"
import type { Rules } from "./Rules.ts"
import * as Times from "./Times.ts"

/** Fails with the cause. */
export type Read<A> = Result.Result<A, string>

export interface Value<A> {
  /** Takes a value of JSON that is not null or empty. Whole numbers beyond 2^53 come as bigints. */
  readonly read: (given: unknown, rules: Rules) => Read<A>
  /** Turns a cell of CSV into what `read` takes. Without it, that is the cell's text. */
  readonly fromCell?: (cell: string) => Read<unknown>
  /** The opposite, for a value that is a text. Other values are written as JSON. */
  readonly toCell?: (given: string) => string
}

export const checked = (isGood: (text: string) => boolean, rule: string): Value<string> => ({
  read: (given) =>
    typeof given !== "string" ?
      Result.fail("expected a string")
      : isGood(given) ?
      Result.succeed(given)
      : Result.fail(rule)
})

export const text: Value<string> = checked(() => true, "")

const isNumeric = (given: unknown): given is number | bigint => typeof given === "number" || typeof given === "bigint"

/** Such as 17.0, 1,001 and 1E+05. Without the sign, as in 5e12, it may be an id in hexadecimal digits. */
const formattedNumber = /^(?:\d+[.,]00?|\d{1,3}(?:[.,\s'’]\d{3})+|\d(?:[.,]\d+)?e\+\d+)$/i
const keptAsText = /^="(\d+)"$/

/** Says what a spreadsheet has done to an id. Undefined if it looks whole. */
const damageOf = (cell: string): string | undefined => {
  if (isSpreadsheetError(cell)) return `a spreadsheet has replaced it by ${cell}`
  if (!formattedNumber.test(cell)) return undefined
  return BrokenLines.roundingOf(cell) ??
    `${cell} looks like a formatted number; save ids as text, or put ' before an id that is meant so`
}

const needsApostrophe = (text: string): boolean => {
  const bare = text.replace(/^'+/, "")
  return damageOf(bare) !== undefined || keptAsText.test(bare)
}

/** A whole number means the same as its digits. Otherwise ids are text: 007 is not 7. */
export const id = (isGood: (text: string) => boolean, rule: string): Value<string> => ({
  read: (given, rules) => {
    if (!isNumeric(given)) return checked(isGood, rule).read(given, rules)
    return typeof given === "bigint" || Number.isSafeInteger(given)
      ? checked(isGood, rule).read(String(given), rules)
      : Result.fail(`${given} is not a whole number, or has lost digits; write the id as a string`)
  },
  fromCell: (cell) => {
    if (cell.startsWith("'")) return Result.succeed(needsApostrophe(cell) ? cell.slice(1) : cell)
    const damage = damageOf(cell)
    return damage === undefined ? Result.succeed(keptAsText.exec(cell)?.[1] ?? cell) : Result.fail(damage)
  },
  toCell: (given) => needsApostrophe(given) ? `'${given}` : given
})

export const flag: Value<boolean> = {
  read: (given) =>
    Result.fromNullishOr(
      typeof given === "object" ? undefined : booleanIn(String(given)),
      () => "expected true or false"
    )
}

export const oneOf = <const A extends string>(choices: ReadonlyArray<A>): Value<A> => ({
  read: (given) =>
    Result.fromNullishOr(
      choices.find((choice) => typeof given === "string" && choice === given.toLowerCase()),
      () => `expected ${choices.slice(0, -1).join(", ")} or ${choices.at(-1)}`
    )
})

/** Checks or converts a value further. Undefined stands for the default. */
export const refined = <A, B>(value: Value<A>, next: (read: A, rules: Rules) => Read<B>): Value<B> => ({
  ...value,
  read: (given, rules) => Result.flatMap(value.read(given, rules), (read) => next(read, rules))
})

const notAList = 'expected a list such as ["a", "b"]'

export const jsonIn = (cell: string, otherwise: string): Read<unknown> =>
  Result.try({ try: (): unknown => JSON.parse(cell), catch: () => otherwise })

/** Postgres writes an array as `{a,"b,c"}`. */
const postgresArray = (cell: string): ReadonlyArray<string> =>
  Array.from(
    cell.slice(1, -1).matchAll(/"((?:[^"\\]|\\.){0,256})"|[^,]+/g),
    ([bare, quoted]) => quoted?.replaceAll(/\\(.)/g, "$1") ?? bare
  )

/** A cell has JSON, an array of Postgres, or a single item. */
export const list = <A>(item: Value<A>): Value<ReadonlyArray<A>> => ({
  read: (given, rules) =>
    Array.isArray(given) ? Result.all(given.map((one) => item.read(one, rules))) : Result.fail(notAList),
  fromCell: (cell) => {
    if (cell.startsWith("[")) return jsonIn(cell, notAList)
    if (cell.startsWith("{") && cell.endsWith("}")) return Result.succeed(postgresArray(cell))
    return /[,;]/.test(cell) ? Result.fail(notAList) : Result.succeed([cell])
  }
})

/** A time of 0 means that the exporter had none. */
const EARLIEST = Date.UTC(1970, 0, 2)

/** In milliseconds since 1970. */
export const anyTime: Value<number> = {
  read: (given, { dates }) => {
    const spelled = typeof given === "string" || isNumeric(given) ? String(given) : JSON.stringify(given)
    return Result.mapError(Times.millisOf(spelled, dates), (cause) => `${cause}: ${BrokenLines.shown(spelled)}`)
  }
}

/** A time of the past. */
export const time: Value<number> = refined(anyTime, (at, { now }) => {
  if (at > now) return Result.fail("it is in the future")
  return at < EARLIEST ? Result.fail("it is before 2 January 1970") : Result.succeed(at)
})
