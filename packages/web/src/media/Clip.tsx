/** A video or an audio file, with the browser's own controls. Nothing but its preview loads until it plays. */
/* oxlint-disable jsx-a11y/media-has-caption -- The API has no captions. The description is the label. */
import { type ReactNode, useEffect, useRef, useState } from "react"
import type { Picture } from "../api/Api.ts"
import { wantsStillPictures } from "../Appearance.ts"
import { clipLength } from "../words/Times.ts"
import { useWords } from "../words/Words.ts"
import { kindOf } from "./Kind.ts"

/** Whether a video plays outside of the page: picture in picture, or in the iPhone's own player. */
const isDetached = (video: HTMLVideoElement & { readonly webkitDisplayingFullscreen?: boolean }): boolean =>
  document.pictureInPictureElement === video || video.webkitDisplayingFullscreen === true

/** The link with which a clip has begun, or with which it continues after that link has expired. */
interface Source {
  readonly url: Picture["url"]
  /** In seconds. */
  readonly from?: number
  readonly plays?: boolean
}

/** `children` gives the frame its proportions. */
export const Clip = ({ children, clip }: { readonly clip: Picture; readonly children: ReactNode }): ReactNode => {
  const words = useWords()
  const player = useRef<HTMLVideoElement>(null)
  const isLoop = clip.type === "gifv"
  useEffect(() => {
    const element = player.current!
    // A clip without sound plays while it is in view. If the browser refuses that, the controls remain.
    const inView = new IntersectionObserver((changes) => {
      if (changes.at(-1)!.isIntersecting) {
        if (isLoop && !wantsStillPictures()) element.play().catch(() => {})
      } else if (!isDetached(element)) element.pause()
    })
    // People listen to audio while they read on.
    if (element.matches("video")) inView.observe(element)
    // Pages stay in the document when the reader leaves them.
    return () => (inView.disconnect(), element.pause())
  }, [isLoop])
  // A link that expires changes when its post is read again, and a new `src` would restart the clip.
  const [source, setSource] = useState<Source>()
  const continueWithNewLink = (): void => {
    const { currentTime, paused } = player.current!
    if (source !== undefined && source.url !== clip.url) setSource({ url: clip.url, from: currentTime, plays: !paused })
  }
  // The controls know the length only when the file has begun to load.
  const hasBegun = source !== undefined
  const seconds = clip.meta.original.duration
  const length = seconds !== undefined && !hasBegun && <span className="clip-length">{clipLength(seconds)}</span>
  const shared = {
    "onPlay": () => setSource(source ?? { url: clip.url }),
    "onError": continueWithNewLink,
    "ref": player,
    "src": source?.from === undefined ? (source ?? clip).url ?? undefined : `${source.url}#t=${source.from}`,
    "autoPlay": source?.plays,
    "controls": true,
    "preload": "none",
    "aria-label": clip.description || kindOf(clip, words)
  }
  return clip.type === "audio"
    ? (
      <div className="sound">
        <img src={clip.previewUrl ?? undefined} alt="" loading="lazy" />
        <audio {...shared} />
        {length}
      </div>
    )
    : (
      <div className="picture">
        {children}
        <video {...shared} poster={clip.previewUrl ?? undefined} playsInline loop={isLoop} muted={isLoop} />
        {length}
      </div>
    )
}
