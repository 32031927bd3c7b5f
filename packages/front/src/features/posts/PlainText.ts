/** Posts and names as short plain text, for push messages and mails. */
import { withoutEmoji } from "@rookery/domain/community/CustomEmoji"
import { flattened } from "@rookery/domain/formatting/FlatHtml"
import * as TextLength from "@rookery/domain/text/TextLength"

/** Parts of the `Account` entity. */
export interface Person {
  readonly acct: string
  readonly display_name: string
  readonly emojis?: ReadonlyArray<{ readonly shortcode: string }>
}

const nameMax = 30
/** A character can be of any size, and push services take only 4,096 bytes. */
const unitsPerCharacterMax = 3

export const shortened = (text: string, max: number): string => {
  const cut = TextLength.cut(text.slice(0, max * unitsPerCharacterMax).toWellFormed(), max)
  return cut === text ? text : `${cut}…`
}

export const oneLine = (text: string): string => text.replaceAll(/[\s\p{Cc}]+/gu, " ").trim()

export const nameOf = ({ acct, display_name, emojis }: Person): string =>
  shortened(oneLine(withoutEmoji(display_name, emojis)), nameMax) || acct

const entities: Readonly<Record<string, string>> = {
  "&amp;": "&",
  "&lt;": "<",
  "&gt;": ">",
  "&quot;": '"',
  "&#39;": "'"
}

/** Leaves out the link that stands in for a quoted post. */
export const withoutQuoteLink = (html: string): string =>
  html.startsWith('<p class="quote-inline">') ? html.slice(html.indexOf("</p>") + "</p>".length) : html

/** For any part of our own HTML. */
export const ofFragment = (html: string): string =>
  html.replaceAll(/<[^<>]*>/g, (tag) => tag === "</p>" ? "\n\n" : tag.startsWith("<br") ? "\n" : "")
    .replaceAll(/&[#a-z0-9]{2,4};/g, (entity) => entities[entity] ?? entity)

/** For the content of a post. */
export const ofHtml = (html: string): string => ofFragment(flattened(withoutQuoteLink(html))).trim()
