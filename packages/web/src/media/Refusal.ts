/** Says why the server does not take a file. */
import { explainFailure } from "../parts/ExplainFailure.ts"
import { useTexts } from "../words/Areas.ts"
import { video } from "../words/en/video.ts"
import { useLocale } from "../words/Words.ts"
import { acceptedFormats, isMediaType, type Limits, takesFiles } from "../write/Limits.ts"
import type { Upload } from "./Uploads.ts"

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

/** Returns a function that says why the server refused an upload. */
export const useRefusal = (limits: Limits): (upload: Upload) => string => {
  const { words } = useLocale()
  const wrongKind = useWrongKind(limits)
  return ({ failure, file, refusal }) =>
    // The server names what it accepts whenever it refuses a file for its kind.
    refusal?.toLowerCase().includes("this server accepts")
      ? wrongKind(file)
      : `${words.write.uploadFailed(file.name)} ${explainFailure(failure, words)}`
}
