/** Reads a table with the columns id, influence and community. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { isSpreadsheetError, type Row } from "@rookery/domain/tables/Records"
import { columnsNamed, overflows, repeats, type Table } from "@rookery/domain/tables/Table"
import { type DecimalMark, decimalMarkOf, idIn, numberIn } from "@rookery/domain/tables/Values"
import * as BrokenLines from "../tables/BrokenLines.ts"
import * as TableFile from "../tables/TableFile.ts"

export interface Score {
  readonly line: number
  readonly id: bigint
  readonly influence: number
  /** Any text: other programs number communities in their own way. */
  readonly community: string
}

export interface Scores extends BrokenLines.BrokenLines {
  readonly rows: number
  /** The sum of all influences. */
  readonly influence: number
  /** Our number of each community. */
  readonly communities: ReadonlyMap<string, number>
  /** Reads the scores again, at most `size` at a time. */
  readonly batches: (size: number) => AsyncGenerator<ReadonlyArray<Score>, void>
}

const INFLUENCE_MAX = 1e30
/** Normalization takes quadratic time for a run of combining marks. */
const LABEL_LENGTH_MAX = 1_000

/** With the types that Neo4j adds, as in `id:ID`. */
const COLUMNS = {
  id: ["id", "idid"],
  influence: ["influence", "influencefloat", "influencedouble"],
  community: ["community", "communityint", "communitylong"]
}

const missingIn = (cells: ReadonlyArray<string>): Array<string> =>
  Object.entries(COLUMNS).filter(([, names]) => columnsNamed(cells, names).length === 0).map(([name]) => name)

const isHeader = (cells: ReadonlyArray<string>): boolean => missingIn(cells).length === 0

export interface Layout {
  readonly header: Row
  readonly first: Row
  readonly positions: { readonly [Name in keyof typeof COLUMNS]: number }
}

/** A comment may describe the columns. It is the header only if no other row is, as in the files of NumPy. */
const headerIn = (rows: ReadonlyArray<Row>): Row | undefined => {
  const headers = rows.filter(({ cells }) => isHeader(cells))
  const header = headers.find(({ isComment }) => !isComment) ?? headers.at(-1)
  // Between spaces, the sign of the comment has become a cell.
  return header?.cells[0] === "#" && header.text.startsWith("# ")
    ? { ...header, cells: header.cells.slice(1) }
    : header
}

/** Finds the header among the first rows. Throws if there is none. */
export const layoutOf = (rows: ReadonlyArray<Row>): Layout => {
  const header = headerIn(rows)
  if (header === undefined) {
    const closest = rows.toSorted((one, other) => missingIn(one.cells).length - missingIn(other.cells).length)[0]
    if (closest === undefined) throw new Error("it is empty")
    const missing = missingIn(closest.cells).join(", ")
    throw new Error(
      `line ${closest.line}: the header must name the columns id, influence, community; missing: ${missing}`
    )
  }
  const positionOf = (name: keyof typeof COLUMNS): number => {
    const [at, ...more] = columnsNamed(header.cells, COLUMNS[name])
    if (more.length > 0) throw new Error(`line ${header.line}: the header has the column ${name} twice`)
    return at!
  }
  const positions = { id: positionOf("id"), influence: positionOf("influence"), community: positionOf("community") }
  const above = rows.find(({ cells, isComment, line }) =>
    line < header.line && !isComment && idIn(cells[positions.id] ?? "") && cells.length === header.cells.length
  )
  if (above !== undefined) {
    throw new Error(`line ${above.line}: a score is above the header, which is in line ${header.line}`)
  }
  return { header, positions, first: rows.find(({ isComment, line }) => line > header.line && !isComment) ?? header }
}

/** A row that starts with `#` is a score if it has an id: the first column may be a community such as `#art`. */
const isScore = ({ header, positions }: Layout, row: Row): boolean =>
  row.line > header.line && !repeats(header, row) &&
  (!row.isComment || idIn(row.cells[positions.id] ?? "") !== undefined)

export interface Decimal {
  readonly mark: DecimalMark
  /** Why the mark applies, for error messages. */
  readonly reason: string
}

