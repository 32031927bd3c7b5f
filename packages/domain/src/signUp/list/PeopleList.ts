/** Reads a list of people to invite: a table with or without a header, or addresses as mail programs copy them. */
import { isSpreadsheetError, type Row, rowsOfLines } from "../../tables/Records.ts"
import * as Table from "../../tables/Table.ts"
import type { Person } from "../PersonalInvitations.ts"
import * as Columns from "./Columns.ts"
import type { Meaning } from "./Headings.ts"
import * as Headings from "./Headings.ts"
import { inCell, inLine, isAddress, resemblesAddress } from "./Mailboxes.ts"

export interface Entry extends Person {
  readonly line: number
}

export interface Column {
  /** Empty without a header. */
  readonly heading: string
  /** Its first value. Empty if it has none. */
  readonly example: string
  readonly meaning: Meaning
}

export interface PeopleList {
  readonly people: ReadonlyArray<Entry>
  /** Lines whose cells cannot be told apart, or have a spreadsheet's error. */
  readonly unread: ReadonlyArray<Pick<Row, "line" | "text">>
  /** None if the list is no table. */
  readonly columns: ReadonlyArray<Column>
}

type Cells = ReadonlyArray<string>
type Meanings = ReadonlyArray<Meaning>

/** Later columns are left out. */
const columnsMax = 200

/** Not spaces: they would find an address in every line, and a heading in most titles. */
const separators = [",", ";", "\t", "|", "，", "、", "،"]

const hasAddress = (cells: Cells): boolean => cells.some(isAddress)

const meaningsIn = (cells: Cells): ReadonlySet<Meaning> =>
  new Set(cells.slice(0, columnsMax).map(Headings.meaningOf).filter((meaning) => meaning !== "ignored"))

/** One heading beside other words is rather a title, such as "Class, 5b". */
const isHeader = (cells: Cells): boolean => {
  if (cells.some((cell) => cell.includes("@"))) return false
  const found = meaningsIn(cells)
  return found.size > 1 || (found.has("email") && cells.length === 1)
}

const valuesOf = (rows: ReadonlyArray<Row>, width: number): Columns.Values =>
  Array.from({ length: Math.min(width, columnsMax) }, (_, at) => rows.flatMap(({ cells }) => cells[at] || []))

const columnsOf = (header: Cells, values: Columns.Values, meanings: Meanings): ReadonlyArray<Column> =>
  values.map(([example = ""], at) => ({ heading: header[at] ?? "", example, meaning: meanings[at] ?? "ignored" }))

/** Beside a first name, "Name" is the last name, and the other way round, unless it has both. */
const fullName = (name: string, given: string, family: string): string => {
  const part = given || family
  if (part === "" || (name !== part && ` ${name.replaceAll(/[\s,]/g, " ")} `.includes(` ${part} `))) return name
  const parts = [given || name, family || (given && name)].filter((one) => one !== "")
  return (parts.every(Columns.isEastAsian) ? parts.toReversed() : parts).join(" ")
}

/** Programs put the address in place of a missing name, and a mail's source has encoded ones. */
const publicName = (name: string): string => name.includes("@", 1) || name.includes("=?") ? "" : name

/** The people of a line, or the line itself if it cannot be read. */
type Result = ReadonlyArray<Entry> | Row

const personOf = (row: Row, meanings: Meanings): Result => {
  const all = (meaning: Meaning): Cells => row.cells.filter((cell, at) => meanings[at] === meaning && cell !== "")
  const part = (meaning: Meaning): string => publicName(all(meaning).join(" "))
  const mailbox = inCell(all("email")[0] ?? "")
  const name = fullName(part("name"), part("given"), part("family")) || publicName(mailbox.name)
  const hasError = row.cells.some((cell, at) => meanings[at] !== "ignored" && isSpreadsheetError(cell))
  // A date of birth moves into the name's place if a cell is missing.
  if (row.cells.length === 0 || hasError || Columns.hasDate(name)) return row
  return [{ line: row.line, email: mailbox.email, name, groups: all("groups").join(", ") }]
}

const listOf = (results: ReadonlyArray<Result>, columns: ReadonlyArray<Column>): PeopleList => ({
  people: results.flatMap((result) => "cells" in result ? [] : result),
  unread: results.filter((result) => "cells" in result),
  columns
})

const withHeader = (header: Row, rows: ReadonlyArray<Row>, chosen: Meanings | undefined): PeopleList => {
  const above = rows.filter(({ line, text }) => line < header.line && text.includes("@"))
  const below = rows.filter((row) => row.line > header.line && !Table.repeats(header, row))
  // A second table has other columns.
  const end = below.find(({ cells }) => isHeader(cells))?.line ?? Infinity
  const fits = (row: Row): boolean => row.line < end && !Table.overflows(header, below[0]!, row)
  const values = valuesOf(below.filter(fits), header.cells.length)
  const meanings = chosen ?? Columns.byHeadings(header.cells, values)
  const results = below.map((row) => fits(row) ? personOf(row, meanings) : row)
  return listOf([...above, ...results], columnsOf(header.cells, values, meanings))
}

