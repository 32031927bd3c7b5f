/** Shows the pictures of a post over the whole screen. Swipe, or use the arrow keys; Escape closes it. */
import { type KeyboardEvent, type ReactNode, useLayoutEffect, useRef } from "react"
import type { Picture } from "../api/Api.ts"
import { Icon } from "../parts/Icon.tsx"
import { useWords } from "../words/words.ts"

interface PictureViewerProps {
  readonly pictures: ReadonlyArray<Picture>
  /** Index of the picture to show first. */
  readonly first: number
  readonly onClose: () => void
}

export default function PictureViewer({ first, onClose, pictures }: PictureViewerProps): ReactNode {
  const words = useWords()
  const dialog = useRef<HTMLDialogElement>(null)
  const strip = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const current = dialog.current!
    current.showModal()
    strip.current!.children[first]!.scrollIntoView({ behavior: "instant" })
    return () => current.close()
  }, [first])
  const move = (by: number): void => {
    const isReversed = getComputedStyle(strip.current!).direction === "rtl"
    strip.current!.scrollBy({ left: (isReversed ? -by : by) * strip.current!.clientWidth })
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key]
    if (by === undefined) return
    event.preventDefault()
    strip.current!.scrollBy({ left: by * strip.current!.clientWidth })
  }
  return (
    <dialog ref={dialog} className="viewer" aria-label={words.media} onCancel={onClose} onKeyDown={onKeyDown}>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must reach what scrolls */}
      <div ref={strip} className="viewer-strip" tabIndex={0}>
        {pictures.map((picture) => (
          <figure key={picture.id}>
            <img src={picture.url ?? ""} alt={picture.description || words.picture} />
            {picture.description && <figcaption dir="auto">{picture.description}</figcaption>}
          </figure>
        ))}
      </div>
      {pictures.length > 1 && (
        <>
          <button type="button" className="button-icon viewer-previous" aria-label={words.previous} onClick={() => move(-1)}><Icon name="arrowLeft" /></button>
          <button type="button" className="button-icon viewer-next" aria-label={words.next} onClick={() => move(1)}><Icon name="arrowRight" /></button>
        </>
      )}
      <button type="button" className="button-icon viewer-close" aria-label={words.close} onClick={onClose}><Icon name="x" /></button>
    </dialog>
  )
}
