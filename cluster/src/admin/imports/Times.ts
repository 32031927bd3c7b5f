/** Reads a time in the spellings of databases, spreadsheets, mail and programming languages. It does not guess. */
import { instantOf } from "@rookery/domain/text/IsoTime"
import { Result } from "effect"

/** Says what 04/05/2021 means. */
export const dateOrders = ["day-first", "month-first"] as const
export type DateOrder = (typeof dateOrders)[number]

type Read<A> = Result.Result<A, string>

const LENGTH_MAX = 100
const notATime = Result.fail("expected a time such as 2026-01-31T12:00:00Z")

const months = "january february march april may june july august september october november december".split(" ")
const weekdays = "monday tuesday wednesday thursday friday saturday sunday".split(" ")

/** From 1, and 0 if the word is not one of the names or its abbreviation. */
const numberAmong = (names: ReadonlyArray<string>, word: string): number =>
  word.length < 3 ? 0 : names.findIndex((name) => name.startsWith(word)) + 1

const clock = /t?(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?)? ?(?:([ap])\.?m\b\.?)? ?/
const offset = /^(?:utc|gmt|ut|z)? ?(?:([+-])(\d\d?)(?::?(\d\d))?(?::(\d\d))?)?/
/** JavaScript, Java and Go repeat the zone after its offset. */
const zoneName = /^ ?(?:\([^()]{1,60}\)|\[[^[\]]{1,60}\]|[a-z]{2,5}|[+-]\d{2,4})$/

/** Returns year, month and day. */
const partsOf = (text: string, order: DateOrder | undefined): Read<ReadonlyArray<string | number | undefined>> => {
  const words = text.split(/[ ,./年月日-]/).filter((word) =>
    word !== "" && word !== "at" && !numberAmong(weekdays, word)
  )
  const month = words.map((word) => numberAmong(months, word)).find((number) => number > 0)
  const numbers = words.flatMap((word) => /^(\d{1,4})(?:st|nd|rd|th)?$/.exec(word)?.[1] ?? [])
  if (numbers.length !== (month === undefined ? 3 : 2)) return notATime
  if (words.length > 3) return Result.fail("expected its time zone as an offset, such as +02:00")
  const year = numbers.find((number) => number.length === 4)
  if (year === undefined) return Result.fail("its year needs four digits")
  const [one, other] = numbers.toSpliced(numbers.indexOf(year), 1).map(Number)
  if (month !== undefined) return Result.succeed([year, month, one])
  if (numbers[0] === year) return Result.succeed([year, one, other])
  if (numbers[2] !== year) return notATime
  // Those who write dots put the day first.
  const isDayFirst = order === undefined ? one! > 12 || text.includes(".") : order === "day-first"
  if (order === undefined && !isDayFirst && other! <= 12 && one !== other) {
    return Result.fail(`it is unclear which number is the day; give --dates ${dateOrders.join(" or --dates ")}`)
  }
  return Result.succeed(isDayFirst ? [year, other, one] : [year, one, other])
}

const twoDigits = (number: string | number | undefined): string => String(number ?? 0).padStart(2, "0")

const spelled = (text: string, order: DateOrder | undefined): Read<number> => {
  const time = clock.exec(text)
  const [whole = "", hours = "0", minutes, seconds, fraction = "0", half] = time ?? []
  const [before, after] = time === null
    ? [text, ""]
    : [text.slice(0, time.index), text.slice(time.index + whole.length)]
  const [zone, sign, ...shift] = offset.exec(after)!
  const rest = after.slice(zone.length)
  const [shiftHours = 0, shiftMinutes = 0, shiftSeconds = 0] = shift.map((part: string | undefined) =>
    Number(part ?? 0)
  )
  if (shiftHours > 15 || shiftMinutes > 59 || (half !== undefined && Number(hours) > 12)) return notATime
  const ahead = (sign === "-" ? -1000 : 1000) * (shiftHours * 3600 + shiftMinutes * 60 + shiftSeconds)
  const hour = half === undefined ? hours : Number(hours) % 12 + (half === "p" ? 12 : 0)
  const date = `${before} ${sign !== undefined && zoneName.test(rest) ? "" : rest}`
  return Result.flatMap(partsOf(date, order), ([year, month, day]) => {
    const millis = instantOf(
      `${year}-${twoDigits(month)}-${twoDigits(day)}T${[hour, minutes, seconds].map(twoDigits).join(":")}.${fraction}`
    )
    return millis === undefined ? notATime : Result.succeed(millis - ahead)
  })
}

/** Digits of the seconds since 1970, from 2001 on. Three, six or nine more are their fraction. */
const UNIX_DIGITS = 10

const unix = (whole: string, fraction: string): Read<number> => {
  if (whole.length === 5) return Result.fail("it is a spreadsheet's number of a day; format the column as a date")
  const finer = whole.length - UNIX_DIGITS
  if (finer < 0 || finer % 3 !== 0) return notATime
  return Result.succeed(Number(`${whole}${fraction}000`.slice(0, UNIX_DIGITS + 3)))
}

/** Returns milliseconds since 1970. A time without a zone is in UTC. Fails with the cause. */
export const millisOf = (given: string, order?: DateOrder): Read<number> => {
  const usual = instantOf(given)
  if (usual !== undefined) return Result.succeed(usual)
  if (given.length > LENGTH_MAX) return notATime
  const text = given.normalize("NFKC").toLowerCase().replaceAll(/\s+/g, " ").trim()
    .replace(/^(\d{4})(\d\d)(\d\d)(?=$|t)/, "$1-$2-$3")
    .replace(/t(\d\d)(\d\d)(\d\d)/, "t$1:$2:$3")
  const [, whole, fraction = ""] = /^(\d+)(?:[.,](\d+))?$/.exec(text) ?? []
  return whole === undefined ? spelled(text, order) : unix(whole, fraction)
}
