/**
 * Renders only the rows near the screen, and margins in place of the others. Rows and their heights are remembered by
 * key, so the rows on the screen stay in the document whatever happens to the list. `navigation/ReadingPlace.ts` can
 * therefore hold them in place.
 */
import { type ReactNode, useEffectEvent, useLayoutEffect, useMemo, useRef, useState } from "react"
import { readPixels } from "../navigation/Drift.ts"
import { holdPlaces, titlePixels } from "../navigation/ReadingPlace.ts"

export interface VirtualListProps<T> {
  readonly items: ReadonlyArray<T>
  readonly keyOf: (item: T) => string
  readonly children: (item: T, index: number) => ReactNode
  /** The height of a row that has not been rendered yet, in pixels. */
  readonly usualPixels?: number
  /** Called when scrolling rests, with the index of the first row that the reader has not passed. */
  readonly onRest?: (index: number) => void
}

/** How far above and below the screen rows are rendered. */
const bufferPixels = 800

const restMillis = 150

export const VirtualList = <T,>(
  { children, items, keyOf, onRest, usualPixels = 64 }: VirtualListProps<T>
): ReactNode => {
  const frame = useRef<HTMLDivElement>(null)
  const keys = useMemo(() => items.map(keyOf), [items, keyOf])
  const [heights] = useState(() => new Map<string, number>())
  const [shown, setShown] = useState<ReadonlySet<string>>(new Set())
  const heightOf = (key: string): number => heights.get(key) ?? usualPixels

  /** Where each row ends, in pixels below the top of the window. */
  const bottoms = (): ReadonlyArray<number> => {
    let bottom = frame.current!.getBoundingClientRect().top
    return keys.map((key) => bottom += heightOf(key))
  }

  /**
   * Correcting the scroll position would stop a swipe on iOS. So until a swipe rests, the list's margin takes up what
   * the rows above the screen differ from their expected heights. In pixels; undefined outside of a swipe.
   */
  const slack = useRef<number>(undefined)

  const measure = useEffectEvent(() => {
    let grown = 0
    for (const row of frame.current!.children as HTMLCollectionOf<HTMLElement>) {
      const [key, { height, top }] = [row.dataset["row"]!, row.getBoundingClientRect()]
      if (top - grown + heightOf(key) <= titlePixels) grown += height - heightOf(key)
      heights.set(key, height)
    }
    if (slack.current === undefined || Math.abs(grown) < 1) return
    slack.current += grown
    frame.current!.style.marginTop = `${-slack.current}px`
  })

  const choose = useEffectEvent(() => {
    const ends = bottoms()
    const near = keys.filter((key, i) =>
      ends[i]! > -bufferPixels && ends[i]! - heightOf(key) < innerHeight + bufferPixels
    )
    if (near.length !== shown.size || near.some((key) => !shown.has(key))) setShown(new Set(near))
  })

  const rest = useEffectEvent(() => {
    const at = bottoms().findIndex((bottom) => bottom > titlePixels + readPixels)
    onRest?.(window.scrollY === 0 ? 0 : at < 0 ? keys.length - 1 : at)
  })

  /** If all rendered rows are gone, as after a mute, no place is left to hold. The reader goes on at the next row. */
  const skipLostRows = useEffectEvent((before: ReadonlyArray<string>) => {
    if (shown.size === 0 || frame.current!.childElementCount > 0) return
    const left = new Set(keys)
    const next = before.slice(before.findIndex((key) => shown.has(key))).find((key) => left.has(key))
    if (next === undefined || frame.current!.getBoundingClientRect().top >= 0) return
    window.scrollBy(0, bottoms()[keys.indexOf(next)]! - heightOf(next) - titlePixels)
  })

  useLayoutEffect(() => {
    measure()
    holdPlaces()
  })

  const lastKeys = useRef(keys)
  useLayoutEffect(() => {
    skipLostRows(lastKeys.current)
    lastKeys.current = keys
    // oxlint-disable-next-line react/set-state-in-effect -- Which rows are near the screen is known only after layout.
    choose()
  }, [keys])

  useLayoutEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const list = frame.current!
    const isTouched = matchMedia("(pointer: coarse)").matches
    const endSwipe = (): void => {
      slack.current = undefined
      list.style.marginTop = ""
    }
    const onScroll = (): void => {
      if (isTouched) slack.current ??= 0
      choose()
      clearTimeout(timer)
      timer = setTimeout(() => {
        endSwipe()
        holdPlaces()
        rest()
      }, restMillis)
    }
    const onResize = (): void => {
      measure()
      holdPlaces()
      choose()
    }
    const observer = new ResizeObserver(onResize)
    // What stands above the list moves it too.
    for (const element of [list, document.body]) observer.observe(element)
    const ending = new AbortController()
    // The list may stand in a dialog, whose scroll events do not bubble.
    window.addEventListener("scroll", onScroll, { capture: true, passive: true, signal: ending.signal })
    window.addEventListener("resize", onResize, { signal: ending.signal })
    return () => {
      clearTimeout(timer)
      endSwipe()
      observer.disconnect()
      ending.abort()
    }
  }, [])

  const rows: Array<ReactNode> = []
  let skipped = 0
  for (const [i, key] of keys.entries()) {
    if (shown.has(key)) {
      rows.push(<div key={key} data-row={key} style={{ marginTop: skipped }}>{children(items[i]!, i)}</div>)
    }
    skipped = shown.has(key) ? 0 : skipped + heightOf(key)
  }
  return <div ref={frame} className="long-list" style={{ paddingBottom: skipped }}>{rows}</div>
}
