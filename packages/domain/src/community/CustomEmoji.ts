/** The server's own emoji. People write them as `:shortcode:`. */

export interface CustomEmoji {
  readonly shortcode: string
  /** Names its pictures in URLs. It cannot be guessed. */
  readonly key: string
  readonly category: string | null
  readonly isInPicker: boolean
  readonly isAnimated: boolean
}

export const emojiMax = 2_000
export const shortcodeMax = 64
export const categoryMax = 50

/** Most different emoji that one post or profile shows. Further shortcodes stay text. */
export const shownMax = 50

export const isShortcode = (text: string): boolean => /^\w{2,64}$/.test(text)

/** Splits a text at everything that looks like a shortcode. Those are at the odd positions, without their colons. */
export const split = (text: string): ReadonlyArray<string> => text.split(/:(\w{2,64}):/)

/** Returns each known emoji that the texts contain, once. */
export const usedIn = <A>(texts: ReadonlyArray<string>, known: ReadonlyMap<string, A>): ReadonlyArray<A> => {
  const used = new Set<A>()
  for (const text of texts) {
    if (!text.includes(":")) continue
    split(text).forEach((part, i) => {
      const emoji = i % 2 === 1 ? known.get(part) : undefined
      if (emoji !== undefined && used.size < shownMax) used.add(emoji)
    })
  }
  return [...used]
}
