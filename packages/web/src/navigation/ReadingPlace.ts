/**
 * Keeps the reader's place in every list: while rows come, go or grow, and from leaving a page until Back. A place is
 * the rows with their offsets on the screen, and `Drift.ts` chooses among them. Safari lacks the browsers' own scroll
 * anchoring, so that is off in all of them.
 */
import { type Box, driftOf } from "./Drift.ts"

/** Rows, and the controls that must stay where they are while they change what is below them. */
const rowKinds = "article, li, tr, form, [data-row], .person, .tabs, .reply-box, .more-replies"

const rowSelector = `:is(${rowKinds}):not(:has(article, tr, [data-row]))`

/** What is in these belongs to their row, scrolls by itself, does not scroll, or is on a hidden page. */
const closed =
  "article, nav, dialog, [role='dialog'], .reply-box, .composer, details:not([open]), [style*='display: none']"

/** Whether a box stands right above or below one of its class. So a list of any other kind has rows too. */
const isRepeated = (box: HTMLElement): boolean =>
  box.matches(":is(div, a)[class]") &&
  [box.previousElementSibling, box.nextElementSibling].some((other) =>
    other instanceof HTMLElement && other.classList[0] === box.classList[0] && other.offsetLeft === box.offsetLeft
  )

/** In the order of the page. A repeated box counts only if it is in no row, and holds none. */
const rowsIn = (parent: Element, isInRow = false): ReadonlyArray<HTMLElement> =>
  [...parent.children as HTMLCollectionOf<HTMLElement>].flatMap((child) => {
    const isRow = child.matches(rowSelector)
    const inner = child.matches(closed) ? [] : rowsIn(child, isInRow || isRow)
    return isRow || (!isInRow && inner.length === 0 && isRepeated(child)) ? [child, ...inner] : inner
  })

/** The height of the page's title, which covers what scrolls below it. */
export const titlePixels = 56

/** So near to where scrolling starts, the reader wants to see what is new. */
const startPixels = 8

interface Measured extends Box {
  /** A place outlasts its page, and must not keep the page in memory. */
  readonly element: WeakRef<HTMLElement>
  /** The address of a post or a person. It finds a row that has got a new element, as when a reply splits a branch. */
  readonly href: string | undefined
}

interface Place {
  rows: ReadonlyArray<Measured>
  /** The scroll position at which the rows had these offsets. */
  measuredAt: number
  /** The last scroll position that the reader has chosen, or that was set here. */
  scroll: number
  pressed?: WeakRef<Node> | undefined
}

/** By the page or chat to which they belong. */
const places = new WeakMap<object, Place>()

const holders = new Set<() => void>()

/** Corrects the scroll position now, instead of before the next frame. Call it before you act on where rows are. */
export const holdPlaces = (): void => holders.forEach((hold) => hold())

/**
 * Returns to the place that `owner` had, and keeps it until the returned function is called. The scroller may be a
 * reversed column, whose scroll positions are negative.
 */
export const keepPlace = (
  owner: object,
  content: Element,
  scroller: Element = document.documentElement
): () => void => {
  const isPage = scroller === document.documentElement
  const place = places.get(owner) ?? { rows: [], measuredAt: 0, scroll: 0 }
  places.set(owner, place)
  let lastHeight = 0

  const measure = (): ReadonlyArray<Measured> => {
    const edge = isPage ? titlePixels : scroller.getBoundingClientRect().top
    return rowsIn(content).flatMap((element) => {
      const { bottom, height, top } = element.getBoundingClientRect()
      // The rows of hidden pages have no height.
      return height === 0
        ? []
        : [{ element: new WeakRef(element), href: element.dataset["href"], top: top - edge, bottom: bottom - edge }]
    })
  }

  const restore = (): void => {
    const { clientHeight, scrollTop } = scroller
    const now = measure()
    const byElement = new Map(now.map((row) => [row.element.deref(), row]))
    const known = new Set(place.rows.map(({ element }) => element.deref()))
    const added = now.filter(({ element, href }) => href !== undefined && !known.has(element.deref()))
    const byAddress = new Map(added.map((row) => [row.href, row]))
    // Both boxes are compared as they would be at the reader's scroll position.
    const seen = ({ bottom, top }: Box, at: number): Box => ({
      top: top + at - place.scroll,
      bottom: bottom + at - place.scroll
    })
    const rows = place.rows.map(({ element, href, ...box }) => {
      const found = byElement.get(element.deref()) ?? byAddress.get(href)
      const isPressed = element.deref()?.contains(place.pressed?.deref() ?? null) === true
      return { ...seen(box, place.measuredAt), now: found && seen(found, scrollTop), isPressed }
    })
    const isAtStart = Math.abs(place.scroll) < startPixels
    const wanted = place.scroll + (isAtStart ? 0 : driftOf(rows, clientHeight, isPage ? clientHeight / 4 : Infinity))
    // Setting the position stops a swipe on iOS, so it is set only if it must be.
    if (Math.abs(wanted - scrollTop) >= 1) scroller.scrollTop = Math.round(wanted)
    Object.assign(place, { rows: now, measuredAt: scrollTop, scroll: scroller.scrollTop })
    lastHeight = scroller.scrollHeight
  }

  const noteScroll = (): void => {
    const { clientHeight, scrollHeight, scrollTop } = scroller
    const end = scrollHeight - clientHeight
    // The browser has scrolled, not the reader, if the content has become too short for the position.
    const isCutShort = scrollHeight !== lastHeight && Math.abs(place.scroll) > end && Math.abs(scrollTop) >= end - 1
    if (!isCutShort && scrollTop !== place.scroll) Object.assign(place, { scroll: scrollTop, pressed: undefined })
  }

  const hold = (): void => {
    noteScroll()
    restore()
  }

  const notePress = ({ target }: Event): void => {
    hold()
    place.pressed = new WeakRef(target as Node)
  }

  restore()
  holders.add(hold)
  const observer = new ResizeObserver(hold)
  observer.observe(content)
  if (!isPage) observer.observe(scroller)
  // A row can come while another goes, which changes no height.
  let frame = 0
  const changes = new MutationObserver(() => {
    cancelAnimationFrame(frame)
    frame = requestAnimationFrame(hold)
  })
  changes.observe(content, { childList: true, subtree: true })
  const ending = new AbortController()
  const { signal } = ending
  const scrolling = isPage ? window : scroller
  scrolling.addEventListener("scroll", noteScroll, { passive: true, signal })
  content.addEventListener("click", notePress, { capture: true, signal })
  content.addEventListener("keydown", (event) => (event as KeyboardEvent).key === "Enter" && notePress(event), {
    capture: true,
    signal
  })
  return () => {
    holders.delete(hold)
    observer.disconnect()
    changes.disconnect()
    cancelAnimationFrame(frame)
    ending.abort()
  }
}
