/** Reads days as people and spreadsheets write them: with the digits of their script, and with their own separators. */
import * as IsoTime from "./IsoTime.ts"

/** The code points of zero in the Arabic, Persian, Devanagari, Bengali, Thai and full-width digits. */
const zeros = [0x660, 0x6f0, 0x966, 0x9e6, 0xe50, 0xff10]

const withAsciiDigits = (text: string): string =>
  text.replaceAll(/\p{Cf}/gu, "").replaceAll(/\p{Nd}/gu, (digit) => {
    const code = digit.codePointAt(0)!
    const zero = zeros.find((one) => one <= code && code <= one + 9)
    return zero === undefined ? digit : String(code - zero)
  })

/** Japanese keyboards type `ー` for a hyphen and `・` for a slash. */
const day =
  /^(\d{1,4})([-/.\u2010-\u2015\u2212－ー／・．。年])(\d{1,2})[-/.\u2010-\u2015\u2212－ー／・．。月](\d{1,4})(?!\d)日?/

/**
 * Rewrites the day with which a text begins in ISO 8601. A day with the year last stays if its order is unclear, as in
 * `3/4/2028`. With full stops, the day comes first.
 */
export const toIso = (typed: string): string => {
  const text = withAsciiDigits(typed)
  const [whole, first = "", separator, second = "", third = ""] = day.exec(text) ?? []
  if (whole === undefined) return text
  const iso = (year: string, month: string, date: string): string =>
    `${year}-${month.padStart(2, "0")}-${date.padStart(2, "0")}${text.slice(whole.length)}`
  if (first.length === 4) return iso(first, second, third)
  if (separator === "." || Number(first) > 12 || Number(first) === Number(second)) return iso(third, second, first)
  return Number(second) > 12 ? iso(third, first, second) : text
}

/** Returns the start of the day in UTC, in milliseconds since 1970. Undefined if the text is no day, or an unclear one. */
export const dayOf = (typed: string): number | undefined => IsoTime.dayOf(toIso(typed))
