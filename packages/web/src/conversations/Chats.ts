/**
 * A chat is everything that the viewer and the same other people wrote to each other. The API has one conversation for
 * each of their threads.
 */
import type { Account, Conversation, Post } from "../api/Api.ts"

export interface Chat {
  /** The same for the same people, in any order. */
  readonly key: string
  /** The others, or the viewer alone if nobody else takes part. */
  readonly people: ReadonlyArray<Account>
  readonly last: Post
  /** The newest first. */
  readonly conversations: ReadonlyArray<Conversation>
  readonly isUnread: boolean
  /** How many suspended or deleted people `people` lacks. A message to the others would belong to another chat. */
  readonly goneCount: number
  readonly hasLeft: boolean
}

type Named = Pick<Account, "acct">

export const keyOf = (people: ReadonlyArray<Named>): string =>
  people.map(({ acct }) => acct.toLowerCase()).toSorted().join(",")

export const pathOfChat = (people: ReadonlyArray<Named>): string => `/conversations/@${keyOf(people)}`

/** Every name takes room in each message, since the API finds recipients in the text. */
export const peopleMax = 10

/** Takes conversations with the newest first, and returns chats in the same order. */
export const chatsOf = (conversations: ReadonlyArray<Conversation>): ReadonlyArray<Chat> => {
  const chats = new Map<string, Chat>()
  for (const conversation of conversations) {
    const { accounts: people, chatId, goneCount = 0, lastStatus: last, left: hasLeft = false, unread } = conversation
    if (!last) continue
    const key = goneCount > 0 ? chatId : keyOf(people)
    const known = chats.get(key) ?? { key, people, last, conversations: [], isUnread: false, goneCount, hasLeft }
    const isUnread = known.isUnread || unread
    chats.set(key, { ...known, conversations: [...known.conversations, conversation], isUnread })
  }
  return [...chats.values()]
}

/** Returns the text that the server gets. Names come first, as other Mastodon apps expect. */
export const addressed = (people: ReadonlyArray<Named>, text: string): string =>
  `${people.map(({ acct }) => `@${acct} `).join("")}${text.trim()}`

const firstMention =
  /^<p><span class="h-card"[^<>]*><a [^<>]*>@<span>([^<>]*)<\/span><\/a><\/span>(?: |<br \/>|(?=<\/p>))/

/** Removes the names with which a message begins. A name that comes a second time belongs to the sentence. */
export const withoutAddress = (html: string): string => {
  const seen = new Set<string>()
  let rest = html
  for (let match = firstMention.exec(rest); match !== null; match = firstMention.exec(rest)) {
    const name = match[1]!.toLowerCase()
    if (seen.has(name)) break
    seen.add(name)
    rest = `<p>${rest.slice(match[0].length)}`
  }
  return rest.replace(/^<p><\/p>/, "")
}

/** Removes one name from the start of a text, unless that would leave no text. */
export const withoutFirstName = (html: string, acct: string): string => {
  const match = firstMention.exec(html)
  if (match?.[1]!.toLowerCase() !== acct.toLowerCase()) return html
  return `<p>${html.slice(match[0].length)}`.replace(/^<p><\/p>/, "") || html
}
