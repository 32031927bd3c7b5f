/** Reads the values in the cells of a table. None of these functions guesses. */

export type DecimalMark = "point" | "comma"

/** Groups of two digits are for India: 12,34,567. */
const numberPatterns = {
  point: /^[+-]?(?:(?:[1-9]\d{0,2}([, '’])(?:\d{2,3}\1)*\d{3}|\d+)(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i,
  comma: /^[+-]?(?:(?:[1-9]\d{0,2}([. '’])(?:\d{2,3}\1)*\d{3}|\d+)(?:,\d*)?|,\d+)(?:e[+-]?\d+)?$/i
}
const NUMBER_LENGTH_MAX = 400

/**
 * Reads a number such as `1,250.75`, `1 250,75` or `3e-5`. Undefined if the cell is no number with this decimal mark.
 */
export const numberIn = (cell: string, mark: DecimalMark): number | undefined => {
  // Full-width characters and no-break spaces become plain ones. Normalizing everything would turn 5² into 52.
  const text = cell.replaceAll(/[\s\uff01-\uff5e]/g, (sign) => sign.normalize("NFKC")).trim()
  if (text.length > NUMBER_LENGTH_MAX || !numberPatterns[mark].test(text)) return undefined
  return Number(mark === "point" ? text.replaceAll(/[, '’]/g, "") : text.replaceAll(/[. '’]/g, "").replace(",", "."))
}

/**
 * Returns the decimal mark that a number proves: `0.5` a point, and `1,250` neither, so it is ambiguous. Undefined if
 * it does not matter.
 */
export const decimalMarkOf = (cell: string): DecimalMark | "ambiguous" | undefined => {
  const [point, comma] = [numberIn(cell, "point"), numberIn(cell, "comma")]
  if (point === comma) return undefined
  if (point === undefined) return "comma"
  return comma === undefined ? "point" : "ambiguous"
}

/** Digits that a spreadsheet, or any floating-point number, is sure to keep. */
export const EXACT_DIGITS = 15

/**
 * NumPy writes 12 as `1.200000e+01`, and R writes 100000 as `1e+05`. In `1.2E+05`, a spreadsheet may have dropped
 * digits.
 */
const exactDigitsIn = (text: string): string | undefined => {
  const [, decimals = "", exponent] = /^\d(?:\.(\d+))?e\+(\d\d?)$/i.exec(text) ?? []
  const isWhole = decimals.length >= Number(exponent) || /^\de/.test(text)
  return isWhole && Number(exponent) < EXACT_DIGITS && Number.isInteger(Number(text))
    ? String(Number(text))
    : undefined
}

/**
 * Returns the digits of an id of any length, without leading zeros. It also reads `'123` and `="123"`, which keep a
 * spreadsheet from rounding, and `123.0` if that is short enough to be exact.
 */
export const idIn = (cell: string): string | undefined => {
  if (/^[1-9]\d*$/.test(cell)) return cell
  const found = /^(?:'?(\d+)|="(\d+)"|(\d{1,15})\.00?)$/.exec(cell.trim())
  return (found?.[1] ?? found?.[2] ?? found?.[3])?.replace(/^0+(?=\d)/, "") ?? exactDigitsIn(cell)
}

/** Whether the cell looks like a long id that has lost digits, such as `1.23E+17`. */
export const isRoundedId = (cell: string): boolean => /^(?:\d(?:[.,]\d+)?e\+?(?:1[1-9]|2\d)|\d{16,}\.0)$/i.test(cell)

/** Spreadsheets save true and false in the language of their user. */
const trueWords = new Set("true t yes y on 1 wahr ja verdadero sí vrai oui vero verdadeiro waar истина".split(" "))
const falseWords = new Set("false f no n off 0 falsch nein falso faux non onwaar ложь".split(" "))

export const booleanIn = (cell: string): boolean | undefined => {
  // Normalization takes quadratic time for a run of combining marks.
  if (cell.trim().length > 100) return undefined
  const word = cell.normalize("NFKC").trim().toLowerCase()
  return trueWords.has(word) || (falseWords.has(word) ? false : undefined)
}
