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

/**
 * `origins` has the former index of each item, or -1. The top item may have gone or moved, so the new top is the index
 * that leaves the most items on their side of the reader.
 */
const newTopOf = (origins: ReadonlyArray<number>, top: number): number => {
  const scores = [0]
  for (const origin of origins) scores.push(scores.at(-1)! + (origin < 0 ? 0 : origin < top ? 1 : -1))
  const best = Math.max(...scores)
  return scores[origins.indexOf(top)] === best ? origins.indexOf(top) : scores.indexOf(best)
}

/** Returns the next step from `shown` to `wanted`. The items before the index `top` are above the screen. */
export const nextStep = <T>(
  shown: ReadonlyArray<T>,
  wanted: ReadonlyArray<T>,
  top: number,
  idOf: (item: T) => string
): Step<T> => {
  const indexOf = new Map(shown.map((item, i) => [idOf(item), i]))
  const origins = wanted.map((item) => indexOf.get(idOf(item)) ?? -1)
  if (top < 0 || top >= shown.length || origins.every((origin) => origin < 0)) return { items: wanted, shift: false }
  const newTop = newTopOf(origins, top)
  const shift = newTop !== top
  if (!shift || shown.length - top === wanted.length - newTop) return { items: wanted, shift }
  const above = shown.slice(0, top).filter((_, i) => !origins.includes(i, newTop))
  return { items: [...above, ...wanted.slice(newTop)], shift: false }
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