/** The first number that can be read in only one way decides for the whole file. */
const findDecimal = async (parts: AsyncIterable<Table>, layout: Layout): Promise<Decimal> => {
  let ambiguous: string | undefined
  for await (const { rows, separator } of parts) {
    for (const row of rows.filter((one) => isScore(layout, one))) {
      const cell = row.cells[layout.positions.influence] ?? ""
      const mark = decimalMarkOf(cell)
      if (mark === "point" || mark === "comma") return { mark, reason: `as in line ${row.line}` }
      // Between commas, a point is what all programs write.
      if (mark === "ambiguous" && (separator !== "," || cell.includes(","))) {
        ambiguous ??= `line ${row.line}: the number ${cell}`
      }
    }
  }
  if (ambiguous === undefined) return { mark: "point", reason: "the default" }
  throw new Error(
    `${ambiguous} is ambiguous, since its mark may separate decimals or thousands; add --decimal point or --decimal comma`
  )
}

/** Returns the score of a row, or what is wrong with it. */
export const scoreIn = ({ first, header, positions }: Layout, decimal: Decimal, row: Row): Score | string => {
  if (row.cells.length === 0) return BrokenLines.WRONG_QUOTES
  if (overflows(header, first, row)) return BrokenLines.TOO_MANY_CELLS
  const [idCell = "", number = "", label = ""] = [
    row.cells[positions.id],
    row.cells[positions.influence],
    row.cells[positions.community]
  ]
  const id = Snowflake.parse(idIn(idCell) ?? "")
  if (id === undefined) return BrokenLines.roundingOf(idCell) ?? `${BrokenLines.shown(idCell)} is not an account id`
  const influence = numberIn(number, decimal.mark)
  if (influence === undefined && decimalMarkOf(number) !== undefined) {
    return `the influence ${
      BrokenLines.shown(number)
    } is not written with a decimal ${decimal.mark} (${decimal.reason})`
  }
  if (influence === undefined || influence < 0 || influence > INFLUENCE_MAX) {
    return `the influence ${BrokenLines.shown(number)} is not a number of 0 or more`
  }
  if (label.length > LABEL_LENGTH_MAX) return `the community has more than ${LABEL_LENGTH_MAX} characters`
  const community = label.normalize("NFKC").trim()
  if (community === "" || isSpreadsheetError(community)) return "the community is missing"
  // Some programs name a community by the id of a member. Rounding merges such communities.
  return BrokenLines.roundingOf(community) ??
    { line: row.line, id, influence, community: community.replace(/^(\d+)\.0$/, "$1") }
}

/** Checks the whole file. Without `mark`, its numbers must show which decimal mark they have. */
export const read = async (path: string, mark?: DecimalMark, encoding?: string): Promise<Scores> => {
  const file = await TableFile.open(path, encoding)
  const parts = (): AsyncGenerator<Table, void> => TableFile.partsOf(file, { isHeader })
  const layout = layoutOf((await TableFile.startOf(file, { isHeader })).rows)
  const decimal = mark === undefined ? await findDecimal(parts(), layout) : { mark, reason: "--decimal" }
  const communities = new Map<string, number>()
  const broken = BrokenLines.none()
  let [count, influence] = [0, 0]
  for await (const { rows } of parts()) {
    for (const row of rows.filter((one) => isScore(layout, one))) {
      const score = scoreIn(layout, decimal, row)
      if (typeof score === "string") {
        BrokenLines.add(broken, row, score)
        continue
      }
      count++
      influence += score.influence
      if (!communities.has(score.community)) communities.set(TableFile.detached(score.community), communities.size)
    }
  }
  const batches: Scores["batches"] = (size) =>
    TableFile.batchesOf(parts(), size, (row) => {
      const score = isScore(layout, row) ? scoreIn(layout, decimal, row) : ""
      return typeof score === "string" ? [] : [score]
    })
  return { ...broken, rows: count, influence, communities, batches }
}

/** Finds an account that has two scores. It sorts the ids, which takes far less memory than a set of them. */
export const findRepeated = async (
  { batches, rows }: Scores
): Promise<{ readonly id: bigint; readonly lines: Array<number> } | undefined> => {
  const ids = new BigUint64Array(rows)
  let count = 0
  for await (const batch of batches(10_000)) for (const { id } of batch) ids[count++] = id
  const id = ids.sort().find((one, at) => one === ids[at + 1])
  if (id === undefined) return undefined
  const lines: Array<number> = []
  for await (const batch of batches(10_000)) {
    lines.push(...batch.filter((score) => score.id === id).map(({ line }) => line))
  }
  return { id, lines: lines.slice(0, 2) }
}
