/**
 * Keeps the reader's place in a `LongList` when its items change. virtua takes a change of length as all at the start
 * (`shift`) or all at the end. So a change on both sides of the reader takes two renders: first below, then above.
 */
import { useEffect, useState } from "react"

/** The props of a `LongList` for one render. */
interface Step<T> {
  readonly items: ReadonlyArray<T>
  readonly shift: boolean
}

/** Returns the next step from `shown` to `wanted`. The items before the index `top` are above the screen. */
export const nextStep = <T>(
  shown: ReadonlyArray<T>,
  wanted: ReadonlyArray<T>,
  top: number,
  idOf: (item: T) => string
): Step<T> => {
  const indexOf = new Map(wanted.map((item, i) => [idOf(item), i]))
  const places = shown.map((item) => indexOf.get(idOf(item)) ?? -1)
  if (top < 0 || top >= shown.length || places.every((place) => place < 0)) return { items: wanted, shift: false }
  // If the top item has gone, its successor takes its place.
  const newTop = places[top]! < 0 ? Math.max(-1, ...places.slice(0, top)) + 1 : places[top]!
  const shift = newTop !== top
  if (!shift || shown.length - top === wanted.length - newTop) return { items: wanted, shift }
  return {
    items: [...shown.slice(0, top).filter((_, i) => places[i]! < newTop), ...wanted.slice(newTop)],
    shift: false
  }
}

export const useInPlace = <T>(wanted: ReadonlyArray<T>, top: number, idOf: (item: T) => string): Step<T> => {
  const [step, setStep] = useState<Step<T> & { readonly goal?: unknown }>({ items: wanted, shift: false, goal: wanted })
  const { goal, items } = step
  if (goal !== wanted) setStep({ ...nextStep(items, wanted, window.scrollY > 0 ? top : -1, idOf), goal: wanted })
  useEffect(() => {
    if (items === goal) return
    // virtua measures the rows in the first frame. During a shift, it would take their new heights as changes above.
    let frame = requestAnimationFrame(() => frame = requestAnimationFrame(() => setStep({ items, shift: false })))
    return () => cancelAnimationFrame(frame)
  }, [goal, items])
  return step
}
