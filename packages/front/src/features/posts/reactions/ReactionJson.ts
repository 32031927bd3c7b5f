/**
 * Renders reactions. Those of a post are in its head, which all viewers share. A viewer's own only overwrites five
 * bytes of a copy, as the viewer state does (StatusJson.ts).
 */
import { isShortcode } from "@rookery/domain/internal/community/CustomEmoji"
import * as Reactions from "@rookery/domain/internal/reactions/Reactions"
import type { Addresses } from "../../../http/Addresses.ts"
import * as Emoji from "../../community/Emoji.ts"

type Picture = Partial<Pick<Emoji.Entity, "static_url" | "url">>

/** Empty for Unicode. Undefined if the custom emoji is deleted: such a reaction is shown as a plain like. */
export const pictureOf = (name: string, addresses: Addresses): Picture | undefined => {
  if (!isShortcode(name)) return {}
  const custom = addresses.customEmoji?.().get(name)
  if (custom === undefined) return undefined
  const { static_url, url } = Emoji.entity(custom, addresses)
  return { url, static_url }
}

/** `Reaction` entities without `me`. */
export const entities = (counts: Reactions.Counts | undefined, addresses: Addresses) =>
  (Reactions.sum(counts ?? []) ?? []).flatMap(([name, count]) => {
    const picture = pictureOf(name, addresses)
    return picture === undefined ? [] : [{ name, count, ...picture }]
  })

/** The keys of a notification or a webhook about one like. */
export const ofLike = (name: string | undefined, addresses: Addresses): object => {
  const picture = name === undefined ? undefined : pictureOf(name, addresses)
  return picture === undefined
    ? {}
    : { emoji: Reactions.qualified(name!), ...picture.static_url && { emoji_url: picture.static_url } }
}

/** White space in the head of a post that has left out an unknown emoji, which this front may yet learn of. */
const unknownMark = "\t"

/** The key of a status, with a comma before it. It must stand before `content`. */
export const ofStatus = (counts: Reactions.Counts, addresses: Addresses): string => {
  const shown = entities(counts, addresses).map((one) => ({ me: false, ...one }))
  const key = shown.length === 0 ? "" : `,"reactions":${JSON.stringify(shown)}`
  return shown.length < counts.length ? key + unknownMark : key
}

/** What the head of a post with this reaction contains, with one character for each byte. */
const markOf = (name: string): string => `false,"name":"${Buffer.from(name).toString("latin1")}"`

/** A cached post is stale after a change of these custom emoji if its head contains one of the texts. */
export const marksOf = (shortcodes: ReadonlyArray<string>): ReadonlyArray<string> => [
  unknownMark,
  ...shortcodes.map(markOf)
]

/** Returns where a head has the `me` of a reaction, or -1. Custom fields, after `content`, may look the same. */
export const meAt = (head: string, name: string): number => {
  const at = head.indexOf(markOf(Reactions.qualified(name)))
  return at < head.indexOf(',"content":') ? at : -1
}
