/** The lists of notification requests, as queries. */
import { infiniteQueryOptions } from "@tanstack/react-query"
import type { Api } from "../api/Api.ts"
import { type Cursor, readPage } from "../api/Pages.ts"

/** All requests, or those that hold a message. */
export type RequestList = "all" | "messages"

/** One more than Messages counts, so that "20+" means more than 20. */
const pageSize = 21

/** Options for a count of requests on the screen. A new request causes no live event. */
export const polled = { refetchInterval: 10_000, refetchOnWindowFocus: true }

export const requestsQuery = (api: Api, list: RequestList) =>
  infiniteQueryOptions({
    queryKey: ["notifications", "requests", list],
    queryFn: async ({ pageParam }) => {
      if (list === "all") return readPage(api.v1.notifications.requests.list.$raw, pageParam)
      const read = api.x.conversations.requests.list.$raw
      const page = await readPage(read, pageParam, pageSize)
      // A short page is the end, although it has a link.
      return page.items.length < pageSize ? { ...page, next: undefined } : page
    },
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    // A new request causes no live event.
    staleTime: 0
  })
