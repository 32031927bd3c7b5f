/** Apps show no tables, and phones have no room for columns. So a table becomes a bold line and a list of its rows. */
import { mark, type Piece, withoutBold } from "./Pieces.ts"
import { escape } from "./Reading.ts"

type Pieces = ReadonlyArray<Piece>

/** From this many columns on, each cell repeats its heading, unless that would add more characters than the maximum. */
const labelledColumnsMin = 3
const labelCharactersMax = 4_000

const wordsOf = (pieces: Pieces): string => pieces.map(({ words }) => words).join("")

const splitAt = (pieces: Pieces, isBorder: (piece: Piece) => boolean): Array<Array<Piece>> => {
  const parts: Array<Array<Piece>> = [[]]
  for (const piece of pieces) {
    if (isBorder(piece)) parts.push([])
    else parts.at(-1)!.push(piece)
  }
  return parts
}

const bar = mark("|")

const withBars = (piece: Piece): Pieces =>
  piece.kind !== "text" ? [piece] : piece.words.split("|").flatMap((part, i, { length }) => {
    const rest = i === 0 ? part : part.trimStart()
    const words = i === length - 1 ? rest : rest.trimEnd()
    return [...i === 0 ? [] : [bar], ...words === "" ? [] : [{ ...piece, words }]]
  })

/** Undefined for a line that is no row. */
const cellsOf = (line: Pieces = []): ReadonlyArray<Pieces> | undefined => {
  const cells = splitAt(line.flatMap(withBars), (piece) => piece === bar)
  return cells.length === 1 ? undefined : cells.filter((cell, i) => cell.length > 0 || (i > 0 && i < cells.length - 1))
}

/** Whether all emphasis and links of a line end in it. */
const isClosed = (line: Pieces): boolean => {
  const tags = line.map(({ html = "" }) => html).join("")
  return tags.split("<").length - 1 === 2 * (tags.split("</").length - 1)
}

/** A row is one line, so `<br>` is the only way to break a line in a cell. */
const withBreaks = (piece: Piece): Pieces =>
  piece.kind !== "text" ? [piece] : piece.words.split(/<br ?\/?>/i).flatMap((words, i) => [
    ...i === 0 ? [] : [mark("<br />", " ")],
    { ...piece, words }
  ])

const rowOf = (cells: ReadonlyArray<Pieces>, labels: ReadonlyArray<string> = []): Pieces =>
  cells.flatMap((cell, i) => [
    ...i === 0 ? [] : [mark(labels[i] ? ` · ${escape(labels[i])}: ` : " · ", " · ")],
    ...cell.length === 0 ? [mark("–", "–")] : cell
  ])

/**
 * Returns the blocks for the content of a paragraph, or undefined if it has no table. `open` and `close` are the tags
 * of a paragraph in its place.
 */
export const blocksOf = (content: Pieces, open: string, close: string): Pieces | undefined => {
  if (!content.some(({ words }) => words.includes("|"))) return undefined
  const lines = splitAt(content, ({ html }) => html === "<br />")
  const cells = lines.map((line) => cellsOf(line.flatMap(withBreaks)))
  const dashesAt = cells.findIndex((row, i) =>
    row !== undefined && row.length > 0 && row.length === cells[i - 1]?.length && cells[i + 1] !== undefined &&
    row.every((cell) => /^:?-+:?$/.test(wordsOf(cell)))
  )
  if (dashesAt === -1 || !lines.every(isClosed)) return undefined
  const end = [...cells, undefined].indexOf(undefined, dashesAt)
  const [head, rows] = [cells[dashesAt - 1]!, cells.slice(dashesAt + 1, end)]
  const labels = head.map(wordsOf)
  const isLabelled = head.length >= labelledColumnsMin && rows.length * labels.join("").length <= labelCharactersMax
  const before = lines.slice(0, dashesAt - 1).flatMap((line) => [...line, mark("<br />", "\n")])
  const after = lines.slice(end).flatMap((line, i) => [mark(i === 0 ? open : "<br />", "\n"), ...line])
  return [
    ...before.length === 0 ? [mark(`${open}<strong>`)] : [mark(open), ...before, mark("<strong>")],
    ...withoutBold(rowOf(head)),
    mark(`</strong>${close}<ul>`),
    ...rows.flatMap((row) => [mark("<li>", "\n"), ...rowOf(row!, isLabelled ? labels : []), mark("</li>")]),
    mark("</ul>"),
    ...after.length === 0 ? [] : [...after, mark(close)]
  ]
}
