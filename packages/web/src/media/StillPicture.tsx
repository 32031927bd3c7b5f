/** Shows the first frame of a picture that may move. */
import { type ReactNode, useEffect, useRef } from "react"

interface StillPictureProps {
  readonly address: string
  readonly description: string
}

export const StillPicture = ({ address, description }: StillPictureProps): ReactNode => {
  const canvas = useRef<HTMLCanvasElement>(null)
  useEffect(() => {
    const picture = new Image()
    picture.addEventListener("load", () => {
      const target = canvas.current
      if (target === null) return
      target.width = picture.naturalWidth
      target.height = picture.naturalHeight
      // The frame of an animation that a canvas gets is always the first.
      target.getContext("2d")?.drawImage(picture, 0, 0)
    })
    picture.src = address
  }, [address])
  // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role, jsx-a11y/no-interactive-element-to-noninteractive-role -- An `img` would move.
  return <canvas ref={canvas} role="img" aria-label={description} />
}
