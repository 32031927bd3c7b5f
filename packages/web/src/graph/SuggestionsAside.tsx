/** Suggestions for the side column. Narrow screens hide it, so they load neither the people nor the code. */
import { lazy, type ReactNode, Suspense, useSyncExternalStore } from "react"
import { Guard } from "../parts/Late.tsx"

const WhoToFollow = lazy(async () => ({ default: (await import("./Suggestions.tsx")).WhoToFollow }))

/** As for `.aside` in `shell.css`. */
const wide = "(min-width: 1100px)"

const onChange = (listener: () => void): () => void => {
  const query = matchMedia(wide)
  query.addEventListener("change", listener)
  return () => query.removeEventListener("change", listener)
}

export const SuggestionsAside = (): ReactNode =>
  useSyncExternalStore(onChange, () => matchMedia(wide).matches) && (
    <Guard failed={null}>
      <Suspense>
        <WhoToFollow />
      </Suspense>
    </Guard>
  )
