/** A reaction is a like with an emoji. Its name is the emoji itself, or the shortcode of a custom one. */
import * as CustomEmoji from "../community/CustomEmoji.ts"
import * as Characters from "../text/Characters.ts"

/** Most different reactions to one post. Datacenters decide apart, so together they can accept a few more. */
export const kindsMax = 20

/** Most posts whose reactions one stream reports. */
export const watchedMax = 100

/** How many people chose each name, most frequent first. No object, since a shortcode may be `__proto__`. */
export type Counts = ReadonlyArray<readonly [name: string, count: number]>

/** In UTF-16 code units. The longest emoji has 15. */
const emojiLengthMax = 20

/** One character that has only parts of emoji. Digits are such parts, but need a keycap. */
const isEmoji = (text: string): boolean =>
  text.length <= emojiLengthMax && Characters.cut(text, 1) === text &&
  !/[^\p{Extended_Pictographic}\p{Emoji_Component}]/u.test(text) &&
  /\p{Extended_Pictographic}|\p{RI}|\u20e3/u.test(text)

/** The parts of an emoji after which clients send the selector for colour, or leave it out. */
const selectable = /\p{Extended_Pictographic}|[#*0-9](?=\u20e3)/gu
/** No emoji has more. */
const selectableMax = 4

/** Returns the spelling that Unicode calls fully qualified. Release 0.5 stored a sequence as it was sent. */
export const qualified = (name: string): string => {
  const bare = name.replaceAll("\ufe0f", "")
  if ((bare.match(selectable)?.length ?? 0) > selectableMax) return name
  return bare.replaceAll(
    selectable,
    (part, at: number) =>
      /^(?:\p{Emoji_Presentation}|.\p{Emoji_Modifier})/u.test(bare.slice(at)) ? part : `${part}\ufe0f`
  )
}

/** Returns the spellings in which a name may be stored. */
export const spellingsOf = (name: string): ReadonlyArray<string> => {
  const bare = name.replaceAll("\ufe0f", "")
  const parts = bare.match(selectable) ?? []
  if (parts[0] === bare || parts.length > selectableMax) return [name]
  return Array.from({ length: 2 ** parts.length }, (_, bits) => {
    let place = 0
    return bare.replaceAll(selectable, (part) => (bits >> place++) % 2 === 1 ? `${part}\ufe0f` : part)
  })
}

const emojiOf = (text: string): string | undefined =>
  isEmoji(text) && isEmoji(qualified(text)) ? qualified(text) : undefined

/** Returns the name of an emoji, or of a known shortcode with or without its colons. Undefined for any other text. */
export const nameOf = (text: string, isKnown: (shortcode: string) => boolean): string | undefined => {
  const shortcode = text.startsWith(":") && text.endsWith(":") ? text.slice(1, -1) : text
  if (!CustomEmoji.isShortcode(shortcode)) return emojiOf(text)
  return isKnown(shortcode) ? shortcode : undefined
}

/** The reaction in a place that shows no pictures. */
export const textOf = (name: string): string => CustomEmoji.isShortcode(name) ? `:${name}:` : name

export const countOf = (counts: Counts | undefined, name: string): number =>
  counts?.find(([other]) => other === name || qualified(other) === qualified(name))?.[1] ?? 0

/** Adds up the entries of each name. Undefined if no sum is above 0. */
export const sum = (entries: Counts): Counts | undefined => {
  const sums = new Map<string, number>()
  for (const [spelling, count] of entries) {
    const name = qualified(spelling)
    sums.set(name, (sums.get(name) ?? 0) + count)
  }
  const counts = [...sums].filter(([, count]) => count > 0).sort(([a, m], [b, n]) => n - m || (a < b ? -1 : 1))
  return counts.length === 0 ? undefined : counts
}

/** The counts as the database has them. */
export type Stored = Readonly<Record<string, number>> | null

/** Returns the key `reactions` of a post or of its totals, which is missing if there are none. */
export const fieldOf = (stored: Stored): { readonly reactions?: Counts } => {
  const reactions = stored === null ? undefined : sum(Object.entries(stored))
  return reactions === undefined ? {} : { reactions }
}
