/** Tells pictures from video, audio and files. */
import type { Picture } from "../api/Api.ts"
import { isFile } from "../files/Attached.ts"
import type { Words } from "../words/Words.ts"

export const isClip = ({ type }: Picture): boolean => type === "video" || type === "gifv" || type === "audio"

/** Names an attachment that has no description. */
export const kindOf = (picture: Picture, words: Words): string =>
  isFile(picture)
    ? words.viewer.file
    : !isClip(picture)
    ? words.picture
    : picture.type === "audio"
    ? words.viewer.audio
    : words.viewer.video
