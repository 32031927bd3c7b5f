/** Keyboard shortcuts, as in other clients of the Mastodon API. They do nothing while one types. */
import { findRoute, pageOf } from "../Routes.ts"
import { writePath } from "../write/WritePath.ts"
import { navigate } from "./History.ts"
import { titlePixels } from "./ReadingPlace.ts"

const isTyping = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && (target.isContentEditable || target.matches("input, select, textarea"))

/** Returns the posts of the visible page, from top to bottom. */
const postsOnPage = (): ReadonlyArray<HTMLElement> =>
  [...document.querySelectorAll<HTMLElement>("main .post")].filter((post) => post.offsetParent !== null)

/**
 * Moves the focus to the next post, or the previous one. Without a focused post, it begins with the first on the
 * screen.
 */
const moveFocus = (by: 1 | -1): void => {
  const posts = postsOnPage()
  const focused = posts.findIndex((post) => post.contains(document.activeElement))
  const next = focused === -1
    ? posts.find((post) => post.getBoundingClientRect().top >= titlePixels - 1)
    : posts[focused + by]
  if (next === undefined) return
  next.focus({ preventScroll: true })
  next.scrollIntoView({ block: "nearest" })
}

const press = (selector: string): void => {
  const post = document.activeElement?.closest(".post")
  post?.querySelector<HTMLElement>(selector)?.click()
}

const open = (): void => {
  const post = document.activeElement
  if (post instanceof HTMLElement && post.dataset["href"] !== undefined) navigate(post.dataset["href"])
}

const actions: Readonly<Record<string, () => void>> = {
  j: () => moveFocus(1),
  k: () => moveFocus(-1),
  Enter: open,
  o: open,
  l: () => press(".action-like"),
  f: () => press(".action-like"),
  e: () => press(".action-react"),
  b: () => press(".repost-now, a.action-repost"),
  r: () => press(".action-reply"),
  n: () => navigate(writePath(location.pathname)),
  ".": () =>
    [...document.querySelectorAll<HTMLElement>(".new-posts button")].find((button) => button.offsetWidth > 0)
      ?.click(),
  "/": () => navigate("/search"),
  "?": () => navigate("/shortcuts")
}

/** Menus and dialogs have their own keys. */
export const overlays = "dialog[open], [role='dialog'], [role='alertdialog'], [role='menu']"

/**
 * On a slow network, people type before the field for a reply or a search is there. Their letters must not like or
 * repost anything.
 */
const isPageLoading = (): boolean => {
  const match = findRoute(location.pathname)
  return match !== undefined && pageOf(match.route) === undefined
}

/** Handles shortcuts until the returned function is called. */
export const handleKeys = (): () => void => {
  const onKeyDown = (event: KeyboardEvent): void => {
    if (
      event.defaultPrevented || event.metaKey || event.ctrlKey || event.altKey || isTyping(event.target) ||
      document.querySelector(overlays) !== null
    ) return
    const action = actions[event.key]
    if (
      action === undefined || isPageLoading() ||
      (event.key === "Enter" && !(event.target instanceof HTMLElement && event.target.matches(".post")))
    ) return
    event.preventDefault()
    action()
  }
  document.addEventListener("keydown", onKeyDown)
  return () => document.removeEventListener("keydown", onKeyDown)
}
