/**
 * Decides whether a statement grows with the crowd. The limits are the same for each size of the data, and less than
 * half of the smallest crowd, so a scan that gets to the middle of one exceeds them.
 */
import { excuses } from "./Exceptions.ts"
import * as Plans from "./Plans.ts"

/** A little more than the usual slice of background work. */
const rowsMax = 1_100
const idleBuffersMax = 250

export const make = () => {
  const findings = new Map<string, string>()
  const judge = {
    /** What the test is doing. Background work is reported under the step during which it runs. */
    step: "the start",
    scans: 0,
    onNotice: (notice: string): void => {
      const { scans, statement } = Plans.parse(notice)
      judge.scans += scans.length
      for (const { idleBuffers, rows, text } of scans) {
        if (rows <= rowsMax && idleBuffers <= idleBuffersMax) continue
        const amount = rows > rowsMax ? `${rows} rows` : `${idleBuffers} buffers without rows`
        const finding = `${judge.step}: ${amount}\n${statement.trim().replaceAll(/\s+/g, " ")}\n${text.trim()}`
        const key = statement + text.slice(0, text.indexOf("(cost="))
        if (!findings.has(key) && !excuses(finding, rows)) findings.set(key, finding)
      }
    },
    findings: (): ReadonlyArray<string> => [...findings.values()]
  }
  return judge
}

export type Judge = ReturnType<typeof make>
