/**
 * Reads tables as people save them: with any usual separator and line end, with quotes, comments and empty rows. It
 * takes a text whole or in parts, so a file may be larger than memory. `text/Encoding.ts` makes text of bytes, and
 * `Values.ts` reads values.
 */
import {
  makeSplitter,
  type Row,
  ROW_LENGTH_MAX,
  rowsOfLines,
  type Separator,
  type Splitter,
  TableError
} from "./Records.ts"

export interface Table {
  readonly separator: Separator
  readonly rows: ReadonlyArray<Row>
}

/** What the caller expects. The separator is the one that gives a header, and then the one that gives the most rows. */
export interface Shape {
  readonly isHeader: (cells: ReadonlyArray<string>) => boolean
  readonly isRow?: (cells: ReadonlyArray<string>) => boolean
  /** Its cells hold any text, so quoted ones must stay exactly as they are. The caller drops decoration. */
  readonly hasFreeText?: boolean
  /** Those to choose from, in order of preference. Default: `SEPARATORS`. */
  readonly separators?: ReadonlyArray<Separator>
}

/** In order of preference. */
export const SEPARATORS: ReadonlyArray<Separator> = [",", ";", "\t", "|", " "]
/** Lines with content in the first part that a reader returns. Callers find the header in them. */
const HEAD_LINES = 1_000
/** Lines that decide about the separator. */
const SAMPLE_LINES = 200

const lineEnd = /\r\n?|\n/g
/** Excel's way to name the separator. Excel may save it again with empty cells behind it. */
const separatorLine = /^"?sep=(.)"?[,;\t]*$/i
/** The fence around text that was copied from Markdown, and the end-of-file mark of DOS. */
export const isDecoration = (text: string): boolean =>
  text === "\x1a" || (text.startsWith("```") && /^```\w*\s*$/.test(text))

const hasContent = (line: string): boolean => /^\s*[^\s#%]/.test(line)

const separatorOf = (head: ReadonlyArray<string>, { isHeader, isRow, separators = SEPARATORS }: Shape): Separator => {
  const merits = separators.map((separator) => {
    const all = rowsOfLines(head, separator)
    const rows = all.filter(({ isComment }) => !isComment).map(({ cells }) => cells)
    const expected = [Number(rows.some(isHeader)), rows.filter((cells) => isRow?.(cells)).length]
    // Comments are mostly prose, so they count only if nothing else does.
    const commented = all.filter(({ cells }) => isHeader(cells) || isRow?.(cells)).length
    if (expected.some((merit) => merit > 0)) return [...expected, 0, 0]
    // The last merit only makes the caller's error message better.
    return [0, 0, commented, commented > 0 ? 0 : rows.filter((cells) => cells.length > 1).length]
  })
  const compare = (one: Array<number>, other: Array<number>): number =>
    other.map((merit, at) => merit - one[at]!).find((difference) => difference !== 0) ?? 0
  return separators[merits.indexOf(merits.toSorted(compare)[0]!)]!
}

/**
 * Takes the next part of a text, and returns the rows that it completes. Returns undefined until it has seen the first
 * thousand lines. Throws `TableError`.
 */
export type Reader = (part: string, isEnd: boolean) => Table | undefined

export const makeReader = (shape: Shape): Reader => {
  let rest = ""
  let linesRead = 0
  let head: Array<string> = []
  /** Of the lines that the splitter has not got yet. */
  let ends: Array<string> | undefined = shape.hasFreeText === true ? [] : undefined
  let headLength = 0
  let known: { readonly separator: Separator; readonly split: Splitter } | undefined

  const linesOf = (part: string, isEnd: boolean): Array<string> => {
    const text = rest + part
    // A carriage return at the end may be the first half of a line end.
    const held = !isEnd && text.endsWith("\r") ? "\r" : ""
    const whole = text.slice(0, text.length - held.length)
    const lines = whole.split(lineEnd)
    ends = ends?.concat(whole.match(lineEnd) ?? [])
    rest = isEnd ? "" : lines.pop()! + held
    linesRead += lines.length
    if (rest.length > ROW_LENGTH_MAX) throw new TableError(linesRead + 1, "length")
    return ends !== undefined ? lines : lines.map((line) => isDecoration(line) ? "" : line)
  }

  return (part, isEnd) => {
    let lines = linesOf(part, isEnd)
    if (known === undefined) {
      lines = head = head.concat(lines)
      headLength += part.length
      const content = head.filter(hasContent)
      if (!isEnd && content.length < HEAD_LINES && headLength < 4 * ROW_LENGTH_MAX) return undefined
      const named = separatorLine.exec(head[0] ?? "")?.[1]
      if (named !== undefined) head[0] = ""
      const sampleEnd = content.length > SAMPLE_LINES ? head.findIndex(hasContent) + SAMPLE_LINES : head.length
      // Each line of the sample is split once for each separator, and a file may have any number of comments.
      const sample = head.slice(0, sampleEnd).filter((line, at) => at < HEAD_LINES || hasContent(line))
      const separator = named ?? separatorOf(sample, shape)
      known = { separator, split: makeSplitter(separator) }
      head = []
    }
    const rows = known.split(lines, isEnd, ends)
    ends &&= []
    return { separator: known.separator, rows }
  }
}

/** Reads a whole text. Throws `TableError`. */
export const read = (text: string, shape: Shape): Table => makeReader(shape)(text, true)!

/** No known name is longer, and normalization takes quadratic time for a run of combining marks. */
const NAME_LENGTH_MAX = 200

/** The name of a column without case, spaces and punctuation: `Show boosts` and `show_boosts` are both `showboosts`. */
export const columnName = (cell: string): string =>
  cell.slice(0, NAME_LENGTH_MAX).normalize("NFKC").toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, "")

/** Returns the positions of the columns that have one of these names. */
export const columnsNamed = (header: ReadonlyArray<string>, names: ReadonlyArray<string>): Array<number> =>
  header.flatMap((cell, at) => names.includes(columnName(cell)) ? [at] : [])

/** The number of cells up to the last one that is not empty. */
export const filledWidth = (cells: ReadonlyArray<string>): number => cells.findLastIndex((cell) => cell !== "") + 1

/** Whether a row repeats the header, as in files that were joined. */
export const repeats = (header: Row, { cells }: Row): boolean => header.cells.every((cell, at) => cell === cells[at])

/**
 * Whether a row has more cells than its header. Then a value contains the separator without quotes, and the cells after
 * it are in the wrong columns. Empty cells at the end do no harm if the table's first row has them too.
 */
export const overflows = (header: Row, first: Row, { cells }: Row): boolean =>
  cells.length > header.cells.length && (filledWidth(cells) > header.cells.length || cells.length > first.cells.length)
