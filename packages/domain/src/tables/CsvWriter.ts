/** Writes CSV (RFC 4180, with line feeds) in which a spreadsheet finds no formula. */

/** Only strings are escaped, so a negative number stays a number. */
export type Cell = string | number | bigint | boolean

/**
 * A text that a spreadsheet may run, also after trimming it. East Asian versions accept full-width signs too.
 * Apostrophes before it match as well: otherwise `=1` and `'=1` would be written alike, and a reader could not restore
 * both.
 */
const formula = /^'*(?:[\t\r\n]|\s*[=+\-@＝＋－＠])/

/** Puts an apostrophe before a text that looks like a formula. */
const escapeFormula = (text: string): string => formula.test(text) ? `'${text}` : text

/**
 * Restores the text of a cell that {@link lineOf} wrote and a CSV parser read. Other cells, such as `'tis`, stay as
 * they are.
 */
export const unescapeFormula = (cell: string): string =>
  cell.startsWith("'") && formula.test(cell) ? cell.slice(1) : cell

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
