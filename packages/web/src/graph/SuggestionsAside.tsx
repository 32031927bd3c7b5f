/** Suggestions for the side column. Narrow screens hide it, so they load neither the people nor the code. */
import { lazy, type ReactNode, Suspense, useState, useSyncExternalStore } from "react"
import { Guard } from "../parts/Late.tsx"

const WhoToFollow = lazy(async () => ({ default: (await import("./Suggestions.tsx")).WhoToFollow }))

/** As for `.aside` in `shell.css`. */
const wide = "(min-width: 1100px)"

const onChange = (listener: () => void): () => void => {
  const query = matchMedia(wide)
  query.addEventListener("change", listener)
  return () => query.removeEventListener("change", listener)
}

/** Pages on which nobody looks for people. */
const quietPaths = ["/admin", "/conversations", "/settings"]

export const SuggestionsAside = ({ path }: { readonly path: string }): ReactNode => {
  // The dialog for writing leaves the page below it as it is.
  const [page, setPage] = useState(path)
  if (path !== page && path !== "/write") setPage(path)
  const isWide = useSyncExternalStore(onChange, () => matchMedia(wide).matches)
  return isWide && !quietPaths.some((start) => page.startsWith(start)) && (
    <Guard failed={null}>
      <Suspense>
        <WhoToFollow />
      </Suspense>
    </Guard>
  )
}
