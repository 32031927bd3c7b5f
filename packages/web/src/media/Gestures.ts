/** Zooms and moves a picture by wheel, mouse and fingers. One finger and the plain wheel scroll, as everywhere. */

/** A place in the window. */
export interface Point {
  readonly clientX: number
  readonly clientY: number
}

/** A notch of a mouse wheel counts as at most this many pixels. A pinch on a touchpad sends many small steps. */
const wheelStepMax = 25
const zoomPerPixel = 0.01

/** Firefox may count the wheel in lines. */
const linePixels = 16

const spread = ({ touches }: TouchEvent): number =>
  Math.hypot(touches[0]!.clientX - touches[1]!.clientX, touches[0]!.clientY - touches[1]!.clientY)

const middle = ({ touches }: TouchEvent): Point => ({
  clientX: (touches[0]!.clientX + touches[1]!.clientX) / 2,
  clientY: (touches[0]!.clientY + touches[1]!.clientY) / 2
})

/** Handles gestures in a frame that scrolls, until the returned function is called. */
export const handleGestures = (frame: HTMLElement, zoomBy: (factor: number, around: Point) => void): () => void => {
  const ending = new AbortController()
  // React's listeners are passive, and could not keep the browser from zooming the whole page.
  const options = { passive: false, signal: ending.signal }
  let lastSpread = 0
  let dragged: Point | undefined

  frame.addEventListener("wheel", (event) => {
    const pixels = event.deltaY * (event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : linePixels)
    const scrollsSideways = frame.scrollWidth > frame.clientWidth && frame.scrollHeight <= frame.clientHeight
    if (event.ctrlKey || event.metaKey) {
      event.preventDefault()
      zoomBy(Math.exp(-Math.max(-wheelStepMax, Math.min(wheelStepMax, pixels)) * zoomPerPixel), event)
    } else if (scrollsSideways && event.deltaX === 0) {
      event.preventDefault()
      frame.scrollBy({ left: pixels })
    }
  }, options)

  const pinch = (event: TouchEvent): void => {
    if (event.touches.length !== 2) return
    if (event.cancelable) event.preventDefault()
    if (event.type === "touchmove" && lastSpread > 0) zoomBy(spread(event) / lastSpread, middle(event))
    lastSpread = spread(event)
  }
  for (const name of ["touchstart", "touchmove", "touchend"] as const) frame.addEventListener(name, pinch, options)

  frame.addEventListener("pointerdown", (event) => {
    if (event.pointerType !== "mouse" || event.button !== 0 || !(event.target instanceof HTMLImageElement)) return
    event.target.setPointerCapture(event.pointerId)
    dragged = event
  }, options)
  frame.addEventListener("pointermove", (event) => {
    if (dragged === undefined) return
    frame.scrollBy(dragged.clientX - event.clientX, dragged.clientY - event.clientY)
    dragged = event
  }, options)
  frame.addEventListener("lostpointercapture", () => void (dragged = undefined), options)

  return () => ending.abort()
}
