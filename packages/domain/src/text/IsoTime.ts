/** Reads days and times in ISO 8601. `Date.parse` knows only a few of its forms, and takes February 30 for a day in March. */

const dayMillis = 86_400_000
const lengthMax = 100

/** `2028-03-04`, the day of the year `2028-064`, or the day of a week `2028-W09-6`. The hyphens may be left out. */
const dayForm = /^(\d{4})(-?)(?:(\d\d)\2(\d\d)|(\d{3})|W(\d\d)\2([1-7]))$/i

/** Hours, minutes and seconds. The last ones may be left out, and the last that is given may have a fraction. */
const clockForm = /^(\d\d)(?::?([0-5]\d)(?::?([0-5]\d|60))?)?(?:[.,](\d{1,30}))?/
const clockUnits = [3_600_000, 60_000, 1_000]

/**
 * A space stands for the plus sign in a form or query that did not escape it. Ruby writes a space before the offset or
 * before `UTC`, and Java the zone's name after the offset (RFC 9557).
 */
const offsetForm = /^(?: ?(?:Z|UTC)| ?([ +\u2212-])([01]\d|2[0-3])(?::?([0-5]\d))?)(?:\[[\w/+:-]+\])?$/i

const yearOf = (millis: number): number => new Date(millis).getUTCFullYear()

/** Returns the start of a day in UTC, in milliseconds since 1970. Undefined if the text is no day. */
export const dayOf = (text: string): number | undefined => {
  const [, digits, , month, day, ordinal, week, weekday] = dayForm.exec(text) ?? []
  if (digits === undefined) return undefined
  const year = Number(digits)
  const startOf = (monthIndex: number, date: number): number => new Date(0).setUTCFullYear(year, monthIndex, date)
  if (week !== undefined) {
    // The first week has January 4, and a week belongs to the year of its Thursday.
    const monday = startOf(0, 4 - (new Date(startOf(0, 4)).getUTCDay() + 6) % 7 + 7 * (Number(week) - 1))
    return yearOf(monday + 3 * dayMillis) === year ? monday + (Number(weekday) - 1) * dayMillis : undefined
  }
  const millis = month === undefined ? startOf(0, Number(ordinal)) : startOf(Number(month) - 1, Number(day))
  const isInMonth = month === undefined || new Date(millis).getUTCMonth() === Number(month) - 1
  return isInMonth && yearOf(millis) === year ? millis : undefined
}

/** The day of a time or a day, as it is written. */
export const writtenDayOf = (text: string): number | undefined => dayOf(text.split(/[T ]/i, 1)[0]!)

/** Milliseconds since midnight. `24:00` is the end of the day. */
const sinceMidnight = ([, hours, minutes, seconds, fraction = "0"]: RegExpExecArray): number | undefined => {
  const parts = [hours, minutes, seconds].filter((part) => part !== undefined).map(Number)
  const whole = parts.reduce((sum, part, i) => sum + part * clockUnits[i]!, 0)
  const millionths = Number(fraction.slice(0, 6).padEnd(6, "0"))
  const millis = whole + Math.floor(millionths * clockUnits[parts.length - 1]! / 1_000_000)
  return parts[0]! < 24 || millis === dayMillis ? millis : undefined
}

/** Converts what a clock shows, given as if it were in UTC, to the instant. */
type Zone = (shown: number) => number

const utc: Zone = (shown) => shown

/** The time zone of this device. */
export const local: Zone = (shown) => Date.parse(new Date(shown).toISOString().slice(0, -1))

/** Returns milliseconds since 1970, or undefined if the text is no time. A time without an offset is in `zone`. */
export const instantOf = (text: string, zone: Zone = utc): number | undefined => {
  const at = text.length > lengthMax ? -1 : text.search(/[T ]/i)
  const clock = at === -1 ? null : clockForm.exec(text.slice(at + 1))
  if (clock === null) return undefined
  const [day, time] = [dayOf(text.slice(0, at)), sinceMidnight(clock)]
  if (day === undefined || time === undefined) return undefined
  const rest = text.slice(at + 1 + clock[0].length)
  if (rest === "") return zone(day + time)
  const [offset, sign = "+", hours = 0, minutes = 0] = offsetForm.exec(rest) ?? []
  const ahead = (" +".includes(sign) ? 60_000 : -60_000) * (60 * Number(hours) + Number(minutes))
  return offset === undefined ? undefined : day + time - ahead
}

/** Also takes a day alone, for its start. */
export const instantOrDayOf = (text: string, zone: Zone = utc): number | undefined =>
  instantOf(text, zone) ?? instantOf(`${text}T00`, zone)
