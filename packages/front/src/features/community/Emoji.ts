/** The server's custom emoji, as a front has them in memory and renders them. */
import { type CustomEmoji, usedIn } from "@rookery/domain/community/CustomEmoji"
import type { Addresses } from "../../http/Addresses.ts"

/** The `CustomEmoji` entity. */
export type Entity = ReturnType<typeof entity>

export interface Catalogue {
  readonly all: ReadonlyArray<CustomEmoji>
  readonly byShortcode: ReadonlyMap<string, CustomEmoji>
  readonly keys: ReadonlySet<string>
}

export const folder = "/emoji"

const urlOf = (name: string, { mediaQuery, publicUrl }: Addresses): string => {
  const query = mediaQuery?.(name)
  return `${publicUrl}${folder}/${name}${query === undefined ? "" : `?${query}`}`
}

export const entity = (
  { category, isAnimated, isInPicker, key, shortcode }: CustomEmoji,
  addresses: Addresses
) => {
  const still = urlOf(`${key}.webp`, addresses)
  const url = isAnimated ? urlOf(`${key}-animated.webp`, addresses) : still
  return { shortcode, url, static_url: still, visible_in_picker: isInPicker, category }
}

export const catalogueOf = (all: ReadonlyArray<CustomEmoji>): Catalogue => ({
  all,
  byShortcode: new Map(all.map((one) => [one.shortcode, one])),
  keys: new Set(all.map(({ key }) => key))
})

export const changedBetween = ({ byShortcode: now }: Catalogue, { byShortcode: before }: Catalogue): Array<string> =>
  [...new Set([...now.keys(), ...before.keys()])]
    .filter((shortcode) => JSON.stringify(now.get(shortcode)) !== JSON.stringify(before.get(shortcode)))

const none: ReadonlyArray<Entity> = []

/** Returns the `emojis` of an entity. On a server without custom emoji, it does not look at the texts. */
export const of = <A>(
  addresses: Addresses,
  value: A,
  textsOf: (value: A) => ReadonlyArray<string>
): ReadonlyArray<Entity> => {
  const known = addresses.customEmoji?.()
  return known === undefined || known.size === 0
    ? none
    : usedIn(textsOf(value), known).map((one) => entity(one, addresses))
}
