/** Adds pictures to a draft: checks the files, uploads them, and notices pictures that the server has deleted since. */
import { useEffect, useEffectEvent, useRef, useState, useSyncExternalStore } from "react"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { codeOf } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useTexts } from "../words/Areas.ts"
import { video } from "../words/en/video.ts"
import { useLocale } from "../words/Words.ts"
import { type Draft, type DraftPicture, type Part, pictureOf } from "../write/drafts/Draft.ts"
import { changePart, partsOf } from "../write/drafts/ThreadParts.ts"
import { bytesMaxOf, isClipType, type Limits, mayBePicture, takesFiles } from "../write/Limits.ts"
import { slotsOf, withPicture } from "./PictureOrder.ts"
import { useRefusal, useWrongKind } from "./Refusal.ts"
import type { Upload } from "./Uploads.ts"
import * as Uploads from "./Uploads.ts"

interface Options {
  readonly draftKey: string
  readonly draft: Draft
  readonly update: (change: (draft: Draft) => Draft) => void
  readonly token: string
  readonly limits: Limits
  /** Whether the pictures are from an earlier time and may be gone. The server keeps unused pictures for a day. */
  readonly mayBeGone: boolean
}

type Change = (pictures: ReadonlyArray<DraftPicture>) => ReadonlyArray<DraftPicture>

export const usePictures = ({ draft, draftKey, limits, mayBeGone, token, update }: Options) => {
  const api = useApi()
  const { code, words: { write: words } } = useLocale()
  const texts = useTexts("video", video)
  const wrongKind = useWrongKind(limits)
  const [notice, setNotice] = useState<string>()
  const [turns] = useState(() => new Map<string, number>())
  const changePictures = (id: Part["id"], change: Change): void =>
    update((current) => changePart(current, id, ({ pictures }) => ({ pictures: change(pictures) })))
  const uploads = useSyncExternalStore(Uploads.subscribe, () => Uploads.uploadsOf(draftKey))
  const isOpen = useRef(false)
  const owner: Uploads.Owner = {
    token,
    sendsPreviews: !limits.convertsClips,
    onDone: (picture, { id, part }) => {
      turns.set(picture.id, id)
      changePictures(part, (pictures) => withPicture(pictures, picture, turns))
    },
    onFailed: ({ name }) => void (isOpen.current || say(words.uploadFailed(name)))
  }
  const takeOver = useEffectEvent(() => Uploads.takeOver(draftKey, owner))
  useEffect(() => {
    isOpen.current = true
    takeOver()
    return () => void (isOpen.current = false)
  }, [])
  // A draft with nothing but an upload is saved too, with its audience.
  const saveDraft = (): void => update((current) => current)
  const remove = (upload: Upload): void => (Uploads.remove(draftKey, upload), saveDraft())
  const uploadsOf = ({ id }: Part): ReadonlyArray<Upload> => uploads.filter(({ part }) => part === id)

  const findGone = useEffectEvent(() => {
    if (!mayBeGone) return
    for (const part of partsOf(draft)) {
      for (const { id, url: saved } of part.pictures) {
        api.v1.media.$select(id).fetch().then((attachment) => {
          // The saved link may have expired.
          const { url } = pictureOf(attachment)
          if (url === saved) return
          changePictures(part.id, (pictures) => pictures.map((one) => one.id === id ? { ...one, url } : one))
        }, (error: unknown) => {
          if (!isMissing(error)) return
          changePictures(part.id, (pictures) => pictures.filter((picture) => picture.id !== id))
          setNotice(words.pictureGone)
        })
      }
    }
  })
  useEffect(() => findGone(), [])

  const refusalOf = (file: File): string | undefined => {
    // Browsers guess the type from the name. Only the server can tell a document by its content.
    if (!takesFiles(limits) && !mayBePicture(file.type, limits)) return wrongKind(file)
    const bytesMax = bytesMaxOf(file.type, limits)
    if (file.size <= bytesMax) return undefined
    const megabytes = new Intl.NumberFormat(code, { style: "unit", unit: "megabyte" })
    // Rounded down, or a refused file could be smaller than the limit that it is told.
    return words.tooLarge(file.name, megabytes.format(Math.floor(bytesMax / 100_000) / 10))
  }

  const add = (files: ReadonlyArray<File>, part: Part = draft): void => {
    const refusals = files.map(refusalOf)
    const good = files.filter((_, i) => refusals[i] === undefined)
    const room = limits.pictures - part.pictures.length - uploadsOf(part).length
    const all = [...uploadsOf(part).map(({ file }) => file), ...good]
    const hasClip = part.pictures.some(({ isAlone }) => isAlone) || all.some(({ type }) => isClipType(type))
    if (hasClip && good.length > 0 && part.pictures.length + all.length > 1) return setNotice(texts.onlyOne)
    const hasFile = part.pictures.some(({ file }) => file) || !all.every(({ type }) => type.startsWith("image/"))
    const tooMany = takesFiles(limits) && hasFile ? texts.files.tooMany : words.picturesMax
    setNotice(
      good.length > room ? tooMany(limits.pictures) : refusals.find((refusal) => refusal !== undefined)
    )
    for (const file of good.slice(0, Math.max(0, room))) Uploads.add(draftKey, owner, file, part.id)
    saveDraft()
  }

  const explain = useRefusal(limits)
  const failed = uploads.find(({ failure, hasFailed }) => hasFailed && codeOf(failure) !== undefined)
  return {
    uploads,
    uploadsOf,
    add,
    remove,
    shownNotice: failed === undefined ? notice : explain(failed),
    /** Stops all uploads. */
    clear: (): void => {
      Uploads.removeAll(draftKey)
      setNotice(undefined)
    },
    /** Returns what `PictureList` needs for one post of the draft. */
    listOf: (part: Part) => ({
      slots: slotsOf(part.pictures, uploadsOf(part), turns),
      descriptionMax: limits.descriptionCharacters,
      onChange: (change: Change): void => changePictures(part.id, change),
      onRetry: (upload: Upload): void => Uploads.retry(draftKey, upload),
      onRemoveUpload: remove
    })
  }
}
