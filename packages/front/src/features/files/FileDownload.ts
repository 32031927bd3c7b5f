/** How an attached file is sent: as a download, which a browser neither shows nor runs. */
import * as FileFormats from "@rookery/domain/files/FileFormats"
import * as FileName from "@rookery/domain/files/FileName"
import type * as Media from "@rookery/domain/media/Media"

export type Named = Pick<Media.File, "format" | "name">

/** `encodeURIComponent` leaves these, and RFC 8187 does not allow them. */
const alsoEncoded = /['()*]/g

/** `filename` is for clients that read only ASCII. */
export const dispositionOf = (file: Named): string => {
  const name = FileName.saved(file)
  const encoded = encodeURIComponent(name.toWellFormed())
    .replaceAll(alsoEncoded, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`)
  return `attachment; filename="${name.replaceAll(/[^\w .()-]/g, "_")}"; filename*=UTF-8''${encoded}`
}

export const typeOf = ({ format }: Named): string => FileFormats.typeOf(format)
