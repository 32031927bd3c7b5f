/**
 * Part of the build: an import of Emojibase's `data.json?emoji` gets only what the picker needs, a third of the file.
 */
import { readFile } from "node:fs/promises"
import type { Plugin } from "vite"
import type { Emoji, Group } from "./Emoji.ts"

interface Entry {
  readonly emoji: string
  readonly label: string
  readonly version: number
  readonly group?: number
  readonly order?: number
  readonly tags?: ReadonlyArray<string>
  /** Emoji of two people also have pairs of tones. */
  readonly skins?: ReadonlyArray<{ readonly emoji: string; readonly tone: number | ReadonlyArray<number> }>
}

/** By Emojibase's number. The gap is for parts of emoji, such as hair. */
const groups: ReadonlyArray<Group | undefined> = [
  "smileys",
  "people",
  undefined,
  "nature",
  "food",
  "places",
  "activities",
  "objects",
  "symbols",
  "flags"
]

/** Emojibase adds a variation selector where keyboards add none. The same emoji would then be two texts. */
const asTyped = (emoji: string): string => emoji.replace(/^(\p{Emoji_Presentation})\ufe0f$/u, "$1")

export const readEmoji = async (file: string): Promise<ReadonlyArray<Emoji>> => {
  const entries = JSON.parse(await readFile(file, "utf8")) as Array<Entry>
  return entries.sort((a, b) => (a.order ?? 0) - (b.order ?? 0)).flatMap((entry) => {
    const group = groups[entry.group ?? -1]
    if (group === undefined) return []
    const { emoji, label: name, tags = [], version } = entry
    const skins = entry.skins?.filter(({ tone }) => typeof tone === "number").map((skin) => skin.emoji)
    return [{ text: asTyped(emoji), name, words: tags.join(" "), group, version, ...(skins && { skins }) }]
  })
}

const ending = /\?emoji$/

export const emojiPlugin: Plugin = {
  name: "emoji",
  enforce: "pre",
  load: {
    filter: { id: ending },
    handler: async (id) => ({ code: JSON.stringify(await readEmoji(id.replace(ending, ""))), moduleType: "json" })
  }
}
