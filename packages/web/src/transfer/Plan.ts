/** What a file contains, and what can be done with it. People see this before anything changes. */
import type { mastodon } from "masto"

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
  /** The title of a list. */
  readonly list?: string
  readonly note?: string
  readonly filter?: mastodon.rest.v2.CreateFilterParams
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

/** Why nothing of a file can be imported. */
export class Unusable extends Error {
  readonly reason: "spreadsheet" | "notText" | "tooLarge" | "quote" | "json" | "nothing"
  readonly line: number
  constructor(reason: Unusable["reason"], line: number = 1) {
    super(reason)
    this.reason = reason
    this.line = line
  }
}
