/** A log of who engaged with which item, and when. */
import { failureOf } from "@rookery/config/Paths"
import { isSpreadsheetError, type Row } from "@rookery/domain/tables/Records"
import * as Table from "@rookery/domain/tables/Table"
import { decimalMarkOf, isRoundedId, numberIn } from "@rookery/domain/tables/Values"
import { decode } from "@rookery/domain/text/Encoding"
import { readFileSync } from "node:fs"
import { gunzipSync } from "node:zlib"
import { UsageError } from "../harness/Options.ts"

export interface Event {
  readonly seconds: number
  /** People and items are numbered from 1, in the order of their first events. */
  readonly person: number
  readonly item: number
}

type Cells = ReadonlyArray<string>

/** What a header may call the three columns. */
const names = [
  ["seconds", "time", "timestamp", "unixtime", "ts"],
  ["person", "personid", "user", "userid", "account", "accountid"],
  ["item", "itemid", "post", "postid"]
]

/** The ids of posts have room for 69 years. */
const yearsMax = 60
const yearSeconds = 365.25 * 86_400

/** Seconds since 1970 reach this in the year 5138, and milliseconds did in 1973. */
const secondsMax = 1e11

const isNumber = (cell = ""): boolean => (numberIn(cell, "point") ?? numberIn(cell, "comma")) !== undefined
const isHeader = (cells: Cells): boolean => names.every((some) => Table.columnsNamed(cells, some).length > 0)
const isRow = (cells: Cells): boolean => Table.filledWidth(cells) >= 3 && isNumber(cells[0])
const isTitle = (cells: Cells): boolean =>
  /^\D/.test(cells[0] ?? "") && !isRow(cells) && !cells.slice(1, 3).some(isNumber)

const refuse = ({ line, text }: Row, why: string): never => {
  throw new RangeError(`line ${line} ${why}: ${JSON.stringify(text.slice(0, 80))}`)
}

/** Returns the rows of events, with the cells `seconds person item`. */
const rowsIn = (text: string): ReadonlyArray<Row> => {
  const all = Table.read(text, { isHeader, isRow }).rows.filter(({ isComment }) => !isComment)
  const header = all.slice(0, 100).find(({ cells }) => isHeader(cells))
  const from = header === undefined ? Math.max(0, all.findIndex(({ cells }) => !isTitle(cells))) : all.indexOf(header)
  const rows = all.slice(from).filter((row) => header === undefined || !Table.repeats(header, row))
  const columns = names.map((some, at) => header === undefined ? at : Table.columnsNamed(header.cells, some)[0]!)
  return rows.map((row) => {
    const cells = columns.map((at) => row.cells[at] ?? "")
    if (cells.some((cell) => cell === "" || isSpreadsheetError(cell))) refuse(row, 'is not "seconds person item"')
    if (Table.overflows(header ?? rows[0]!, rows[0]!, row)) refuse(row, "has more cells than the first")
    if (cells.slice(1).some((id) => id.includes("+") && isRoundedId(id))) refuse(row, "has an id that has lost digits")
    return { ...row, cells }
  })
}

/** Whether a column has nothing but times from 2001 to 2033, which would be unusual ids. */
const hasUnixTimes = (rows: ReadonlyArray<Row>, at: number): boolean =>
  rows.every(({ cells }) => Number(cells[at]) >= 1e9 && Number(cells[at]) < 2e9)

const secondsIn = (rows: ReadonlyArray<Row>): ReadonlyArray<number> => {
  const marks = new Set(rows.map(({ cells }) => decimalMarkOf(cells[0]!)))
  const mark = marks.has("comma") && !marks.has("point") ? "comma" : "point"
  return rows.map((row) => {
    const cell = row.cells[0]!
    const seconds = numberIn(cell, mark) ?? refuse(row, "has a time that is not a number of seconds")
    if (mark === "point" && !marks.has("point") && cell.includes(",")) refuse(row, "has a comma that may be decimal")
    return Math.abs(seconds) < secondsMax ? seconds : refuse(row, "seems to count milliseconds or less, not seconds")
  })
}

const numbering = () => {
  const numbers = new Map<string, number>()
  return (name: string): number => numbers.get(name) ?? numbers.set(name, numbers.size + 1).size
}

/** Reads lines of `seconds person item` in any order, plain or in gzip. Throws an error that names the cause. */
export const parse = (file: Buffer): ReadonlyArray<Event> => {
  const bytes = file[0] === 0x1f && file[1] === 0x8b ? gunzipSync(file) : file
  const rows = rowsIn(decode(bytes))
  if (rows.length === 0) throw new RangeError("it has no events")
  const times = secondsIn(rows)
  const order = rows.map((_, at) => at).sort((a, b) => times[a]! - times[b]!)
  const years = (times[order.at(-1)!]! - times[order[0]!]!) / yearSeconds
  if (years > yearsMax) throw new RangeError(`it spans ${Math.round(years)} years. Its times must be seconds`)
  if (times[order.at(-1)!]! < 1e9 && (hasUnixTimes(rows, 1) || hasUnixTimes(rows, 2))) {
    throw new RangeError('its times seem not to be first. Name the columns in a header, such as "person item seconds"')
  }
  const [personOf, itemOf] = [numbering(), numbering()]
  return order.map((at) => {
    const { cells } = rows[at]!
    return { seconds: times[at]!, person: personOf(cells[1]!), item: itemOf(cells[2]!) }
  })
}

export const read = (path: string): ReadonlyArray<Event> => {
  try {
    return parse(readFileSync(path))
  } catch (cause) {
    throw new UsageError(`cannot read the events in ${path}: ${failureOf(path, cause)}`, { cause })
  }
}
