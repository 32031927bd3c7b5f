/**
 * An on-screen keyboard covers the page without changing `dvh`, and iOS also pans the page. While a keyboard is open,
 * the root element has `data-keyboard`, and the visible part of the window as `--view-top` and `--view-height`.
 */

/** A smaller difference between the window and its visible part is a scrollbar, or rounding. */
const keyboardPixelsMin = 40

/** Returns whether a keyboard is open. */
const measure = (): boolean => {
  const { height, offsetTop, scale } = visualViewport!
  const root = document.documentElement
  // Zooming shrinks the visible part too, and must not change the layout.
  const isOpen = scale < 1.01 && root.clientHeight - height >= keyboardPixelsMin
  root.toggleAttribute("data-keyboard", isOpen)
  root.style.setProperty("--view-top", isOpen ? `${offsetTop}px` : null)
  root.style.setProperty("--view-height", isOpen ? `${height}px` : null)
  return isOpen
}

/** The browser has revealed the field before its dialog shrank, and knows nothing of the tools below a field. */
const reveal = (field: Element): void => {
  const { height, offsetTop } = visualViewport!
  const form = field.closest(".composer-inline")?.getBoundingClientRect()
  if (form !== undefined) {
    if (form.height < height) scrollBy(0, Math.max(0, form.bottom - offsetTop - height))
  } else if (field.closest("dialog, .dialog") !== null) {
    const isAtEnd = field instanceof HTMLTextAreaElement && field.selectionEnd === field.value.length
    field.scrollIntoView({ block: isAtEnd ? "end" : "nearest" })
  }
}

const onResize = (): void => {
  if (measure() && document.activeElement !== null) reveal(document.activeElement)
}

/** An effect for components whose styles use the values. Repeated calls add no further listeners. */
export const watchKeyboard = (): void => {
  visualViewport!.addEventListener("resize", onResize)
  visualViewport!.addEventListener("scroll", measure)
  measure()
}
