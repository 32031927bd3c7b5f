/** Reads a list of people to invite: a table with or without a header, or addresses as mail programs copy them. */
import { isValid } from "../accounts/EmailAddress.ts"
import { isSpreadsheetError, type Row, rowsOfLines, type Separator } from "../tables/Records.ts"
import * as Table from "../tables/Table.ts"
import type { Person } from "./PersonalInvitations.ts"

export interface Entry extends Person {
  readonly line: number
}

export interface PeopleList {
  readonly people: ReadonlyArray<Entry>
  /** Lines whose cells cannot be told apart, or have a spreadsheet's error. */
  readonly unread: ReadonlyArray<Pick<Row, "line" | "text">>
  /** The headings of the columns that are left out. */
  readonly ignored: ReadonlyArray<string>
  /** Whether only their order says which cells are names and groups. */
  readonly isByPosition?: boolean
}

/** Several columns have addresses, such as a pupil's and a parent's, and nothing says which one is meant. */
export class SeveralAddressColumns extends Error {
  readonly columns: ReadonlyArray<string>
  constructor(columns: ReadonlyArray<string>) {
    super(`several columns have email addresses: ${columns.join(", ")}`)
    this.columns = columns
  }
}

const namesIn = (text: string): ReadonlyArray<string> => text.split(/\s+/).map(Table.columnName)

/** In the languages of the web app. */
const headings = {
  email: namesIn(`email emails emailaddress mail mailaddress emailadresse mailadresse correo correoelectrónico
    correoelectronico メール メールアドレス 邮箱 电子邮件 电子邮箱 邮箱地址 البريد البريدالإلكتروني البريدالالكتروني`),
  address: namesIn("address adresse dirección アドレス 地址"),
  name: namesIn("name fullname displayname anzeigename nombre nombrecompleto 名前 氏名 姓名 名字 الاسم الاسمالكامل"),
  given: namesIn("firstname givenname forename vorname 名 الاسمالأول"),
  family: namesIn("lastname surname familyname nachname familienname apellido apellidos 姓 اسمالعائلة"),
  groups: namesIn(
    `group groups class classes gruppe gruppen klasse klassen grupo grupos clase グループ クラス 群组 小组 班级
    المجموعة المجموعات الصف`
  )
}

/** Without what copying adds: a link's scheme, brackets, and invisible marks. */
const addressIn = (cell: string): string =>
  cell.replaceAll(/[\u200B-\u200F\u202A-\u202E\u2060-\u2069\uFEFF]/g, "").trim().replace(/^<?(?:mailto:)?/i, "")
    .replace(/[>,;]$/, "")

const isAddress = (cell: string): boolean => isValid(addressIn(cell))

const hasAddress = (cells: ReadonlyArray<string>): boolean => cells.some(isAddress)

/** Also finds numbered columns, such as "Group 2". */
const columnsOf = (header: ReadonlyArray<string>, kind: keyof typeof headings): ReadonlyArray<number> =>
  Table.columnsNamed(header.map((cell) => cell.trim().replace(/\d{1,2}$/, "")), headings[kind])

/** One heading beside other words is rather a title, such as "Email list". */
const isHeader = (cells: ReadonlyArray<string>): boolean => {
  const kinds = (Object.keys(headings) as Array<keyof typeof headings>).filter((kind) => columnsOf(cells, kind).length)
  const isOfAddresses = kinds.includes("email") || kinds.includes("address")
  return !hasAddress(cells) && (kinds.length > 1 || (isOfAddresses && cells.length === 1))
}

/** Bounds the search for the column with the addresses. */
const columnsMax = 200

const addressColumns = (rows: ReadonlyArray<Row>): ReadonlyArray<number> => [
  ...new Set(rows.flatMap(({ cells }) => cells.slice(0, columnsMax).flatMap((cell, at) => isAddress(cell) ? at : [])))
]

const emailColumn = ({ cells }: Row, data: ReadonlyArray<Row>): number => {
  const filled = addressColumns(data)
  const named = [...columnsOf(cells, "email"), ...columnsOf(cells, "address")]
  const both = named.filter((at) => filled.includes(at))
  const found = both.length > 0 ? both : filled
  if (found.length > 1) throw new SeveralAddressColumns(found.map((at) => cells[at] || String(at + 1)))
  return found[0] ?? named[0] ?? 0
}

const isEastAsian = (text: string): boolean => /^[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}]/u.test(text)

/** Beside a first name, "Name" is the last name, and the other way round, unless it has both. */
const fullName = (name: string, given: string, family: string): string => {
  const part = given || family
  if (part === "" || (name !== part && name.split(/[\s,]+/).includes(part))) return name
  const parts = [given || name, family || (given && name)].filter((one) => one !== "")
  return (parts.every(isEastAsian) ? parts.toReversed() : parts).join(" ")
}

