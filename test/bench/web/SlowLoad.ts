/** Opens a page as a phone on a slow network does, with an empty cache, and notes what it loads. */
import { setTimeout as sleep } from "node:timers/promises"
import type { Browser, BrowserContextOptions, CDPSession } from "playwright-core"

/** Lighthouse's slow network, in milliseconds and in bytes per second. */
const network = { offline: false, latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8 }

/** Chromium throttles only the page. Requests through a service worker would be fast, so there is none. */
export const phone = {
  viewport: { width: 390, height: 844 },
  isMobile: true,
  locale: "en-GB",
  serviceWorkers: "block"
} as const

/** A load is over when no request was under way for this long. */
const quietMillis = 700
const loadMillisMax = 60_000

/** Times are milliseconds since the navigation. */
export interface Transfer {
  /** The path with its query. */
  readonly address: string
  readonly start: number
  readonly end: number
  /** As sent, with the headers. */
  readonly bytes: number
}

export interface Load {
  /** When the first item was on the screen. */
  readonly shown: number
  /** When the app had taken it over, so that its buttons work. */
  readonly reacts: number
  readonly transfers: ReadonlyArray<Transfer>
}

/** Runs in the page. A timer from a frame's callback fires after that frame is painted. */
const watcher = (selector: string): string => `globalThis.moments = new Promise((resolve) => {
    let shown
    const look = () => {
      const item = document.querySelector(${JSON.stringify(selector)})
      const isShown = item?.checkVisibility({ visibilityProperty: true }) && item.getBoundingClientRect().top < innerHeight
      const reacts = isShown && Object.keys(item).some((key) => key.startsWith("__reactProps"))
      if (isShown) setTimeout(() => {
        shown ??= performance.now()
        if (reacts) resolve({ shown, reacts: performance.now(), origin: performance.timeOrigin })
      })
      if (!reacts) requestAnimationFrame(look)
    }
    requestAnimationFrame(look)
    setTimeout(resolve, ${loadMillisMax})
  })`

/** Notes the requests of a page. Their times count from 1970. */
const record = (session: CDPSession) => {
  const open = new Map<string, { readonly address: string; readonly start: number; readonly timestamp: number }>()
  const transfers: Array<Transfer> = []
  const finish = (id: string, timestamp: number, bytes: number): void => {
    const sent = open.get(id)
    if (sent === undefined) return
    open.delete(id)
    const { address, start } = sent
    transfers.push({ address, start, end: start + 1_000 * (timestamp - sent.timestamp), bytes })
  }
  session.on("Network.requestWillBeSent", ({ request, requestId, timestamp, wallTime }) => {
    const { pathname, protocol, search } = new URL(request.url)
    if (protocol === "http:") open.set(requestId, { address: pathname + search, start: 1_000 * wallTime, timestamp })
  })
  session.on("Network.loadingFinished", (one) => finish(one.requestId, one.timestamp, one.encodedDataLength))
  session.on("Network.loadingFailed", (one) => finish(one.requestId, one.timestamp, 0))
  return async (): Promise<ReadonlyArray<Transfer>> => {
    const end = Date.now() + loadMillisMax
    while (open.size > 0 || transfers.some((one) => one.end > Date.now() - quietMillis)) {
      if (Date.now() > end) throw new Error("the page does not stop loading")
      await sleep(50)
    }
    return transfers
  }
}

/** `selector` finds the first item of the page. `profile` has the local storage of a member, or nothing. */
export const load = async (
  browser: Browser,
  profile: BrowserContextOptions,
  url: string,
  selector: string
): Promise<Load> => {
  const context = await browser.newContext({ ...phone, ...profile })
  try {
    const page = await context.newPage()
    await page.addInitScript(watcher(selector))
    const session = await context.newCDPSession(page)
    const whenQuiet = record(session)
    await session.send("Network.enable")
    await session.send("Network.emulateNetworkConditions", network)
    await page.goto(url, { waitUntil: "commit" })
    const moments = await page.evaluate<{ shown: number; reacts: number; origin: number } | undefined>("moments")
    if (moments === undefined) throw new Error(`${url} does not show ${selector}`)
    const since = (time: number): number => Math.round(time - moments.origin)
    const transfers = (await whenQuiet()).map((one) => ({ ...one, start: since(one.start), end: since(one.end) }))
    return { shown: moments.shown, reacts: moments.reacts, transfers: transfers.toSorted((a, b) => a.start - b.start) }
  } finally {
    await context.close()
  }
}
