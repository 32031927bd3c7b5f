/** One picture in the viewer. It scrolls if it is larger than its frame, and can be zoomed. */
import { type ReactNode, type Ref, useEffectEvent, useImperativeHandle, useLayoutEffect, useRef, useState } from "react"
import { flushSync } from "react-dom"
import type { Picture } from "../api/Api.ts"
import { directionOf } from "../posts/Direction.ts"
import { useWords } from "../words/Words.ts"
import { handleGestures, type Point } from "./Gestures.ts"
import { scalesOf, type Size, sizeOf } from "./Size.ts"

export interface FrameControls {
  /** The element that scrolls. */
  readonly element: () => HTMLElement
  readonly zoomBy: (factor: number) => void
  /** Returns to the size at which the picture opened. */
  readonly reset: () => void
}

interface PictureFrameProps {
  readonly picture: Picture
  readonly ref: Ref<FrameControls>
}

const doubleClickFactor = 2.5

export const PictureFrame = ({ picture, ref }: PictureFrameProps): ReactNode => {
  const words = useWords()
  const frame = useRef<HTMLDivElement>(null)
  const image = useRef<HTMLImageElement>(null)
  const [room, setRoom] = useState<Size>({ width: window.innerWidth, height: window.innerHeight })
  const [chosen, setChosen] = useState<number>()
  const [isLoaded, setLoaded] = useState(false)
  const { description } = picture
  const size = sizeOf(picture)
  const { max, opening, whole } = scalesOf(size, room)
  const within = (wanted: number): number => Math.max(whole, Math.min(max, wanted))
  const scale = within(chosen ?? opening)

  /** Keeps the part of the picture at `around` in its place. By default that is the middle of the frame. */
  const zoomTo = (wanted: number | undefined, around?: Point): void => {
    const box = frame.current!.getBoundingClientRect()
    const { clientX, clientY } = around ?? { clientX: box.x + box.width / 2, clientY: box.y + box.height / 2 }
    const before = image.current!.getBoundingClientRect()
    flushSync(() => setChosen(wanted === undefined ? undefined : within(wanted)))
    const after = image.current!.getBoundingClientRect()
    const factor = after.width / before.width
    frame.current!.scrollBy(
      after.x + (clientX - before.x) * factor - clientX,
      after.y + (clientY - before.y) * factor - clientY
    )
  }
  const zoomBy = (factor: number, around?: Point): void => zoomTo(scale * factor, around)
  useImperativeHandle(ref, () => ({ element: () => frame.current!, zoomBy, reset: () => zoomTo(undefined) }))

  const onGesture = useEffectEvent(zoomBy)
  useLayoutEffect(() => {
    const element = frame.current!
    const observer = new ResizeObserver(([entry]) => setRoom(entry!.contentRect))
    observer.observe(element)
    const stop = handleGestures(element, (factor, around) => onGesture(factor, around))
    return () => {
      observer.disconnect()
      stop()
    }
  }, [])

  const [width, height] = [Math.floor(size.width * scale), Math.floor(size.height * scale)]
  const preview = isLoaded || !picture.previewUrl ? undefined : `url(${JSON.stringify(picture.previewUrl)})`
  /* oxlint-disable jsx-a11y/no-noninteractive-tabindex -- the keyboard must reach what scrolls */
  return (
    <figure>
      <div
        ref={frame}
        className={scale > whole ? "viewer-frame viewer-frame-moves" : "viewer-frame"}
        dir="ltr"
        tabIndex={0}
        onDoubleClick={(event) => zoomTo(scale === opening ? scale * doubleClickFactor : undefined, event)}
      >
        <img
          ref={image}
          src={picture.url ?? ""}
          alt={description || words.picture}
          draggable={false}
          style={{ width, height, backgroundImage: preview }}
          onLoad={() => setLoaded(true)}
        />
      </div>
      {description && <figcaption dir={directionOf(description)} tabIndex={0}>{description}</figcaption>}
    </figure>
  )
}
