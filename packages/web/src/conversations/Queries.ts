/** What the pages for messages read from the API. */
import { infiniteQueryOptions, queryOptions, useInfiniteQuery, useQuery } from "@tanstack/react-query"
import type { Api, Conversation } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { type Cursor, itemsOf, readPage } from "../api/Pages.ts"
import { chatsOf } from "./Chats.ts"

/** A badge counts up to 99. */
const unreadConversationsMax = 100

export const readUnreadConversations = async (api: Api): Promise<ReadonlyArray<Conversation>> =>
  await api.v1.conversations.list({ limit: unreadConversationsMax, onlyUnread: true })

/** Its key is below that of `conversationsQuery`, so that it loads again with the list. */
const unreadConversationsQuery = (api: Api) =>
  queryOptions({
    queryKey: ["notifications", "conversations", "unread"],
    queryFn: () => readUnreadConversations(api)
  })

export const conversationsQuery = (api: Api) =>
  infiniteQueryOptions({
    queryKey: ["notifications", "conversations"],
    queryFn: ({ pageParam }) => readPage(api.v1.conversations.list.$raw, pageParam),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next
  })

export const countUnreadChats = (conversations: ReadonlyArray<Conversation>): number =>
  chatsOf(conversations).filter(({ isUnread }) => isUnread).length

export const pageSize = 20

/** Whether more conversations may be unread than these, which are all unread. */
export const mayLackUnread = (conversations: ReadonlyArray<Conversation>): boolean =>
  conversations.length >= unreadConversationsMax

/** Only a list with further pages needs the second request. With `enabled` false, this reads what others have loaded. */
export const useConversations = (enabled = true) => {
  const api = useApi()
  const list = useInfiniteQuery({ ...conversationsQuery(api), enabled })
  // A short page is the end, although it has a link.
  const isLong = list.data?.pages.at(-1)!.items.length === pageSize
  const unread = useQuery({ ...unreadConversationsQuery(api), enabled: enabled && isLong })
  return { isLong, list, unread }
}

/** `isCut` says that more chats may be unread. */
export const useUnreadChats = (enabled = true) => {
  const { isLong, list, unread } = useConversations(enabled)
  const known = isLong && !unread.isError && unread.data || list.data && itemsOf(list.data)
  return {
    count: known && countUnreadChats(known),
    isCut: isLong && (unread.isError || mayLackUnread(unread.data ?? [])),
    isFetching: list.isFetching || unread.isFetching
  }
}
