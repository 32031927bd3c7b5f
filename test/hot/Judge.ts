/**
 * Decides whether a statement grows with the crowd. The limits are the same for each size of the data, and less than
 * half of the smallest crowd, so a scan that gets to the middle of one exceeds them.
 */
import { excuses } from "./Exceptions.ts"
import * as Plans from "./Plans.ts"

/** A little more than the usual slice of background work. */
const rowsMax = 1_100
const idleBuffersMax = 250
/** For all scans of `posts` in one statement, since each small partition stays below `rowsMax`. A slice may be read thrice. */
const postsMax = 3 * rowsMax

export const make = () => {
  const findings = new Map<string, string>()
  const judge = {
    /** What the test is doing. Background work is reported under the step during which it runs. */
    step: "the start",
    scans: 0,
    onNotice: (notice: string): void => {
      const { scans, statement } = Plans.parse(notice)
      judge.scans += scans.length
      const report = (amount: string, rows: number, scan: string, key: string): void => {
        const finding = `${judge.step}: ${amount}\n${statement.trim().replaceAll(/\s+/g, " ")}\n${scan.trim()}`
        if (!findings.has(key) && !excuses(finding, rows)) findings.set(key, finding)
      }
      for (const { idleBuffers, rows, text } of scans) {
        if (rows <= rowsMax && idleBuffers <= idleBuffersMax) continue
        const amount = rows > rowsMax ? `${rows} rows` : `${idleBuffers} buffers without rows`
        // One finding stands for all partitions.
        report(amount, rows, text, statement + text.slice(0, text.indexOf("(cost=")).replaceAll(/[0-9]/g, ""))
      }
      const small = scans.filter(({ rows, text }) => rows <= rowsMax && text.includes(" on posts_"))
        .toSorted((a, b) => b.rowsFound - a.rowsFound)
      const posts = small.reduce((sum, { rowsFound }) => sum + rowsFound, 0)
      if (posts > postsMax) report(`${posts} rows of all partitions`, posts, small[0]!.text, statement)
    },
    findings: (): ReadonlyArray<string> => [...findings.values()]
  }
  return judge
}

export type Judge = ReturnType<typeof make>
