/** What the text of a post says, whatever its format. PostText.ts makes it. */
import * as TextTokens from "../text/TextTokens.ts"

/** Markup that stands in place of `words.slice(start, end)`, which is often empty. */
export interface Mark {
  readonly start: number
  readonly end: number
  readonly html: string
}

export interface Reading {
  /** The text without its marks. A named link is followed by its address in brackets. */
  readonly words: string
  /** The links, mentions and hashtags in `words`. */
  readonly tokens: ReadonlyArray<TextTokens.Part>
  /** In order. Empty for a text without formatting. */
  readonly marks: ReadonlyArray<Mark>
  /** The first words, up to the next mark. Empty if they are code, escaped, quoted, in a list or the name of a link. */
  readonly lead: string
  /** The possible names of each mention whose last underscores may be marks. */
  readonly unclear?: ReadonlyArray<ReadonlyArray<string>>
}

const none: ReadonlyArray<never> = []

export const ofPlain = (text: string): Reading => ({
  words: text,
  tokens: TextTokens.parse(text),
  marks: none,
  lead: text
})

const entities: Record<string, string> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;", "'": "&#39;" }

export const escape = (text: string): string => text.replaceAll(/[&<>"']/g, (character) => entities[character]!)

/** The start tag of a link that somebody has written. */
export const linkTag = (url: string, title?: string): string =>
  `<a href="${escape(url)}"${title ? ` title="${escape(title)}"` : ""} ` +
  'rel="nofollow noopener noreferrer" target="_blank">'

/** Returns the HTML of a token, or undefined if it stays text. */
export type AnchorOf = (token: TextTokens.Part, written: string) => string | undefined

/** Escapes the words, and puts in the marks and the anchors. Only marks make paragraphs. */
export const toHtml = ({ marks, tokens, words }: Omit<Reading, "lead">, anchorOf: AnchorOf): string => {
  let [html, at, next] = ["", 0, 0]
  const writeUpTo = (to: number): void => {
    for (; next < tokens.length && tokens[next]!.start < to; next++) {
      const token = tokens[next]!
      // The address of a named link lies within its mark.
      const anchor = token.start < at ? undefined : anchorOf(token, words.slice(token.start, token.end))
      if (anchor === undefined) continue
      html += escape(words.slice(at, token.start)) + anchor
      at = token.end
    }
    html += escape(words.slice(at, to))
  }
  for (const mark of marks) {
    writeUpTo(mark.start)
    html += mark.html
    at = mark.end
  }
  writeUpTo(words.length)
  return html
}
