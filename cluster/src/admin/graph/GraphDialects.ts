/** Collections of graphs have formats whose first line looks like a comment, but changes the meaning of the rest. */
import type { Row } from "@rookery/domain/tables/Records"

export interface Dialect {
  readonly name: "Matrix Market" | "KONECT" | undefined
  /** Whether each line stands for a follow in both directions. */
  readonly isMutual: boolean
  /** The line that is no follow, but says how many there are. */
  readonly size?: { readonly line: number; readonly entries: number }
}

const TWO_KINDS = "its two columns number different things, so it is not a follow graph"

const matrixMarket = (banner: Row, words: ReadonlyArray<string>, size: Row | undefined): Dialect => {
  if (!words.includes("coordinate")) {
    throw new Error(`line ${banner.line}: a Matrix Market file must have the format "coordinate"`)
  }
  const [height, width, entries, ...more] = size?.cells.map(Number) ?? []
  if (size === undefined || !Number.isInteger(entries) || more.length > 0) {
    throw new Error(
      `line ${size?.line ?? banner.line + 1}: a Matrix Market file needs its numbers of rows, columns and entries here`
    )
  }
  if (height !== width) throw new Error(`line ${size.line}: the matrix is not square: ${TWO_KINDS}`)
  const isMutual = words.some((word) => word.endsWith("symmetric") || word === "hermitian")
  return { name: "Matrix Market", isMutual, size: { line: size.line, entries: entries! } }
}

export const dialectOf = (rows: ReadonlyArray<Row>): Dialect => {
  const [banner] = rows
  const words = banner?.text.toLowerCase().match(/^\s*%+(.*)/)?.[1]?.trim().split(/\s+/) ?? []
  if (words[0] === "matrixmarket") return matrixMarket(banner!, words, rows.find(({ isComment }) => !isComment))
  if (words[0] === "bip") throw new Error(`line ${banner!.line}: the graph is bipartite: ${TWO_KINDS}`)
  return { name: words[0] === "sym" || words[0] === "asym" ? "KONECT" : undefined, isMutual: words[0] === "sym" }
}
