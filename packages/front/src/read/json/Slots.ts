/**
 * Named places in the JSON prefix of a status. The renderer records them (`JsonBytes.slot`), and `filled` replaces what
 * they hold. Nothing may search the JSON instead: custom fields can look like any other part of it.
 */

const names = [
  /** The value of `sensitive`. */
  "sensitive",
  /** The post's address, without its quotation marks. */
  "url",
  "likes",
  /** The keys `me` and `name` of a reaction; one slot for each. */
  "reaction",
  /** The HTML, as a JSON string. */
  "content",
  /** The empty end of each address of a private group's file. */
  "ticket",
  /** The `null` of a card that shows a post or an account of this server. */
  "card",
  /** The `null` for the account of a linked page's creator. */
  "creator",
  /** The value of `activity_type`. */
  "activityType",
  /** Empty. It takes further keys, each after a comma. */
  "keys"
] as const

export type Name = typeof names[number]

export interface Slotted {
  /** UTF-8 JSON, with one character for each byte. */
  readonly prefix: string
  /**
   * The slots in their order, none inside another. Each is `name | from | to` in 1, 3 and 3 bytes, again as characters,
   * so that a cached post needs no object for them.
   */
  readonly slots: string
}

/** For each slot to change, a function from the JSON that it holds to the new one. */
export type Fills = { readonly [name in Name]?: (json: string) => string }

const slotBytes = 7

const entry = (code: number, from: number, to: number): string =>
  String.fromCharCode(code, from & 0xff, (from >> 8) & 0xff, from >> 16, to & 0xff, (to >> 8) & 0xff, to >> 16)

const offsetAt = (slots: string, at: number): number =>
  slots.charCodeAt(at) | (slots.charCodeAt(at + 1) << 8) | (slots.charCodeAt(at + 2) << 16)

/** One entry of `slots`. Offsets are below 16 MB, which is far above what the limits of a post allow. */
export const record = (name: Name, from: number, to: number): string => entry(names.indexOf(name), from, to)

/** The result can be filled again. */
export const filled = ({ prefix, slots }: Slotted, fills: Fills): Slotted => {
  let [json, moved, copied] = ["", "", 0]
  for (let at = 0; at < slots.length; at += slotBytes) {
    const [code, from, to] = [slots.charCodeAt(at), offsetAt(slots, at + 1), offsetAt(slots, at + 4)]
    const start = json.length + from - copied
    const change = fills[names[code]!]
    if (change !== undefined) {
      json += prefix.slice(copied, from) + change(prefix.slice(from, to))
      copied = to
    }
    moved += entry(code, start, json.length + to - copied)
  }
  return { prefix: json + prefix.slice(copied), slots: moved }
}

/** The JSON in the first slot of this name, if there is one. */
export const read = (slotted: Slotted, name: Name): string | undefined => {
  const [code, { slots }] = [names.indexOf(name), slotted]
  for (let at = 0; at < slots.length; at += slotBytes) {
    if (slots.charCodeAt(at) === code) return slotted.prefix.slice(offsetAt(slots, at + 1), offsetAt(slots, at + 4))
  }
  return undefined
}
