/** Renders reactions. Those of a post are in its prefix, which all viewers share. A viewer's own fills a slot. */
import { isShortcode } from "@rookery/domain/community/CustomEmoji"
import * as Reactions from "@rookery/domain/reactions/Reactions"
import type { Addresses } from "../../../http/Addresses.ts"
import type { None } from "../../../http/json/Mismatches.ts"
import * as JsonBytes from "../../../read/json/JsonBytes.ts"
import * as Emoji from "../../community/Emoji.ts"
import type { StatusMismatches } from "../PostSchemas.ts"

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

type _Checked = None<StatusMismatches<{ reactions: Array<ReturnType<typeof entities>[number] & { me: boolean }> }>>

/** The keys of a notification or a webhook about one like. */
export const ofLike = (name: string | undefined, addresses: Addresses) => {
  const picture = name === undefined ? undefined : pictureOf(name, addresses)
  return { emoji: picture && Reactions.qualified(name!), emoji_url: picture?.static_url }
}

/** What the slot of a reaction holds. */
const firstKeysOf = (name: string, isOwn: boolean): string =>
  JsonBytes.bytesOf(`"me":${isOwn},"name":${JSON.stringify(name)}`)

/** Writes the key of a status, with a comma before it. */
export const writeKey = (counts: Reactions.Counts, addresses: Addresses): void => {
  const shown = entities(counts, addresses)
  if (shown.length > 0) {
    JsonBytes.ascii(',"reactions":')
    JsonBytes.list(shown, ({ name, ...rest }) => {
      JsonBytes.ascii("{")
      JsonBytes.slot("reaction", JsonBytes.ascii, firstKeysOf(name, false))
      JsonBytes.ascii(",")
      JsonBytes.keys(rest, {})
      JsonBytes.ascii("}")
    })
  }
}

/** Fills the slots of reactions for a viewer who has reacted with this emoji. */
export const markOwn = (emoji: string): (json: string) => string => {
  const name = Reactions.qualified(emoji)
  const shared = firstKeysOf(name, false)
  return (json) => json === shared ? firstKeysOf(name, true) : json
}
