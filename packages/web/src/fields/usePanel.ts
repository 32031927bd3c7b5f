/** The state of a panel of the composer. Above a keyboard, an open panel leaves hardly a line for the text. */
import { useEffect, useState } from "react"

/** The panel closes after a click or input outside of `selector`, which must match the panel and its button. */
export const usePanel = (selector: string): readonly [isOpen: boolean, setOpen: (isOpen: boolean) => void] => {
  const [isOpen, setOpen] = useState(false)
  useEffect(() => {
    const closeIfOutside = (event: Event): void => {
      if (!event.composedPath().some((one) => one instanceof Element && one.matches(selector))) setOpen(false)
    }
    const listening = new AbortController()
    // Closing when the focus moves would shift a button between its press and its release.
    for (const name of ["click", "input"]) document.addEventListener(name, closeIfOutside, { signal: listening.signal })
    return () => listening.abort()
  }, [selector])
  return [isOpen, setOpen]
}
