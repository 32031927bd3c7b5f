/** The pictures and clips of a post, in a grid, and its files. Each has its size before it loads, so that nothing moves. */
import { type CSSProperties, lazy, type ReactNode, useState } from "react"
import type { Picture, Post } from "../api/Api.ts"
import { wantsStillPictures } from "../Appearance.ts"
import { isFile } from "../files/Attached.ts"
import { FileRows } from "../files/FileRows.tsx"
import { useFilter } from "../filters/Contexts.ts"
import { Late } from "../parts/Late.tsx"
import { isServer } from "../Platform.ts"
import { useWords } from "../words/Words.ts"
import { Clip } from "./Clip.tsx"
import { isClip } from "./Kind.ts"
import { readableMin, shapeOf, sizeOf } from "./Size.ts"
import { StillPicture } from "./StillPicture.tsx"

/** One picture keeps its proportions within these limits, as width divided by height. */
const ratioMin = 0.75
const ratioMax = 2.4

/** The server stores everything that moves as WebP, and photographs as JPEG. */
const movingEnding = ".webp"

/** Earlier versions made previews of tall and wide pictures too small to fill a post. */
const previewOf = (picture: Picture): string => {
  const small = sizeOf(picture, "small")
  const isBlurred = shapeOf(small) !== undefined && Math.min(small.width, small.height) < readableMin
  return (isBlurred ? picture.url : picture.previewUrl) ?? picture.url ?? picture.previewUrl ?? ""
}

/**
 * Keeps the author's focal point visible when the picture is cut. Pages from the server may have no style attributes.
 */
const positionOf = ({ meta }: Picture): CSSProperties | undefined => {
  const focus = meta?.focus
  // Clients send the middle if the author has chosen nothing.
  if (isServer || !focus || (focus.x === 0 && focus.y === 0)) return undefined
  return { objectPosition: `${(focus.x + 1) * 50}% ${(1 - focus.y) * 50}%` }
}

const Viewer = lazy(() => import("./PictureViewer.tsx"))

/** SVG needs no style attribute, which the Content-Security-Policy would refuse in pages from the server. */
const proportionsOf = (picture: Picture, isAlone: boolean): ReactNode => {
  const { height, width } = sizeOf(picture)
  const ratio = isAlone ? Math.min(ratioMax, Math.max(ratioMin, width / height)) : 1
  return <svg viewBox={`0 0 ${Math.round(ratio * 1_000)} 1000`} aria-hidden="true" />
}

interface PictureLinkProps {
  readonly picture: Picture
  readonly isAlone: boolean
  readonly onOpen: () => void
}

/** Without scripts, the link opens the picture's file. */
const PictureLink = ({ isAlone, onOpen, picture }: PictureLinkProps): ReactNode => {
  const words = useWords()
  const { height, width } = sizeOf(picture)
  const shape = shapeOf({ height, width })
  const address = previewOf(picture)
  const description = picture.description || words.picture
  return (
    <a
      className={shape === "tall" ? "picture picture-tall" : "picture"}
      href={picture.url ?? picture.previewUrl ?? ""}
      onClick={(event) => (event.preventDefault(), onOpen())}
    >
      {proportionsOf(picture, isAlone)}
      {wantsStillPictures() && address.split("?")[0]!.endsWith(movingEnding)
        ? <StillPicture address={address} description={description} />
        : (
          <img
            src={address}
            width={width}
            height={height}
            style={positionOf(picture)}
            alt={description}
            loading="lazy"
            decoding="async"
          />
        )}
      {shape !== undefined && <span className="picture-shape">{words.viewer[shape]}</span>}
    </a>
  )
}

export const Pictures = (
  { post }: { readonly post: Pick<Post, "filtered" | "mediaAttachments" | "sensitive" | "spoilerText"> }
): ReactNode => {
  const words = useWords()
  const { mediaAttachments, sensitive, spoilerText } = post
  const pictures = mediaAttachments.filter((one) => !isFile(one))
  const [open, setOpen] = useState<number>()
  const close = (): void => setOpen(undefined)
  const [isUncovered, setUncovered] = useState(false)
  const isBlurred = useFilter(post, ["blur"]) !== undefined
  const isShown = isUncovered || ((!sensitive || spoilerText !== "") && !isBlurred)
  if (mediaAttachments.length === 0) return null
  if (!isShown) {
    const { sensitiveClip, sensitiveFile } = words.viewer
    return (
      <button type="button" className="picture-cover" onClick={() => setUncovered(true)}>
        {pictures.length === 0 ? sensitiveFile : pictures.some(isClip) ? sensitiveClip : words.sensitive} ·{" "}
        {words.showAnyway}
      </button>
    )
  }
  const isAlone = pictures.length === 1
  const stills = pictures.filter((picture) => !isClip(picture))
  const grid = (
    <div className={`pictures pictures-${pictures.length}`}>
      {pictures.map((one) =>
        isClip(one)
          ? <Clip key={one.id} clip={one}>{proportionsOf(one, isAlone)}</Clip>
          : <PictureLink key={one.id} picture={one} isAlone={isAlone} onOpen={() => setOpen(stills.indexOf(one))} />
      )}
      {open !== undefined && (
        <Late onClose={close}>
          <Viewer pictures={stills} first={open} onClose={close} />
        </Late>
      )}
    </div>
  )
  return (
    <>
      {pictures.length > 0 && grid}
      <FileRows attachments={mediaAttachments} />
    </>
  )
}
