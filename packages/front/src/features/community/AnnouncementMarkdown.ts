/**
 * Converts the Markdown of an announcement. It keeps what plain announcements have: line breaks stay, and addresses
 * and hashtags become links.
 */
import * as TextTokens from "@rookery/domain/text/TextTokens"
import { Effect } from "effect"
import { namesOf } from "../posts/StatusJson.ts"
import * as TextHtml from "../posts/TextHtml.ts"
import * as Markdown from "./Markdown.ts"

/** Stands for `_` while the parser runs, which would take `/__init__.py` for bold text. */
const underscore = "x0underscore0x"

const withSafeAddresses = (text: string): string =>
  TextTokens.parse(text).filter(({ kind }) => kind === "link").reduceRight(
    (all, { end, start }) => all.slice(0, start) + all.slice(start, end).replaceAll("_", underscore) + all.slice(end),
    text
  )

/** The parser escapes only these four. */
const unescaped = (html: string): string =>
  html.replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&quot;", '"').replaceAll("&amp;", "&")

const nameOf = (tag: string | undefined): string => /^<\/?(\w+)/.exec(tag ?? "")?.[1] ?? ""

const isInline = (tag: string | undefined): boolean => ["a", "code", "em", "strong"].includes(nameOf(tag))

/** Apps cannot follow a relative link. */
const anchorOf = (tag: string, publicUrl: string): string =>
  tag.replace(/^<a href="\/(?!\/)/, () => `<a href="${TextHtml.escape(publicUrl)}/`)
    .replace(/>$/, ' rel="nofollow noopener noreferrer" target="_blank">')

const finish = (html: string, publicUrl: string): string => {
  const names = namesOf({ mentions: [] }, publicUrl)
  const parts = html.split(/(<[^<>]*>)/)
  const open = new Set<string>()
  return parts.map((part, i) => {
    if (i % 2 === 1) {
      if (part.startsWith("</")) open.delete(nameOf(part))
      else open.add(nameOf(part))
      return part.startsWith("<a ") ? anchorOf(part, publicUrl) : part
    }
    if (open.has("code")) return part
    // The parser also puts line breaks around blocks.
    const from = part.startsWith("\n") && !isInline(parts[i - 1]) ? 1 : 0
    const to = part.endsWith("\n") && !isInline(parts[i + 1]) ? -1 : undefined
    const lines = part.slice(from, to).split("\n")
    return (open.has("a") ? lines : lines.map((line) => TextHtml.linkify(unescaped(line), names))).join("<br />")
  }).join("")
}

/** For a text that has passed `Markdown.check`. */
export const toHtml = (text: string, publicUrl: string): Effect.Effect<string> =>
  Effect.map(
    Markdown.convert(withSafeAddresses(text)),
    (html) => finish(html.replaceAll(underscore, "_"), publicUrl)
  )

/** Returns a function that gives the HTML of texts. It converts only those that its last call did not have. */
export const makeConverter = (publicUrl: string) => {
  let known: ReadonlyMap<string, string> = new Map()
  return Effect.fnUntraced(function*(texts: ReadonlyArray<string>) {
    const next = new Map<string, string>()
    for (const text of texts) next.set(text, known.get(text) ?? (yield* toHtml(text, publicUrl)))
    return known = next
  })
}
