/** Finds the scans of tables in a notice of `auto_explain`. Its text format is several times smaller than JSON. */

export interface Scan {
  /** The lines of the plan's node. */
  readonly text: string
  /** Rows that it returned or filtered out. A lookup that finds nothing counts as one. */
  readonly rows: number
  /** The same without the lookups that find nothing. */
  readonly rowsFound: number
  /** Buffers that these do not explain. An index scan reports no entries that fail its condition, but reads their pages. */
  readonly idleBuffers: number
}

export interface Plan {
  readonly statement: string
  /** Those of the top node. */
  readonly buffers: number
  readonly scans: ReadonlyArray<Scan>
}

const kinds = ["Seq Scan", "Index Scan", "Index Only Scan", "Bitmap Heap Scan", "Bitmap Index Scan"]

const numberAfter = (text: string, label: string): number => {
  const at = text.indexOf(label)
  return at === -1 ? 0 : Number.parseFloat(text.slice(at + label.length))
}

const buffersOf = (node: string): number => numberAfter(node, " hit=") + numberAfter(node, " read=")

const scanOf = (text: string): Scan => {
  const loops = numberAfter(text, " loops=")
  const each = numberAfter(text, "actual rows=") + numberAfter(text, "by Filter: ") + numberAfter(text, "Recheck: ")
  const rows = Math.round(loops * Math.max(1, each))
  const buffers = buffersOf(text)
  // Subqueries among a row's columns count for its scan.
  const explained = 20 * rows + 4 * Math.max(loops, numberAfter(text, "Index Searches: "))
  // A node's buffers include those of its children, subqueries and filtering functions.
  const isLeaf = !["Plan", "Heap Scan", "Filter", "CTE"].some((word) => text.includes(word))
  return { text, rows, rowsFound: Math.round(loops * each), idleBuffers: isLeaf ? buffers - explained : 0 }
}

const label = "Query Text: "

export const parse = (notice: string): Plan => {
  const start = notice.lastIndexOf("\n", notice.indexOf("  (cost="))
  const nodes = notice.slice(start + 1).split("->  ")
  return {
    statement: notice.slice(notice.indexOf(label) + label.length, start),
    buffers: buffersOf(nodes[0]!),
    scans: nodes.filter((node) => kinds.some((kind) => node.startsWith(kind))).map(scanOf)
  }
}
