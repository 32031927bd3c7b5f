/** What a file contains, and what can be done with it. People see this before anything changes. */
import type { Params } from "../api/Api.ts"

export type Action = "follow" | "block" | "mute" | "list" | "bookmark" | "like" | "hashtag" | "note" | "filter"

/** `people` and `posts` do not say what they are for. */
export type Content =
  | "follows"
  | "mutes"
  | "followers"
  | "people"
  | "lists"
  | "posts"
  | "hashtags"
  | "notes"
  | "filters"

export interface Entry {
  /** A username on this server, the id of a post, a hashtag, or the title of a filter. */
  readonly name: string
  /** Only the settings that the file has. */
  readonly follow?: { readonly reblogs?: boolean; readonly notify?: boolean; readonly languages?: Array<string> }
  readonly hidesNotifications?: boolean
  /** The end of a mute, in milliseconds since 1970. */
  readonly expiresAt?: number
  /** The title of a list. */
  readonly list?: string
  readonly note?: string
  readonly filter?: Params<"POST", "/api/v2/filters">
  /** Ids of the posts that the filter names. */
  readonly posts?: ReadonlyArray<string>
}

export interface Plan {
  readonly content: Content
  readonly actions: ReadonlyArray<Action>
  /** Undefined if the person must choose. */
  readonly suggested: Action | undefined
  readonly entries: ReadonlyArray<Entry>
  /** People and posts of other servers. */
  readonly elsewhere: number
  /** Lines that cannot be read. */
  readonly unread: ReadonlyArray<{ readonly line: number; readonly text: string }>
}

export const listsName = /^lists\b/

/** The more specific words come first: `blocklist.csv` has blocks. */
const actionsByName: ReadonlyArray<readonly [RegExp, Action]> = [
  [/(?<!un)block/, "block"],
  [/(?<!un)mut(?:e|ing)/, "mute"],
  [/(?<!un)follow(?!er)/, "follow"],
  [/bookmark/, "bookmark"],
  [/like|favou?rite/, "like"],
  [listsName, "list"]
]

/** Returns the one among `actions` that the name of a file, in lower case, stands for. */
export const suggestedBy = (fileName: string, actions: ReadonlyArray<Action>): Action | undefined =>
  actionsByName.find(([word, action]) => word.test(fileName) && actions.includes(action))?.[1]

/** Why nothing of a file can be imported. */
export class Unusable extends Error {
  readonly reason: "encoding" | "damaged" | "notText" | "tooLarge" | "quote" | "json" | "domains" | "nothing"
  readonly line: number
  constructor(reason: Unusable["reason"], line: number = 1) {
    super(reason)
    this.reason = reason
    this.line = line
  }
}

/** A JSON file that is whole, but of a kind that cannot be imported. */
export class OtherJson extends Unusable {
  readonly content: "posts" | "profile" | "other"
  constructor(content: OtherJson["content"]) {
    super("json")
    this.content = content
  }
}

/**
 * Returns what the preview and the result both count: each person, post or hashtag once, with their entries. Only lists use
 * several entries of a name. Filters can share a title.
 */
export const itemsOf = ({ content, entries }: Plan): ReadonlyArray<ReadonlyArray<Entry>> => {
  if (content === "filters") return entries.map((entry) => [entry])
  const byName = new Map<string, Array<Entry>>()
  for (const entry of entries) {
    const key = entry.name.toLowerCase()
    if (!byName.has(key)) byName.set(key, [])
    byName.get(key)!.push(entry)
  }
  return [...byName.values()]
}
