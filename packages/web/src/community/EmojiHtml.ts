/** Finds the server's custom emoji in texts, and puts their pictures into HTML. */
import { split } from "@rookery/domain/community/CustomEmoji"
import type { Entity } from "../api/Api.ts"
import { isServer } from "../Platform.ts"

export type Emoji = Pick<Entity<"CustomEmoji">, "shortcode" | "staticUrl" | "url">

export const urlOf = ({ staticUrl, url }: Emoji): string =>
  isServer || document.documentElement.dataset["motion"] === "less" ||
    matchMedia("(prefers-reduced-motion: reduce)").matches
    ? staticUrl
    : url

/** Returns the parts of a text, with `show` for each emoji. */
export const partsOf = <A>(text: string, emojis: ReadonlyArray<Emoji>, show: (emoji: Emoji, at: number) => A) => {
  const named = (code: string) => emojis.find(({ shortcode }) => shortcode === code)
  return split(text, (code) => named(code) !== undefined).map((part, i) => i % 2 === 0 ? part : show(named(part)!, i))
}

const tagOf = (emoji: Emoji): string =>
  `<img class="custom-emoji" src="${urlOf(emoji).replaceAll('"', "%22")}" alt=":${emoji.shortcode}:" loading="lazy">`

/** For HTML from the server. Links, code and attributes stay as they are. */
export const withEmoji = (html: string, emojis: ReadonlyArray<Emoji>): string => {
  if (emojis.length === 0) return html
  let depth = 0
  return html.split(/(<[^<>]*>)/).map((part, i) => {
    if (/^<\/?(?:a|code)[ >]/.test(part)) depth += part[1] === "/" ? -1 : 1
    return i % 2 === 1 || depth > 0 ? part : partsOf(part, emojis, tagOf).join("")
  }).join("")
}
