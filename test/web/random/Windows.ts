/** Two visible windows of one person, and the comparison of each with a freshly loaded tab. */
import { placeKey } from "@rookery/web/StorageKeys"
import { isDeepStrictEqual } from "node:util"
import type { BrowserContext } from "playwright-core"
import { type Site, visit, visitAs } from "../Site.ts"
import { observe, type Screen, type Tab } from "./Tab.ts"

/** High enough for every list, so that all rows are on the screen. */
const viewport = { width: 800, height: 4_500 }

/** How long a window may lag behind, in seconds of its own clock. Badges always have the shorter limit. */
export const limits = { seconds: 20, minute: 80 } as const

/** Each jump is shorter than the app's heartbeat, which would otherwise connect again and reload everything. */
const jumpSeconds = [2, 8, 10, 15, 15, 15, 15]

/** The server finishes some work after its response. So a difference counts only if it outlasts so many fresh tabs. */
const freshTabsMax = 2

/** A fresh tab must not mark anything as read, or it would change what it is compared with. */
const withoutWrites = `{
  const send = fetch
  window.fetch = (input, init) => {
    const { method = "GET", url = String(input) } = { method: input.method, url: input.url, ...init }
    return method !== "GET" && url.includes("/api/") ? new Promise(() => {}) : send(input, init)
  }
}`

/**
 * Home opens at the reading position, and the reader's own newer replies stand under their parents instead of at the
 * top. So a fresh tab gets the position of its window. These scripts keep it for each tab, as the tabs of a profile
 * share their local storage.
 */
const notePlace = `{
  const { setItem } = Storage.prototype
  Storage.prototype.setItem = function(key, value) {
    if (key.startsWith("${placeKey}")) sessionStorage.place = value
    setItem.call(this, key, value)
  }
}`
const usePlace = `{
  const { getItem } = Storage.prototype
  Storage.prototype.getItem = function(key) {
    return key.startsWith("${placeKey}") && sessionStorage.place || getItem.call(this, key)
  }
}`

/** Posts and notifications may wait behind their button, so both sides of a comparison press it. */
const readAll = async (tab: Tab): Promise<Screen> => {
  const press = `[...document.querySelectorAll(".new-posts button")].filter((one) => one.checkVisibility())
    .map((one) => one.click()).length`
  if (await tab.page.evaluate<number>(press) > 0) await tab.settle()
  return tab.read()
}

const differenceOf = (shown: ReadonlyArray<string>, fresh: ReadonlyArray<string>): Array<string> => {
  if (isDeepStrictEqual(shown, fresh)) return []
  const lines = [
    ...shown.filter((line) => !fresh.includes(line)).map((line) => `only the window:    ${line}`),
    ...fresh.filter((line) => !shown.includes(line)).map((line) => `only the fresh tab: ${line}`)
  ]
  return lines.length > 0 ? lines : ["the order or number of rows differs:", ...shown, "instead of", ...fresh]
}

export interface Window extends Tab {
  readonly name: string
  /** The tab of another browser profile with which it is compared. */
  readonly fresh: Tab
}

export const pathOf = ({ page }: Tab): string => page.url().slice(new URL(page.url()).origin.length)

/** The app loads some of its parts only after this time, such as the number in the tab's title. */
const startMillis = 3_000

const load = async (tab: Tab, path: string): Promise<void> => {
  await tab.page.goto(path)
  await tab.settle()
  await tab.page.clock.fastForward(startMillis)
  await tab.settle()
}

const loadFresh = async (window: Window): Promise<void> => {
  const place = await window.page.evaluate<string>(`sessionStorage.place ?? ""`)
  await window.fresh.page.evaluate(`sessionStorage.place = ${JSON.stringify(place)}`)
  await load(window.fresh, pathOf(window))
}

/** A window that was found stale starts again, so that one fault is reported once. */
export const reload = (window: Window): Promise<void> => load(window, pathOf(window))

/** Moves the windows' clock until they equal fresh tabs. Returns the differences that outlast `limit`, by window. */
const compare = async (context: BrowserContext, all: ReadonlyArray<Window>, some: typeof all, limit: number) => {
  const settleAll = () => Promise.all(all.map(({ settle }) => settle()))
  const differing = async (part: keyof Screen | "all") => {
    const found = await Promise.all(some.map(async (window) => {
      const [shown, fresh] = await Promise.all([readAll(window), readAll(window.fresh)])
      const parts = part === "all" ? ["badges", "rows"] as const : [part]
      return { window, lines: parts.flatMap((one) => differenceOf(shown[one], fresh[one])) }
    }))
    return found.filter(({ lines }) => lines.length > 0)
  }
  const lasting = async (part: keyof Screen | "all") => {
    let found = await differing(part)
    for (let tabs = 1; tabs < freshTabsMax && found.length > 0; tabs++) {
      await Promise.all(found.map(({ window }) => loadFresh(window)))
      await settleAll()
      found = await differing(part)
    }
    return found
  }
  await settleAll()
  await Promise.all(some.map(loadFresh))
  let elapsed = 0
  for (const seconds of jumpSeconds) {
    if (elapsed === limit || (await differing("all")).length === 0) break
    const badges = elapsed === limits.seconds ? await lasting("badges") : []
    if (badges.length > 0) return badges
    await settleAll()
    await context.clock.fastForward(seconds * 1_000)
    elapsed += seconds
    await settleAll()
  }
  return lasting("all")
}

export const openWindows = async (site: Site, username: string) => {
  const first = await visitAs(site, username, "/about", { viewport })
  const context = first.page.context()
  // All tabs share one login, so that its end reaches the fresh tabs too.
  const other = await visit(site, "/robots.txt", { viewport, storageState: await context.storageState() })
  await other.page.context().addInitScript(withoutWrites + usePlace)
  await context.addInitScript(notePlace)
  await Promise.all([first, other].map(({ page }) => page.clock.install()))
  const windows: ReadonlyArray<Window> = [
    { name: "A", ...observe(first.page), fresh: observe(other.page) },
    { name: "B", ...observe(await context.newPage()), fresh: observe(await other.page.context().newPage()) }
  ]
  await windows[1].fresh.page.goto("/robots.txt")
  await Promise.all(windows.map((window) => load(window, "/")))
  return {
    windows,
    problems: first.problems,
    compare: (limit: number, some = windows) => compare(context, windows, some, limit),
    /** Lets the longer limit pass, so that the windows have all changes. */
    passTime: async (): Promise<void> => {
      for (const seconds of [...jumpSeconds, 0]) {
        await Promise.all(windows.map(({ settle }) => settle()))
        await context.clock.fastForward(seconds * 1_000)
      }
    },
    close: () => Promise.all([first.close(), other.close()])
  }
}
