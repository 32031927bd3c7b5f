/** The chats that the pages for messages show, and how they are marked as read. */
import type { QueryClient } from "@tanstack/react-query"
import type { Api } from "../api/Api.ts"
import { unlessMissing } from "../api/Errors.ts"
import { conversationsQuery } from "../api/ListQueries.ts"
import { itemsOf } from "../api/Pages.ts"
import { type Chat, chatsOf } from "./Chats.ts"
import { pageSize, useConversations } from "./Queries.ts"

/**
 * The chats in the loaded pages of the list. At least the page with the newest is loaded. The badge also counts unread
 * conversations below these pages. So a chat that looks read gets those that belong to it, and is unread too.
 */
export const useChats = (): ReadonlyArray<Chat> => {
  const { isLong, list, unread } = useConversations()
  const listed = list.data === undefined ? [] : itemsOf(list.data)
  const ids = new Set(listed.map(({ id }) => id))
  const below = isLong && unread.isSuccess ? unread.data.filter((one) => one.unread && !ids.has(one.id)) : []
  const older = new Map(chatsOf(below).map(({ conversations, key }) => [key, conversations]))
  return chatsOf(listed).map((chat) => {
    const more = chat.isUnread ? undefined : older.get(chat.key)
    return more === undefined ? chat : { ...chat, conversations: [...chat.conversations, ...more], isUnread: true }
  })
}

/**
 * A conversation is gone if its only message has been deleted meanwhile. The requests go out a page at a time, since the
 * server limits the concurrent requests of an account.
 */
export const markRead = async (api: Api, queries: QueryClient, { conversations }: Chat): Promise<void> => {
  const open = conversations.filter(({ unread }) => unread)
  for (let from = 0; from < open.length; from += pageSize) {
    const some = open.slice(from, from + pageSize)
    await Promise.all(some.map(({ id }) => api.v1.conversations.$select(id).read().catch(unlessMissing)))
  }
  await queries.invalidateQueries({ queryKey: conversationsQuery(api).queryKey })
}
