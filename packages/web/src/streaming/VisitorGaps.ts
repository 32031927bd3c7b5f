/** A visitor has no stream, so each return to the tab ends a gap. */
import type { QueryClient } from "@tanstack/react-query"

/** Works until the returned function is called. */
export const revalidateOnReturn = (queries: QueryClient): () => void => {
  let running: Promise<(() => void) | undefined> | undefined
  const stop = (): void => void running?.then((end) => end?.())
  const onChange = (): void => {
    stop()
    if (document.hidden) return
    // Without a network, the page stays as it is until the next return.
    running = import("./useRevalidation.ts").then((code) => code.revalidateForVisitor(queries), () => undefined)
  }
  document.addEventListener("visibilitychange", onChange)
  return () => {
    stop()
    document.removeEventListener("visibilitychange", onChange)
  }
}
