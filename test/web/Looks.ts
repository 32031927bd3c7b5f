/** With `ROOKERY_SCREENSHOTS=FOLDER`, a story leaves pictures of its pages there, to judge a change. */
import { mkdir } from "node:fs/promises"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { writeSheets } from "./ContactSheets.ts"

const folder = process.env["ROOKERY_SCREENSHOTS"]

const views = {
  "en-GB": [[390, "light"], [390, "dark"], [1_280, "light"], [1_280, "dark"]],
  "ar": [[390, "light"], [1_280, "dark"]]
} as const

export const makeLooks = () => {
  const rows: Array<Array<string>> = []
  /** Opens the page's address in copies of its browser profile. `prepare` must work in every language. */
  const look = async (from: Page, name: string, prepare?: (page: Page) => Promise<void>): Promise<void> => {
    if (folder === undefined) return
    await mkdir(folder, { recursive: true })
    const storageState = await from.context().storageState()
    const files: Array<string> = []
    for (const [locale, sizes] of Object.entries(views)) {
      const page = await from.context().browser()!.newPage({ locale, storageState, serviceWorkers: "block" })
      await page.goto(from.url(), { waitUntil: "networkidle" })
      await prepare?.(page)
      for (const [width, colorScheme] of sizes) {
        await page.setViewportSize({ width, height: 844 })
        await page.emulateMedia({ colorScheme, reducedMotion: "reduce" })
        files.push(join(folder, `${name}-${locale}-${width}-${colorScheme}.png`))
        await page.screenshot({ path: files.at(-1)!, fullPage: true })
      }
      await page.close()
    }
    rows.push(files)
  }
  return { look, finish: async (): Promise<void> => folder === undefined ? undefined : writeSheets(folder, rows) }
}
