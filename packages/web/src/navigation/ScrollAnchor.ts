/**
 * Keeps the text on the screen in place when content outside of the screen grows or shrinks. Safari lacks
 * `overflow-anchor`, so it is off in all browsers.
 */

/** The frame that virtua renders for a `LongList`. Such a list anchors its own rows, and counts as one block here. */
const longList = '[style*="overflow-anchor"]'

/** Controls are anchors too, so that what they change appears below them. */
const anchors = `:is(article, .tabs, .reply-box, .more-replies, ${longList}):not(${longList} *)`

/** The height of the page's title, and of a post's buttons. A post that shows only its buttons has been read. */
const titlePixels = 56
const buttonPixels = 44

/** So near to where scrolling starts, the reader wants to see what is new. */
const startPixels = 8

/** Positions in the scrolled content, which scrolling does not change. */
interface Box {
  readonly top: number
  readonly bottom: number
}

/** Anchors `content` in `scroller` until the returned function is called. The scroller may be a reversed column. */
export const anchorScroll = (content: Element, scroller: Element = document.documentElement): () => void => {
  const isPage = scroller === document.documentElement
  let boxes = new Map<Element | string, Box>()
  let lastHeight = 0
  let lastScroll = 0

  const measure = (): typeof boxes => {
    const origin = (isPage ? titlePixels : scroller.getBoundingClientRect().top) - scroller.scrollTop
    const measured: typeof boxes = new Map()
    for (const element of content.querySelectorAll<HTMLElement>(anchors)) {
      const { bottom, height, top } = element.getBoundingClientRect()
      if (height === 0) continue
      const end = element.matches(".post") ? bottom - buttonPixels : bottom
      // A post gets a new element when a reply splits its branch.
      measured.set(element.dataset["href"] ?? element, { top: top - origin, bottom: end - origin })
    }
    return measured
  }

  const restore = (before: typeof boxes): void => {
    const { clientHeight, scrollHeight, scrollTop } = scroller
    if (Math.abs(scrollTop) < startPixels) return
    // The browser has scrolled already if the content became too short for the position.
    const from = Math.abs(lastScroll) > scrollHeight - clientHeight ? lastScroll : scrollTop
    for (const [key, { bottom, top }] of before) {
      if (bottom <= from) continue
      const box = boxes.get(key)
      // The reader looks at something above the anchors, such as a profile.
      if (isPage && top > from + clientHeight / 4) return
      // The reader has pressed a button that unfolds replies in its place.
      if (box === undefined && key instanceof HTMLButtonElement) return
      if (box === undefined) continue
      if (Math.abs(box.top - top) >= 1) scroller.scrollTop = Math.round(from + box.top - top)
      return
    }
  }

  const observer = new ResizeObserver(() => {
    const before = boxes
    boxes = measure()
    restore(before)
    lastHeight = scroller.scrollHeight
    lastScroll = scroller.scrollTop
  })
  observer.observe(content)
  if (!isPage) observer.observe(scroller)
  const onScroll = (): void => {
    if (scroller.scrollHeight === lastHeight) lastScroll = scroller.scrollTop
  }
  const target = isPage ? window : scroller
  target.addEventListener("scroll", onScroll, { passive: true })
  return () => {
    observer.disconnect()
    target.removeEventListener("scroll", onScroll)
  }
}
