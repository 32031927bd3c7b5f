/**
 * Opens links to the app's own pages without loading them from the server. So all links are plain `<a>` elements, also
 * in posts. A click beside the links of a post opens `data-href` of the post.
 */
import { findRoute } from "../Routes.ts"
import { closeOverlays, navigate } from "./History.ts"

const isPlain = (event: MouseEvent): boolean =>
  event.button === 0 && !event.defaultPrevented && !event.metaKey && !event.ctrlKey && !event.shiftKey && !event.altKey

const controls = "a, audio, video, button, input, label, select, summary, textarea, dialog"

/** Returns the address that a click on `target` opens, if it is a page of the app. */
const addressOf = (target: Element): string | undefined => {
  const control = target.closest(controls)
  if (control === null) {
    const isSelecting = getSelection()?.isCollapsed === false
    return isSelecting ? undefined : target.closest<HTMLElement>("[data-href]")?.dataset["href"]
  }
  const isOurs = control instanceof HTMLAnchorElement && !control.hasAttribute("download") &&
    control.origin === location.origin
  return isOurs && findRoute(control.pathname) !== undefined ? control.pathname + control.search : undefined
}

/** Handles clicks until the returned function is called. */
export const handleLinks = (): () => void => {
  const onClick = (event: MouseEvent): void => {
    const address = event.target instanceof Element && isPlain(event) ? addressOf(event.target) : undefined
    if (address === undefined) return
    event.preventDefault()
    if (address !== location.pathname + location.search) return navigate(address)
    // The bell promises what is new, also on its own page.
    if (address === "/notifications") return navigate(address, { replace: true })
    closeOverlays()
    window.scrollTo({ top: 0 })
  }
  document.addEventListener("click", onClick)
  return () => document.removeEventListener("click", onClick)
}
