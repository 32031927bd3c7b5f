/** Turns lines of text into rows of cells, once the separator is known. */
// The build for browsers brings its own Buffer, so it runs everywhere.
import { CsvError, parse } from "csv-parse/browser/esm/sync"
import { unescapeFormula } from "./CsvWriter.ts"

/**
 * A space stands for any run of spaces and tabs. No-break spaces separate nothing: they group the digits of numbers.
 */
export type Separator = string

export interface Row {
  /** The line on which the row starts, from 1. */
  readonly line: number
  readonly text: string
  /** Without the white space around them, unless it is inside quotes. None if the quotes of the row are wrong. */
  readonly cells: ReadonlyArray<string>
  /** It starts with `#` or `%`. So may a name, and only the caller can tell. */
  readonly isComment: boolean
  /** It ends a table of free text without a line end, as if the file were cut off. */
  readonly isUnfinished?: true
}

const problems = { quote: 'a quote (") opens here and is not closed properly', length: "the line is too long" }

/** Text that cannot be split into rows from `line` on. */
export class TableError extends Error {
  readonly line: number
  readonly problem: "quote" | "length"
  constructor(line: number, problem: "quote" | "length") {
    super(`line ${line}: ${problems[problem]}`)
    this.line = line
    this.problem = problem
  }
}

/** Characters of one row. The limit keeps a file without line ends, or with an open quote, from filling the memory. */
export const ROW_LENGTH_MAX = 2 ** 20

/** What spreadsheets write in place of a value that they could not compute. */
export const isSpreadsheetError = (cell: string): boolean => /^#(?:N\/A|NV|[A-Z/0]{3,10}[!?])(?![\w ])/.test(cell)

const isComment = (text: string): boolean => /^\s*[#%]/.test(text) && !isSpreadsheetError(text)

/** Whether a line ends inside a quoted cell. A quote in the middle of a cell, as in `5" disk`, opens none. */
const endsInQuotes = (text: string, separator: Separator, startsInQuotes: boolean): boolean => {
  let isInside = startsInQuotes
  for (let at = text.indexOf('"'); at !== -1; at = text.indexOf('"', at + 1)) {
    if (!isInside) {
      let before = at - 1
      while (before >= 0 && text[before] !== separator && text[before]!.trim() === "") before--
      isInside = before < 0 || text[before] === separator
    } else if (text[at + 1] === '"') at++
    else isInside = false
  }
  return isInside
}

const splitPlain = (text: string, separator: Separator): Array<string> =>
  separator === " " ? text.trim().split(/[ \t]+/) : text.split(separator).map((cell) => cell.trim())

/** Returns the cells of each text, or undefined if the quotes of any are wrong. */
const splitQuoted = (texts: ReadonlyArray<string>, separator: Separator): Array<Array<string>> | undefined => {
  const isSpace = separator === " "
  const delimiter = isSpace ? [" ", "\t"] : separator
  try {
    const options = { delimiter, record_delimiter: "\n", trim: true, relax_quotes: true, relax_column_count: true }
    const records = parse(texts.join("\n"), options)
    if (records.length !== texts.length) return undefined
    return isSpace ? records.map((cells) => cells.filter((cell) => cell !== "")) : records
  } catch (error) {
    if (error instanceof CsvError) return undefined
    throw error
  }
}

interface Text {
  readonly line: number
  text: string
  readonly isComment: boolean
}

/** Only rows with quotes need the parser. It takes them together, since one call costs as much as twenty rows. */
const rowsOf = (texts: ReadonlyArray<Text>, separator: Separator): Array<Row> => {
  const quoted = texts.filter(({ text }) => text.includes('"'))
  const alone = ({ line, text }: Text): Array<string> => {
    const cells = splitQuoted([text], separator)?.[0]
    // It may have swallowed any number of rows, so it cannot be left out like one bad row.
    if (cells === undefined && text.includes("\n")) throw new TableError(line, "quote")
    return cells ?? []
  }
  const parsed = quoted.length === 0 ? [] : splitQuoted(quoted.map(({ text }) => text), separator) ?? quoted.map(alone)
  const rows: Array<Row> = []
  let next = 0
  for (const one of texts) {
    const cells = one === quoted[next] ? parsed[next++]! : splitPlain(one.text, separator)
    if (cells.length > 0 && cells.every((cell) => cell === "")) continue
    const { isComment, line, text } = one
    rows.push({ line, text, cells: text.includes("'") ? cells.map(unescapeFormula) : cells, isComment })
  }
  return rows
}

/** Reads each line as a row of its own, so that one open quote does not hide the others. */
export const rowsOfLines = (lines: ReadonlyArray<string>, separator: Separator): Array<Row> =>
  rowsOf(lines.map((text, at) => ({ line: at + 1, text, isComment: isComment(text) })), separator)

/**
 * Takes the next lines of a file, without their ends. Returns the rows that they complete, except empty ones. Throws
 * {@link TableError}.
 *
 * A table of free text also gives the `ends` of the lines. Then any row may have several lines, and their breaks are
 * kept. Only where the row itself ends with a carriage return, as after a conversion, they become line feeds.
 */
export type Splitter = (lines: ReadonlyArray<string>, isEnd: boolean, ends?: ReadonlyArray<string>) => Array<Row>

export const makeSplitter = (separator: Separator): Splitter => {
  let line = 0
  let rowEnd = "\n"
  /** A row with a line break in a quoted cell. */
  let open: Text | undefined
  return (lines, isEnd, ends) => {
    const complete: Array<Text> = []
    for (const [at, text] of lines.entries()) {
      line++
      const row = open ?? { line, text, isComment: isComment(text) }
      if (open !== undefined) open.text += text
      if (row.text.length > ROW_LENGTH_MAX) throw new TableError(row.line, open === undefined ? "length" : "quote")
      const mayContinue = separator !== " " && (ends !== undefined || !row.isComment)
      open = mayContinue && endsInQuotes(text, separator, open !== undefined) ? row : undefined
      if (open !== undefined) {
        open.text += ends?.[at] ?? "\n"
        continue
      }
      rowEnd = ends?.[at] ?? rowEnd
      if (rowEnd !== "\n") row.text = row.text.replaceAll(/\r\n?/g, "\n")
      complete.push(row)
    }
    if (isEnd && open !== undefined) throw new TableError(open.line, "quote")
    const rows = rowsOf(complete, separator)
    const last = rows.at(-1)
    const isUnfinished = isEnd && ends !== undefined && last !== undefined && last.line === complete.at(-1)!.line
    return isUnfinished ? rows.with(rows.length - 1, { ...last, isUnfinished }) : rows
  }
}
