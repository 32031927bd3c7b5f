/** The people who liked a post, or reposted it. */
import { infiniteQueryOptions } from "@tanstack/react-query"
import type { Account, Api, Post } from "../api/Api.ts"
import { type Cursor, readPage } from "../api/Pages.ts"
import { reactionsOf } from "../reactions/Likes.ts"

/** Also the end of the list's path. */
export type Reaction = "likes" | "reposts"

type ReadPeople = Parameters<typeof readPage<Account>>[0]

const pageSize = 40

/** The emoji that the address of the list of likes names, if the post has it. */
export const emojiIn = (query: URLSearchParams, post: Post, kind: string): string | undefined =>
  kind === "likes" ? reactionsOf(post).find(({ name }) => name === query.get("emoji"))?.name : undefined

/** With `emoji`, the likes are only those with it. */
export const reactionsQuery = (api: Api, id: string, kind: Reaction, emoji?: string) => {
  const post = api.v1.statuses.$select(id)
  const list = (): ReadPeople =>
    emoji === undefined
      ? post[kind === "likes" ? "favouritedBy" : "rebloggedBy"].list.$raw
      : (params) => api.x.statuses.$select(id).reactedBy.list.$raw({ ...params, emoji })
  return infiniteQueryOptions({
    queryKey: ["people", { kind, id, ...emoji && { emoji } }],
    queryFn: ({ pageParam }) => readPage(list(), pageParam, pageSize),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    // The reader may have liked the post a moment ago.
    staleTime: 0
  })
}
