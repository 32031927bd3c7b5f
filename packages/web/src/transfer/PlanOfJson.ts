/**
 * Recognises the JSON files of Rookery's download that can be imported: followed hashtags, private notes and filters.
 */
import type { mastodon } from "masto"
import { isHere, personIn } from "./Addresses.ts"
import { type Action, type Content, type Entry, type Plan, Unusable } from "./Plan.ts"

type Item = Readonly<Record<string, unknown>>

const isItem = (value: unknown): value is Item => typeof value === "object" && value !== null

/** Featured hashtags have a name and a URL too, and more. */
const hashtagIn = ({ name, url, ...more }: Item): Entry | undefined =>
  typeof name === "string" && /^[^\s/?#.%\\]+$/.test(name) && typeof url === "string" && Object.keys(more).length === 0
    ? { name }
    : undefined

const noteIn = ({ account, note }: Item, hosts: ReadonlyArray<string>): Entry | "elsewhere" | undefined => {
  const address = typeof account === "string" ? personIn(account) : undefined
  if (address === undefined || typeof note !== "string") return undefined
  return isHere(address, hosts) ? { name: address.name, note } : "elsewhere"
}

/** The server checks the values. A filter that has expired stays so. */
const filterIn = (
  { context, expires_at: end, filter_action: filterAction, keywords, title }: Item
): Entry | undefined => {
  if (typeof title !== "string" || !Array.isArray(context) || !Array.isArray(keywords) || !keywords.every(isItem)) {
    return undefined
  }
  const expiresIn = typeof end === "string" ? Math.max(1, Math.round((Date.parse(end) - Date.now()) / 1_000)) : null
  const keywordsAttributes = keywords.map(({ keyword, whole_word: wholeWord }) => ({ keyword, wholeWord }))
  const filter = { title, context, filterAction, expiresIn, keywordsAttributes } as mastodon.rest.v2.CreateFilterParams
  return Number.isNaN(expiresIn) ? undefined : { name: title, filter }
}

const kinds: ReadonlyArray<readonly [Content, Action, typeof noteIn]> = [
  ["hashtags", "hashtag", hashtagIn],
  ["notes", "note", noteIn],
  ["filters", "filter", filterIn]
]

/** Returns undefined if the text is not JSON. Throws {@link Unusable} for other JSON files. */
export const planOfJson = (text: string, hosts: ReadonlyArray<string>): Plan | undefined => {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    return undefined
  }
  // A table with a single cell may be valid JSON too.
  if (!isItem(value)) return undefined
  if (!Array.isArray(value) || !value.every(isItem)) throw new Unusable("json")
  for (const [content, action, read] of kinds) {
    const found = value.map((item) => read(item, hosts))
    if (found.includes(undefined)) continue
    const entries = found.filter((entry) => typeof entry === "object")
    return {
      content,
      actions: [action],
      suggested: action,
      entries,
      elsewhere: found.length - entries.length,
      unread: []
    }
  }
  throw new Unusable("json")
}
