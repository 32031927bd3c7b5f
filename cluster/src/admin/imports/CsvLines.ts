/**
 * Reads and writes the lines of an app's data as CSV. The columns are named like the fields. Without a column `type`,
 * they tell the kind of the rows, as in the dump of one table.
 */
import { lineOf } from "@rookery/domain/tables/CsvWriter"
import type { Row } from "@rookery/domain/tables/Records"
import * as Table from "@rookery/domain/tables/Table"
import { type Kind, kinds } from "@rookery/store/imports/Staging"
import { Result } from "effect"
import * as BrokenLines from "../tables/BrokenLines.ts"
import * as TableFile from "../tables/TableFile.ts"
import * as Fields from "./Fields.ts"
import { about, type Given } from "./Records.ts"
import type { Read } from "./Values.ts"

const known = new Map(Fields.names.map((name) => [Table.columnName(name), name]))

const fieldNamed = (cell: string): string | undefined =>
  cell.length > 50 ? undefined : known.get(Table.columnName(cell))

/** The kind that has the most required fields among the names, and at least two. */
const kindOf = (names: ReadonlyArray<string | undefined>): Kind | undefined => {
  const merits = kinds.map((kind) =>
    [...Fields.of(kind)].filter(([name, f]) => f.isRequired && names.includes(name)).length
  )
  const best = Math.max(...merits)
  return best < 2 ? undefined : kinds[merits.indexOf(best)]
}

export const isHeader = (cells: ReadonlyArray<string>): boolean => kindOf(cells.map(fieldNamed)) !== undefined

/** Joined files have several headers. */
const isNextHeader = (cells: ReadonlyArray<string>): boolean =>
  cells.every((cell) => cell === "" || fieldNamed(cell) !== undefined) && isHeader(cells)

const NO_HEADER = "it is neither JSON Lines nor CSV with a header that names the fields, such as id,username"

interface Header {
  /** For each column, its field, or its title if it is none. */
  readonly names: ReadonlyArray<string>
  /** The position of each name. A header may have 100,000 columns, so no row searches `names`. */
  readonly positions: ReadonlyMap<string, number>
  /** Undefined if the column `type` has it. */
  readonly kind: Kind | undefined
}

const headerOf = (row: Row): Header => {
  const names = row.cells.map((cell, at) => fieldNamed(cell) ?? (cell || `column ${at + 1}`))
  const positions = new Map(names.map((name, at) => [name, at]))
  const twice = names.find((name, at) => positions.get(name) !== at)
  if (twice !== undefined) throw new Error(`line ${row.line} has two columns for ${BrokenLines.shown(twice)}`)
  return { names, positions, kind: positions.has("type") ? undefined : kindOf(names) }
}

/** A comment, or the number of rows that psql prints. */
const isRemark = ({ cells, isComment, text }: Row): boolean =>
  Table.filledWidth(cells) === 1 && (isComment || Table.isDecoration(text) || /^\(\d+ rows?\)$/.test(text))

/** Some programs leave out the empty cells at the end of a row. Returns the cause if more than that may be missing. */
const problemOfEnd = ({ names, positions }: Header, kind: Kind, { cells, isUnfinished }: Row): string | undefined => {
  for (const [name, { restrictsAudience }] of Fields.of(kind)) {
    const isMissing = restrictsAudience === true && (positions.get(name) ?? -1) >= cells.length
    if (isMissing) return about(name, "the row ends before this column, so it may be cut off")
  }
  return isUnfinished && cells.length < names.length
    ? "the file seems to be cut off in this row; if it is complete, end it with a line break"
    : undefined
}

type Values = Readonly<Record<string, unknown>> & { readonly type: Kind }

const valueOf = (separator: string, header: Header, row: Row): Read<Values> => {
  const { cells } = row
  if (cells.length === 0) return Result.fail(BrokenLines.WRONG_QUOTES)
  if (Table.filledWidth(cells) > header.names.length) return Result.fail(BrokenLines.TOO_MANY_CELLS)
  if (separator === "\t" && cells.includes("\\N")) {
    return Result.fail("it has \\N, as in the text format of COPY; write the file with (FORMAT csv, HEADER)")
  }
  const type = header.kind ?? cells[header.positions.get("type")!]?.toLowerCase()
  const kind = kinds.find((one) => one === type)
  if (kind === undefined) return Result.fail(`type: expected one of ${kinds.join(", ")}`)
  const problem = problemOfEnd(header, kind, row)
  if (problem !== undefined) return Result.fail(problem)
  const entries: Array<readonly [string, unknown]> = []
  for (const [at, cell] of cells.entries()) {
    if (cell === "") continue
    const name = header.names[at]!
    const read = Fields.of(kind).get(name)?.value.fromCell?.(cell) ?? Result.succeed(cell)
    if (Result.isFailure(read)) return Result.fail(about(name, read.failure))
    entries.push([name, read.success])
  }
  return Result.succeed({ ...Object.fromEntries(entries), type: kind })
}

/** Many programs write no last line break. Unless a quote closes the last cell, it might also be cut off (I20). */
const givenOf = ({ names }: Header, { cells, isUnfinished, line, text }: Row, value: Read<Values>): Given => {
  if (!isUnfinished || text.endsWith('"') || Result.isFailure(value)) return { line, value }
  const [name, values] = [names[cells.length - 1] ?? "", value.success]
  const { mostPrivate, namesReaders } = Fields.of(values.type).get(name) ?? {}
  const doubt = `${name} may be cut off, since the file ends without a line break`
  if (namesReaders) return { line, value, warning: `${doubt}; it is imported as it stands` }
  // A reply has no policy of its own, and only a public post can be in feeds.
  const isInherited = name === "reply_policy" && "in_reply_to" in values
  const leavesFeeds = name === "visibility" && "feeds" in values
  if (mostPrivate === undefined || name in values || isInherited) return { line, value }
  return {
    line,
    value: Result.succeed({ ...values, [name]: mostPrivate, ...(leavesFeeds && { feeds: [] }) }),
    warning: `${doubt}; it is imported as ${mostPrivate}${leavesFeeds ? ", and in no feed" : ""}`
  }
}

/** Rows above the header that count as its title. */
const TITLE_ROWS_MAX = 20

/** Yields the rows below the header, in batches of at most `size`. */
export async function* batchesOf(file: TableFile.TableFile, size: number): AsyncGenerator<ReadonlyArray<Given>> {
  let header: Header | undefined
  let titles = 0
  for await (const { rows, separator } of TableFile.partsOf(file, { isHeader, hasFreeText: true })) {
    const lines: Array<Given> = []
    for (const row of rows) {
      if (isRemark(row)) continue
      if (header === undefined ? isHeader(row.cells) : isNextHeader(row.cells)) header = headerOf(row)
      else if (header !== undefined) lines.push(givenOf(header, row, valueOf(separator, header, row)))
      else if (++titles > TITLE_ROWS_MAX) throw new Error(NO_HEADER)
    }
    for (let from = 0; from < lines.length; from += size) yield lines.slice(from, from + size)
  }
  if (header === undefined) throw new Error(NO_HEADER)
}

/** Without the byte order mark, Excel does not take the file for UTF-8. */
export const head = `\ufeff${lineOf(Fields.names)}`

export const textOf = (line: Readonly<Record<string, unknown>>): string => {
  const fields = Fields.of(line["type"] as Kind)
  return lineOf(Fields.names.map((name) => {
    const value = line[name]
    if (value === undefined) return ""
    return typeof value === "string" ? fields.get(name)?.value.toCell?.(value) ?? value : JSON.stringify(value)
  }))
}
