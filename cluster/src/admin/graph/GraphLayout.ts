/** Finds out from the start of a graph file where its follows are. It throws if there are two ways to read the file. */
import type { Row } from "@rookery/domain/tables/Records"
import { columnName, columnsNamed, filledWidth, type Shape, type Table } from "@rookery/domain/tables/Table"
import { idIn } from "@rookery/domain/tables/Values"
import { shown } from "../tables/BrokenLines.ts"
import { type Dialect, dialectOf } from "./GraphDialects.ts"

/** Positions of the follower and the followee, from 0. */
type Columns = readonly [follower: number, followee: number]

export interface Layout extends Dialect {
  readonly columns: Columns
  readonly header: Row | undefined
  /** The first row below the title and the header. */
  readonly first: Row
  /** The usual number of cells in a row. */
  readonly width: number
  /** Whether accounts are given by their usernames, not by numbers. */
  readonly hasNames: boolean
  /** What was assumed or left out, for the operator. */
  readonly notes: ReadonlyArray<string>
}

/** The usual names of each column. `vague` ones may also be dates or counts, as in a table of profiles. */
const NAMES = [
  {
    clear: "follower followerid source sourceid src srcid from fromid fromnodeid fromuser fromuserid startid",
    vague: "followers start"
  },
  {
    clear: "followee followeeid followed followedid followingid target targetid targetaccountid dst dstid dest " +
      "destination to toid tonodeid touser touserid endid",
    vague: "followees following follows end"
  }
].map(({ clear, vague }) => ({ clear: clear.split(" "), vague: vague.split(" ") }))
/** Rows that decide about the layout. */
const SAMPLE_ROWS = 500

const USERNAME = /^@?(\w{1,30})$/

/** Returns the username in a cell, without `@`. */
export const usernameIn = (cell: string): string | undefined => USERNAME.exec(cell)?.[1]

