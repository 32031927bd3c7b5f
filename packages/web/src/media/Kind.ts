/** Tells pictures from video and audio. */
import type { Picture } from "../api/Api.ts"
import type { Words } from "../words/Words.ts"

export const isClip = ({ type }: Picture): boolean => type === "video" || type === "gifv" || type === "audio"

/** Names an attachment that has no description. */
export const kindOf = (picture: Picture, words: Words): string =>
  !isClip(picture) ? words.picture : picture.type === "audio" ? words.viewer.audio : words.viewer.video
