/**
 * Converts plain text to the HTML that clients show. It escapes text, makes paragraphs, and links URLs, people and
 * hashtags.
 */
import * as Reading from "@rookery/domain/formatting/Reading"
import * as HashtagScanner from "@rookery/domain/text/HashtagScanner"
import * as TextTokens from "@rookery/domain/text/TextTokens"

export const escape: (text: string) => string = Reading.escape

/** The people and the host to which names in a text can link. */
export interface Names {
  readonly publicUrl: string
  /** The host of `publicUrl`. */
  readonly host: string
  /** The usernames of mentioned people, by the lower-case name that the text has for them. */
  readonly people: ReadonlyMap<string, string>
}

const link = (url: string): string => {
  const scheme = url.slice(0, url.indexOf("//") + 2)
  return Reading.linkTag(url) +
    `<span class="invisible">${escape(scheme)}</span><span>${escape(url.slice(scheme.length))}</span></a>`
}

export const profileUrl = (publicUrl: string, username: string): string => `${publicUrl}/@${username}`

export const tagUrl = (publicUrl: string, tag: string): string => `${publicUrl}/tags/${encodeURIComponent(tag)}`

/** Links a mention or hashtag. Clients recognise them by these CSS classes. */
const nameLink = (part: TextTokens.Part, text: string, names: Names | undefined): string | undefined => {
  if (names === undefined || part.kind === "link") return undefined
  if (part.kind === "tag") {
    const closing = HashtagScanner.isSign(text.at(-1)) ? "#" : ""
    return `<a href="${
      escape(tagUrl(names.publicUrl, TextTokens.shownTag(part)))
    }" class="mention hashtag" rel="tag">` +
      `#<span>${escape(text.slice(1, text.length - closing.length))}</span>${closing}</a>`
  }
  const username = TextTokens.isLocal(part, names.host) ? names.people.get(part.name.toLowerCase()) : undefined
  if (username === undefined) return undefined
  return `<span class="h-card" translate="no"><a href="${
    escape(profileUrl(names.publicUrl, username))
  }" class="u-url mention">` +
    `@<span>${escape(username)}</span></a></span>`
}

const anchorOf = (part: TextTokens.Part, text: string, names: Names | undefined): string | undefined =>
  part.kind === "link" ? link(text) : nameLink(part, text, names)

const linked = (
  text: string,
  names: Names | undefined,
  parts: ReadonlyArray<TextTokens.Part>,
  from: number,
  to: number
): string => {
  let html = ""
  let at = from
  for (const part of parts) {
    const anchor = anchorOf(part, text.slice(part.start, part.end), names)
    if (anchor === undefined) continue
    html += escape(text.slice(at, part.start)) + anchor
    at = part.end
  }
  return html + escape(text.slice(at, to))
}

/** Escapes one line, and links its URLs, people and hashtags. */
export const linkify = (text: string, names: Names): string =>
  linked(text, names, TextTokens.parse(text), 0, text.length)

/** Converts line breaks to HTML. No link, mention or hashtag contains one. */
const inParagraphs = (html: string): string =>
  html.includes("\n") ? html.replaceAll("\r\n", "\n").replaceAll(/\n{2,}/g, "</p><p>").replaceAll("\n", "<br />") : html

/**
 * Converts a text to HTML paragraphs. Without `names`, only URLs become links. Callers that have parsed the text
 * already can pass its `parts`.
 */
export const toHtml = (text: string, names?: Names, parts = TextTokens.parse(text)): string => {
  const from = text.length - text.trimStart().length
  const to = text.trimEnd().length
  return from >= to ? "" : `<p>${inParagraphs(linked(text, names, parts, from, to))}</p>`
}

/** Converts a post in any format, as `PostText.read` returns it. */
export const ofReading = (reading: Reading.Reading, names: Names | undefined): string =>
  reading.marks.length === 0
    ? toHtml(reading.words, names, reading.tokens)
    : Reading.toHtml(reading, (part, text) => anchorOf(part, text, names))