/** Also a number that is no id, such as `-1` or `1.23E+17`. */
const isNumeric = (cell: string): boolean =>
  /^[-+]?\p{Nd}[\p{Nd}.,'\s]*(?:e[-+]?\d+)?$/iu.test(cell) || idIn(cell) !== undefined

const filled = (cells: ReadonlyArray<string>): Array<number> => cells.flatMap((cell, at) => cell === "" ? [] : [at])

/** Finds the columns by their usual names. Of two columns, one name is enough: `user_id,follower_id`. */
const knownColumns = (header: ReadonlyArray<string>, isOneEnough: boolean): Columns | undefined => {
  const clear = NAMES.map((names) => columnsNamed(header, names.clear))
  const named = filled(header)
  if (named.length > 2 && clear.flat().length === 0) return undefined
  const [followers = [], followees = []] = NAMES.map(({ vague }, at) =>
    clear[at]!.length > 0 ? clear[at]! : columnsNamed(header, vague)
  )
  if (followers.length === 1 && followees.length === 1) return [followers[0]!, followees[0]!]
  if (!isOneEnough || named.length !== 2 || followers.length + followees.length !== 1) return undefined
  return followers[0] === named[0] || followees[0] === named[1] ? [named[0]!, named[1]!] : [named[1]!, named[0]!]
}

/** Finds the columns of a list of accounts, such as the `nodes.csv` of an export. */
export const accountColumns = (header: ReadonlyArray<string>): readonly [id: number, username: number] | undefined => {
  const [ids, usernames] = [columnsNamed(header, ["id", "idid"]), columnsNamed(header, ["username"])]
  return ids.length === 1 && usernames.length === 1 && !knownColumns(header, false)
    ? [ids[0]!, usernames[0]!]
    : undefined
}

export const shape: Shape = {
  isHeader: (cells) => knownColumns(cells, false) !== undefined || accountColumns(cells) !== undefined,
  isRow: (cells) =>
    cells.filter((cell) => idIn(cell) !== undefined).length >= 2 ||
    (filledWidth(cells) === 2 && cells.slice(0, 2).every((cell) => USERNAME.test(cell)))
}

const usualWidth = (rows: ReadonlyArray<Row>): number => {
  // Any number of tabs may stand around two accounts.
  if (rows.every(({ cells }) => filled(cells).length <= 2)) return 2
  const byWidth = Map.groupBy(rows, ({ cells }) => Math.max(2, filledWidth(cells)))
  return [...byWidth].sort(([one, some], [other, others]) => others.length - some.length || one - other)[0]![0]
}

const CHOOSE = "name the columns of the follower and the followee, as in --columns from,to or --columns 1,2"

const ambiguity = (row: Row, problem: string): Error =>
  new Error(`line ${row.line}, ${shown(row.text)}: ${problem}; ${CHOOSE}`)

interface Start {
  readonly header?: Row | undefined
  readonly columns: Columns
  /** Index of the first row that should be a follow. */
  readonly from: number
  readonly isAssumed?: boolean
}

/**
 * A row with a number in its first cells is meant as a follow, even a broken one. Rows above it are titles or headers.
 */
const firstNumeric = (rows: ReadonlyArray<Row>): number =>
  rows.findIndex(({ cells }) => filled(cells).slice(0, 2).some((at) => isNumeric(cells[at]!)))

/** Index of the first of the rows that `isHeader` accepts, unless there are follows above it. */
const headerIn = (rows: ReadonlyArray<Row>, isHeader: (cells: ReadonlyArray<string>) => boolean): number => {
  const at = rows.findIndex(({ cells }) => isHeader(cells))
  const isFollow = ({ cells }: Row): boolean =>
    cells.length >= 2 && cells.slice(0, 2).every((cell) => idIn(cell) !== undefined)
  return rows.slice(0, Math.max(0, at)).some(isFollow) ? -1 : at
}

const chosenStart = (rows: ReadonlyArray<Row>, chosen: string): Start => {
  const names = chosen.split(",").map(columnName)
  if (names.length !== 2 || names.includes("") || names[0] === names[1]) {
    throw new Error(`--columns ${chosen}: ${CHOOSE}`)
  }
  if (names.every((name) => /^[1-9]\d{0,3}$/.test(name))) {
    const columns = [Number(names[0]) - 1, Number(names[1]) - 1] as const
    const known = headerIn(rows, (cells) => knownColumns(cells, false) !== undefined)
    const numeric = rows.findIndex(({ cells }) => columns.some((at) => isNumeric(cells[at] ?? "")))
    return { columns, header: rows[known], from: known === -1 && isMostlyNumeric(rows, columns) ? numeric : known + 1 }
  }
  const at = rows.findIndex(({ cells }) => names.every((name) => columnsNamed(cells, [name]).length === 1))
  if (at === -1) throw new Error(`no header has each of the columns ${chosen} once`)
  const [follower, followee] = names.map((name) => columnsNamed(rows[at]!.cells, [name])[0]!)
  return { header: rows[at], columns: [follower!, followee!], from: at + 1 }
}

const isMostlyNumeric = (rows: ReadonlyArray<Row>, columns: Columns): boolean => {
  const cells = rows.flatMap((row) => columns.map((at) => row.cells[at] ?? "")).filter((cell) => cell !== "")
  return cells.filter(isNumeric).length * 2 >= cells.length
}

/**
 * Without a known header, names of columns and usernames look alike. The first row is a follow if one of its names
 * comes again.
 */
const startOfNames = ([first, ...others]: ReadonlyArray<Row>): Start => {
  const namesOf = ({ cells }: Row): Array<string> => cells.slice(0, 2).map((cell) => cell.toLowerCase())
  const later = new Set(others.flatMap(namesOf))
  const isFollow = first!.cells.length < 2 || others.length === 0 || namesOf(first!).some((name) => later.has(name))
  if (isFollow) return { columns: [0, 1], from: 0 }
  throw ambiguity(first!, "this may be a follow, a title or a header")
}

const startOfNumbers = (rows: ReadonlyArray<Row>, from: number, dialect: Dialect): Start => {
  const data = rows.slice(from)
  const above = rows[from - 1]
  const width = usualWidth(data)
  const [one, other, ...more] = filled(above?.cells ?? [])
  if (above !== undefined && other !== undefined && filledWidth(above.cells) === filledWidth(data[0]!.cells)) {
    if (more.length > 0) throw ambiguity(above, "these columns are not known")
    const columns = knownColumns(above.cells, true) ?? [one!, other]
    // The title "Our followers" must not turn all follows around.
    if (columns[0] !== one && !/[,;|\t]/.test(above.text)) throw ambiguity(above, "this may be a title or a header")
    return { header: above, columns, from, isAssumed: true }
  }
  const countsRows = data.length > 2 &&
    data.every(({ cells }, at) => Number(cells[0]) === Number(data[0]!.cells[0]) + at)
  if (width > 2 && countsRows && dialect.name === undefined) {
    throw ambiguity(data[0]!, "the first column may number the rows")
  }
  return { columns: [0, 1], from, isAssumed: width > 2 && dialect.name === undefined }
}

const startOf = (rows: ReadonlyArray<Row>, comment: Row | undefined, dialect: Dialect): Start => {
  const known = headerIn(rows, (cells) => knownColumns(cells, false) !== undefined)
  if (known !== -1) return { header: rows[known], columns: knownColumns(rows[known]!.cells, false)!, from: known + 1 }
  // SNAP and NumPy write the header as a comment.
  const commented = comment?.text.replace(/^[\s#%]+/, "").trim().split(/[\s,;|]+/) ?? []
  const columns = commented.length === usualWidth(rows) ? knownColumns(commented, false) : undefined
  if (columns !== undefined) return { columns, from: 0 }
  const from = firstNumeric(rows)
  if (from !== -1 && from * 2 <= Math.max(rows.length, 20) && isMostlyNumeric(rows.slice(from), [0, 1])) {
    return startOfNumbers(rows, from, dialect)
  }
  const half = knownColumns(rows[0]!.cells, true)
  if (half !== undefined) return { header: rows[0], columns: half, from: 1, isAssumed: true }
  if (usualWidth(rows) > 2) throw ambiguity(rows[0]!, "these columns are not known")
  return startOfNames(rows)
}

/** Returns undefined if the file has no rows besides a header. `chosen` is the value of `--columns`. */
export const layoutOf = (table: Table, chosen: string | undefined): Layout | undefined => {
  const dialect = dialectOf(table.rows)
  const rows = table.rows
    .filter(({ isComment, line }) => !isComment && line !== dialect.size?.line)
    .slice(0, SAMPLE_ROWS)
  if (rows.length === 0) return undefined
  const comment = table.rows.findLast(({ isComment, line }) => isComment && line < rows[0]!.line)
  const { columns, from, header, isAssumed } = chosen === undefined
    ? startOf(rows, comment, dialect)
    : chosenStart(rows, chosen)
  const data = rows.slice(from)
  if (data.length === 0) return undefined
  const mixed = table.separator === " " && usualWidth(data) > 2 &&
    data.find(({ text }) => /\d \d{3}[\t,;|]|[\t,;|]\d{1,3} \d{3}\b/.test(text))
  if (mixed && chosen === undefined && dialect.name === undefined) {
    throw ambiguity(mixed, "its spaces may separate columns or thousands")
  }
  const titles = rows.slice(0, from).filter((row) => row !== header).length
  const notes = [
    titles > 0 && `left out ${titles} ${titles === 1 ? "line" : "lines"} above the table`,
    isAssumed && `took column ${columns[0] + 1} as the follower and column ${columns[1] + 1} as the followee`,
    dialect.isMutual && "the graph is undirected, so each line is a follow in both directions"
  ].filter((note) => typeof note === "string")
  const hasNames = !isMostlyNumeric(data, columns)
  return { ...dialect, columns, header, first: data[0]!, width: usualWidth(data), hasNames, notes }
}
