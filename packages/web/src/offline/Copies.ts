/** The app's side of the service worker, `worker.ts`. Browsers allow one only with HTTPS, or on the same machine. */

/**
 * Asks again for the files that loaded without the worker, so that it gets its copies. They come from the browser's
 * cache.
 */
const copyLoadedFiles = (): void =>
  new PerformanceObserver((list) => {
    for (const { initiatorType, name, workerStart } of list.getEntries() as Array<PerformanceResourceTiming>) {
      // If this fails, the next visit makes the copy.
      if (workerStart === 0 && initiatorType !== "fetch" && name.startsWith(`${location.origin}/assets/`)) {
        fetch(name).then((answer) => answer.blob()).catch(() => {})
      }
    }
  }).observe({ type: "resource", buffered: true })

let hasTakenControl = false

/** Calls `listener` when a new worker takes control of this page, and at once if that has happened already. */
export const onNewWorker = (listener: () => void, signal: AbortSignal): void => {
  if (!("serviceWorker" in navigator)) return
  navigator.serviceWorker.addEventListener("controllerchange", listener, { signal })
  if (hasTakenControl) listener()
}

/** Starts the worker, so that the app works offline from the first visit on. */
export const keepCopies = async (): Promise<void> => {
  if (!("serviceWorker" in navigator)) return
  navigator.serviceWorker.addEventListener("controllerchange", () => {
    hasTakenControl = true
    copyLoadedFiles()
  }, { once: true })
  await navigator.serviceWorker.register("/worker.js")
  const { active } = await navigator.serviceWorker.ready
  // A page has no worker after a hard reload, or if it was still loading when the worker claimed the open pages.
  if (navigator.serviceWorker.controller === null) active?.postMessage("claim", [])
}

/** Deletes the copies of posts and pictures, so that the next person at this browser finds none. */
export const deleteCopies = async (): Promise<void> => {
  if ("caches" in window) await Promise.all(["answers", "pictures"].map((name) => caches.delete(name)))
}
