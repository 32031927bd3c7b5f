/** Links to a post's files, for apps that show no such attachments. */
import type { Media } from "@rookery/domain/media/Media"
import * as TextHtml from "../posts/TextHtml.ts"

/** The needed fields of a `MediaAttachment`. */
export interface Attachment {
  readonly url: string
  readonly file?: { readonly name: string }
}

/** The paperclip also keeps apps from taking a name such as `#1.pdf` for a hashtag. */
const labelOf = (name: string): string => `📎 ${name}`

/** Returns a paragraph for each file. The attachment's URL already has the viewer's signature or ticket. */
export const htmlOf = (attachments: ReadonlyArray<Attachment>): string =>
  attachments.map(({ file, url }) =>
    file === undefined ? "" : `<p><a href="${TextHtml.escape(url)}">${TextHtml.escape(labelOf(file.name))}</a></p>`
  ).join("")

const withoutLast = (text: string, label: string): string => {
  const at = text.lastIndexOf(label)
  return at === -1 ? text : text.slice(0, at).trimEnd() + text.slice(at + label.length)
}

/** Takes the labels of the links out of an edit's text. The author may have typed more after them. */
export const removedFrom = (text: string, media: ReadonlyArray<Media>): string =>
  media.reduceRight((rest, { file }) => file ? withoutLast(rest, labelOf(file.name)) : rest, text)
