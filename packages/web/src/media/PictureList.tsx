/** The pictures of a draft, and those that are on their way to the server. */
import sheet from "@phosphor-icons/core/assets/regular/file-text.svg?raw"
import { type ReactNode, useRef, useState } from "react"
import { factsOf } from "../files/Attached.ts"
import { Drawing, Icon } from "../parts/Icon.tsx"
import { useTexts } from "../words/Areas.ts"
import { video } from "../words/en/video.ts"
import { useLocale, useWords } from "../words/Words.ts"
import type { DraftPicture } from "../write/drafts/Draft.ts"
import { WriteIcon } from "../write/Icons.tsx"
import { PictureDetails } from "./PictureDetails.tsx"
import type { Slot } from "./PictureOrder.ts"
import type { Upload } from "./Uploads.ts"

interface PictureListProps {
  /** In the order of the post. */
  readonly slots: ReadonlyArray<Slot<Upload>>
  readonly descriptionMax: number
  /** Takes a function, since an upload may have ended after the list was drawn. */
  readonly onChange: (change: (pictures: ReadonlyArray<DraftPicture>) => ReadonlyArray<DraftPicture>) => void
  readonly onRetry: (upload: Upload) => void
  readonly onRemoveUpload: (upload: Upload) => void
}

interface TileProps {
  readonly picture: DraftPicture
  /** Uploads count too, so that it does not change when an earlier one ends. */
  readonly number: number
  readonly isFirst: boolean
  readonly isLast: boolean
  readonly onOpen: () => void
  readonly onMove: (by: number) => void
  readonly onRemove: () => void
}

const Tile = ({ isFirst, isLast, number, onMove, onOpen, onRemove, picture }: TileProps): ReactNode => {
  const { code, words: { write: words } } = useLocale()
  const { files: texts } = useTexts("video", video)
  const { file } = picture
  return (
    <li className="draft-picture">
      {file
        ? (
          <span className="upload-name">
            <Drawing svg={sheet} />
            <bdi className="file-name">{file.name}</bdi> <div className="quiet">{factsOf(file, code)}</div>
          </span>
        )
        : <img src={picture.url} alt={picture.description} />}
      <div className="tile-top">
        {!isFirst && (
          <button
            type="button"
            className="tile-button"
            aria-label={file ? texts.moveEarlier(file.name) : words.moveEarlier(number)}
            onClick={() => onMove(-1)}
          >
            <WriteIcon name="arrowLeft" />
          </button>
        )}
        {!isLast && (
          <button
            type="button"
            className="tile-button"
            aria-label={file ? texts.moveLater(file.name) : words.moveLater(number)}
            onClick={() => onMove(1)}
          >
            <WriteIcon name="arrowRight" />
          </button>
        )}
        <button
          type="button"
          className="tile-button tile-remove"
          aria-label={file ? texts.remove(file.name) : words.removePicture(number)}
          data-describes={file && picture.id}
          onClick={onRemove}
        >
          <Icon name="x" />
        </button>
      </div>
      {!file && (
        <button type="button" className="tile-button tile-bar" data-describes={picture.id} onClick={onOpen}>
          <span>
            {picture.description === "" ? words.describe : `✓ ${words.described}`}
            <span className="hidden"> {words.pictureNumber(number)}</span>
          </span>
        </button>
      )}
    </li>
  )
}

const UploadTile = (
  { onRemove, onRetry, upload }: {
    readonly upload: Upload
    readonly onRetry: () => void
    readonly onRemove: () => void
  }
): ReactNode => {
  const words = useWords()
  const texts = useTexts("video", video)
  const { hasFailed, isConverting = false, name, progress, url } = upload
  // Most browsers cannot show HEIC, and a clip or a file is no picture.
  const [hasPreview, setPreview] = useState(true)
  return (
    <li className={hasFailed ? "draft-picture draft-upload failed" : "draft-picture draft-upload"}>
      {hasPreview
        ? <img src={url} alt="" onError={() => setPreview(false)} />
        : (
          <span className="upload-name">
            <bdi>{name}</bdi>
            {isConverting && !hasFailed && <div className="quiet">{texts.converting}</div>}
          </span>
        )}
      <div className="tile-top">
        <button
          type="button"
          className="tile-button tile-remove"
          aria-label={`${words.write.cancel}: ${name}`}
          onClick={onRemove}
        >
          <Icon name="x" />
        </button>
      </div>
      {hasFailed
        ? upload.refusal === undefined && (
          <button
            type="button"
            className="tile-button tile-bar"
            aria-label={`${words.write.uploadFailed(name)} ${words.tryAgain}`}
            onClick={onRetry}
          >
            {words.tryAgain}
          </button>
        )
        : isConverting
        ? <progress key="converting" className="tile-bar" aria-label={`${texts.converting} ${name}`} />
        : <progress className="tile-bar" max={1} value={progress} aria-label={words.write.uploading(name)} />}
    </li>
  )
}

const moved = (pictures: ReadonlyArray<DraftPicture>, id: string, by: number): ReadonlyArray<DraftPicture> => {
  const from = pictures.findIndex((picture) => picture.id === id)
  return from === -1 ? pictures : pictures.toSpliced(from, 1).toSpliced(from + by, 0, pictures[from]!)
}

export const PictureList = (
  { descriptionMax, onChange, onRemoveUpload, onRetry, slots }: PictureListProps
): ReactNode => {
  const [openId, setOpen] = useState<string>()
  const list = useRef<HTMLUListElement>(null)
  const pictures = slots.flatMap(({ picture }) => picture ?? [])
  const open = pictures.findIndex(({ id }) => id === openId)
  if (slots.length === 0) return null
  const numberOf = (id: string | undefined): number => slots.findIndex(({ picture }) => picture?.id === id) + 1
  /** Keeps the focus near, since the pressed button may disappear. */
  const focusTile = (id: string | undefined): void =>
    list.current?.querySelector<HTMLElement>(`[data-describes="${id}"]`)?.focus()
  const close = (): void => {
    focusTile(openId)
    setOpen(undefined)
  }
  const remove = (i: number): void => {
    focusTile((pictures[i + 1] ?? pictures[i - 1])?.id)
    onChange((current) => current.filter(({ id }) => id !== pictures[i]!.id))
  }
  const move = (i: number, by: number): void => {
    focusTile(pictures[i]!.id)
    onChange((current) => moved(current, pictures[i]!.id, by))
  }
  return (
    <>
      <ul ref={list} className="draft-pictures">
        {slots.map(({ picture, upload }) => {
          if (picture === undefined) {
            return (
              <UploadTile
                key={upload.id}
                upload={upload}
                onRetry={() => onRetry(upload)}
                onRemove={() => onRemoveUpload(upload)}
              />
            )
          }
          const i = pictures.indexOf(picture)
          return (
            <Tile
              key={picture.id}
              picture={picture}
              number={numberOf(picture.id)}
              isFirst={i === 0}
              isLast={i === pictures.length - 1}
              onOpen={() => setOpen(openId === picture.id ? undefined : picture.id)}
              onMove={(by) => move(i, by)}
              onRemove={() => remove(i)}
            />
          )
        })}
      </ul>
      {open >= 0 && (
        <PictureDetails
          key={openId}
          picture={pictures[open]!}
          number={numberOf(openId)}
          descriptionMax={descriptionMax}
          onChange={(picture) => onChange((current) => current.map((one) => one.id === picture.id ? picture : one))}
          onClose={close}
        />
      )}
    </>
  )
}
