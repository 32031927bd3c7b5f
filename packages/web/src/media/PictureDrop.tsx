/** Takes pictures from the file dialog, by drop, and by paste. */
import "../styles/pictureDrop.css"
import { type ReactNode, useEffect, useEffectEvent, useId, useRef, useState } from "react"
import { Icon } from "../parts/Icon.tsx"
import { say } from "../parts/Messages.tsx"
import { useTexts } from "../words/Areas.ts"
import { video } from "../words/en/video.ts"

/** The types that the server accepts. */
const types = ["image/jpeg", "image/png", "image/gif", "image/webp", "image/avif"]

/** Browsers guess the type from the name. Without a guess, the server judges by the content. */
const mayBePicture = ({ type }: File): boolean => ["", "application/octet-stream", ...types].includes(type)

interface Taking {
  readonly label: string
  readonly multiple?: boolean
  /** Gets at least one file, and without `multiple` exactly one. */
  readonly onFiles: (files: ReadonlyArray<File>) => void
}

interface PictureDropProps extends Taking {
  readonly className: string
  readonly isBusy?: boolean
  /** It leaves pasted pictures to another one on its page, unless it has the pointer or the focus. */
  readonly isSecondary?: boolean
  /** `choose` opens the file dialog. */
  readonly children: (choose: () => void) => ReactNode
}

/** Whether a paste into the page is meant for this element. */
const getsPaste = (zone: HTMLElement, target: EventTarget | null, isSecondary: boolean): boolean => {
  if (target instanceof Element && target.closest("input, textarea, [role=dialog]") !== null) return false
  const pointedAt = document.querySelector(".picture-drop:hover") ??
    document.querySelector(".picture-drop:focus-within")
  return pointedAt === null ? !isSecondary : pointedAt === zone
}

export const PictureDrop = (props: PictureDropProps): ReactNode => {
  const { children, className, isBusy = false, isSecondary = false, label, multiple = false, onFiles } = props
  const texts = useTexts("video", video)
  const zone = useRef<HTMLDivElement>(null)
  const id = useId()
  const [isOver, setOver] = useState(false)
  const take = (list: FileList | null): void => {
    const files = [...list ?? []]
    const wrong = files.find((file) => !mayBePicture(file))
    const right = files.filter(mayBePicture).slice(0, multiple ? undefined : 1)
    if (wrong !== undefined) say(texts.notAPicture(wrong.name))
    if (right.length > 0 && !isBusy) onFiles(right)
  }
  const paste = useEffectEvent(({ clipboardData, target }: ClipboardEvent): void => {
    if (getsPaste(zone.current!, target, isSecondary)) take(clipboardData?.files ?? null)
  })
  useEffect(() => {
    const listener = (event: ClipboardEvent): void => paste(event)
    document.addEventListener("paste", listener)
    return () => document.removeEventListener("paste", listener)
  }, [])
  return (
    <div
      ref={zone}
      className={`picture-drop ${className}`}
      aria-busy={isBusy}
      data-over={isOver}
      onDragOver={(event) => {
        if (!event.dataTransfer.types.includes("Files")) return
        event.preventDefault()
        setOver(true)
      }}
      onDragLeave={() => setOver(false)}
      onDrop={(event) => {
        event.preventDefault()
        setOver(false)
        take(event.dataTransfer.files)
      }}
    >
      {children(() => document.getElementById(id)!.click())}
      <input
        id={id}
        type="file"
        accept={types.join()}
        multiple={multiple}
        hidden
        aria-label={label}
        onChange={({ target }) => {
          take(target.files)
          // Otherwise the same file could not be chosen again.
          target.value = ""
        }}
      />
    </div>
  )
}

/** Shows a file that is not sent yet. */
export const FilePicture = ({ file }: { readonly file: File }): ReactNode => {
  const picture = useRef<HTMLImageElement>(null)
  useEffect(() => {
    const address = picture.current!.src = URL.createObjectURL(file)
    return () => URL.revokeObjectURL(address)
  }, [file])
  return <img ref={picture} alt="" />
}

interface PictureFieldProps extends Taking {
  readonly hint?: string
  readonly isBusy?: boolean
  /** The current picture. */
  readonly preview?: ReactNode
}

/** A field of a form that takes pictures. */
export const PictureField = ({ hint, preview, ...taking }: PictureFieldProps): ReactNode => {
  const texts = useTexts("video", video)
  return (
    <PictureDrop className="picture-field" {...taking}>
      {(choose) => (
        <>
          <span className="picture-field-preview">{preview ?? <Icon name="picture" />}</span>
          <div>
            <p className="picture-field-choice">
              <button type="button" className="button" onClick={choose}>
                {taking.multiple === true ? texts.chooseMany : texts.choose}
              </button>
              <span className="quiet">{texts.drop}</span>
            </p>
            {hint !== undefined && <p className="field-hint">{hint}</p>}
          </div>
        </>
      )}
    </PictureDrop>
  )
}
