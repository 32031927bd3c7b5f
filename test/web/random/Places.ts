/** Scrolls a window to a random place, and checks later that the reader is still there. */
import type * as Seeded from "@rookery/testkit/Seeded"
import type { Tab } from "./Tab.ts"

/** The texts of the rows that are in the document. */
export interface Rows {
  readonly above: ReadonlyArray<string>
  /** The row that must stay in place. Empty if the screen has none. */
  readonly anchor: string
}

/** Low enough to scroll most pages. */
const height = 420

const rowsOfPage =
  `[...document.querySelectorAll("main :is(article, .entry, .person, .report, .notification, tbody tr)")]
  .filter((row) => row.checkVisibility() && !row.parentElement.closest("article, .person, .notification"))`

/** Notes the rows on the screen below the page's title, and opens one of them if `opened`, a share of them, is given. */
const mark = (opened: number | undefined): string => `(() => {
  const rows = ${rowsOfPage}.map((row) => ({ row, ...row.getBoundingClientRect().toJSON() }))
  const shown = rows.filter(({ top, bottom }) => bottom > 100 && top < innerHeight - 80)
  const links = ${opened !== undefined} ? shown.filter(({ row }) => row.matches("[data-href], a")) : []
  const link = links[Math.floor(${opened ?? 0} * links.length)]
  // Who sees much of a page's head, such as a profile, is not reading its list yet.
  const anchor = link ?? (scrollY >= 8 && shown[0]?.top < 130 ? shown[0] : undefined)
  window.marked = { rows, shown, anchor, scrollY }
  const above = rows.slice(0, Math.max(0, rows.indexOf(anchor))).map(({ row }) => row.innerText)
  const found = { above, anchor: anchor?.row.innerText ?? "", hasLeft: link !== undefined, scrollY }
  link?.row.click()
  return found
})()`

/** Scrolls past the page's head, if the first row is still below it. */
const reachRows = `scrollBy(0, Math.max(0, ${rowsOfPage}[0]?.getBoundingClientRect().top - 40 || 0))`

/**
 * Says how the place was lost, and notes in `marked.isChecked` whether there was a row to compare. If the marked row is
 * gone or has changed its rank, another may stand in for it.
 */
const findJump = `(() => {
  const { anchor, rows, shown } = marked
  if (anchor === undefined || marked.scrollY < 8) return undefined
  const now = ${rowsOfPage}
  const topOf = ({ row }) =>
    (now.includes(row) ? row : now.find(({ dataset }) => dataset.href && dataset.href === row.dataset.href))
      ?.getBoundingClientRect().top
  const isAt = (one, top) => Math.abs(topOf(one) - top) <= 2
  const left = rows.filter((one) => topOf(one) !== undefined)
  const isInOrder = left.every((one, i) => i === 0 || topOf(left[i - 1]) < topOf(one))
  const kept = left.includes(anchor) && isInOrder ? [anchor] : shown.filter((one) => left.includes(one))
  marked.isChecked = kept.length > 0
  if (kept.length === 0 || kept.some((one) => isAt(one, one.top))) return undefined
  if (!kept.includes(anchor) && isAt(kept[0], Math.max(56, shown[0].top))) return undefined
  // The page has become too short to show the row where it was.
  const drift = topOf(kept[0]) - kept[0].top
  if (drift < 0 ? scrollY === 0 : scrollY + innerHeight >= document.documentElement.scrollHeight - 1) return undefined
  return JSON.stringify(kept[0].row.innerText.slice(0, 60)) + " has moved by " + drift + " pixels from " + kept[0].top
})()`

export const scrollSomewhere = async ({ page, settle }: Tab, random: Seeded.Seeded, needsRow: boolean) => {
  const size = page.viewportSize()
  await page.setViewportSize({ ...size, height })
  await settle()
  await page.evaluate(
    `scrollTo(0, ${(20 + random.int(70)) / 100} * (document.documentElement.scrollHeight - innerHeight))`
  )
  if (needsRow) await page.evaluate(reachRows)
  await settle()
  const opened = random.chance(0.5) ? random.int(100) / 100 : undefined
  const { hasLeft, scrollY, ...rows } = await page.evaluate<Rows & { hasLeft: boolean; scrollY: number }>(mark(opened))
  await settle()
  return {
    rows,
    text: `scrolls to ${scrollY}, and ${hasLeft ? "opens" : "reads"} ${JSON.stringify(rows.anchor.slice(0, 60))}`,
    /** Returns how the place was lost, if it was. Afterwards the window has its size again. */
    check: async (passTime: () => Promise<void>) => {
      await settle()
      if (hasLeft) await page.goBack()
      await passTime()
      const jump = await page.evaluate<string | undefined>(findJump)
      const isChecked = await page.evaluate<boolean>("marked.isChecked === true")
      await page.setViewportSize(size)
      await page.evaluate("scrollTo(0, 0)")
      return { isChecked, jump }
    }
  }
}
