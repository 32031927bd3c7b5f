/** Runs Google's Lighthouse on a page. */
import { execFile } from "node:child_process"
import { promisify } from "node:util"

/**
 * Later versions cannot be installed here. npm fetches it when the bench runs, since it is large and nothing else needs
 * it.
 */
const lighthouse = "lighthouse@12.2.3"

export const categories = ["performance", "accessibility", "best-practices", "seo"] as const

export type Scores = Readonly<Record<(typeof categories)[number], number>>

interface LighthouseReport {
  readonly categories: Readonly<Record<string, { readonly score: number }>>
  readonly audits: Readonly<
    Record<string, {
      readonly title: string
      readonly score: number | null
      readonly displayValue?: string
      readonly details?: {
        readonly items: ReadonlyArray<{ readonly resourceType: string; readonly transferSize: number }>
      }
    }>
  >
}

export interface Audit {
  /** From 0 to 100. */
  readonly scores: Scores
  /** JavaScript as it was sent, with its headers. */
  readonly scriptBytes: number
  /** Titles of audits that were not passed. */
  readonly failed: ReadonlyArray<string>
}

/** `chrome` is the path of the browser. Lighthouse simulates a phone with a slow network, as it does by default. */
export const audit = async (url: string, chrome: string, env: Readonly<Record<string, string>>): Promise<Audit> => {
  const args = [
    "--yes",
    lighthouse,
    url,
    "--output=json",
    "--quiet",
    "--chrome-flags=--headless=new --no-sandbox --disable-gpu",
    `--only-categories=${categories.join(",")}`
  ]
  const { stdout } = await promisify(execFile)("npx", args, {
    maxBuffer: 64 << 20,
    env: { ...process.env, ...env, CHROME_PATH: chrome }
  })
  const report = JSON.parse(stdout) as LighthouseReport
  const scores = Object.fromEntries(
    categories.map((name) => [name, Math.round(100 * report.categories[name]!.score)])
  ) as Scores
  const failed = Object.values(report.audits).filter(({ score }) => score !== null && score < 0.9)
  const scriptBytes =
    report.audits["resource-summary"]!.details!.items.find(({ resourceType }) => resourceType === "script")!
      .transferSize
  return {
    scores,
    scriptBytes,
    failed: failed.map(({ displayValue = "", title }) => `${title} ${displayValue}`.trim())
  }
}
