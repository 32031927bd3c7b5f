/** Says why the server does not take a file. It has no JSX, since plain Node must load the released `usePictures`. */
import * as SpaceRefusals from "@rookery/domain/internal/media/SpaceRefusals"
import { createElement, Fragment, type ReactNode } from "react"
import { useTexts } from "../words/Areas.ts"
import { video } from "../words/en/video.ts"
import { useLocale } from "../words/Words.ts"
import { acceptedFormats, isMediaType, type Limits, takesFiles } from "../write/Limits.ts"

/** Returns a function that says what the server takes in place of a file. */
export const useWrongKind = (limits: Limits): (file: File) => string => {
  const { code } = useLocale()
  const { kinds, wrongType } = useTexts("video", video)
  const clips = limits.clipBytes > 0 ? ["video", "audio"] as const : []
  return ({ name, type }) => {
    // "It accepts video" would not help somebody whose video was refused.
    const accepted = takesFiles(limits) && !isMediaType(type)
      ? (["pictures", ...clips, ...limits.fileKinds ?? []] as const).map((kind) => kinds[kind])
      : acceptedFormats(limits)
    return wrongType(name, new Intl.ListFormat(code).format(accepted))
  }
}

interface RefusalProps {
  readonly file: File
  /** As the server gave it, in English. */
  readonly reason: string
  readonly limits: Limits
}

export const Refusal = ({ file, limits, reason }: RefusalProps): ReactNode => {
  const { words } = useLocale()
  const wrongKind = useWrongKind(limits)
  const { space } = useTexts("video", video)
  const failed = words.write.uploadFailed(file.name)
  if (reason === SpaceRefusals.noRoom || reason === SpaceRefusals.diskFull) return `${failed} ${space.noRoom}`
  if (reason.startsWith(SpaceRefusals.overQuota)) return `${failed} ${space.overQuota}`
  // The server names what it accepts whenever it refuses a file for its kind.
  if (reason.toLowerCase().includes("this server accepts")) return wrongKind(file)
  const said = createElement("span", { className: "notice-reason", dir: "auto", lang: "en" }, reason)
  return createElement(Fragment, null, failed, " ", said)
}
