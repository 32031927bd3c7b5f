/** Keeps track of the posts on the screen, so that the stream reports their reactions, and stale ones are read again. */
import { watchedMax } from "@rookery/domain/reactions/Reactions"
import { readPixels } from "../navigation/Drift.ts"
import { titlePixels } from "../navigation/ReadingPlace.ts"
import { subscribe } from "../streaming/Stream.ts"

/** Scrolling causes one message in this time, in milliseconds. The server ends a stream that gets many more. */
const pauseMillis = 1_500

const ids = new WeakMap<Element, string>()
const shown = new Set<Element>()
let observer: IntersectionObserver | undefined
let timer: ReturnType<typeof setTimeout> | undefined

/** A post that ends above this line has been read. */
const coveredPixels = titlePixels + readPixels

/** The posts on the screen or near it: from the top of the screen downwards, and then those above it. */
export const shownIds = (): ReadonlySet<string> => {
  const all = Array.from(shown, (element) => ({ id: ids.get(element)!, end: element.getBoundingClientRect().bottom }))
    .sort((a, b) => a.end - b.end)
  const [above, below] = [all.filter(({ end }) => end <= coveredPixels), all.filter(({ end }) => end > coveredPixels)]
  return new Set([...below, ...above].map(({ id }) => id))
}

/** Called when posts come near the screen or leave it. */
export const screenListeners = new Set<() => void>()

const reportSoon = (): void => {
  timer ??= setTimeout(() => {
    timer = undefined
    subscribe("reactions", { posts: [...shownIds()].slice(0, watchedMax).sort().join() })
  }, pauseMillis)
}

const note = (entries: ReadonlyArray<IntersectionObserverEntry>): void => {
  for (const { isIntersecting, target } of entries) {
    if (isIntersecting && target.isConnected) shown.add(target)
    else shown.delete(target)
  }
  for (const listener of screenListeners) listener()
  reportSoon()
}

/** Tracks the element of a post until the returned function is called. */
export const track = (element: Element, id: string): () => void => {
  observer ??= new IntersectionObserver(note, { rootMargin: "50%" })
  ids.set(element, id)
  observer.observe(element)
  return () => {
    observer?.unobserve(element)
    if (shown.delete(element)) reportSoon()
  }
}
