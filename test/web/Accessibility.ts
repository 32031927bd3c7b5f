/** Checks a page with axe, which finds what people with a screen reader or weak eyes could not use. */
import { readFile } from "node:fs/promises"
import { fileURLToPath } from "node:url"
import type { Page } from "playwright-core"

interface Result {
  readonly violations: ReadonlyArray<
    { readonly id: string; readonly impact: string | null; readonly nodes: ReadonlyArray<{ readonly html: string }> }
  >
}

const source = readFile(fileURLToPath(import.meta.resolve("axe-core/axe.min.js")), "utf8")

const check = async (page: Page, options: object): Promise<ReadonlyArray<string>> => {
  const { violations } = await page.evaluate<Result>(
    `axe.run(${
      JSON.stringify({ resultTypes: ["violations"], preload: false, selectors: false, ...options })
    }).then(({ violations }) => ({ violations }))`
  )
  return violations.filter(({ impact }) => impact === "serious" || impact === "critical").map(({ id, nodes }) =>
    `${id}: ${nodes[0]?.html}`
  )
}

/**
 * Returns the serious problems of a page, each with its first element. In the dark theme only the colours differ, so
 * only they are checked.
 */
export const seriousProblems = async (page: Page): Promise<ReadonlyArray<string>> => {
  if (await page.evaluate("typeof axe") === "undefined") await page.evaluate(await source)
  await page.emulateMedia({ colorScheme: "light" })
  const light = await check(page, {})
  await page.emulateMedia({ colorScheme: "dark" })
  const dark = await check(page, { runOnly: ["color-contrast", "link-in-text-block"] })
  return [...light, ...dark.map((problem) => `dark: ${problem}`)]
}