/** Reads `Ada Birk ada@example.org`. The name ends at the first word that is none, such as a date. */
const spacedPerson = (row: Row): Result | undefined => {
  const words = row.text.trim().split(/:?\s/).filter((word) => word !== "")
  const [address, other] = words.filter((word) => isAddress(word) || resemblesAddress(word))
  if (address === undefined) return undefined
  if (other !== undefined) return row
  const rest = words.slice(Math.max(0, words.findIndex(Columns.hasOnlyLetters)))
  const end = rest.findIndex((word) => word === address || !Columns.hasOnlyLetters(word))
  const name = rest.slice(0, end < 0 ? undefined : end).join(" ")
  return [{ line: row.line, email: inCell(address).email, name, groups: "" }]
}

/** A pasted list may join lines from several sources, so a line may have its own separator. */
const withOwnSeparator = (row: Row): Row => {
  if (row.text.includes("\n") || (row.cells.length > 1 && hasAddress(row.cells))) return row
  const splits = separators.map((separator) => rowsOfLines([row.text], separator)[0]?.cells ?? [])
    .filter((cells) => cells.length > 1)
  return { ...row, cells: splits.find(hasAddress) ?? (row.cells.length > 1 ? row.cells : splits[0] ?? row.cells) }
}

/** Undefined for a row of a table. */
const freeLine = (row: Row): Result | undefined => {
  const { cells, line, text } = row
  const people = inLine(text)?.map(({ email, name }) => ({ line, email, name: publicName(name), groups: "" }))
  if (people !== undefined) return people.some(({ name }) => Columns.hasDate(name)) ? row : people
  if (cells.length !== 1) return undefined
  return spacedPerson(row) ?? personOf(row, ["email"])
}

const withoutHeader = (given: ReadonlyArray<Row>, chosen: Meanings | undefined): PeopleList => {
  const lines = given.map(withOwnSeparator).map((row) => ({
    row,
    free: freeLine(row),
    at: row.cells.slice(0, columnsMax).findIndex(isAddress)
  }))
  const table = lines.filter(({ free }) => free === undefined)
  const counts = Array.from({ length: columnsMax }, (_, place) => table.filter(({ at }) => at === place).length)
  const usual = counts.indexOf(Math.max(...counts))
  const rows = table.filter(({ at }) => at === usual).map(({ row }) => row)
  const values = valuesOf(rows, rows.reduce((width, { cells }) => Math.max(width, cells.length), 0))
  const meanings = chosen ?? Columns.byContent(values, usual)
  const results = lines.map(({ at, free, row }): Result => {
    if (free !== undefined) return free
    // An address in a column of other things is one more person, who must not vanish.
    const isStray = (cell: string, place: number) => place !== at && isAddress(cell)
    if (chosen === undefined && row.cells.some(isStray)) return row
    if (at === usual || at < 0 || meanings[at] === "email") return personOf(row, meanings)
    const isOfOtherSource = at < 2 && !values[at]?.some(isAddress)
    return isOfOtherSource ? personOf(row, Columns.byContent(valuesOf([row], row.cells.length), at)) : row
  })
  return listOf(results, columnsOf([], values, meanings))
}

const rowsOf = (text: string, among: ReadonlyArray<string>): ReadonlyArray<Row> =>
  Table.read(text.replace(/^\uFEFF/, ""), { isHeader, isRow: hasAddress, separators: among }).rows
    .filter(({ cells, isComment }) => !isComment || hasAddress(cells) || isHeader(cells))
    // A rule below the headings, as in Markdown.
    .filter(({ text: line }) => !/^[\s|:+=-]+$/.test(line))

const headerOf = (rows: ReadonlyArray<Row>): Row | undefined => {
  const first = rows.findIndex(({ cells }) => hasAddress(cells))
  const above = rows.slice(0, Math.max(0, first))
  const [address, width] = [rows[first]?.cells.findIndex(isAddress) ?? 0, Table.filledWidth(rows[first]?.cells ?? [])]
  // With one known heading, a row is the header only if it is as wide as the people's.
  const isLikely = ({ cells, text }: Row): boolean =>
    !text.includes("@") && !cells.some(resemblesAddress) && Table.filledWidth(cells) >= Math.max(2, width) &&
    (cells.slice(0, columnsMax).some(Headings.isHeading) || /^e-?mail/i.test(cells[address]!))
  const isCertain = ({ cells }: Row): boolean => isHeader(cells)
  return above.findLast(isCertain) ?? above.find(isLikely) ?? rows.find(isCertain)
}

/**
 * `chosen` replaces the meanings of the `columns` that the same text gave before. Throws `TableError`. It does not
 * judge addresses, names or groups.
 */
export const read = (text: string, chosen?: Meanings): PeopleList => {
  const rows = rowsOf(text, separators)
  const header = headerOf(rows)
  if (header !== undefined) return withHeader(header, rows, chosen)
  const spaced = rows.some(({ cells }) => hasAddress(cells)) ? [] : rowsOf(text, [" "])
  const words = spaced.find(({ cells }) => isHeader(cells))
  if (words === undefined) return withoutHeader(rows, chosen)
  // Beside an address, all words are the name. With more columns, only the number of words tells them apart.
  const hasOnlyNames = words.cells.length === 2 && meaningsIn(words.cells).has("name")
  return hasOnlyNames
    ? withoutHeader(rows.filter(({ line }) => line !== words.line), chosen)
    : withHeader(words, spaced, chosen)
}

/** Whether somebody must choose the column with the addresses. */
export const lacksAddresses = ({ columns }: PeopleList): boolean =>
  columns.some(({ example }) => example !== "") && columns.every(({ meaning }) => meaning !== "email")
