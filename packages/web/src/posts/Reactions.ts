/** The people who liked a post, or reposted it. */
import { infiniteQueryOptions } from "@tanstack/react-query"
import type { Account, Api } from "../api/Api.ts"
import { type Cursor, readPage } from "../api/Pages.ts"

/** Also the end of the list's path. */
export type Reaction = "likes" | "reposts"

type ReadPeople = Parameters<typeof readPage<Account>>[0]

const pageSize = 40

export const reactionsQuery = (api: Api, id: string, kind: Reaction) => {
  const post = api.v1.statuses.$select(id)
  // The types of the client lack the parameters for pages.
  const list = (kind === "likes" ? post.favouritedBy : post.rebloggedBy).list.$raw as unknown as ReadPeople
  return infiniteQueryOptions({
    queryKey: ["people", { kind, id }],
    queryFn: ({ pageParam }) => readPage(list, pageParam, pageSize),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    // The reader may have liked the post a moment ago.
    staleTime: 0
  })
}
