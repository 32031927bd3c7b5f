/** What the pages for messages read from the API, and how they stay current. */
import { type InfiniteData, infiniteQueryOptions, type QueryClient, useInfiniteQuery } from "@tanstack/react-query"
import type { Account, Api, Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { unlessMissing } from "../api/Errors.ts"
import { conversationsQuery } from "../api/ListQueries.ts"
import { type Cursor, itemsOf, type Page, readPage } from "../api/Pages.ts"
import { type Chat, chatsOf, keyOf } from "./Chats.ts"

const pageSize = 40
const firstPageSizeMax = 1_000

/** New messages push old ones off the first page. They stay on it, since somebody may be reading them. */
const withOlder = (page: Page<Post>, shown: Page<Post> | undefined): Page<Post> => {
  if (shown === undefined || shown.isPartial || shown.items.length >= firstPageSizeMax) return page
  const end = shown.items.findIndex(({ id }) => id === page.items.at(-1)?.id)
  return end < 0 ? page : { ...page, items: [...page.items, ...shown.items.slice(end + 1)], next: shown.next }
}

/** The messages with these people, newest first. The key begins with `posts`, so that `Cache.ts` finds them. */
export const historyQuery = (api: Api, people: ReadonlyArray<Account>) =>
  infiniteQueryOptions({
    queryKey: ["posts", "messages", keyOf(people)],
    queryFn: async ({ client, pageParam, queryKey }) => {
      const accountIds = people.map(({ id }) => id)
      const read = api.x.conversations.statuses.list.$raw
      const page = await readPage<Post>((params) => read({ accountIds, ...params }), pageParam, pageSize)
      // A short page is the end, although it has a link.
      if (page.items.length < pageSize) return { ...page, next: undefined }
      if (pageParam !== undefined) return page
      return withOlder(page, client.getQueryData<InfiniteData<Page<Post>>>(queryKey)?.pages[0])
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
