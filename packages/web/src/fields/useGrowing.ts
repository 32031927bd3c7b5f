import { type RefObject, useLayoutEffect } from "react"

/** Makes a field as high as its text after each render, in browsers without `field-sizing`. */
export const useGrowing = (field: RefObject<HTMLTextAreaElement | null>): void =>
  useLayoutEffect(() => {
    const current = field.current!
    if (getComputedStyle(current).getPropertyValue("field-sizing") === "content") return
    // While it is measured, its surroundings must not shrink: a chat would lose its scroll position.
    const { parentElement: around, scrollTop, style } = current
    around!.style.setProperty("min-height", `${around!.offsetHeight}px`)
    style.removeProperty("height")
    style.setProperty("height", `${current.scrollHeight + current.offsetHeight - current.clientHeight}px`)
    around!.style.removeProperty("min-height")
    current.scrollTo({ top: scrollTop })
  })
