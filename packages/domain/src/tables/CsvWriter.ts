/** Writes CSV (RFC 4180, with line feeds) in which a spreadsheet finds no formula. */

/** Only strings are escaped, so a negative number stays a number. */
export type Cell = string | number | bigint | boolean

/**
 * A text that a spreadsheet may run, also after trimming it. East Asian versions accept full-width signs too.
 * Apostrophes before it match as well: otherwise `=1` and `'=1` would be written alike, and a reader could not restore
 * both.
 */
const formula = /^'*(?:[\t\r\n]|\s*[=+\-@＝＋－＠])/

/**
 * A formula inside a text. A spreadsheet that splits at semicolons or tabs does not see the quotes around the text, so
 * it begins a cell after each of these separators and after each line break.
 */
const innerFormula = /([;\t\r\n])('*)(?=(?:[^\S\t\r\n]|")*[=+\-@＝＋－＠])/g

/** Puts an apostrophe before each part of a text that looks like a formula. */
const escapeFormula = (text: string): string => {
  const inside = text.replaceAll(innerFormula, "$1'$2")
  return formula.test(inside) ? `'${inside}` : inside
}

/**
 * Restores the text of a cell that {@link lineOf} wrote and a CSV parser read. Other cells, such as `'tis`, stay as
 * they are.
 */
export const unescapeFormula = (cell: string): string =>
  (cell.startsWith("'") && formula.test(cell) ? cell.slice(1) : cell)
    .replaceAll(innerFormula, (_, separator: string, apostrophes: string) => separator + apostrophes.slice(1))

/**
 * Besides what RFC 4180 quotes: separators that readers guess, spaces that they trim, and signs that start a comment.
 */
const needsQuotes = /[",;|\t\r\n]|^[\s#%]|\s$/

const cellOf = (cell: Cell): string => {
  if (typeof cell !== "string") return String(cell)
  const text = escapeFormula(cell)
  return needsQuotes.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

/** Returns one row with its line end. A single empty cell is quoted, because readers skip empty lines. */
export const lineOf = (cells: ReadonlyArray<Cell>): string => `${cells.map(cellOf).join(",") || '""'}\n`
