/**
 * When the focused element leaves the page, as after a deletion, browsers give the focus to the body, and screen readers
 * start again at the top. This gives it to the nearest element instead.
 */
import { overlays } from "./Keys.ts"

/** An element with its neighbours, which it no longer knows once it is removed. */
interface Position {
  readonly element: Element
  readonly neighbours: ReadonlyArray<Element | null>
}

/** The positions of an element and its ancestors below `main`, from the inside out. */
const positionsOf = (element: Element, main: Element): ReadonlyArray<Position> =>
  element === main ? [] : [
    { element, neighbours: [element.nextElementSibling, element.previousElementSibling] },
    ...positionsOf(element.parentElement!, main)
  ]

/** Long lists also remove what is far off the screen. The focus must not stay there, since shortcuts act on it. */
const isOnScreen = (element: Element): boolean => {
  const { bottom, height, top } = element.getBoundingClientRect()
  return height > 0 && bottom > 0 && top < innerHeight
}

/** A repeated key would press a button, and a field would open the keyboard. */
const isControl = (element: Element): boolean => element.matches("a, button, input, label, select, summary, textarea")

const focus = (element: HTMLElement): void => {
  if (!element.hasAttribute("tabindex")) {
    element.tabIndex = -1
    element.addEventListener("blur", () => element.removeAttribute("tabindex"), { once: true })
  }
  element.focus({ preventScroll: true })
}

/** Watches until the returned function is called. */
export const catchLostFocus = (main: HTMLElement): () => void => {
  let positions: ReadonlyArray<Position> = []
  const note = (): void => {
    const focused = document.activeElement
    // A menu or dialog acts for the element that opened it.
    if (focused === null || focused.closest(overlays) !== null) return
    positions = main.contains(focused) ? positionsOf(focused, main) : []
  }
  const observer = new MutationObserver(() => {
    const removed = positions.findLast(({ element }) => !element.isConnected)
    if (removed === undefined || document.activeElement !== document.body || document.querySelector(overlays)) return
    const near = removed.neighbours.find((one) => one instanceof HTMLElement && !isControl(one) && isOnScreen(one))
    const post = [...near?.querySelectorAll(".post") ?? []].find(isOnScreen)
    const around = positions.find(({ element }) =>
      element.isConnected && !isControl(element) && isOnScreen(element) && element.clientHeight < innerHeight
    )
    focus((post ?? near ?? around?.element ?? main) as HTMLElement)
  })
  note()
  document.addEventListener("focusin", note)
  observer.observe(document.body, { childList: true, subtree: true })
  return () => {
    document.removeEventListener("focusin", note)
    observer.disconnect()
  }
}
