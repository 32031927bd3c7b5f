/** Emoji with their names, and how to search them. */
import { searchForm } from "@rookery/domain/text/Letters"

export const groups = [
  "smileys",
  "people",
  "nature",
  "food",
  "places",
  "activities",
  "objects",
  "symbols",
  "flags"
] as const
export type Group = (typeof groups)[number]

export const tones = ["none", "light", "mediumLight", "medium", "mediumDark", "dark"] as const
export type Tone = (typeof tones)[number]

export interface Emoji {
  readonly text: string
  readonly name: string
  /** Its name in a second language. */
  readonly alias?: string | undefined
  /** More words that find it, with spaces between them. */
  readonly words: string
  readonly group: Group | "custom"
  /** The picture of a custom emoji, whose `text` is its shortcode between colons. Its `words` are its category. */
  readonly url?: string
  /** The version of the emoji standard that added it. */
  readonly version: number
  /** Its five skin tones, the lightest first. */
  readonly skins?: ReadonlyArray<string>
}

export const inTone = ({ skins, text }: Emoji, tone: Tone): string => skins?.[tones.indexOf(tone) - 1] ?? text

/** Adds the name and the words of another language to each emoji. */
export const withWordsOf = (all: ReadonlyArray<Emoji>, other: ReadonlyArray<Emoji>): ReadonlyArray<Emoji> => {
  const byText = new Map(other.map((emoji) => [emoji.text, emoji]))
  return all.map((emoji) => {
    const { name: alias, words = "" } = byText.get(emoji.text) ?? {}
    return { ...emoji, alias, words: `${emoji.words} ${words}` }
  })
}

/** Other apps write names as `:thumbs_up:`. The result has a space before and after each word. */
const spaced = (text: string): string => ` ${searchForm(text).replaceAll(/[\s:_,]+/g, " ").trim()} `

/**
 * Returns a function that finds the emoji with all typed words. Whole words come before beginnings, and names before
 * other words. Matches inside a word come last: German joins words, and Chinese has no spaces.
 */
export const makeSearch = (all: ReadonlyArray<Emoji>): (typed: string) => ReadonlyArray<Emoji> => {
  const entries = all.map((emoji) => {
    const names = [emoji.name, emoji.alias ?? ""].map(spaced)
    return { emoji, names, words: names.join("") + spaced(emoji.words) }
  })
  return (typed) => {
    const whole = spaced(typed)
    const wanted = whole.trim().split(" ")
    const rankOf = ({ names, words }: (typeof entries)[number]): number =>
      [
        names.includes(whole),
        names.some((name) => name.includes(whole)),
        wanted.every((word) => words.includes(` ${word} `)),
        names.some((name) => name.includes(whole.trimEnd())),
        wanted.every((word) => words.includes(` ${word}`)),
        true
      ].indexOf(true)
    return entries
      .filter(({ words }) => wanted.every((word) => words.includes(word)))
      .map((entry) => ({ emoji: entry.emoji, rank: rankOf(entry) }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ emoji }) => emoji)
  }
}
