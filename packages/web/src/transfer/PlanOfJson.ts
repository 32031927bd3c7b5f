/**
 * Recognises JSON files. Of Rookery's download, followed hashtags, private notes and filters can be imported; of
 * Mastodon's, likes, bookmarks and filters.
 */
import * as IsoTime from "@rookery/domain/text/IsoTime"
import type { Params } from "../api/Api.ts"
import { isHere, personIn, postIn } from "./Addresses.ts"
import { type Action, type Content, type Entry, OtherJson, type Plan, suggestedBy } from "./Plan.ts"

type Item = Readonly<Record<string, unknown>>

/** Undefined: the item is of another kind. */
type ReadItem = (item: Item, hosts: ReadonlyArray<string>) => Entry | "elsewhere" | undefined

const isItem = (value: unknown): value is Item => typeof value === "object" && value !== null

const isText = (value: unknown): value is string => typeof value === "string"

/** Featured hashtags have a name and a URL too, and more. */
const hashtagIn: ReadItem = ({ name, url, ...more }) =>
  isText(name) && /^[^\s/?#.%\\]+$/.test(name) && isText(url) && Object.keys(more).length === 0 ? { name } : undefined

const noteIn: ReadItem = ({ account, note }, hosts) => {
  const address = isText(account) ? personIn(account) : undefined
  if (address === undefined || !isText(note)) return undefined
  return isHere(address, hosts) ? { name: address.name, note } : "elsewhere"
}

const millisOf = (time: string): number => IsoTime.instantOrDayOf(time, IsoTime.local) ?? NaN

/** The server checks the values. A filter that has expired stays so. Mastodon names its posts by their addresses, and Rookery by their ids. */
const filterIn: ReadItem = ({ action, context, expires_at: end, statuses, title, ...more }, hosts) => {
  const keywords = more["keywords"] ?? more["keywords_attributes"]
  if (!isText(title) || !Array.isArray(context) || !Array.isArray(keywords) || !keywords.every(isItem)) return undefined
  const expiresIn = isText(end) ? Math.max(1, Math.round((millisOf(end) - Date.now()) / 1_000)) : null
  if (Number.isNaN(expiresIn)) return undefined
  const named = (Array.isArray(statuses) ? statuses.filter(isText) : []).flatMap((uri) => postIn(uri, hosts) ?? [])
  const ids = (Array.isArray(statuses) ? statuses.filter(isItem) : []).map((one) => one["status_id"]).filter(isText)
  const posts = [...ids, ...named.filter((address) => isHere(address, hosts)).map(({ name }) => name)]
  if (keywords.length + posts.length === 0 && named.length > 0) return "elsewhere"
  const keywordsAttributes = keywords.map(({ keyword, whole_word: wholeWord }) => ({ keyword, wholeWord }))
  const filterAction = more["filter_action"] ?? action
  const filter = { title, context, filterAction, expiresIn, keywordsAttributes } as Params<"POST", "/api/v2/filters">
  return { name: title, filter, ...posts.length > 0 && { posts } }
}

const kinds: ReadonlyArray<readonly [Content, Action, ReadItem]> = [
  ["hashtags", "hashtag", hashtagIn],
  ["notes", "note", noteIn],
  ["filters", "filter", filterIn]
]

const planOfItems = (items: ReadonlyArray<Item>, hosts: ReadonlyArray<string>): Plan | undefined => {
  for (const [content, action, read] of kinds) {
    const found = items.map((item) => read(item, hosts))
    if (found.includes(undefined)) continue
    const entries = found.filter((entry) => typeof entry === "object")
    const elsewhere = found.length - entries.length
    return { content, actions: [action], suggested: action, entries, elsewhere, unread: [] }
  }
  return undefined
}

/** Returns a function that finds the lines of values, which it must get in their order. */
const linesIn = (text: string): (value: unknown) => number => {
  const lines = text.split("\n")
  let at = 0
  return (value) => {
    const written = JSON.stringify(value)
    while (at < lines.length - 1 && !lines[at]!.includes(written)) at++
    return at + 1
  }
}

/** The file says what it has, so a filter that cannot be read costs only itself. */
const planOfFilters = (items: ReadonlyArray<Item>, text: string, hosts: ReadonlyArray<string>): Plan => {
  const found = items.map((item) => filterIn(item, hosts))
  const lineOf = linesIn(text)
  return {
    content: "filters",
    actions: ["filter"],
    suggested: "filter",
    entries: found.filter((entry) => typeof entry === "object"),
    elsewhere: found.filter((entry) => entry === "elsewhere").length,
    unread: items.filter((_, i) => found[i] === undefined)
      .map((item) => ({ line: lineOf(item["title"] ?? "title"), text: JSON.stringify(item) }))
  }
}

/** Mastodon lists the oldest post first. `names` say what the posts are for; the first that does counts. */
const planOfPosts = (
  uris: ReadonlyArray<string>,
  text: string,
  names: ReadonlyArray<string>,
  hosts: ReadonlyArray<string>
): Plan => {
  const [ids, unread] = [new Set<string>(), new Array<Plan["unread"][number]>()]
  const lineOf = linesIn(text)
  let elsewhere = 0
  for (const uri of uris) {
    // Other servers have addresses of any form, such as `tag:…`.
    const address = uri.startsWith("tag:") ? { name: "", host: "" } : postIn(uri, hosts)
    if (address === undefined) unread.push({ line: lineOf(uri), text: uri })
    else if (isHere(address, hosts)) ids.add(address.name)
    else elsewhere++
  }
  const actions = ["bookmark", "like"] as const
  const suggested = names.map((name) => suggestedBy(name.toLowerCase(), actions)).find(Boolean)
  return { content: "posts", actions, suggested, entries: [...ids].map((name) => ({ name })), elsewhere, unread }
}

/** Says what a JSON file is from its start, since a file of posts may be too large to read. */
export const otherJsonOf = (start: string): OtherJson => {
  if (/"id": ?"outbox\.json"|"type": ?"(?:Create|Announce)"|"in_reply_to_id"/.test(start)) return new OtherJson("posts")
  return new OtherJson(/"preferredUsername"|"display_name"/.test(start) ? "profile" : "other")
}

/** Returns undefined if the text is not JSON. Throws {@link OtherJson} for JSON that cannot be imported. */
export const planOfJson = (text: string, hosts: ReadonlyArray<string>, fileName = ""): Plan | undefined => {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    return undefined
  }
  // A table with a single cell may be valid JSON too.
  if (!isItem(value)) return undefined
  const { custom_filters: filters, id, orderedItems: uris } = value
  if (id !== "outbox.json" && Array.isArray(uris) && uris.every(isText)) {
    return planOfPosts(uris, text, [isText(id) ? id : "", fileName], hosts)
  }
  if (Array.isArray(filters) && filters.every(isItem)) return planOfFilters(filters, text, hosts)
  const plan = Array.isArray(value) && value.every(isItem) ? planOfItems(value, hosts) : undefined
  if (plan !== undefined) return plan
  // A list of people is no profile.
  const other = otherJsonOf(text)
  throw other.content === "profile" && Array.isArray(value) ? new OtherJson("other") : other
}
