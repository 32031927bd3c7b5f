/** `api/notificationQueries` for programs that were written against a release. */
import { infiniteQueryOptions } from "@tanstack/react-query"
import type { Api } from "../src/api/Api.ts"
import { type Cursor, readPage } from "../src/api/Pages.ts"

export * from "../src/api/NotificationQueries.ts"

/** @public */
export const notificationRequestsQuery = (api: Api) =>
  infiniteQueryOptions({
    queryKey: ["notifications", "requests"],
    queryFn: ({ pageParam }) => readPage(api.v1.notifications.requests.list.$raw, pageParam),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next
  })
