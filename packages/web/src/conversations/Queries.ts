/** What the pages for messages read from the API, and how they stay current. */
import { infiniteQueryOptions, type QueryClient, useInfiniteQuery } from "@tanstack/react-query"
import type { Account, Api, Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { unlessMissing } from "../api/Errors.ts"
import { conversationsQuery } from "../api/ListQueries.ts"
import { type Cursor, itemsOf, readPage } from "../api/Pages.ts"
import { type Chat, chatsOf, keyOf } from "./Chats.ts"

const pageSize = 40

/** The messages with these people, newest first. The key begins with `posts`, so that `Cache.ts` finds them. */
export const historyQuery = (api: Api, people: ReadonlyArray<Account>) =>
  infiniteQueryOptions({
    queryKey: ["posts", "messages", keyOf(people)],
    queryFn: async ({ pageParam }) => {
      const accountIds = people.map(({ id }) => id)
      const read = api.x.conversations.statuses.list.$raw
      const page = await readPage<Post>((params) => read({ accountIds, ...params }), pageParam, pageSize)
      // A short page is the end, although it has a link.
      return page.items.length < pageSize ? { ...page, next: undefined } : page
    },
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next
  })

/** Loads the list of conversations and the open chat again. Other chats load when they are next shown. */
export const reloadMessages = async (queries: QueryClient): Promise<void> => {
  await Promise.all([["notifications", "conversations"], ["posts", "messages"]].map(async (queryKey) => {
    // A first load that is under way would not start again, and may miss the message.
    await queries.cancelQueries({ queryKey })
    await queries.invalidateQueries({ queryKey })
  }))
}

/** The chats in the loaded pages of the list. At least the page with the newest is loaded. */
export const useChats = (): ReadonlyArray<Chat> => {
  const { data } = useInfiniteQuery(conversationsQuery(useApi()))
  return data === undefined ? [] : chatsOf(itemsOf(data))
}

/** A conversation is gone if its only message has been deleted meanwhile. */
export const markRead = async (api: Api, queries: QueryClient, { conversations }: Chat): Promise<void> => {
  const open = conversations.filter(({ unread }) => unread)
  await Promise.all(open.map(({ id }) => api.v1.conversations.$select(id).read().catch(unlessMissing)))
  await queries.invalidateQueries({ queryKey: conversationsQuery(api).queryKey })
}
