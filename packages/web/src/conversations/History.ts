/** The messages of one chat. Unlike `Queries.ts`, this module is not in the app's first scripts. */
import { type InfiniteData, infiniteQueryOptions } from "@tanstack/react-query"
import type { Account, Api, Post } from "../api/Api.ts"
import { type Cursor, type Page, readPage } from "../api/Pages.ts"
import { keyOf } from "./Chats.ts"

const pageSize = 40
const firstPageSizeMax = 1_000

/** New messages push old ones off the first page. They stay on it, since somebody may be reading them. */
const withOlder = (page: Page<Post>, shown: Page<Post> | undefined): Page<Post> => {
  if (shown === undefined || shown.isPartial || shown.items.length >= firstPageSizeMax) return page
  const end = shown.items.findIndex(({ id }) => id === page.items.at(-1)?.id)
  return end < 0 ? page : { ...page, items: [...page.items, ...shown.items.slice(end + 1)], next: shown.next }
}

/**
 * The messages with these people, or with all people of a conversation, newest first. The key begins with `posts`, so that
 * `Cache.ts` finds them.
 */
export const historyQuery = (api: Api, people: ReadonlyArray<Account>, conversationId?: string) =>
  infiniteQueryOptions({
    queryKey: ["posts", "messages", conversationId ?? keyOf(people)],
    queryFn: async ({ client, pageParam, queryKey }) => {
      const chat = conversationId === undefined ? { accountIds: people.map(({ id }) => id) } : { conversationId }
      const read = api.x.conversations.statuses.list.$raw
      const page = await readPage<Post>((params) => read({ ...chat, ...params }), pageParam, pageSize)
      // A short page is the end, although it has a link.
      if (page.items.length < pageSize) return { ...page, next: undefined }
      if (pageParam !== undefined) return page
      return withOlder(page, client.getQueryData<InfiniteData<Page<Post>>>(queryKey)?.pages[0])
    },
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next
  })
