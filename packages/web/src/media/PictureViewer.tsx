/** Shows the pictures of a post over the whole screen. Swipe, or use the arrow keys; Escape and Back close it. */
import "../styles/viewer.css"
import zoomOut from "@phosphor-icons/core/assets/regular/magnifying-glass-minus.svg?raw"
import zoomIn from "@phosphor-icons/core/assets/regular/magnifying-glass-plus.svg?raw"
import { type KeyboardEvent, type ReactNode, useLayoutEffect, useRef, useState } from "react"
import type { Picture } from "../api/Api.ts"
import { Drawing, Icon } from "../parts/Icon.tsx"
import { useWords } from "../words/Words.ts"
import { type FrameControls, PictureFrame } from "./PictureFrame.tsx"

interface PictureViewerProps {
  readonly pictures: ReadonlyArray<Picture>
  /** Index of the picture to show first. */
  readonly first: number
  readonly onClose: () => void
}

const zoomStep = 1.5
const arrowPixels = 80

/** A page key leaves some lines of the last screen in view. */
const pageShare = 0.9

/** What the keys do. Left and right move a picture up to its edge, and then go on to the next one. */
const keysOf = ({ element, reset, zoomBy }: FrameControls, strip: HTMLElement): Record<string, () => void> => {
  const frame = element()
  const down = (pixels: number) => (): void => frame.scrollBy({ top: pixels })
  const right = (sign: number) => (): void => {
    const before = frame.scrollLeft
    frame.scrollBy({ left: sign * arrowPixels })
    if (frame.scrollLeft === before) strip.scrollBy({ left: sign * strip.clientWidth })
  }
  return {
    "+": () => zoomBy(zoomStep),
    "=": () => zoomBy(zoomStep),
    "-": () => zoomBy(1 / zoomStep),
    "0": reset,
    ArrowLeft: right(-1),
    ArrowRight: right(1),
    ArrowUp: down(-arrowPixels),
    ArrowDown: down(arrowPixels),
    PageUp: down(-pageShare * frame.clientHeight),
    PageDown: down(pageShare * frame.clientHeight),
    Home: () => frame.scrollTo(0, 0),
    End: () => frame.scrollTo(frame.scrollWidth, frame.scrollHeight)
  }
}

interface ControlProps {
  readonly label: string
  readonly className?: string
  readonly onClick: () => void
  readonly children: ReactNode
}

const Control = ({ children, className = "", label, onClick }: ControlProps): ReactNode => (
  <button type="button" className={`button-icon ${className}`} aria-label={label} title={label} onClick={onClick}>
    {children}
  </button>
)

const frameAt = (strip: HTMLElement, index: number): HTMLElement =>
  strip.children[index]!.querySelector<HTMLElement>(".viewer-frame")!

export default function PictureViewer({ first, onClose, pictures }: PictureViewerProps): ReactNode {
  const words = useWords()
  const dialog = useRef<HTMLDialogElement>(null)
  const strip = useRef<HTMLDivElement>(null)
  const controls = useRef<FrameControls>(null)
  const [shown, setShown] = useState(first)
  useLayoutEffect(() => {
    const current = dialog.current!
    current.showModal()
    const frame = frameAt(strip.current!, Math.min(first, strip.current!.children.length - 1))
    frame.scrollIntoView({ behavior: "instant" })
    frame.focus({ preventScroll: true })
    return () => current.close()
  }, [first])
  const move = (by: number): void => {
    const isReversed = getComputedStyle(strip.current!).direction === "rtl"
    strip.current!.scrollBy({ left: (isReversed ? -by : by) * strip.current!.clientWidth })
  }
  const onScroll = (): void => {
    const element = strip.current!
    const index = Math.min(pictures.length - 1, Math.round(Math.abs(element.scrollLeft) / element.clientWidth))
    if (index === shown) return
    setShown(index)
    if (element.contains(document.activeElement)) frameAt(element, index).focus({ preventScroll: true })
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    // Alt with an arrow is Back or Forward, and a long description scrolls by itself.
    const isInCaption = event.target instanceof Element && event.target.matches("figcaption")
    if (event.altKey || event.ctrlKey || event.metaKey || isInCaption || controls.current === null) return
    const act = keysOf(controls.current, strip.current!)[event.key]
    if (act === undefined) return
    event.preventDefault()
    act()
  }
  return (
    <dialog ref={dialog} className="viewer" aria-label={words.media} onCancel={onClose} onKeyDown={onKeyDown}>
      <div className="viewer-bar">
        {pictures.length > 1 && <output>{words.viewer.position(shown + 1, pictures.length)}</output>}
        <Control label={words.viewer.zoomOut} onClick={() => controls.current?.zoomBy(1 / zoomStep)}>
          <Drawing svg={zoomOut} />
        </Control>
        <Control label={words.viewer.zoomIn} onClick={() => controls.current?.zoomBy(zoomStep)}>
          <Drawing svg={zoomIn} />
        </Control>
        <Control label={words.close} onClick={onClose}>
          <Icon name="x" />
        </Control>
      </div>
      <div ref={strip} className="viewer-strip" onScroll={onScroll}>
        {pictures.map((picture, i) => (
          <PictureFrame key={picture.id} ref={i === shown ? controls : null} picture={picture} />
        ))}
      </div>
      {pictures.length > 1 && (
        <>
          <Control className="viewer-previous" label={words.previous} onClick={() => move(-1)}>
            <Icon name="arrowLeft" />
          </Control>
          <Control className="viewer-next" label={words.next} onClick={() => move(1)}>
            <Icon name="arrowRight" />
          </Control>
        </>
      )}
    </dialog>
  )
}