const withHeader = (header: Row, rows: ReadonlyArray<Row>): PeopleList => {
  const data = rows.filter((row) => row.line > header.line && !Table.repeats(header, row))
  const email = emailColumn(header, data)
  const [name, given, family] = (["name", "given", "family"] as const).map((kind) => columnsOf(header.cells, kind)[0])
  const groups = columnsOf(header.cells, "groups")
  const used = [email, name, given, family, ...groups]
  const people: Array<Entry> = []
  const unread = rows.filter(({ cells, line }) => line < header.line && hasAddress(cells))
  for (const row of data) {
    const cell = (at: number | undefined): string => at === undefined ? "" : row.cells[at] ?? ""
    const isBroken = row.cells.length === 0 || Table.overflows(header, data[0]!, row)
    if (isBroken || used.map(cell).some(isSpreadsheetError)) unread.push(row)
    else {
      people.push({
        line: row.line,
        email: addressIn(cell(email)),
        name: fullName(cell(name), cell(given), cell(family)),
        groups: groups.map(cell).filter((text) => text !== "").join(", ")
      })
    }
  }
  return { people, unread, ignored: header.cells.filter((cell, at) => cell !== "" && !used.includes(at)) }
}

/** Reads `"Birk, Ada" <ada@example.org>; bob@example.org`. Undefined for any other line. */
const mailboxesIn = ({ line, text }: Row): ReadonlyArray<Entry> | undefined => {
  const people: Array<Entry> = []
  let words: Array<string> = []
  for (const word of text.match(/"[^"]{0,200}"|<[^<>]{0,300}>|[^\s,;<"]+,?/g) ?? []) {
    const isBracketed = word.startsWith("<")
    if (!isAddress(word)) words.push(word.replaceAll('"', ""))
    else if (words.length > 0 && !isBracketed) return undefined
    else {
      people.push({ line, email: addressIn(word), name: words.join(" "), groups: "" })
      words = []
    }
  }
  return words.length === 0 && people.length > 0 ? people : undefined
}

/** The name stands before the address, or else right after it. The other cells are groups. */
const byPosition = ({ cells, line }: Row, usual: number, isSpaced: boolean): Entry => {
  const at = [cells.findIndex(isAddress), cells.findIndex((cell) => cell.includes("@", 1)), usual].find((i) => i >= 0)!
  // Rows may be numbered.
  const before = cells.slice(0, at).filter((cell) => !/^\d*\.?$/.test(cell))
  const after = cells.slice(at + 1)
  const name = isSpaced ? [...before, ...after.splice(0)] : before.length > 0 ? before : after.splice(0, 1)
  const groups = after.filter((cell) => cell !== "").join(", ")
  return { line, email: addressIn(cells[at] ?? ""), name: name.join(" "), groups }
}

const withoutHeader = (rows: ReadonlyArray<Row>, isSpaced: boolean): PeopleList => {
  const [usual = 0] = addressColumns(rows)
  const people: Array<Entry> = []
  const unread: Array<Row> = []
  let isByPosition = false
  for (const row of rows) {
    const { cells } = row
    const mailboxes = mailboxesIn(row)
    if (mailboxes !== undefined) { for (const one of mailboxes) people.push(one) }
    else if (cells.length === 0 || cells.filter(isAddress).length > 1 || cells.some(isSpreadsheetError)) {
      unread.push(row)
    } else {
      people.push(byPosition(row, usual, isSpaced))
      isByPosition ||= cells.length > 1
    }
  }
  return { people, unread, ignored: [], isByPosition }
}

const cellsOf = (text: string, separator: Separator): ReadonlyArray<string> =>
  rowsOfLines([text], separator)[0]?.cells ?? []

/** The first separator that sets a line's address apart, except for spaces, which may be a typo in an address. */
const separatorOf = (row: Row): Separator | undefined =>
  row.text.includes("\n") || mailboxesIn(row) !== undefined ?
    undefined :
    Table.SEPARATORS.find((separator) => separator !== " " && hasAddress(cellsOf(row.text, separator)))

/**
 * A pasted list may join lines from several sources, so a line may have its own separator. Spaces win for such a table
 * as a whole, since they find an address in every line. They stay only if no line has another separator.
 */
const withOwnSeparators = (rows: ReadonlyArray<Row>, ofTable: Separator): PeopleList => {
  const own = rows.map((row) => ofTable !== " " && hasAddress(row.cells) ? ofTable : separatorOf(row))
  const usual = ofTable === " " ? own.find((one) => one !== undefined) ?? ofTable : ofTable
  const split = rows.map((row, at) => {
    const separator = own[at] ?? usual
    return separator === ofTable ? row : { ...row, cells: cellsOf(row.text, separator) }
  })
  return withoutHeader(split, usual === " ")
}

/** Throws `TableError` and {@link SeveralAddressColumns}. It does not judge addresses, names or groups. */
export const read = (text: string): PeopleList => {
  const table = Table.read(text.replace(/^\uFEFF/, ""), { isHeader, isRow: hasAddress })
  const rows = table.rows.filter(({ cells, isComment }) => !isComment || hasAddress(cells) || isHeader(cells))
  const first = rows.findIndex(({ cells }) => hasAddress(cells))
  const above = rows[first - 1]
  // With one known heading, a row is the header only right above the people, and if it is as wide as they are.
  const isLikely = above !== undefined && !above.text.includes("@") &&
    Table.filledWidth(above.cells) >= Table.filledWidth(rows[first]!.cells) &&
    (["email", "name", "groups"] as const).some((kind) => columnsOf(above.cells, kind).length > 0)
  const headers = rows.filter(({ cells }) => isHeader(cells))
  const header = headers.findLast(({ line }) => line < (rows[first]?.line ?? 0)) ?? headers[0] ??
    (isLikely ? above : undefined)
  return header === undefined ? withOwnSeparators(rows, table.separator) : withHeader(header, rows)
}
