/** A tab under observation: whether it is busy, and what it shows. */
import type { Page, Request, WebSocket } from "playwright-core"
import { soon } from "../Site.ts"

export interface Screen {
  /** The tab's title and the main menu, with their badges. */
  readonly badges: ReadonlyArray<string>
  /** The main column, with about one line for each row. */
  readonly rows: ReadonlyArray<string>
}

export interface Tab {
  readonly page: Page
  /** Waits until the tab has nothing under way. A jump of its clock would otherwise make requests and pings time out. */
  readonly settle: () => Promise<void>
  readonly read: () => Promise<Screen>
}

/**
 * What depends on the visit and not on the data: the button for new posts, the line and the card that say where the
 * reader had stopped, and the marks of the notifications that were unread when their page opened.
 */
const ofTheVisit = ".new-posts, .caught-up, .away, :is(.notification, .notification-with-post) > .unread-mark"

/** Reads all text, and the states of buttons. Times count by their value, since the tabs' clocks differ. */
const readScreen = `(() => {
  const textOf = (node) => {
    if (node.nodeType === Node.TEXT_NODE) return node.data
    if (node.nodeType !== Node.ELEMENT_NODE || node.matches(${JSON.stringify(ofTheVisit)})) return ""
    const { display } = getComputedStyle(node)
    if (display === "none") return ""
    if (node.matches("time")) return " " + node.dateTime + " "
    if (node.matches(".action")) return " [" + node.ariaLabel + "] "
    if (node.matches("input")) return node.checked ? " [x] " : ""
    const text = [...node.childNodes].map(textOf).join("") + (node.ariaPressed === "true" ? " [on]" : "")
    const isRow = node.matches("article, .person, .line-link, .menu-item, section, li, nav, .state, .page-header")
    return isRow ? "\\n" + text + "\\n" : display === "inline" ? text : " " + text + " "
  }
  const linesOf = (selector) =>
    textOf(document.querySelector(selector)).split("\\n").map((line) => line.split(" ").filter(Boolean).join(" "))
      .filter(Boolean)
  if ([...document.querySelectorAll("main article")].some((row) => row.getBoundingClientRect().bottom > innerHeight)) {
    throw new Error("the page is longer than the window, so its lists may lack rows")
  }
  return { badges: [document.title, ...linesOf("nav.menu")], rows: linesOf("main") }
})()`

const isLoaded = `document.querySelector("main") !== null &&
  ![...document.querySelectorAll("main .skeleton, main .placeholder")].some((one) => one.checkVisibility())`

/** The time without requests and messages after which a tab counts as idle. */
const quietMillis = 120

export const observe = (page: Page): Tab => {
  const pending = new Set<Request | WebSocket>()
  let activeAt = Date.now()
  const begin = (work: Request | WebSocket): void => void (pending.add(work), activeAt = Date.now())
  const end = (work: Request | WebSocket): void => void (pending.delete(work), activeAt = Date.now())
  // This request outlives its document, and Playwright never reports its end.
  page.on("request", (request) => request.url().endsWith("/log-in/forget") || begin(request))
  page.on("response", (response) => {
    // Playwright reports no end for the requests of a previous document, or for a body that the app does not read.
    if (response.request().isNavigationRequest()) pending.clear()
    if (!response.ok()) end(response.request())
  })
  page.on("requestfinished", end)
  page.on("requestfailed", end)
  page.on("websocket", (socket) => {
    activeAt = Date.now()
    socket.on("framesent", ({ payload }) => String(payload).includes(`"ping"`) && begin(socket))
    socket.on("framereceived", () => end(socket))
    socket.on("close", () => end(socket))
  })
  const settle = async (): Promise<void> => {
    activeAt = Date.now()
    const isQuiet = (): boolean => pending.size === 0 && Date.now() - activeAt >= quietMillis
    await soon(async () => {
      if (isQuiet() && await page.evaluate(isLoaded) && isQuiet()) return
      throw new Error(`${page.url()} is still loading ${[...pending].map((work) => work.url()).join(" ")}`)
    })
  }
  return { page, settle, read: () => page.evaluate<Screen>(readScreen) }
}
