/** The files of a post. Each row is a link that downloads one, also without scripts. */
import download from "@phosphor-icons/core/assets/regular/file-arrow-down.svg?raw"
import type { ReactNode } from "react"
import type { Picture } from "../api/Api.ts"
import { Drawing } from "../parts/Icon.tsx"
import { useLocale } from "../words/Words.ts"
import { factsOf, isFile } from "./Attached.ts"

/** Leaves out the attachments that are no files. */
export const FileRows = ({ attachments }: { readonly attachments: ReadonlyArray<Picture> }): ReactNode => {
  const { code, words } = useLocale()
  return attachments.filter(isFile).map((one) => {
    const file = one.file!
    return (
      <a key={one.id} className="file-row" href={one.url ?? ""} download>
        <Drawing svg={download} />
        <span>
          <span className="hidden">{words.viewer.download}{" "}</span>
          <bdi className="file-name">{file.name}</bdi>{" "}
          <span className="quiet">
            <bdi>{factsOf(file, code)}</bdi>
            {one.description !== file.name && (
              <>
                {" · "}
                <bdi>{one.description}</bdi>
              </>
            )}
          </span>
        </span>
      </a>
    )
  })
}
