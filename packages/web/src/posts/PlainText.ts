/**
 * Turns the HTML of posts into plain text. The server makes that HTML, so its tags are known, and it has five
 * entities.
 */
import { flattened } from "@rookery/domain/formatting/FlatHtml"
import * as Characters from "@rookery/domain/text/Characters"
import { withoutQuoteLink } from "../quotes/Quoted.ts"

const entities: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', "#39": "'" }

export const plainText = (html: string): string =>
  flattened(withoutQuoteLink(html)).replaceAll(/<\/p><p>|<br ?\/?>/g, "\n").replaceAll(/<[^<>]*>/g, "").replaceAll(
    /&(amp|lt|gt|quot|#39);/g,
    (_, name: string) => entities[name]!
  )

/** Returns the beginning of a text in one line. It ends at a word, with "…", if the text is longer than `lengthMax`. */
export const excerpt = (html: string, lengthMax: number): string => {
  const text = plainText(html).replaceAll(/\s+/g, " ").trim()
  const cut = Characters.cut(text, lengthMax)
  if (cut === text) return text
  const end = cut.lastIndexOf(" ")
  return `${end > cut.length / 2 ? cut.slice(0, end) : cut}…`
}
