/** The chats that the app knows of, and how their conversations are marked as read or removed. */
import type { Api, Conversation } from "../api/Api.ts"
import { unlessMissing } from "../api/Errors.ts"
import { itemsOf } from "../api/Pages.ts"
import { type Chat, chatsOf } from "./Chats.ts"
import { pageSize, useConversations } from "./Queries.ts"

interface Chats {
  /** Made of the list's loaded pages and of the unread conversations below them, which the badge counts too. */
  readonly known: ReadonlyArray<Chat>
  /** The known chats that have a conversation in the loaded pages. At least the page with the newest is loaded. */
  readonly listed: ReadonlyArray<Chat>
}

export const useChats = (): Chats => {
  const { isLong, list, unread } = useConversations()
  const loaded = list.data === undefined ? [] : itemsOf(list.data)
  const ids = new Set(loaded.map(({ id }) => id))
  const below = isLong && unread.isSuccess ? unread.data.filter((one) => one.unread && !ids.has(one.id)) : []
  const known = chatsOf([...loaded, ...below])
  return { known, listed: known.filter(({ conversations }) => ids.has(conversations[0]!.id)) }
}

/**
 * A conversation is gone if its only message has been deleted meanwhile. The requests go out a page at a time, since the
 * server limits the concurrent requests of an account.
 */
const changeAll = async (api: Api, all: ReadonlyArray<Conversation>, change: "read" | "remove"): Promise<void> => {
  for (let from = 0; from < all.length; from += pageSize) {
    const some = all.slice(from, from + pageSize)
    await Promise.all(some.map(({ id }) => api.v1.conversations.$select(id)[change]().catch(unlessMissing)))
  }
}

export const removeChat = (api: Api, { conversations }: Chat): Promise<void> => changeAll(api, conversations, "remove")

export const markRead = (api: Api, all: ReadonlyArray<Conversation>): Promise<void> =>
  changeAll(api, all.filter(({ unread }) => unread), "read")
